/* Slow consumers, compacted topics, and what actions add: each mistake gives one error. */
#include "base/mem.h"
#include "diag_kit.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

static int read_with(const char *workload, const char *actions)
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\n"
		"topics: {t: {}, old: {existing: true},\n"
		"  c: {config: {cleanup.policy: 'compact,delete'}}}\n"
		"workloads: {w: {%s},\n"
		"  r: {consume: t, group: g, members: 2, each_record: 5ms}}\n"
		"phases: [{name: p, for: 10s, do: [%s]}]\n",
		workload ? workload : "produce: t", actions ? actions : "heal");
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

SUITE(.teardown = tear_down, .timeout = 60);

TEST(the_plan_has_the_keys)
{
	ck_assert_int_eq(read_with("produce: c, keys: 9, tombstones: 25%", NULL), 0);
	ck_assert_int_eq(s.plan.workloads[0].tombstones_ppm, 250000);
	ck_assert_int_eq(s.plan.workloads[1].each_record_ns, 5 * NS_PER_MS);
}

TEST(later_actions_may_name_what_earlier_ones_add)
{
	ck_assert_int_eq(read_with(NULL, "scale-group: {workload: r, members: 3}, "
					 "kill-client: {workload: r, member: 2}, "
					 "add-partitions: {topic: t, to: 5}, "
					 "move: {partition: t/4, to: kafka1}"),
			 0);
}

static const struct {
	const char *workload, *actions, *says;
} mistakes[] = {
	{"produce: c", NULL, "refuses records without a key: add 'keys: 100'"},
	{"produce: c, records: 9, value: {size: 99B}", NULL, "instead of 'records'"},
	{"produce: t, tombstones: 5%", NULL, "needs 'keys'"},
	{"produce: c, keys: 9, tombstones: 5%, transactional: true", NULL,
	 "does not go with transactions"},
	{"produce: c, keys: 9, tombstones: 5%, client: java", NULL,
	 "each record a value"},
	{"consume: t, rate: 20/s", NULL, "'each_record: 50ms'"},
	{"consume: t, group: j, client: java, each_record: 1s", NULL, "use librdkafka"},
	{NULL, "slow-client: {workload: w, each_record: 1s}", "cannot be slowed"},
	{NULL, "slow-client: {workload: r, each_record: 5ms}", "must be longer"},
	{NULL, "start-client: {workload: r, member: 2}", "numbered from 0 to 1"},
	{NULL, "add-partitions: {topic: t, to: 3}", "must be larger"},
	{NULL, "add-partitions: {topic: old, to: 9}", "that the run creates"},
	{NULL, "add-partitions: {topic: __consumer_offsets, to: 99}",
	 "that the run creates"},
	{NULL, "move: {partition: t/4, to: kafka1}, add-partitions: {topic: t, to: 5}",
	 "has no partition 4"},
	{NULL, "kill: {node: kafka1, for: soon, as: a}, start: same as a", "'for' must"},
	{NULL, "kil: {node: kafka1, as: a}, start: same as a", "unknown action"},
};

LOOP_TEST(a_mistake_gives_one_error, ARRAY_LEN(mistakes))
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(read_with(mistakes[_i].workload, mistakes[_i].actions), -1);
	diags_plain(&d, &text);
	ck_assert_msg(diags_count_errors(&d) == 1 &&
			      strstr(strbuf_text(&text), mistakes[_i].says),
		      "%s", strbuf_text(&text));
	strbuf_release(&text);
}
