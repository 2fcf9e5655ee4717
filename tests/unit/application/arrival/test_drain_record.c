/* How long a drain waits on the fake clock, and what it records. */
#include "application/arrival/drain.h"
#include "arrival_kit.h"
#include "base/file.h"
#include "unit.h"

static struct drain *drain;
static struct timeline events;

static void setup(void)
{
	arrival_kit_open();
	arrival.plan->drain_quiet_ns = 6 * NS_PER_S;
	arrival.plan->drain_timeout_ns = 100 * NS_PER_S;
	events = (struct timeline){0};
}

static void teardown(void)
{
	timeline_release(&events);
	drain_free(drain);
	arrival_kit_close();
}

static void add_table(const char *name, const char *ids)
{
	(void)arrival_rows(name, ids);
	(void)arrival_stage(STAGE_TABLE, name);
}

static struct drain *drain_of(const char *outcomes)
{
	struct drain *d;

	arrival_send(outcomes);
	d = drain_new(&arrival.context, arrival.plan, arrival.sent);
	arrival.sent = (struct sent_requests){0};
	return d;
}

static void assert_waits(int64_t seconds)
{
	drain_all(&drain, 1, 0);
	drain_add_events(drain, &events);
	ck_assert_int_eq(events.at->late_ns, seconds * NS_PER_S);
}

/* `want`: "SEQ@STAGE " for each occurrence, with the stages of ledger.h. */
static void assert_rows(const char *want)
{
	struct strbuf file = STRBUF_INIT, got = STRBUF_INIT;
	char *path = path_join(arrival.bench.dir, "rows");
	struct err e = {0};
	struct arrived row;

	drain_write_rows(drain, record_stream(arrival.bench.record, "rows", &e));
	record_flush(arrival.bench.record);
	ck_assert_int_eq(file_read(path, 4096, &file, &e), 0);
	for (size_t at = 0; at < file.len; at += ARRIVED_BYTES) {
		arrived_unpack(&row, (const uint8_t *)file.buf + at);
		ck_assert_uint_gt(row.count, 0);
		while (row.count--)
			strbuf_addf(&got, "%u@%d ", row.seq, row.stage);
	}
	ck_assert_str_eq(strbuf_text(&got), want);
	strbuf_release(&file);
	strbuf_release(&got);
	free(path);
}

static const struct {
	const char *ids, *rows;
	int64_t seconds, foreign;
	int catch_up_readings;
	bool is_drained, is_complete;
} tables[] = {
	{"01", "0@0 1@0 ", 2, 0, 1, true, true},
	{"0 01 011-2", "0@0 1@0 1@0 2@0 2@210 ", 4, 0, 2, true, true},
	{"0", "0@0 ", 6, 0, 7, true, true},
	{"0 0. 0.. 0... 0....", "0@0 ", 6, 2, 7, true, true},
	{"0 ! 0", "0@0 ", 8, 0, 9, true, true},
	{"1", "1@0 ", 6, 0, 2, true, true},
	{"*01", "0@0 1@0 ", 2, 0, 1, true, true},
	{"01 !", "", 6, 0, 1, true, false},
	{"0 1 0 1 0 1 0 1 0 1 0", "1@0 ", 9, 0, 10, false, true},
};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

LOOP_TEST(the_wait_ends_after_the_calm_the_quiet_time_or_the_timeout, ARRAY_LEN(tables))
{
	arrival.plan->drain_timeout_ns = 9 * NS_PER_S;
	add_table("rows", tables[_i].ids);
	drain = drain_of("aa-");
	assert_waits(tables[_i].seconds);
	ck_assert_int_eq(events.at->up, tables[_i].is_drained);
	ck_assert_int_eq(events.at->complete, tables[_i].is_complete);
	ck_assert_int_eq(!events.at->text, tables[_i].is_complete);
	ck_assert_int_eq(events.at->foreign, tables[_i].foreign);
	assert_rows(tables[_i].rows);
}

static void catch_up(void)
{
	while (!drain_catch_up(drain, false))
		stage_pause(&arrival.context, NS_PER_S);
}

LOOP_TEST(catching_up_ends_when_nothing_is_missing_or_moves, ARRAY_LEN(tables))
{
	arrival.plan->drain_timeout_ns = 9 * NS_PER_S;
	add_table("rows", tables[_i].ids);
	drain = drain_of("aa-");
	catch_up();
	ck_assert_int_eq(arrival.tables[0].readings, tables[_i].catch_up_readings);
}

TEST(an_interruption_ends_each_wait)
{
	add_table("rows", "0");
	drain = drain_of("aa");
	atomic_store(&arrival.cancel, true);
	drain_read_stages(drain);
	drain_all(&drain, 1, 0);
	drain_all(NULL, 0, 0);
	ck_assert_int_eq(arrival.tables[0].readings, 1);
}

TEST(each_workload_has_its_own_wait_which_begins_after_the_faults)
{
	struct drain *both[2];

	add_table("rows", "0");
	both[0] = drain_of("aa");
	both[1] = drain = drain_of("a");
	drain_read_stages(both[0]);
	drain_read_stages(both[1]);
	arrival.now_ns = 200 * NS_PER_S;
	drain_all(both, 2, arrival.now_ns);
	drain_add_events(both[0], &events);
	drain_add_events(both[1], &events);
	ck_assert_int_eq(events.at[0].late_ns, arrival.plan->drain_quiet_ns);
	ck_assert_int_eq(events.at[1].late_ns, DRAIN_CALM_NS);
	drain_free(both[0]);
}

static const struct {
	int64_t committed, quiet_s, seconds;
	int members;
	bool is_poisoned;
} groups[] = {{0, 25, 50, 1, false},
	      {1, 75, 75, 1, false},
	      {1, 25, 25, 0, false},
	      {1, 25, 25, 1, true},
	      {2, 25, 25, 1, false}};

LOOP_TEST(a_running_group_gets_more_time_for_what_it_has_not_committed, ARRAY_LEN(groups))
{
	arrival.step_ns = 25 * NS_PER_S;
	arrival.plan->drain_quiet_ns = groups[_i].quiet_s * NS_PER_S;
	arrival_topic("orders", "01", 1);
	arrival_group("orders", groups[_i].committed)->members = groups[_i].members;
	(void)arrival_stage(STAGE_TOPIC, "orders");
	add_table("rows", "0");
	drain = drain_of("aa");
	if (groups[_i].is_poisoned)
		drain_note_poison(drain);
	assert_waits(groups[_i].seconds);
	assert_rows(groups[_i].committed < 2 ? "0@0 0@1 1@0 1@200 " : "0@0 0@1 1@0 ");
}

LOOP_TEST(other_topics_are_read_only_while_an_id_is_missing, 2)
{
	arrival.step_ns = 25 * NS_PER_S;
	arrival_topic("retry", "0", 1);
	(void)arrival_group("retry", 0);
	add_table("rows", _i ? "" : "0");
	drain = drain_of("a");
	arrival.now_ns = arrival.step_ns;
	catch_up();
	drain_add_events(drain, &events);
	ck_assert_int_eq(events.at->late_ns, (_i ? 75 : 25) * NS_PER_S);
	ck_assert_pstr_eq(events.at->topic, _i ? "retry" : NULL);
	assert_rows(_i ? "0@100 0@200 " : "0@0 ");
}

static const struct {
	const char *first, *last, *rows;
	int64_t seconds;
} relays[] = {
	{"12", "1", "1@0 1@1 2@0 ", 6},      {"12", "2", "1@0 2@0 2@1 ", 6},
	{"12 2", "1", "1@1 2@0 2@200 ", 51}, {"12 .", "1", "1@1 ", 7},
	{"12 .", "12", "1@1 2@1 ", 3},       {"12.", "1", "1@0 1@1 2@0 2@200 ", 50},
};

LOOP_TEST(an_id_waits_in_a_table_that_passes_its_rows_on, ARRAY_LEN(relays))
{
	add_table("first", relays[_i].first);
	add_table("last", relays[_i].last);
	arrival.plan->arrives[0].role = strchr(relays[_i].first, '.') ? STAGE_PASSES_ON
								      : STAGE_KEEPS;
	drain = drain_of("-aa");
	assert_waits(relays[_i].seconds);
	assert_rows(relays[_i].rows);
}

LOOP_TEST(a_topic_without_its_oldest_records_proves_no_loss, 2)
{
	arrival_topic("orders", "0", 1);
	arrival_trim("orders");
	(void)arrival_stage(STAGE_TOPIC, "orders");
	add_table("rows", "0");
	drain = drain_of(_i ? "a" : "-");
	drain_read_stages(drain);
	drain_add_events(drain, &events);
	ck_assert_int_eq(events.at->complete, !_i);
	ck_assert_int_gt(events.at->read, 0);
	ck_assert_int_eq(events.at->end_offset, events.at->read);
}

TEST(repeated_ids_of_the_server_prove_nothing)
{
	add_table("rows", "0");
	arrival.sent.assigned.has_repetitions = true;
	drain = drain_of("a");
	assert_waits(6);
	ck_assert(!events.at->complete);
}

TEST(only_a_stage_that_is_away_gets_the_counts_of_a_good_earlier_reading)
{
	struct drain *earlier;

	add_table("away", "0-1 !");
	add_table("there", "01 0");
	add_table("never", "!");
	arrival.now_ns = NS_PER_S;
	earlier = drain_of("a-");
	drain_read_stages(earlier);
	drain = drain_of("a--");
	drain_read_stages(drain);
	drain_fall_back(drain, earlier);
	drain_add_events(drain, &events);
	for (size_t i = 0; i < 3; i++)
		ck_assert_int_eq(events.at[i].offset, i ? 0 : NS_PER_S);
	assert_rows("0@0 0@1 1@0 1@210 ");
	drain_free(earlier);
}

LOOP_TEST(rows_that_expire_prove_a_loss_only_if_the_scenario_says_so, 2)
{
	add_table("rows", "*0 0");
	arrival.plan->arrives[0].is_role_given = _i;
	drain = drain_of("aa");
	assert_waits(6);
	ck_assert_int_eq(events.at->complete, _i);
}
