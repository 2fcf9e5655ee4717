/* What a workload went through, and the sentences that all reports have for it. */
#include "runner/analyse/workloads/availability.h"

#include "base/mem.h"
#include "fake_run.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/workload_story.h"
#include "runner/report/timeline/timeline_rows.h"
#include "sanitizer.h"
#include "unit.h"

#include <time.h>

static struct fake k;

static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 3);
	(void)fake_phase(&k, "a", 0, 40000);
	fake_healthy(&k, 3, -1000);
}

static void teardown(void)
{
	fake_release(&k);
}

/* A partition or broker that does not serve from `from_ms` to `to_ms`. */
static void out(size_t workload, int target, int64_t from_ms, int64_t to_ms)
{
	fake_load(&k, workload, target, 0, from_ms, 50, 5);
	fake_stalled(&k, workload, target, from_ms, to_ms, 50, to_ms);
	fake_load(&k, workload, target, to_ms, 40000, 50, 5);
}

/* The state in the middle of every fifth second, a letter each. */
static void assert_states(const struct findings *f, size_t workload, const char *want)
{
	struct period *p;
	size_t n = availability_periods(f, workload, &p), i = 0;
	char got[9] = "";

	ck_assert_int_eq(p[0].from_ns, f->begin_ns);
	ck_assert_int_eq(p[n - 1].to_ns, f->end_ns);
	for (size_t at = 0; at < 8; at++) {
		while (p[i].to_ns <= f->begin_ns + MS(2500 + 5000 * (int64_t)at))
			i++;
		got[at] = "inSuLbPU?"[p[i].state];
	}
	for (i = 1; i < n; i++) {
		ck_assert_int_eq(p[i].from_ns, p[i - 1].to_ns);
		ck_assert_int_ne(p[i].state, p[i - 1].state);
	}
	ck_assert_str_eq(got, want);
	free(p);
}

static enum availability state_within(const struct findings *f, size_t workload,
				      int64_t from_ms, int64_t to_ms)
{
	return availability_within(
		       f, workload,
		       (struct span){f->begin_ns + MS(from_ms), f->begin_ns + MS(to_ms)})
		.state;
}

static void assert_contains(struct message m, const char *words)
{
	ck_assert_msg(strstr(m.en, words) != NULL, "no '%s' in '%s'", words, m.en);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(the_outage_of_the_only_partition_is_total)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);

	out(w, 0, 10000, 20000);
	assert_states(fake_analyse(&k), w, "SSUUSSSS");
}

TEST(an_outage_is_partial_while_another_partition_serves)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);

	out(w, 0, 10000, 25000);
	out(w, 1, 15000, 20000);
	assert_states(fake_analyse(&k), w, "SSPUPSSS");
}

TEST(a_silent_broker_is_no_outage_while_another_answers)
{
	size_t w = fake_asker(&k, "lister", OPERATION_METADATA, "t");
	const struct findings *f;

	out(w, 0, 10000, 30000);
	fake_load(&k, w, 1, 0, 40000, 50, 5);
	f = fake_analyse(&k);
	assert_states(f, w, "SSbbbbSS");
	ck_assert_ptr_null(setbacks_of_run(f, w).outage.window);
	assert_contains(sentence_availability(f, w, -1),
			"in time; no answer from kafka1 for ");
	assert_contains(sentence_availability(f, w, -1),
			", while other brokers answered");
}

TEST(requests_to_brokers_are_out_only_while_none_answers)
{
	size_t w = fake_asker(&k, "lister", OPERATION_METADATA, "t");
	const struct findings *f;
	struct setbacks s;

	out(w, 0, 10000, 30000);
	out(w, 1, 15000, 20000);
	f = fake_analyse(&k);
	assert_states(f, w, "SSbUbbSS");
	s = setbacks_of_run(f, w);
	ck_assert_double_eq_tol(ns_to_s(s.outage.ns), 5, 0.6);
	ck_assert_int_eq(s.outage.window->partition, 1);
	ck_assert_double_eq_tol(ns_to_s(s.silence.ns), 20, 0.6);
	ck_assert_int_eq(s.all_silent_ns, s.outage.ns);
}

TEST(a_consumer_without_acknowledged_records_has_nothing_to_read)
{
	size_t producer = fake_producer(&k, "events", "t", ACKS_ALL);
	size_t reader = fake_consumer(&k, "reader", "t");
	const struct findings *f;

	for (int64_t at = 0; at < 40000; at += 100)
		if (at < 10000 || at >= 25000)
			fake_received(&k, reader, producer,
				      fake_acked(&k, producer, 0, at, at + 5), 0,
				      at + 10);
	f = fake_analyse(&k);
	assert_states(f, producer, "SSiiiSSS");
	assert_states(f, reader, "SSnnnSSS");
	ck_assert_int_eq(state_within(f, reader, 9000, 26000),
			 AVAILABILITY_NOTHING_TO_READ);
	ck_assert_int_eq(state_within(f, producer, 9000, 26000), AVAILABILITY_IDLE);
	ck_assert_int_eq(availability_in_phase(f, reader, 0).state, AVAILABILITY_SERVED);
	ck_assert_int_eq(
		availability_in_phase(f, reader, 0).ns[AVAILABILITY_NOTHING_TO_READ],
		MS(15000));
	assert_contains(sentence_availability(f, reader, 0),
			"; nothing to read from +10.00 s to +25.00 s");
}

TEST(an_outage_without_an_end_is_never_followed_by_service)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);

	fake_load(&k, w, 0, 0, 10000, 50, 5);
	for (int64_t at = 10000; at < 20000; at += 50)
		(void)fake_failed(&k, w, 0, at, at + 20, OUTCOME_UNKNOWN, -192);
	assert_states(fake_analyse(&k), w, "SSUUUUUU");
}

TEST(a_part_of_the_run_is_out_however_short_its_outage_is)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);
	const struct findings *f;

	out(w, 0, 10000, 25000);
	out(w, 1, 15000, 20000);
	f = fake_analyse(&k);
	ck_assert_int_eq(availability_in_phase(f, w, 0).state, AVAILABILITY_NONE);
	ck_assert_int_eq(state_within(f, w, 24800, 40000), AVAILABILITY_PARTLY);
	ck_assert_int_eq(state_within(f, w, 16000, 16001), AVAILABILITY_NONE);
	ck_assert_int_eq(state_within(f, w, 26000, 40000), AVAILABILITY_SERVED);
	ck_assert_int_eq(state_within(f, w, 5000, 5000), AVAILABILITY_NOT_MEASURED);
}

TEST(an_outage_that_begins_at_the_end_belongs_to_what_follows)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);
	const struct findings *f;

	out(w, 0, 10000, 20000);
	f = fake_analyse(&k);
	ck_assert_int_eq(state_within(f, w, 0, 10050), AVAILABILITY_SERVED);
	ck_assert_int_eq(state_within(f, w, 0, 12000), AVAILABILITY_NONE);
	ck_assert_int_eq(state_within(f, w, 9950, 10050), AVAILABILITY_NONE);
}

TEST(the_minimum_isr_of_the_brokers_counts_where_the_topic_has_none)
{
	size_t w = fake_producer(&k, "events", "t", ACKS_ALL);
	const struct findings *f;
	struct timeline_row row;

	params_release(&k.run.header.plan.topics[0].config);
	fake_brokers_min_isr(&k, 3);
	fake_load(&k, w, 0, 0, 40000, 50, 5);
	fake_metadata(&k, 1, 5000, 20000);
	fake_partition(&k, 1, "t", 0, 1, "12", 20000);
	f = fake_analyse(&k);
	assert_contains(sentence_tolerance(f, w),
			"min.insync.replicas 3) can write while at most 0 of ");
	row = timeline_row_make(f, ROW_ISR, 0);
	ck_assert_int_eq(row.bars[row.len - 1].value, 2);
	ck_assert_int_eq(row.bars[row.len - 1].look, LOOK_DOWN);
	timeline_row_release(&row);
}

/* The processor time for `n` short outages, of which the last has no end. */
static clock_t time_of_outages(const struct findings *analysed, size_t n)
{
	struct window *windows = xcalloc(n, sizeof(*windows));
	struct span *spans = xcalloc(n, sizeof(*spans));
	struct workload_finding w = analysed->workloads[0];
	struct findings f = *analysed;
	int64_t total_ns = 0;
	struct period *periods;
	clock_t took;

	for (size_t i = 0; i < n; i++) {
		int64_t from_ns = f.begin_ns + 20 * (int64_t)i, to_ns = from_ns + 10;

		spans[i] = (struct span){from_ns, to_ns};
		windows[i].outage = (struct outage){.from_ns = from_ns,
						    .from_latest_ns = from_ns,
						    .to_earliest_ns = to_ns,
						    .to_ns = to_ns,
						    .open = i == n - 1};
	}
	w.windows = windows;
	w.any = w.all = spans;
	w.n_windows = w.n_any = w.n_all = n;
	f.workloads = &w;
	took = -clock();
	ck_assert_uint_eq(availability_periods(&f, 0, &periods), 2 * n - 1);
	for (size_t i = 0; i < n; i++)
		total_ns += window_total_ns(&f, &windows[i],
					    (struct span){f.begin_ns, f.end_ns});
	took += clock();
	ck_assert(periods[2 * n - 2].is_open);
	ck_assert_int_eq(total_ns, 10 * (int64_t)n);
	free(periods);
	free(spans);
	free(windows);
	return took;
}

TEST(many_outages_cost_no_more_each_than_few)
{
	const struct findings *f;
	clock_t few;

	fake_load(&k, fake_producer(&k, "events", "t", ACKS_ALL), 0, 0, 40000, 50, 5);
	f = fake_analyse(&k);
	few = time_of_outages(f, 5000);
	/* Ten times as many; twice that is allowed for caches and busy machines. */
	if (!UNIT_IS_SANITIZED)
		ck_assert_int_lt(time_of_outages(f, 50000),
				 20 * few + CLOCKS_PER_SEC / 2);
}
