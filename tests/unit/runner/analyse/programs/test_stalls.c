/* How long the user's groups and topics stalled, and the verdicts on it. */
#include "base/mem.h"
#include "model/run/watched.h"
#include "record_kit.h"
#include "runner/advice/advice.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/programs/programs.h"
#include "runner/expect/verdict.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/timeline/timeline_rows.h"
#include "unit.h"

#define AT(s) ((int64_t)((s)*1000) * NS_PER_MS)
#define STEP  0.25

static struct kit dir;
static struct stream *events;
static struct run run;
static struct findings f;
static int64_t written;
/* the first of the last verdict_of() */
static char next_step[400];

static void put(struct event *ev)
{
	stream_event(events, ev);
	event_release(ev);
}

/* Of "orders"; `group` NULL: the end of the partition. */
static void offset_event(double at_s, const char *group, int32_t partition,
			 int64_t offset, double unsure_s, bool after_outage)
{
	struct event ev = EVENT(OFFSETS, AT(at_s));

	ev.name = xstrdup_or_null(group);
	ev.topic = xstrdup("orders");
	ev.unsure_ns = AT(unsure_s);
	ev.up = after_outage;
	*GROW(ev.offsets, ev.n_offsets) = (struct partition_offset){partition, offset};
	put(&ev);
}

static void observed(double at_s, const char *group, bool up)
{
	struct event ev = EVENT(WATCHED, AT(at_s));

	ev.name = xstrdup_or_null(group);
	ev.topic = group ? NULL : xstrdup("orders");
	ev.up = up;
	put(&ev);
}

static void mark(double at_s, const char *text)
{
	struct event ev = EVENT(RUN, AT(at_s));

	ev.text = xstrdup(text);
	put(&ev);
}

static void program_event(double at_s, const char *text, int exit_code)
{
	struct event ev = EVENT(WORKLOAD, AT(at_s));

	ev.kind = text ? EVENT_WORKLOAD : EVENT_PROGRAM;
	ev.name = xstrdup("app");
	ev.text = xstrdup_or_null(text);
	ev.exit_code = exit_code;
	put(&ev);
}

/* Partition 0 gets a record at each query, which the group may commit at once. */
static void traffic(double from_s, double to_s, bool is_read)
{
	for (int i = 0; from_s + i * STEP < to_s; i++) {
		offset_event(from_s + i * STEP, NULL, 0, ++written, STEP, false);
		if (is_read)
			offset_event(from_s + i * STEP, "worker", 0, written, STEP,
				     false);
	}
}

/* The phases last from 10 to 20 s and to 60 s, with an action at 20 s. */
static void begin(void)
{
	struct event ev = EVENT(GROUP, AT(5));

	dir = kit_new();
	events = kit_stream(&dir, "events.jsonl");
	written = 0;
	ev.name = xstrdup("worker");
	ev.member = 2;
	ev.clients = xstrdup("a@b@10.0.0.1\nc@10.0.0.1");
	put(&ev);
	for (int i = 0; i < 4; i++) {
		ev = (struct event)EVENT(PHASE, AT(i == 0 ? 10 : i == 3 ? 60 : 20));
		ev.phase = i / 2;
		ev.up = i % 2 == 0;
		put(&ev);
	}
	ev = (struct event)EVENT(ACTION, AT(20));
	ev.phase = 1;
	ev.action = 100;
	ev.name = xstrdup("kill");
	put(&ev);
	offset_event(5, NULL, 0, 0, 0, false);
	offset_event(5, "worker", 0, OFFSET_ASSIGNED, 0, false);
	observed(5, NULL, true);
	observed(5, "worker", true);
	program_event(4, "start", 0);
	mark(61, MARK_STOPPING);
	mark(62, MARK_WRITTEN);
	mark(70, MARK_READ);
}

static void analyse_with(enum program_role role, bool is_finite)
{
	struct plan *plan = &run.header.plan;
	struct err e = {0};

	kit_close(&dir);
	kit_open(&dir, &run);
	plan->watch.all_groups = plan->watch.all_topics = true;
	*GROW(plan->programs,
	      plan->n_programs) = (struct workload_plan){.name = xstrdup("app"),
							 .kind = WORKLOAD_PROGRAM,
							 .target = xstrdup("x"),
							 .program_role = role,
							 .is_finite = is_finite};
	run.ended = true;
	ck_assert_msg(findings_make(&f, &run, &e) == 0, "%s", e.msg);
}

static void analyse(void)
{
	analyse_with(PROGRAM_CONSUMER, false);
}

static void end(void)
{
	findings_release(&f);
	run_close(&run);
	kit_remove(&dir);
}

/* Of the whole run. `limit`: seconds of `stalled`, or records of `lag` at the end. */
static enum verdict verdict_of(const char *kind, const char *key, const char *name,
			       int limit)
{
	struct expect_plan x = {.kind = xstrdup(kind), .phase = -1};
	struct plan *plan = &run.header.plan, before = *plan;
	struct phase_plan phases[2] = {plan->phases[0], plan->phases[1]};
	struct verdicts v;
	struct next_steps steps;
	enum verdict result;

	/* The actions of the kit's plan have not taken place. */
	phases[0].n_actions = phases[1].n_actions = 0;
	plan->phases = phases;
	params_set(&x.params, key, name, 0);
	params_set(&x.params, "at_most", "", limit * NS_PER_S);
	params_set(&x.params, "records", "", limit);
	params_set(&x.params, "at", "end", 0);
	plan->expects = &x;
	plan->n_expects = 1;
	verdicts_make(&v, &f, false);
	result = v.expect_result[0].verdict;
	steps = next_steps_of(&f, v.expect_result);
	(void)snprintf(next_step, sizeof(next_step), "%s",
		       steps.len ? steps.at[0].text.en : "");
	next_steps_release(&steps);
	verdicts_release(&v);
	params_release(&x.params);
	free(x.kind);
	*plan = before;
	return result;
}

static void assert_told(const char *name, const char *text)
{
	struct subject s = subject_of_watch(findings_watch(&f, name, *name == 'w'));
	struct message m = sentence_watch(&f, &s);

	ck_assert_str_eq(m.en, text);
}

SUITE(.setup = begin, .teardown = end);

TEST(a_group_stands_still_from_its_first_lag_to_its_next_commit)
{
	const struct watch_finding *w;
	struct timeline_row row;

	traffic(6, 20, true);
	traffic(20, 30, false);
	traffic(30, 61, true);
	analyse();
	w = findings_watch(&f, "worker", true);
	assert_told(
		"worker",
		"group worker stalled for 9.75 s from +10.00 s; it came back; it has caught up");
	assert_told("orders", "topic orders was without records for at most 1.00 s");
	ck_assert_int_eq(w->stalls[0].action, 0);
	ck_assert_uint_eq(w->hosts.len, 1);
	ck_assert_str_eq(w->clients.items[0], "a@b");
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 11), VERDICT_PASS);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 9), VERDICT_FAIL);
	ck_assert_int_eq(verdict_of("lag", "group", "worker", 0), VERDICT_PASS);
	ck_assert_int_eq(verdict_of("stalled", "group", "wroker", 99),
			 VERDICT_INCONCLUSIVE);
	row = timeline_row_make(&f, ROW_YOURS, 2);
	ck_assert_uint_eq(row.len, 3);
	ck_assert_str_eq(row.bars[1].text.en, "stalled 9.75 s, lag up to 40");
	timeline_row_release(&row);
}

TEST(the_hint_is_not_about_an_idle_topic_that_was_not_judged)
{
	struct event ev = EVENT(OFFSETS, AT(5));

	ev.topic = xstrdup("archive");
	*GROW(ev.offsets, ev.n_offsets) = (struct partition_offset){0, 2000};
	put(&ev);
	ev = (struct event)EVENT(WATCHED, AT(5));
	ev.topic = xstrdup("archive");
	ev.up = true;
	put(&ev);
	traffic(6, 30, true);
	analyse();
	ck_assert_uint_eq(findings_watch(&f, "archive", false)->n_stalls, 1);
	ck_assert_int_eq(verdict_of("stalled", "topic", "all", 10), VERDICT_FAIL);
	ck_assert_msg(strstr(next_step, "topic orders"), "%s", next_step);
}

static void log_begins(double at_s, int64_t offset)
{
	struct event ev = EVENT(LOG_START, AT(at_s));

	ev.node = 1;
	ev.topic = xstrdup("orders");
	ev.partition = 0;
	ev.offset = offset;
	put(&ev);
}

/* It stops at offset 56. The last deletion that overtakes it is seen after its next commit. */
TEST(records_that_are_deleted_before_their_commit_count_once)
{
	traffic(6, 20, true);
	traffic(20, 30, false);
	traffic(30, 61, true);
	log_begins(19, 30);
	log_begins(26, 60);
	log_begins(27, 60);
	log_begins(30.5, 70);
	log_begins(50, 150);
	analyse();
	ck_assert_int_eq(findings_watch(&f, "worker", true)->overtaken, 14);
}

TEST(records_that_were_gone_before_the_watch_are_not_missed)
{
	struct event ev = EVENT(GROUP, AT(7));

	log_begins(2, 40);
	ev.name = xstrdup("worker");
	ev.text = xstrdup(SHARE_STATE_PREFIX "Stable");
	put(&ev);
	traffic(6, 61, false);
	log_begins(30, 45);
	analyse();
	assert_told(
		"worker",
		"share group worker: the brokers reported no acknowledged record, so its progress was not observed; "
		"it may have missed up to 5 records, deleted from the log without its acknowledgement");
}

TEST(a_group_without_lag_does_not_stand_still)
{
	traffic(6, 20, true);
	traffic(40, 61, true);
	analyse();
	assert_told(
		"orders",
		"topic orders got no records for 20.00 s from +9.75 s; writing came back");
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 1), VERDICT_PASS);
	ck_assert_int_eq(verdict_of("stalled", "topic", "all", 15), VERDICT_FAIL);
}

/* The record that is there after the gap may have come at any time of it. */
LOOP_TEST(a_stall_is_not_the_longest_if_a_gap_may_hide_a_longer_one, 2)
{
	traffic(6, 20, true);
	observed(20, nullptr, false);
	if (_i)
		offset_event(45, nullptr, 0, ++written, 25, false);
	observed(45, nullptr, true);
	traffic(45.25, 50, true);
	traffic(55, 61, true);
	analyse();

	const struct subject s = subject_of_watch(findings_watch(&f, "orders", false));

	ck_assert_int_eq(subject_longest_outage(&f, &s).is_partly_seen, _i);
	assert_told(
		"orders",
		_i ? "topic orders got no records for 5.00 s from +39.75 s; writing came back; not observed for 25.00 s, so its longest stall may have lasted 25.50 s"
		   : "topic orders got no records for 25.25 s from +9.75 s; writing came back; not observed for 25.00 s");
}

TEST(a_topic_got_neither_its_first_records_nor_any_twice)
{
	const struct watch_finding *w;
	struct subject s;
	struct message m;

	offset_event(5, NULL, 1, 7, 0, false);
	offset_event(15, NULL, 0, 10, STEP, false);
	offset_event(25, NULL, 0, 30, STEP, false);
	offset_event(26, NULL, 0, 22, STEP, false);
	offset_event(27, NULL, 0, 25, STEP, false);
	observed(55, NULL, false);
	analyse();
	w = findings_watch(&f, "orders", false);
	ck_assert_int_eq(topic_growth_within(&f, w, (struct span){AT(10), AT(20)}), 10);
	ck_assert_int_eq(topic_growth_within(&f, w, (struct span){AT(20), AT(60)}), -1);
	s = subject_of_watch(w);
	m = sentence_topic_total(&s);
	ck_assert_str_eq(
		m.en,
		"topic orders got at least 25 records (after 7 that it had when first seen)");
}

LOOP_TEST(a_group_is_idle_while_its_topic_stalls_unless_it_has_lag, 2)
{
	const bool is_read = _i;
	struct spans idle;

	traffic(6, 19, true);
	traffic(19, 20, is_read);
	traffic(40, 61, true);
	analyse();
	idle = watch_idle_spans(&f, findings_watch(&f, "worker", true));
	ck_assert_uint_eq(idle.len, is_read);
	ck_assert_int_eq(spans_covered(idle.at, idle.len, (struct span){AT(21), AT(39)}),
			 is_read ? AT(18) : 0);
	ck_assert_int_eq(spans_covered(idle.at, idle.len, (struct span){AT(41), AT(60)}),
			 0);
	free(idle.at);
}

TEST(one_forgotten_partition_is_enough)
{
	offset_event(5, NULL, 1, 7, 0, false);
	offset_event(5, "worker", 1, OFFSET_ASSIGNED, 0, false);
	offset_event(30, NULL, 1, 10, STEP, false);
	traffic(6, 61, true);
	analyse();
	assert_told(
		"worker",
		"group worker stalled for 40.00 s from +20.00 s; it was not back yet when the run ended; 3 records behind at the end");
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 30), VERDICT_FAIL);
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 99), VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0), VERDICT_FAIL);
}

/* Partition 1 gets its first records, and is assigned and read. The action is at 20 s. */
static const struct {
	double written_s, assigned_s;
	bool commits_first;
	enum verdict verdict;
} late_assignments[] = {
	{11, 50, false, VERDICT_INCONCLUSIVE}, {11, 50, true, VERDICT_INCONCLUSIVE},
	{11, 19, false, VERDICT_PASS},         {47, 50, false, VERDICT_PASS},
	{50.2, 50, false, VERDICT_PASS},
};

LOOP_TEST(the_time_until_a_partition_is_assigned_is_no_progress,
	  ARRAY_LEN(late_assignments))
{
	const double at_s = late_assignments[_i].assigned_s;

	offset_event(5, NULL, 1, 0, 0, false);
	offset_event(late_assignments[_i].written_s, NULL, 1, 9, 0, false);
	offset_event(at_s + (late_assignments[_i].commits_first ? -STEP : STEP), "worker",
		     1, 9, STEP, false);
	offset_event(at_s, "worker", 1, OFFSET_ASSIGNED, 0, false);
	traffic(6, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 5),
			 late_assignments[_i].verdict);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 45), VERDICT_PASS);
	if (late_assignments[_i].commits_first)
		assert_told(
			"worker",
			"group worker stalled for at most 39.00 s; it has caught up; not observed for 39.00 s; "
			"a partition was not assigned to it for 39.00 s");
}

/* With and without a record that comes between the assignment and the commit. */
LOOP_TEST(records_wait_from_before_the_assignment_until_the_first_commit, 2)
{
	offset_event(5, NULL, 1, 0, 0, false);
	offset_event(15, NULL, 1, 9, 0, false);
	offset_event(30, "worker", 1, OFFSET_ASSIGNED, 0, false);
	offset_event(31, NULL, 1, 9 + _i, 0, false);
	offset_event(40, "worker", 1, 9 + _i, STEP, false);
	traffic(6, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 20),
			 VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 25), VERDICT_PASS);
}

static void second_group_joins(double at_s)
{
	struct event ev = EVENT(GROUP, AT(at_s));

	ev.name = xstrdup("waiter");
	ev.member = 1;
	put(&ev);
	observed(at_s, "waiter", true);
}

TEST(a_group_that_is_assigned_after_the_last_record_had_something_to_read)
{
	second_group_joins(5);
	traffic(6, 40, true);
	offset_event(50, "waiter", 0, OFFSET_ASSIGNED, 0, false);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 20), VERDICT_INCONCLUSIVE);
}

TEST(a_group_that_joins_late_is_said_to_be_measured_from_then)
{
	traffic(6, 40, true);
	second_group_joins(40);
	offset_event(40, "waiter", 0, OFFSET_ASSIGNED, 0, false);
	traffic(41, 41.25, true);
	offset_event(41.25, "waiter", 0, written, STEP, false);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "group", "waiter", 5), VERDICT_PASS);
	assert_told("waiter",
		    "group waiter stalled for at most 1.00 s; it has caught up; "
		    "measured only from its first member at +30.00 s");
}

/* Partition 1 appears at 30 s. */
static const struct {
	int64_t end, committed;
	enum verdict verdict;
} added_partitions[] = {{9, 0, VERDICT_INCONCLUSIVE},
			{9, 4, VERDICT_INCONCLUSIVE},
			{9, 9, VERDICT_PASS},
			{0, 0, VERDICT_PASS}};

LOOP_TEST(records_in_a_partition_that_is_never_assigned_are_not_caught_up_with,
	  ARRAY_LEN(added_partitions))
{
	offset_event(30, NULL, 1, added_partitions[_i].end, 0, false);
	if (added_partitions[_i].committed)
		offset_event(31, "worker", 1, added_partitions[_i].committed, STEP,
			     false);
	traffic(6, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 20),
			 added_partitions[_i].verdict);
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0),
			 added_partitions[_i].verdict);
}

TEST(an_old_commit_in_a_partition_that_is_not_read_is_no_lag)
{
	offset_event(5, NULL, 1, 7, 0, false);
	offset_event(5, "worker", 1, 2, 0, false);
	traffic(6, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("lag", "group", "worker", 0), VERDICT_PASS);
}

TEST(what_was_not_observed_neither_passes_nor_fails)
{
	traffic(6, 20, true);
	observed(20, NULL, false);
	offset_event(40, NULL, 0, written += 50, 20, false);
	offset_event(40, "worker", 0, written, STEP, false);
	observed(40, NULL, true);
	traffic(40.25, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "topic", "orders", 5),
			 VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 5),
			 VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "topic", "orders", 25), VERDICT_PASS);
	ck_assert_uint_eq(findings_watch(&f, "worker", true)->unseen.len, 1);
}

TEST(a_group_that_is_not_seen_at_the_end_has_not_drained)
{
	traffic(6, 50, true);
	observed(50, "worker", false);
	analyse();
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0), VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 99), VERDICT_INCONCLUSIVE);
}

TEST(what_may_be_from_before_an_outage_does_not_end_a_stall)
{
	traffic(6, 19, true);
	traffic(19, 20, false);
	offset_event(29, NULL, 0, written += 2, STEP, true);
	offset_event(29, "worker", 0, written - 1, STEP, true);
	traffic(40, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "topic", "orders", 15), VERDICT_FAIL);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 15), VERDICT_FAIL);
}

TEST(unless_no_lag_is_left)
{
	traffic(6, 20, true);
	traffic(20, 21, false);
	offset_event(29, "worker", 0, written, STEP, true);
	analyse();
	assert_told(
		"worker",
		"group worker stalled for 8.75 s from +10.00 s; it came back; it has caught up");
}

TEST(the_usual_time_between_commits_is_no_stall)
{
	for (int s = 6; s < 61; s += 5) {
		traffic(s, s + 4.75, false);
		traffic(s + 4.75, s + 5, true);
	}
	analyse();
	ck_assert_uint_eq(findings_watch(&f, "worker", true)->n_stalls, 0);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 3), VERDICT_FAIL);
}

LOOP_TEST(a_rhythm_that_shows_only_after_the_first_fault_is_no_stall, 2)
{
	for (int s = 6; s < 58; s += 13) {
		traffic(s, s + 12.75, false);
		traffic(s + 12.75, s + 13, true);
	}
	traffic(58, 61, _i);
	analyse();
	/* The second group shows at the end that it commits at once. */
	ck_assert_int_eq(findings_watch(&f, "worker", true)->n_stalls > 0, _i);
}

TEST(a_group_that_never_commits_is_not_observed)
{
	traffic(6, 61, false);
	analyse();
	assert_told(
		"worker",
		"group worker committed no offsets, so its progress was not observed");
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 99), VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0), VERDICT_INCONCLUSIVE);
}

TEST(no_traffic_is_no_pass)
{
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "topic", "all", 99), VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "group", "worker", 99),
			 VERDICT_INCONCLUSIVE);
}

LOOP_TEST(exit_code_0_counts_unless_the_program_is_finite, 2)
{
	traffic(6, 30, true);
	program_event(31, NULL, 0);
	analyse_with(PROGRAM_PRODUCER, _i);
	ck_assert_uint_eq(f.n_exits, !_i);
	ck_assert_int_eq(program_state_at(f.programs, AT(40)),
			 _i ? PROGRAM_HAS_FINISHED : PROGRAM_HAS_EXITED);
	ck_assert_int_eq(verdict_of("stalled", "topic", "all", 5),
			 _i ? VERDICT_PASS : VERDICT_FAIL);
}

LOOP_TEST(the_time_between_two_runs_of_a_script_is_no_stall, 2)
{
	traffic(6, 30, true);
	program_event(31, NULL, 0);
	program_event(45, "started again", 0);
	traffic(_i ? 55 : 45.5, 61, true);
	analyse_with(PROGRAM_PRODUCER, true);
	ck_assert_int_eq(verdict_of("stalled", "topic", "all", 5),
			 _i ? VERDICT_FAIL : VERDICT_PASS);
}

TEST(a_consumer_that_was_stopped_too_early_is_not_blamed)
{
	traffic(6, 60.5, true);
	traffic(60.5, 61, false);
	program_event(61.5, "stopped", 0);
	analyse_with(PROGRAM_ROLE_UNKNOWN, false);
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 5), VERDICT_PASS);
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0), VERDICT_INCONCLUSIVE);
}

TEST(a_group_whose_topic_was_never_answered_for_has_not_drained)
{
	struct event ev = EVENT(OFFSETS, AT(6));

	ev.name = xstrdup("worker");
	ev.topic = xstrdup("unreached");
	*GROW(ev.offsets, ev.n_offsets) = (struct partition_offset){0, OFFSET_ASSIGNED};
	put(&ev);
	traffic(6, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0), VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdict_of("stalled", "group", "all", 99), VERDICT_INCONCLUSIVE);
}

LOOP_TEST(one_offset_is_the_end_of_a_transaction_unless_the_group_reaches_the_end, 2)
{
	struct event ev = EVENT(PARTITION, AT(1));

	ev.topic = xstrdup("__transaction_state");
	put(&ev);
	for (int s = 6; s < 30; s += 2) {
		offset_event(s, NULL, 0, written += 2, STEP, false);
		offset_event(s, "worker", 0, written - _i, STEP, false);
	}
	if (!_i)
		offset_event(30, NULL, 0, ++written, STEP, false);
	analyse();
	ck_assert_int_eq(verdict_of("lag", "group", "all", 0),
			 _i ? VERDICT_PASS : VERDICT_FAIL);
}

TEST(the_name_of_a_group_does_not_act_on_the_terminal)
{
	struct timeline_row row;

	offset_event(6, "w\x1b[8m", 0, 0, 0, false);
	offset_event(7, "w\x1b[8m", 0, 1, 0, false);
	analyse();
	assert_told(
		"w\x1b[8m",
		"group w\\x1b[8m stalled for at most 50.00 s; not observed for 50.00 s");
	row = timeline_row_make(&f, ROW_YOURS, 1);
	ck_assert_str_eq(row.name, "w\\x1b[8m");
	timeline_row_release(&row);
}

LOOP_TEST(the_time_until_the_first_record_counts_only_after_a_fault, 2)
{
	traffic(_i ? 25 : 17, 61, true);
	analyse();
	ck_assert_int_eq(verdict_of("stalled", "topic", "orders", 3),
			 _i ? VERDICT_FAIL : VERDICT_PASS);
}
