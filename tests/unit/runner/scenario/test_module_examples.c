/* What the reference shows can be copied into a scenario. */
#include "base/mem.h"
#include "runner/fault/action.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static const char head[] =
	"name: x\n"
	"cluster:\n"
	"  compose: c.yaml\n"
	"  hosts:\n"
	"    a: {engine: 'unix:///a', address: 192.0.2.1, engine_stop: x, engine_kill: x, engine_start: x}\n"
	"topics: {payments: {partitions: 6, replication: 2}}\n"
	"watch: all\n"
	"workloads:\n"
	"  checkout: {produce: payments, rate: 200/s}\n"
	"  ledger: {consume: payments, group: ledger, members: 2}\n"
	"  app: {program: ./app}\n";

static struct scenario scenario;
static struct strbuf errors;

/* `phase` has its keys, beside name and length. */
static int parse_with(const char *phase)
{
	char *text = xasprintf("%scapture: true\nphases: [{name: p, for: 5m, %s}]\n",
			       head, phase);
	struct scenario_source source = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	struct diags d = DIAGS_INIT;
	int rc = scenario_parse(&scenario, &source, &d);

	diags_text(&d, &errors);
	diags_release(&d);
	free(text);
	return rc;
}

static void release_example(void)
{
	scenario_release(&scenario);
	strbuf_release(&errors);
}

SUITE(.teardown = release_example);

LOOP_TEST(every_action_has_a_valid_example, action_count())
{
	const struct action_row *row = action_row_at((size_t)_i);
	char *phase;

	ck_assert_msg(row->example, "%s has no example", row->type.name);
	phase = xasprintf("do: [stop: kafka1, %s]", row->example);
	ck_assert_msg(parse_with(phase) == 0, "%s", strbuf_text(&errors));
	ck_assert_str_eq(scenario.plan.phases[0].actions[1].kind, row->type.name);
	free(phase);
}
