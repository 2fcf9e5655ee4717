/* Words of run directories that decide something: as every version wrote them. */
#include "model/run/event.h"

#include "unit.h"

static const struct {
	const char *why;
	enum phase_end end;
} ends[] = {
	{"time", PHASE_END_TIME},
	{"until", PHASE_END_UNTIL},
	{"timeout", PHASE_END_TIMEOUT},
	{"interrupted", PHASE_END_INTERRUPTED},
	{"interrupted: the cluster was removed from outside", PHASE_END_INTERRUPTED},
	{"something new", PHASE_END_OTHER},
	{NULL, PHASE_END_OTHER},
};

START_TEST(a_phase_ends_for_a_reason)
{
	ck_assert_int_eq(phase_end_from(ends[_i].why), ends[_i].end);
}
END_TEST

START_TEST(a_client_tells_what_it_was_given)
{
	char name[] = "ledger", assigned[] = "assigned payments/0,1",
	     fatal[] = "fatal: fenced", other[] = "start";
	struct event ev = EVENT(WORKLOAD, 0);
	const char *list = NULL;

	ck_assert_int_eq(client_event_kind_of(&ev, NULL), CLIENT_OTHER);
	ev.name = name;
	ev.text = assigned;
	ck_assert_int_eq(client_event_kind_of(&ev, &list), CLIENT_ASSIGNED);
	ck_assert_str_eq(list, "payments/0,1");
	ev.text = fatal;
	ck_assert_int_eq(client_event_kind_of(&ev, NULL), CLIENT_FATAL);
	ev.text = other;
	ck_assert_int_eq(client_event_kind_of(&ev, NULL), CLIENT_OTHER);
}
END_TEST

START_TEST(a_timeout_is_silence_and_a_refusal_is_not)
{
	char timeout[] = "timed out: no answer for 1 s", refused[] = "refused: closed";
	struct event ev = EVENT(REACH, 0);

	ev.text = timeout;
	ck_assert(event_is_timeout(&ev));
	ev.text = refused;
	ck_assert(!event_is_timeout(&ev));
	ev.up = true;
	ev.text = timeout;
	ck_assert(!event_is_timeout(&ev));
}
END_TEST

static Suite *event_words_suite(void)
{
	Suite *s = suite_create("model/run/event_words");
	TCase *tc = tcase_create("core");

	tcase_add_loop_test(tc, a_phase_ends_for_a_reason, 0, ARRAY_LEN(ends));
	tcase_add_test(tc, a_client_tells_what_it_was_given);
	tcase_add_test(tc, a_timeout_is_silence_and_a_refusal_is_not);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(event_words_suite)
