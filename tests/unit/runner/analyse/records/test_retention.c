#include "verdict_kit.h"

#include "runner/analyse/common/lag.h"

enum { RECORDS = 100 };

static void set_config(const char *name, const char *value)
{
	params_set(&judged_run.run.header.plan.topics[0].config, name, value, 0);
}

/* Ten records a second. The log begins at `start`, and has those from `from` to before `to`. */
static void write_and_keep(int64_t start, uint32_t from, uint32_t to)
{
	struct event ev = EVENT(SETTLED, MS(40000));

	fake_load(&judged_run, checkout, 0, 0, INT64_C(100) * RECORDS, 100, 1);
	for (uint32_t seq = from; seq < to; seq++)
		fake_found(&judged_run, checkout, seq, 0, seq);
	ev.topic = xstrdup("t");
	ev.up = true;
	ev.begin_offset = start;
	ev.end_offset = ev.high_watermark = to;
	ev.read = to - from;
	fake_event(&judged_run, ev);
	fake_settled(&judged_run, "t", 1, true);
}

static struct tally expect_none(const char *kind, enum verdict want)
{
	verdict_number(fake_expect(&judged_run, kind, RUN), "at_most", 0);
	verdict_expect(want);
	return judged_run.findings.reconciliations[0].tally;
}

SUITE(VERDICT_FIXTURE);

TEST(what_retention_deleted_is_not_lost)
{
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, RECORDS);
	ck_assert_uint_eq(expect_none("lost", VERDICT_PASS).expired, 60);
}

TEST(a_missing_end_is_lost_in_spite_of_retention)
{
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, 90);
	ck_assert_uint_eq(expect_none("lost", VERDICT_FAIL).lost, 10);
}

TEST(records_too_young_for_retention_are_not_verified)
{
	set_config("retention.ms", "3600000");
	write_and_keep(60, 60, RECORDS);
	ck_assert_uint_eq(expect_none("lost", VERDICT_INCONCLUSIVE).unverified, 60);
}

TEST(retention_does_not_hide_an_offset_that_was_given_twice)
{
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, RECORDS);
	fake_row(&judged_run, checkout,
		 &(struct produced){.due_ns = MS(11000),
				    .sent_ns = MS(11000),
				    .done_ns = MS(11001),
				    .seq = RECORDS,
				    .offset = 7,
				    .outcome = OUTCOME_ACKED});
	ck_assert_uint_eq(expect_none("lost", VERDICT_FAIL).lost, 1);
}

TEST(retention_does_not_hide_a_damaged_log)
{
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, RECORDS);
	fake_action(&judged_run, "wipe-disk", 1, 11000, 11100);
	ck_assert_uint_eq(expect_none("lost", VERDICT_INCONCLUSIVE).unverified, 60);
}

TEST(deleted_records_may_have_had_duplicates)
{
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, RECORDS);
	(void)expect_none("duplicated", VERDICT_INCONCLUSIVE);
}

TEST(gaps_need_a_compacted_topic)
{
	write_and_keep(0, 60, RECORDS);
	ck_assert_uint_eq(expect_none("lost", VERDICT_INCONCLUSIVE).unverified, 60);
}

/* All records have one key. */
static const struct {
	int64_t tombstones_ppm;
	const char *delete_retention_ms;
	uint32_t from, to;
	uint64_t lost, compacted;
} compactions[] = {
	/* the last value is there; an older one is */
	{0, "1000", 99, 100, 0, 99},
	{0, "1000", 97, 98, 2, 97},
	/* no value is, and nothing deleted the key */
	{0, "1000", 0, 0, 100, 0},
	/* tombstones went in time; too early; before an older record */
	{1000000, "1000", 0, 0, 0, 100},
	{1000000, "86400000", 0, 0, 100, 0},
	{1000000, "1000", 98, 99, 1, 98},
};

LOOP_TEST(each_key_keeps_its_last_value, ARRAY_LEN(compactions))
{
	struct workload_plan *w = &judged_run.run.header.plan.workloads[checkout];
	struct tally t;

	w->keys = 1;
	w->tombstones_ppm = compactions[_i].tombstones_ppm;
	set_config("cleanup.policy", "compact");
	set_config("delete.retention.ms", compactions[_i].delete_retention_ms);
	write_and_keep(0, compactions[_i].from, compactions[_i].to);
	t = fake_analyse(&judged_run)->reconciliations[0].tally;
	ck_assert_uint_eq(t.lost, compactions[_i].lost);
	ck_assert_uint_eq(t.compacted, compactions[_i].compacted);
}

/* It reads the first 20 at once, and at 15 s those from `from` on. */
static size_t read_with_a_break(uint32_t from)
{
	size_t reader = fake_consumer(&judged_run, "ledger", "t");

	for (uint32_t seq = 0; seq < RECORDS; seq++)
		if (seq < 20 || seq >= from)
			fake_received(&judged_run, reader, checkout, seq, 0,
				      seq < 20 ? 100 * seq + 5 : 15000);
	return reader;
}

TEST(records_that_retention_took_from_a_consumer_are_no_lag)
{
	const struct findings *f = &judged_run.findings;
	struct event moved = EVENT(LOG_START, MS(12000));
	size_t reader = read_with_a_break(60);

	moved.topic = xstrdup("t");
	moved.offset = 60;
	fake_event(&judged_run, moved);
	set_config("retention.ms", "5000");
	write_and_keep(60, 60, RECORDS);
	ck_assert_uint_eq(expect_none("skipped", VERDICT_FAIL).lost, 0);
	ck_assert_uint_eq(f->skips[0].records, 40);
	ck_assert_str_eq(f->skips[0].setting, "retention.ms");
	ck_assert_int_eq(f->skips[0].at_ns, MS(15000));
	ck_assert_uint_eq(findings_lag(f, reader, 0, f->end_ns).end_records, 0);
}

TEST(stored_records_are_skipped_by_a_reset)
{
	(void)read_with_a_break(60);
	write_and_keep(0, 0, RECORDS);
	(void)expect_none("skipped", VERDICT_FAIL);
	ck_assert_int_eq(judged_run.findings.skips[0].cause, SKIP_RESET);
}

TEST(offsets_that_were_passed_before_are_skipped_by_a_truncation)
{
	size_t reader = read_with_a_break(60);

	fake_received(&judged_run, reader, checkout, 59, 0, 1950);
	write_and_keep(0, 0, RECORDS);
	(void)expect_none("skipped", VERDICT_FAIL);
	ck_assert_int_eq(judged_run.findings.skips[0].cause, SKIP_TRUNCATION);
}

LOOP_TEST(a_consumer_passes_only_if_it_has_read_everything, 2)
{
	(void)read_with_a_break(_i ? RECORDS : 20);
	write_and_keep(0, 0, RECORDS);
	(void)expect_none("skipped", _i ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
}
