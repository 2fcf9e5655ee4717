/* What the start of an application reads: the output of set-up commands, and the logs of services that have ended. */
#include "base/secret.h"
#include "base/str.h"
#include "model/kafka/log_cause.h"
#include "model/plan/setup_values.h"
#include "unit.h"

TEST(printed_values_are_filled_in_and_masked)
{
	struct pair_list values = {0};
	char *text;

	setup_values_read(&values,
			  "3 rows=3\nN=1\n\nTOKEN=s3cr3t-t0ken==\r\nN={{TOKEN}}");
	text = setup_values_fill(&values, "{{{TOKEN}}} {{N}} {{x}} {{N");
	ck_assert_str_eq(text, "{s3cr3t-t0ken==} {{TOKEN}} {{x}} {{N");
	free(text);
	text = secret_mask("got s3cr3t-t0ken==");
	ck_assert_str_eq(text, "got ***");
	free(text);
	pair_list_release(&values);
	secret_forget_all();
}

LOOP_TEST(a_name_needs_a_value, 3)
{
	char bodies[][12] = {"{{OTHER}}", "{{EMPTY}}", "{{id}}"};
	struct workload_plan w = {.name = (char[]){"users"}, .body = bodies[_i]};
	struct pair_list values = {0};
	struct err e = {0};

	setup_values_read(&values, "EMPTY=\nid=7\n");
	ck_assert_int_eq(setup_values_check(&values, &w, &e), -1);
	ck_assert_ptr_nonnull(strstr(e.msg, w.body));
	pair_list_release(&values);
	secret_forget_all();
}

TEST(a_missing_server_counts_only_near_the_end)
{
	ck_assert(str_starts(
		log_missing_server(
			"a\nError: Unable to bootstrap\n\nUnclosed\n<object at 0x7f>\n"),
		"Error:"));
	ck_assert_ptr_null(
		log_missing_server("Connection refused\n1\n2\n3\n4\n5\nKeyError\n"));
	ck_assert_ptr_null(log_missing_server(""));
}
