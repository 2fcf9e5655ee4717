/* Which rows say that their request has failed. */
#include "arrival/table_script.h"
#include "unit.h"

START_TEST(a_status_is_a_whole_column)
{
	ck_assert(row_marks_failure("7\tkc1\tSEND_FAILED"));
	ck_assert(row_marks_failure("\t\tcancelled\t\\N"));
	ck_assert(!row_marks_failure("7\tkc1\tPENDING"));
	ck_assert(!row_marks_failure("7\t{\"error\":null}\tno error"));
	ck_assert(!row_marks_failure(""));
	ck_assert(row_marks_failure("FAILED_AND_OF_31_CHARACTERS_ALL"));
	ck_assert(!row_marks_failure("FAILED_AND_OF_32_CHARACTERS_LONG"));
}
END_TEST

static Suite *table_script_suite(void)
{
	Suite *s = suite_create("arrival/table_script");
	TCase *tc = tcase_create("core");

	tcase_add_test(tc, a_status_is_a_whole_column);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(table_script_suite)
