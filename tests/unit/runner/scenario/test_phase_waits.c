/* When a phase settles, and when it waits for the user's programs. */
#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static const struct {
	const char *keys;
	bool settles, waits;
} phases[] = {
	{"for: 5s", false, false},
	{"do: [kill: controller], for: 5s", true, true},
	{"do: [stop: kafka2], until: {quorum: absent}", true, false},
	{"do: [stop: [app, kafka2]], until: {served: all}", true, true},
	{"do: [start: kafka2, kill: kafka1], for: 5s", true, true},
	{"do: [kill: app], for: 5s", false, false},
	{"do: [kill: {node: kafka1, for: 2s}], for: 5s", false, false},
	{"do: [kill: kafka1, start: kafka1], for: 5s", false, false},
	{"do: [kill: kafka1, heal], for: 5s", false, false},
	{"do: [restart: kafka1], for: 5s", false, false},
	{"do: [pause: kafka1], for: 5s", false, false},
	{"do: [kill: kafka1], until: {clients: served}", false, false},
	{"until: {served: writer}", false, true},
	{"until: {served: asker}", false, false},
	/* What the file says counts. */
	{"do: [kill: kafka1], for: 5s, settle: false", false, false},
	{"do: [kill: kafka1], for: 5s, wait_for_programs: false", true, false},
	{"for: 5s, settle: true", true, false},
	{"for: 5s, wait_for_programs: true", false, true},
};

LOOP_TEST(the_defaults_follow_from_what_a_phase_does, ARRAY_LEN(phases))
{
	SCOPED(text_free)
	char *text = xasprintf(
		"name: x\ncapture: true\ncluster: {compose: c.yaml}\ntopics: {t: {partitions: 3}}\n"
		"workloads: {writer: {produce: t, rate: 10/s}, asker: {ask: metadata, topic: t}}\n"
		"phases: [{name: p, %s}]\n",
		phases[_i].keys);
	const struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	SCOPED(topology_release) struct topology t = {};
	SCOPED(scenario_release) struct scenario s = {};
	SCOPED(diags_release) struct diags d = {};

	for (int32_t id = 1; id <= 3; id++)
		*topology_add(&t) = (struct node){.id = id,
						  .name = xasprintf("kafka%d", id),
						  .roles = ROLE_BROKER | ROLE_CONTROLLER};
	(void)topology_add_aux_service(&t, "app");
	ck_assert_int_eq(scenario_parse(&s, &src, &d), 0);
	ck_assert_int_eq(scenario_check(&s, &t, &d), 0);
	ck_assert_int_eq(s.plan.phases[0].settles, phases[_i].settles);
	ck_assert_int_eq(s.plan.phases[0].waits_for_programs, phases[_i].waits);
}
