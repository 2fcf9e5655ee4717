/* Simulated readers that get ten records a second. */
#include "run/reader_pace.h"
#include "unit.h"

static const struct simulated_reader {
	/* `commit_ms` 0: after each batch, which is all that is there */
	int start_ms, record_ms, commit_ms, delay_ms;
	bool has_other_source, is_paused;
	double overload;
} readers[] = {
	{0, 10, 0, 0, false, false, 0},       {0, 10, 5000, 0, false, false, 0},
	{4900, 10, 5000, 0, false, false, 0}, {0, 10, 5000, 3000, false, false, 0},
	{0, 10, 30000, 0, false, true, 0},    {0, 700, 0, 0, false, true, 7},
	{3000, 700, 0, 0, false, true, 7},    {0, 700, 5000, 0, false, true, 7},
	{0, 200, 100, 0, false, true, 2},     {0, 700, 5000, 0, true, true, 0},
};

struct reader_progress {
	int written, done, committed, batch_end, worked_ms;
};

static void work(const struct simulated_reader *r, struct reader_progress *s, int ms)
{
	if (r->commit_ms ? ms % r->commit_ms == 0 : s->done == s->batch_end)
		s->committed = s->done;
	if (ms >= r->start_ms && s->done >= s->batch_end)
		s->batch_end = s->written - r->delay_ms / 100;
	if (s->done < s->batch_end && ++s->worked_ms % r->record_ms == 0)
		s->done++;
}

START_TEST(only_a_slow_reader_is_overloaded)
{
	const struct simulated_reader *r = &readers[_i];
	struct reader_progress s = {0};
	struct reader_pace p = {0};

	for (int ms = 1; ms < 200000; ms++) {
		s.written += ms % 100 == 0 && (!p.paused.at_ns || r->has_other_source);
		work(r, &s, ms);
		if (ms % 250)
			continue;
		reader_pace_add(&p, (struct pace_sample){ms * NS_PER_MS, 1, s.written,
							 s.written - s.committed,
							 s.committed});
		if (ms < 6000)
			continue;
		if (p.paused.at_ns ? !reader_pace_is_draining(&p)
				   : reader_pace_state(&p) == PACE_FINE)
			break;
		if (!p.paused.at_ns && reader_pace_state(&p) == PACE_BEHIND)
			p.paused = p.last;
	}
	ck_assert_int_eq(p.paused.at_ns != 0, r->is_paused);
	ck_assert_double_eq_tol(reader_pace_overload(&p), r->overload, 0.5);
	if (!r->is_paused && !r->start_ms && !r->delay_ms)
		ck_assert_int_eq(p.last.at_ns, 6 * NS_PER_S);
}
END_TEST

static Suite *reader_pace_suite(void)
{
	Suite *s = suite_create("run/reader_pace");
	TCase *t = tcase_create("core");

	tcase_add_loop_test(t, only_a_slow_reader_is_overloaded, 0,
			    (int)ARRAY_LEN(readers));
	suite_add_tcase(s, t);
	return s;
}

UNIT_SUITE(reader_pace_suite)
