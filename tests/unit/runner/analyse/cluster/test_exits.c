/* Which ends of containers count as exits by themselves, with which log lines, and `exited`. */
#include "base/mem.h"
#include "base/secret.h"
#include "record_kit.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/cluster/exits.h"
#include "runner/record/service_log.h"
#include "runner/report/sections/exit_story.h"
#include "unit.h"

#define AT(s) ((int64_t)((s)*1000) * NS_PER_MS)

static struct kit dir;
static struct stream *events;
static struct run run;
static struct findings f;
static int32_t worker;
static int n_actions;

static void engine_event(double at_s, int32_t node, const char *word, int exit_code)
{
	struct event ev = EVENT(ENGINE, AT(at_s));

	ev.node = node;
	ev.name = xstrdup(word);
	ev.exit_code = exit_code;
	stream_event(events, &ev);
	event_release(&ev);
}

static void action_event(double from_s, double to_s, const char *kind, int32_t node)
{
	struct event ev = EVENT(ACTION, AT(from_s));

	ev.phase = 1;
	ev.action = 100 + n_actions++;
	ev.name = xstrdup(kind);
	if (node != NO_NODE)
		ids_add(&ev.ids, node);
	stream_event(events, &ev);
	ev.step = STEP_DONE;
	ev.at_ns = AT(to_s);
	stream_event(events, &ev);
	event_release(&ev);
}

static void phase_events(int phase, double from_s, double to_s)
{
	struct event ev = EVENT(PHASE, AT(from_s));

	ev.phase = phase;
	ev.up = true;
	stream_event(events, &ev);
	ev.up = false;
	ev.at_ns = AT(to_s);
	stream_event(events, &ev);
}

/* Phases from 10 to 20 s and to 40 s; three nodes and "worker" run from 1 s on. */
static void begin(void)
{
	struct topology scratch = {0};

	worker = topology_add_aux_service(&scratch, "worker")->id;
	topology_release(&scratch);
	dir = kit_new();
	events = kit_stream(&dir, "events.jsonl");
	phase_events(0, 10, 20);
	phase_events(1, 20, 40);
	for (int32_t node = 1; node <= 3; node++)
		engine_event(1, node, "start", -1);
	engine_event(1, worker, "start", -1);
}

static void analyse(void)
{
	struct err e = {0};

	kit_close(&dir);
	kit_open(&dir, &run);
	ck_assert_ptr_nonnull(topology_add_aux_service(&run.header.topology, "worker"));
	run.ended = true;
	ck_assert_msg(findings_make(&f, &run, &e) == 0, "%s", e.msg);
}

static void end(void)
{
	findings_release(&f);
	run_close(&run);
	kit_remove(&dir);
	secret_forget_all();
}

static void first_exit_is(const char *sentence)
{
	struct message m;

	ck_assert_uint_gt(f.n_exits, 0);
	m = sentence_exit(&f, f.exits, true);
	ck_assert_str_eq(m.en, sentence);
}

SUITE(.setup = begin, .teardown = end);

TEST(a_crashed_service_has_its_last_message)
{
	struct stream *log = kit_stream(&dir, "logs/worker.log");

	for (int i = 0; i < 20; i++)
		stream_log_line(log, AT(5), false, "working");
	stream_log_line(log, AT(22.9), true, "\033[31mKafkaError: \033[0mgone\a");
	stream_log_line(log, AT(23.01), true, "\tat main");
	engine_event(23, worker, "die", 1);
	analyse();
	first_exit_is(
		"worker exited by itself (exit code 1) at +13.00 s; it stayed down");
	ck_assert_str_eq(f.exits[0].cause, "KafkaError: gone\\x07");
	ck_assert_uint_eq(f.exits[0].log.len, 10);
	ck_assert_str_eq(f.exits[0].log.items[9], " at main");
	ck_assert(f.exits_observed);
}

TEST(the_cause_of_a_node_is_its_recent_error)
{
	struct stream *log = kit_stream(&dir, "logs/kafka2.log");

	stream_log_line(log, AT(5), false, "[x] ERROR long ago");
	stream_log_line(log, AT(29), false, "[x] ERROR Encountered fatal fault");
	for (int i = 0; i < 20; i++)
		stream_log_line(log, AT(29.5), false, "[x] INFO shutting down");
	engine_event(30, 2, "die", 1);
	analyse();
	ck_assert_str_eq(f.exits[0].cause, "[x] ERROR Encountered fatal fault");
}

TEST(restarts_are_told_together_and_each_has_its_own_lines)
{
	struct stream *log = kit_stream(&dir, "logs/worker.log");

	for (int i = 0; i < 3; i++) {
		stream_log_line(log, AT(20.99 + i), false, i ? "again" : "first");
		engine_event(21 + i, worker, "die", 3);
		engine_event(21.5 + i, worker, "start", -1);
	}
	analyse();
	first_exit_is(
		"worker exited by itself (exit code 3) at +11.00 s, and 2 more times until +13.00 s; started again at +13.50 s");
	ck_assert_ptr_null(exit_next_first(&f, f.exits));
	ck_assert_str_eq(f.exits[0].cause, "first");
	ck_assert_uint_eq(f.exits[1].log.len, 1);
}

TEST(ends_by_actions_do_not_count)
{
	action_event(21, 22, "kill", 1);
	engine_event(21.1, 1, "kill", -1);
	engine_event(21.2, 1, "die", 137);
	/* An engine that does not report signals. */
	action_event(23, 25, "stop", 2);
	engine_event(24.9, 2, "die", 143);
	action_event(26, 27, "command", NO_NODE);
	engine_event(26.5, 3, "die", 137);
	analyse();
	ck_assert_uint_eq(f.n_exits, 0);
}

TEST(the_end_after_a_fault_counts)
{
	action_event(21, 25, "read-only", 1);
	engine_event(21.1, 1, "kill", -1);
	engine_event(23, 1, "die", 143);
	engine_event(24, 1, "start", -1);
	engine_event(25.5, 1, "die", 1);
	action_event(26, 27, "memory", 2);
	engine_event(26.4, 2, "oom", -1);
	engine_event(26.5, 2, "die", 137);
	action_event(28, 29, "command", 3);
	engine_event(28.5, 3, "die", 1);
	analyse();
	ck_assert_uint_eq(f.n_exits, 3);
	ck_assert_int_eq(f.exits[0].at_ns, AT(25.5));
	ck_assert(!f.exits[0].out_of_memory && f.exits[1].out_of_memory);
	ck_assert_ptr_null(f.exits[0].cause);
}

TEST(a_signal_from_others_is_named)
{
	action_event(21, 22, "pause", 1);
	engine_event(30, 2, "kill", -1);
	engine_event(30.1, 2, "die", 137);
	analyse();
	first_exit_is(
		"kafka2 was stopped from outside the scenario (exit code 137) at +20.10 s; it stayed down");
}

LOOP_TEST(an_earlier_action_does_not_hide_a_signal_from_others, 2)
{
	action_event(21, 22, _i ? "delay" : "command", _i ? 2 : NO_NODE);
	engine_event(30, 2, "kill", -1);
	engine_event(30.1, 2, "die", 137);
	analyse();
	ck_assert_uint_eq(f.n_exits, 1);
	ck_assert(f.exits[0].from_outside);
}

static const struct {
	double at_s;
	int exit_code;
	bool is_restarted, counts;
} setups[] = {
	{5, 0, false, false},   {15, 0, false, false}, {25, 0, false, true},
	{5, 1, true, false},    {5, 1, false, true},   {15, 1, true, true},
	{-60, 1, false, false},
};

LOOP_TEST(the_setup_does_not_count, ARRAY_LEN(setups))
{
	action_event(21, 22, "pause", 1);
	engine_event(setups[_i].at_s, worker, "die", setups[_i].exit_code);
	if (setups[_i].is_restarted)
		engine_event(setups[_i].at_s + 1, worker, "start", -1);
	analyse();
	ck_assert_uint_eq(f.n_exits, setups[_i].counts);
}

static enum verdict exited_verdict(int phase)
{
	struct expect_plan x = {.kind = (char[]){"exited"}, .phase = phase};
	struct plan *plan = &run.header.plan, before = *plan;
	struct verdicts v;
	struct phase_plan phases[2] = {plan->phases[0], plan->phases[1]};
	enum verdict result;

	/* The actions of the kit's plan have not taken place. */
	phases[0].n_actions = phases[1].n_actions = 0;
	plan->phases = phases;
	params_set(&x.params, "at_most", "0", 0);
	plan->expects = &x;
	plan->n_expects = 1;
	verdicts_make(&v, &f, false);
	result = v.expect_result[0].verdict;
	verdicts_release(&v);
	params_release(&x.params);
	*plan = before;
	return result;
}

TEST(exited_fails_in_the_phase_of_the_exit)
{
	engine_event(25, worker, "die", 1);
	analyse();
	ck_assert_int_eq(exited_verdict(0), VERDICT_PASS);
	ck_assert_int_eq(exited_verdict(1), VERDICT_FAIL);
	ck_assert_int_eq(exited_verdict(NO_PHASE), VERDICT_FAIL);
}

TEST(exited_does_not_pass_while_docker_is_silent)
{
	struct event ev = EVENT(HOST, AT(30));

	ev.name = xstrdup("");
	ids_add(&ev.ids, 2);
	stream_event(events, &ev);
	event_release(&ev);
	analyse();
	ck_assert_int_eq(exited_verdict(NO_PHASE), VERDICT_INCONCLUSIVE);
}

TEST(a_long_log_is_bounded_and_keeps_its_end_without_secrets)
{
	struct service_log *log = service_log_new(kit_stream(&dir, "logs/worker.log"));
	char *wide = xasprintf("%05000d", 0);
	struct node_log_line *lines;
	struct err e = {0};
	size_t len;

	secret_add("hunter2", NULL);
	for (int i = 0; i < 3000; i++)
		service_log_add(log, AT(22), false, wide);
	service_log_add(log, AT(23), true, "login with hunter2 failed");
	service_log_free(log);
	free(wide);
	engine_event(23, worker, "die", 1);
	analyse();
	ck_assert_str_eq(f.exits[0].cause, "login with *** failed");
	ck_assert_int_eq(
		run_container_log(&run, topology_any_by_id(&run.header.topology, worker),
				  &lines, &len, &e),
		0);
	ck_assert_uint_le(len, SERVICE_LOG_BYTES / SERVICE_LOG_LINE_CHARS +
				       SERVICE_LOG_LAST_LINES + 1);
	ck_assert_uint_eq(strlen(lines[0].text), SERVICE_LOG_LINE_CHARS);
	ck_assert_ptr_nonnull(
		strstr(lines[len - SERVICE_LOG_LAST_LINES - 1].text, "lines left out"));
	run_log_lines_free(lines, len);
}
