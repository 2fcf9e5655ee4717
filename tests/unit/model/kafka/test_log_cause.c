/* Which line of a log tells why a program ended. */
#include "model/kafka/log_cause.h"

#include "base/str.h"
#include "unit.h"

static const struct {
	const char *log, *line;
} ends[] = {
	{"Traceback:\n  File \"a.py\"\nKeyError: 1\n", "KeyError: 1\n"},
	{"started\nKafkaJSError: no leader\n    at send (a.js:1) {\n  retriable: true\n}\n\nNode.js v18.20.4\n",
	 "KafkaJSError: no leader\n"},
	{"StreamsException\nCaused by: bad byte\n\tat A.b\n[main] INFO closed\n",
	 "Caused by: bad byte\n"},
	{"Caused by: old\n[main] WARN slow\n[main] INFO done\n", "[main] INFO done\n"},
};

START_TEST(the_last_message_is_the_error_and_not_its_trace)
{
	const char *line = log_last_message(ends[_i].log);

	ck_assert_msg(str_starts(line, ends[_i].line), "%s", line);
}
END_TEST

static Suite *log_cause_suite(void)
{
	Suite *s = suite_create("model/kafka/log_cause");
	TCase *tc = tcase_create("all");

	tcase_add_loop_test(tc, the_last_message_is_the_error_and_not_its_trace, 0,
			    (int)ARRAY_LEN(ends));
	suite_add_tcase(s, tc);
	return s;
}
UNIT_SUITE(log_cause_suite)
