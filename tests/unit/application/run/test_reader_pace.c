/* Simulated readers that get ten records a second. */
#include "application/run/reader_pace.h"

#include "base/mem.h"
#include "unit.h"

static const struct simulated_reader {
	/* `commit_ms` 0: after each batch, which is all that is there */
	int start_ms, record_ms, commit_ms, delay_ms;
	/* of each ten records, those that no request causes */
	int others;
	bool is_paused;
	double overload;
} readers[] = {
	{0, 10, 0, 0, 0, false, 0},       {0, 10, 5000, 0, 0, false, 0},
	{4900, 10, 5000, 0, 0, false, 0}, {0, 10, 5000, 3000, 0, false, 0},
	{0, 10, 30000, 0, 0, true, 0},    {0, 700, 0, 0, 0, true, 7},
	{3000, 700, 0, 0, 0, true, 7},    {0, 700, 5000, 0, 0, true, 7},
	{0, 200, 100, 0, 0, true, 2},     {0, 700, 5000, 0, 10, true, 0},
	{0, 200, 100, 0, 3, true, 3.5},   {0, 200, 5000, 0, 3, true, 3.5},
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

LOOP_TEST(only_a_slow_reader_is_overloaded, ARRAY_LEN(readers))
{
	const struct simulated_reader *r = &readers[_i];
	struct reader_progress s = {0};
	struct reader_pace p = {0};

	for (int ms = 1; ms < 200000; ms++) {
		s.written += ms % 100 == 0 &&
			     (!p.paused.at_ns || ms / 100 % 10 < r->others);
		work(r, &s, ms);
		if (ms % 250)
			continue;
		reader_pace_add(&p, (struct pace_sample){ms * NS_PER_MS, 1, s.written,
							 s.written - s.committed,
							 s.committed, 0});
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

static const struct polling_reader {
	const char *client_id;
	size_t members;
	/* when it stops fetching; the records that it commits every 5 s */
	int busy_ms, commits;
	enum pace_state state;
} polling_readers[] = {
	{"consumer-g-1", 1, 60000, 0, PACE_FINE},
	{"consumer-g-1", 1, 3000, 0, PACE_BEHIND},
	{"consumer-g-1", 1, 60000, 7, PACE_BEHIND},
	{"consumer-g-1", 2, 60000, 0, PACE_BEHIND},
	{"rdkafka", 1, 60000, 0, PACE_BEHIND},
};

LOOP_TEST(a_reader_that_keeps_polling_need_not_commit, ARRAY_LEN(polling_readers))
{
	const struct polling_reader *r = &polling_readers[_i];
	struct live_client c = {.client_id = xstrdup(r->client_id)};
	const struct live_traffic t = {.clients = &c, .n_clients = 1};
	struct reader_pace p = {0};

	text_list_add(&c.groups, "g");
	for (int ms = 250; ms < 2000 || reader_pace_state(&p) == PACE_UNKNOWN;
	     ms += 250) {
		int done = ms / 5000 * r->commits;

		if (ms < r->busy_ms)
			c.fetched_ns = ms * NS_PER_MS;
		reader_pace_add(&p, (struct pace_sample){
					    ms * NS_PER_MS, 1, ms / 100, ms / 100 - done,
					    done,
					    reader_pace_polled_ns(&t, "g", r->members)});
	}
	ck_assert_int_eq(reader_pace_state(&p), r->state);
	ck_assert_int_eq(p.silence_ns > 5 * NS_PER_S, !r->commits);
	text_list_release(&c.groups);
	free(c.client_id);
}
