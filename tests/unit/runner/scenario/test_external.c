/* What a scenario may ask of a cluster with `bootstrap`. */
#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

static int read_external_with(const char *commands, const char *action)
{
	char *text = xasprintf(
		"name: x\ncluster: {bootstrap: 'k:9092', commands: {%s}}\n"
		"topics: {t: {}}\n"
		"workloads: {w: {produce: t}, r: {consume: t, late_after: 1s}}\n"
		"phases: [{name: p, do: [%s], for: 10s}]\n",
		commands, action);
	int rc = scenario_parse(&s,
				&(struct scenario_source){.path = "x.yaml",
							  .text = text,
							  .len = strlen(text)},
				&d);

	free(text);
	return rc;
}

static const struct {
	const char *commands, *action;
} impossible[] = {
	{"stop: a", "stop: controller"},
	{"stop: a, start: b", "kill: controller"},
	{"stop: a, start: b", "restart: {node: controller, image: other}"},
	{"stop: a, start: b", "repeat: {times: 2, do: [pause: controller]}"},
	{"stop: a $KCHAOS_NODE_ID, start: b", "heal"},
	{"start: b", "elect: preferred"},
	{"start: b", "command: {run: a, on: controller}"},
};

SUITE(.teardown = tear_down);

LOOP_TEST(what_it_cannot_do_is_refused, ARRAY_LEN(impossible))
{
	bool is_named = false;

	ck_assert_int_eq(
		read_external_with(impossible[_i].commands, impossible[_i].action), -1);
	for (size_t i = 0; i < d.len; i++)
		is_named |= d.list[i].code == CODE_NOT_EXTERNAL;
	ck_assert(is_named);
}

LOOP_TEST(servers_are_read_as_the_run_reads_them, 2)
{
	char *text = xasprintf(
		"name: x\ncluster:\n  bootstrap: >\n    SASL_SSL://a:1,\n    b:%s\n"
		"topics: {t: {}}\nworkloads: {w: {produce: t}}\n"
		"phases: [{name: p, for: 10s}]\n",
		_i ? "x" : "2");
	struct scenario_source source = {
		.path = "x.yaml", .text = text, .len = strlen(text)};

	ck_assert_int_eq(scenario_parse(&s, &source, &d), -_i);
	if (_i)
		ck_assert_int_eq(d.list[0].code, CODE_WRONG_SHAPE);
	else
		ck_assert_str_eq(s.plan.external.servers, "a:1,b:2");
	free(text);
}

TEST(distance_changes_only_limits_that_the_file_leaves_open)
{
	ck_assert_int_eq(read_external_with("stop: a $$KCHAOS_NODE_ID, start: b",
					    "stop: controller"),
			 0);
	ck_assert_str_eq(s.plan.external.commands[NODE_STOP], "a $KCHAOS_NODE_ID");
	scenario_allow_distance(&s, &(struct topology){.round_trip_ns = 100 * NS_PER_MS});
	ck_assert_int_eq(s.plan.workloads[0].late_after_ns, 550 * NS_PER_MS);
	ck_assert_int_eq(s.plan.workloads[1].late_after_ns, NS_PER_S);
}
