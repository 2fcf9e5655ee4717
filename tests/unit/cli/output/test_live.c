/* The live display: it has the clock of the reports, and what is drawn anew must not wrap. */
#include "cli/output/live.h"
#include "cli/output/live_block.h"

#include "base/layout.h"
#include "base/mem.h"
#include "fake_run.h"
#include "model/run/watched.h"
#include "unit.h"

static const struct {
	const char *text;
	int columns;
	const char *want;
} lines[] = {
	{"phase 1/3\nkafka1 up\n", 80, "phase 1/3\nkafka1 up\n"},
	{"phase 1/3\nkafka1 up\n", 6, "phase \nkafka1\n"},
	{"Кафка отвечает\n", 5, "Кафка\n"}, /* two bytes a letter, one column */
	{"日本語\n", 5, "日本\n"},          /* two columns each */
	{"e\xcc\x81t\xcc\x81X\n", 2, "e\xcc\x81t\xcc\x81\n"},
	{"\033[31mstopped\033[0m*\n", 4, "\033[31mstop\033[0m\n"},
	{"ab\033[32mcd\033[0m", 4, "ab\033[32mcd\033[0m"},
	{"", 4, ""},
};

LOOP_TEST(lines_are_cut_to_the_terminal, ARRAY_LEN(lines))
{
	struct strbuf out = STRBUF_INIT;

	live_cut(&out, lines[_i].text, lines[_i].columns, 24);
	ck_assert_str_eq(strbuf_text(&out), lines[_i].want);
	strbuf_release(&out);
}

TEST(a_block_is_not_higher_than_the_terminal)
{
	struct strbuf out = STRBUF_INIT;

	ck_assert_int_eq(live_cut(&out, "a\nb\nc\n", 80, 2), 2);
	ck_assert_str_eq(strbuf_text(&out), "a\nb\n");
	strbuf_release(&out);
}

TEST(times_count_from_the_first_phase)
{
	struct live l = {.mode = LIVE_PLAIN, .begin_ns = NEVER};
	struct run_watch watch = live_watch(&l);
	struct strbuf out = STRBUF_INIT;

	live_add_line(&(struct live_look){.begin_ns = l.begin_ns}, 3 * NS_PER_S,
		      "starting kafka1", &out);
	watch.event(watch.arg, &(struct event)EVENT(PHASE, 12 * NS_PER_S));
	watch.event(watch.arg, &(struct event)EVENT(PHASE, 20 * NS_PER_S));
	live_add_line(&(struct live_look){.begin_ns = l.begin_ns, .columns = 30},
		      82140 * NS_PER_MS, "kafka3 stopped (selector: controller)", &out);
	ck_assert_str_eq(strbuf_text(&out), "    setup  starting kafka1\n"
					    "  +70.1 s  kafka3 stopped\n"
					    "           (selector:\n"
					    "           controller)\n");
	strbuf_release(&out);
}

/* ---- the block, at +60 s of a run in which all is well ---- */

static struct {
	struct fake k;
	struct view view;
	struct workload_status counts[3];
	struct program_status program;
	struct run_status s;
	struct live_look look;
	struct strbuf out;
} screen;

static void screen_begin(void)
{
	struct plan *plan = &screen.k.run.header.plan;

	fake_init(&screen.k);
	fake_topic(&screen.k, "t", 1);
	(void)fake_phase(&screen.k, "only the stale replica is left", 0, 100000);
	for (size_t i = 0; i < ARRAY_LEN(screen.counts); i++) {
		static const char *const names[] = {"checkout", "ledger",
						    "a-desk-with-a-long-name"};
		static const enum operation operations[] = {
			OPERATION_PRODUCE, OPERATION_CONSUME, OPERATION_GROUP};

		(void)fake_producer(&screen.k, names[i], "t", ACKS_ALL);
		plan->workloads[i].late_after_ns = NS_PER_S / 4;
		screen.counts[i] = (struct workload_status){
			.name = names[i], .operation = operations[i], .good = 40};
	}
	view_init(&screen.view, &screen.k.run.header.topology);
	screen.program = (struct program_status){.name = "example.py"};
	screen.look = (struct live_look){.columns = 79};
	screen.s = (struct run_status){.plan = plan,
				       .topology = &screen.k.run.header.topology,
				       .view = &screen.view,
				       .now_ns = 60 * NS_PER_S,
				       .phase_end_ns = 100 * NS_PER_S,
				       .stage = "finishing",
				       .workloads = screen.counts,
				       .n_workloads = ARRAY_LEN(screen.counts),
				       .programs = &screen.program,
				       .n_programs = 1};
}

static void screen_end(void)
{
	strbuf_release(&screen.out);
	view_release(&screen.view);
	fake_release(&screen.k);
}

SUITE(.setup = screen_begin, .teardown = screen_end);

static const char *screen_text(void)
{
	strbuf_clear(&screen.out);
	live_add_block(&screen.look, &screen.s, &screen.out);
	return strbuf_text(&screen.out);
}

#define SHOWS(text) ck_assert_msg(strstr(screen_text(), text), "%s", screen_text())
#define LACKS(text) ck_assert_msg(!strstr(screen_text(), text), "%s", screen_text())

TEST(the_answer_comes_first)
{
	SHOWS("40.0 s to go\n      now  writing works  reading works\n    nodes  kafka1");
	screen.counts[0].good = 300;
	SHOWS("now  writing works  readers get some records\n");
	screen.counts[0].waiting_ns = NS_PER_S;
	SHOWS("now  some writes wait or fail  readers get some records\n");
	screen.counts[0].out = screen.counts[1].out = true;
	SHOWS("now  writing does NOT work  readers get nothing\n");
}

TEST(writes_that_are_refused_at_once_do_not_work)
{
	screen.counts[0].is_failing = true;
	screen.counts[0].silent_ns = 2 * NS_PER_S;
	SHOWS("writing does NOT work");
}

TEST(writes_without_acknowledgements_prove_nothing)
{
	screen.k.run.header.plan.workloads[0].acks = ACKS_NONE;
	LACKS("writing");
}

TEST(a_load_test_advances_with_its_records)
{
	struct plan *plan = &screen.k.run.header.plan;

	plan->phases[0].until.kind = xstrdup("written");
	plan->phases[0].until.want = xstrdup("checkout");
	plan->workloads[0].records = 1000;
	screen.counts[0].good = 290;
	screen.counts[0].bad = 10;
	SHOWS("  30 %");
	SHOWS("290 acked  10 failed");
}

TEST(only_the_phases_have_failures_and_outages)
{
	struct workload_status *desk = &screen.counts[2];

	desk->bad = 5;
	desk->bad_in_warmup = 3;
	desk->silent_ns = 14190 * NS_PER_MS;
	desk->out = true;
	SHOWS("40 answered  2 failed");
	SHOWS("OUT for 14.19 s\n");
	screen.look.begin_ns = NEVER;
	SHOWS("5 failed");
	LACKS("OUT");
	screen.look.begin_ns = 0;
	desk->is_stopped = true;
	LACKS("OUT");
	desk->is_stopped = false;
	screen.s.is_over = true;
	LACKS("OUT");
}

TEST(a_program_has_a_row)
{
	SHOWS("  program  example.py  running\n");
	screen.program = (struct program_status){"example.py", PROGRAM_IS_RUNNING, 1,
						 "KafkaTimeoutError", 58 * NS_PER_S};
	SHOWS("example.py  printing errors: KafkaTimeoutError\n");
	screen.program.error_ns = 50 * NS_PER_S;
	SHOWS("example.py  running\n");
	screen.program.activity = PROGRAM_HAS_EXITED;
	SHOWS("example.py  exited (1), last error: KafkaTimeoutError\n");
	screen.program.activity = PROGRAM_HAS_FINISHED;
	SHOWS("example.py  finished\n");
}

TEST(topics_and_groups_show_whether_they_move)
{
	static char topic_name[] = "data", group_name[] = "readers";
	struct watched_partition partition = {.written.last_ns = 59 * NS_PER_S};
	struct watched_topic topic = {.name = topic_name,
				      .partitions = &partition,
				      .n_partitions = 1,
				      .written = 7};
	struct watched_group group = {
		.name = group_name, .committed = {.total = 7, .last_ns = 56 * NS_PER_S}};
	struct watched w = {
		.topics = &topic, .n_topics = 1, .groups = &group, .n_groups = 1};

	screen.view.watched = &w;
	SHOWS("topic  data  gets records, 7 so far\n    group  readers  moves\n");
	screen.s.now_ns += 10 * NS_PER_S;
	SHOWS("data  no record seen for 11 s\n    group  readers  no commit seen for 14 s\n");
	screen.view.watched = NULL;
}

RANGE_TEST(every_line_fits_and_nothing_is_cut, 40, 81)
{
	screen.look = (struct live_look){.columns = (size_t)_i, .colour = true};
	screen.counts[2].out = true;
	screen.counts[2].bad = 12345;
	screen.program = (struct program_status){"example.py", PROGRAM_HAS_EXITED, 1,
						 "KafkaTimeoutError", 0};
	SHOWS("a-desk-with-a-long-name");
	SHOWS("KafkaTimeoutError");
	SHOWS("12345 failed");
	for (const char *p = screen_text(); *p; p += strcspn(p, "\n") + 1) {
		char *line = xstrndup(p, strcspn(p, "\n"));

		ck_assert_msg(layout_width(line) <= (size_t)_i, "%s", line);
		free(line);
	}
}
