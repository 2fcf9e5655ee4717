/* predict/cli/what_if_wait.h on a clock of the test, with answers that are given by the second. */
#include "predict/cli/what_if_wait.h"

#include "unit.h"

static int64_t now;

/* '+' safe, a digit: that node is awaited, '?' no answer, '!' a refused login. The last one stays. */
static int answer_by_second(void *arg, struct strbuf *awaited, struct err *e)
{
	const char *answers = arg;
	size_t second = (size_t)(now / NS_PER_S), last = strlen(answers) - 1;
	char c = answers[second < last ? second : last];

	if (c == '?' || c == '!')
		return err_set(e, c == '?' ? CODE_KAFKA_UNREACHABLE : CODE_KAFKA_LOGIN,
			       "refused");
	if (c != '+')
		strbuf_addf(awaited, "node %c", c);
	return c == '+';
}

static const struct {
	const char *answers;
	int64_t limit_ms;
	int rc;
	int64_t ends_ms;
	const char *progress, *error;
} waits[] = {
	{"+", 60000, 1, 2600, "", ""},
	{"+", 0, 1, 2600, "", ""},
	/* It had ended just before the first query. */
	{"++222+", 60000, 1, 5600, "   2 s  waiting for node 2\n", ""},
	{"++2", 1000, 0, 2600, "   2 s  waiting for node 2\n", ""},
	{"11??2+", 60000, 1, 5000,
	 "   0 s  waiting for node 1\n   2 s  waiting for an answer (refused)\n   4 s  waiting for node 2\n",
	 ""},
	{"1", 40500, 0, 40500, "   0 s  waiting for node 1\n  30 s  waiting for node 1\n",
	 ""},
	{"1111+", 4000, 1, 4000, "   0 s  waiting for node 1\n", ""},
	{"+?", 5000, -1, 5000, "   2 s  waiting for an answer (refused)\n",
	 "no answer after waiting for 5.00 s: refused"},
	{"1!", 60000, -1, 1000, "   0 s  waiting for node 1\n", "refused"},
};

LOOP_TEST(a_wait_ends_when_the_answer_is_safe_or_the_time_is_up, ARRAY_LEN(waits))
{
	struct clock clock = {.fake_now_ns = &now};
	char progress[400] = "", answers[20];
	struct what_if_wait w = {.clock = &clock,
				 .limit_ns = waits[_i].limit_ms * NS_PER_MS,
				 .earliest_ns = 2600 * NS_PER_MS,
				 .query = answer_by_second,
				 .arg = answers,
				 .progress = fmemopen(progress, sizeof(progress), "w")};
	struct err e = {0};

	now = 0;
	(void)snprintf(answers, sizeof(answers), "%s", waits[_i].answers);
	ck_assert_int_eq(what_if_wait(&w, &e), waits[_i].rc);
	(void)fclose(w.progress);
	ck_assert_int_eq(now / NS_PER_MS, waits[_i].ends_ms);
	ck_assert_str_eq(progress, waits[_i].progress);
	ck_assert_str_eq(e.msg, waits[_i].error);
}
