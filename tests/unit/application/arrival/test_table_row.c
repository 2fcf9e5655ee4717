/* Which rows say that their request has failed, and what binary columns contain. */
#include "application/arrival/table_row.h"
#include "base/base.h"
#include "unit.h"

TEST(a_status_is_a_whole_column)
{
	ck_assert(row_marks_failure("7\tkc1\tSEND_FAILED"));
	ck_assert(row_marks_failure("\t\tcancelled\t\\N"));
	ck_assert(!row_marks_failure("7\tkc1\tPENDING"));
	ck_assert(!row_marks_failure("7\t{\"error\":null}\tno error"));
	ck_assert(!row_marks_failure(""));
	ck_assert(row_marks_failure("FAILED_AND_OF_31_CHARACTERS_ALL"));
	ck_assert(!row_marks_failure("FAILED_AND_OF_32_CHARACTERS_LONG"));
}

TEST(binary_columns_are_decoded)
{
	const char *rest = "0xno\t7\t0x6B63\t\\\\x6b6\tx41";
	struct strbuf column = STRBUF_INIT;

	rest = row_next_binary(rest, &column);
	ck_assert_str_eq(strbuf_text(&column), "kc");
	rest = row_next_binary(rest, &column);
	ck_assert_str_eq(strbuf_text(&column), "k");
	ck_assert_ptr_null(row_next_binary(rest, &column));
	strbuf_release(&column);
}

static const char *const stored_uuids[] = {
	"0x5F3A9C016B6340028000000000000212", "0x019C3A5F636B02408000000000000212",
	"0x40026B635F3A9C018000000000000212", "0x0240636b019c3a5f1202000000000080"};

LOOP_TEST(a_uuid_is_read_in_each_usual_order, ARRAY_LEN(stored_uuids))
{
	struct strbuf column = STRBUF_INIT, text = STRBUF_INIT;

	ck_assert_ptr_nonnull(row_next_binary(stored_uuids[_i], &column));
	uuid_add_readings(&text, (const unsigned char *)column.buf);
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&text), "5f3a9c01-6b63-4002-8000-000000000212"));
	strbuf_release(&column);
	strbuf_release(&text);
}
