/* Actions in the progress of a run. */
#include "runner/run/action_line.h"

#include "base/mem.h"
#include "fake_run.h"
#include "unit.h"

static const struct {
	enum step step;
	int action, listed;
	const char *line;
} cases[] = {
	{STEP_REQUESTED, 1, 1,
	 "kafka2 limited to 0.5 CPU, for 6.00 s (selector: controller)"},
	{STEP_REQUESTED, 1, 0, "cpu kafka2: evidence"},
	{STEP_EFFECTIVE, 1, 1, NULL},
	{STEP_FAILED, 1, 1, "cpu kafka2 failed: evidence"},
	{STEP_UNDONE, 1, 0, "cpu kafka2 reverted: evidence"},
};

LOOP_TEST(an_action_of_a_list_has_its_values, ARRAY_LEN(cases))
{
	struct event ev = EVENT(ACTION, 0);
	struct action_plan *outer, *a;
	struct fake k;
	char *line;

	fake_init(&k);
	(void)fake_phase(&k, "a", 0, 40000);
	fake_action(&k, "repeat", 1, 1000, 2000);
	outer = &k.run.header.plan.phases[0].actions[0];
	a = GROW(outer->inner, outer->n_inner);
	a->kind = xstrdup("cpu");
	params_set(&a->params, "target", "controller", 0);
	params_set(&a->params, "limit", "0.5", 500000000);
	params_set(&a->params, "for", "6s", 6 * NS_PER_S);
	ev.phase = 0;
	ev.action = cases[_i].action;
	ev.listed = cases[_i].listed;
	ev.step = cases[_i].step;
	ev.name = xstrdup("cpu");
	ev.text = xstrdup("evidence");
	ids_add(&ev.ids, 2);
	line = action_line(&k.run.header.plan, &k.run.header.topology, &ev);
	ck_assert_pstr_eq(line, cases[_i].line);
	free(line);
	event_release(&ev);
	fake_release(&k);
}

static void note_line(void *arg, const struct event *ev, const char *line)
{
	strbuf_addf(arg, "%.0f %s\n", ns_to_s(ev->at_ns), line);
}

/* Nodes 1 and 2 are to start at 10 s. */
static const struct {
	int first_s, second_s;
	const char *lines;
} starts[] = {
	{10, 11, "10 kafka1, kafka2 started\n"},
	{22, 40,
	 "10 requested: start kafka1, kafka2\n22 kafka1 started\n40 kafka2 started\n"},
	{11, 40,
	 "10 requested: start kafka1, kafka2\n11 kafka1 started\n40 kafka2 started\n"},
};

LOOP_TEST(a_node_has_started_when_docker_says_so, ARRAY_LEN(starts))
{
	const struct {
		enum step step;
		int at_s;
		int32_t from, to;
	} steps[] = {{STEP_REQUESTED, 10, 1, 2},
		     {STEP_EFFECTIVE, starts[_i].first_s, 1, 1},
		     {STEP_EFFECTIVE, starts[_i].second_s, 2, 2},
		     {STEP_DONE, starts[_i].second_s, 1, 2}};
	struct strbuf lines = STRBUF_INIT;
	struct action_progress progress = {0};
	struct fake k;
	const struct action_teller teller = {&k.run.header.plan, &k.run.header.topology,
					     note_line, &lines};

	fake_init(&k);
	for (size_t i = 0; i < ARRAY_LEN(steps); i++) {
		struct event ev = EVENT(ACTION, steps[i].at_s * NS_PER_S);

		ev.step = steps[i].step;
		ev.node = steps[i].from;
		ev.name = xstrdup("start");
		for (int32_t id = steps[i].from; id <= steps[i].to; id++)
			ids_add(&ev.ids, id);
		action_progress_wait(&progress, &teller, ev.at_ns);
		action_progress_add(&progress, &teller, &ev);
		event_release(&ev);
	}
	ck_assert_str_eq(strbuf_text(&lines), starts[_i].lines);
	action_progress_release(&progress);
	strbuf_release(&lines);
	fake_release(&k);
}
