/* Outages that are not measured well: noise, a request that hides their end, and a run that was killed. */
#include "verdict_kit.h"

enum { TIMED_OUT = -185 };

static bool run_has_note(enum msg_id id)
{
	for (size_t i = 0; i < judged_run.findings.n_notes; i++)
		if (judged_run.findings.notes[i].id == id)
			return true;
	return false;
}

static const struct {
	int64_t usual_ms, out_ms;
	bool is_noise;
} outages[] = {{200, 400, true}, {200, 5000, false}, {5, 400, false}};

SUITE(VERDICT_FIXTURE);

LOOP_TEST(a_failure_that_may_be_noise_says_so_beside_the_verdict, ARRAY_LEN(outages))
{
	int64_t usual_ms = outages[_i].usual_ms, in_ms = 15000 + outages[_i].out_ms;

	fake_action(&judged_run, "kill", 1, 10000, 10010);
	fake_load(&judged_run, checkout, 0, 0, 15000, 50, usual_ms);
	fake_stalled(&judged_run, checkout, 0, 15000, in_ms, 50, in_ms + usual_ms);
	fake_load(&judged_run, checkout, 0, in_ms, 30000, 50, usual_ms);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 100);
	verdict_expect(VERDICT_FAIL);
	ck_assert_int_eq(said.remark.en && strstr(said.remark.en, "may be noise"),
			 outages[_i].is_noise);
}

/* Requests fail at once from 12 s on. The one at 15 s waits until 20 s. */
static const struct {
	const char *limit;
	int64_t limit_ms;
	enum outcome last;
	enum verdict want;
} waits[] = {
	{"at_most", 2000, OUTCOME_UNKNOWN, VERDICT_FAIL},
	{"at_most", 5000, OUTCOME_UNKNOWN, VERDICT_INCONCLUSIVE},
	{"at_most", 9000, OUTCOME_UNKNOWN, VERDICT_PASS},
	{"at_least", 2000, OUTCOME_UNKNOWN, VERDICT_PASS},
	{"at_least", 5000, OUTCOME_UNKNOWN, VERDICT_INCONCLUSIVE},
	{"at_least", 9000, OUTCOME_UNKNOWN, VERDICT_FAIL},
	{"at_most", 5000, OUTCOME_REJECTED, VERDICT_FAIL},
};

LOOP_TEST(a_limit_within_the_wait_of_the_last_request_is_not_decided, ARRAY_LEN(waits))
{
	size_t w = fake_asker(&judged_run, "asker", OPERATION_ADMIN, "");
	struct params *p = fake_expect(&judged_run, "outage", FAULT);

	params_set(p, "workload", "asker", 0);
	verdict_duration(p, waits[_i].limit, waits[_i].limit_ms);
	fake_load(&judged_run, w, 0, 0, 12000, 100, 5);
	for (int64_t at = 12000; at < 15000; at += 100)
		(void)fake_failed(&judged_run, w, 0, at, at + 5, OUTCOME_REJECTED, 41);
	(void)fake_failed(&judged_run, w, 0, 15000, 20000, waits[_i].last, TIMED_OUT);
	for (int64_t at = 15100; at < 20000; at += 100)
		(void)fake_failed(&judged_run, w, 0, at, 20000, OUTCOME_REJECTED,
				  REQUEST_NEVER_SENT);
	fake_load(&judged_run, w, 0, 20000, 30000, 100, 5);
	verdict_expect(waits[_i].want);
	ck_assert_int_eq(run_has_note(MSG_RECOVERY_HIDDEN),
			 waits[_i].last == OUTCOME_UNKNOWN);
}

LOOP_TEST(a_killed_run_says_where_its_rows_end_early, 3)
{
	judged_run.run.ended = _i == 2;
	fake_load(&judged_run, checkout, 0, 0, 29000, 50, 5);
	fake_load(&judged_run, checkout, 1, 0, _i ? 20000 : 29000, 50, 5);
	(void)fake_analyse(&judged_run);
	ck_assert_int_eq(run_has_note(MSG_NOTE_UNANSWERED), _i == 1);
}
