/* Settings of workloads take effect, get a warning, or are refused by name. */
#include "base/mem.h"
#include "runner/load/load.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

/* A file with the new topic t, the existing topic e, the workload w, and `more`. */
static int read_file_with(const char *w, const char *more)
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\n"
		"topics: {t: {}, e: {existing: true}}\n"
		"workloads: {w: %s}\n%s\n%s",
		w, more, strstr(more, "phases") ? "" : "phases: [{name: p, for: 10s}]\n");
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

static void assert_said(const char *words)
{
	struct strbuf text = STRBUF_INIT;

	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), words), "no '%s' in: %s", words,
		      strbuf_text(&text));
	strbuf_release(&text);
}

static const struct workload_plan *read_valid(const char *w)
{
	ck_assert_int_eq(read_file_with(w, ""), 0);
	load_review_config(&s.plan);
	scenario_report_config_warnings(&s, &d);
	return &s.plan.workloads[0];
}

SUITE(.teardown = tear_down);

TEST(acks_minus_one_is_all)
{
	ck_assert_int_eq(read_valid("{produce: t, acks: -1, idempotent: true}")->acks,
			 ACKS_ALL);
}

TEST(a_partitioner_chooses_also_without_keys)
{
	const struct workload_plan *w = read_valid(
		"{produce: t, config: {partitioner: random}}");

	ck_assert_int_eq(w->spread, SPREAD_KEY);
	ck_assert_int_eq(w->keys, 0);
	ck_assert_uint_eq(w->n_config_warnings, 0);
}

static const struct {
	const char *workload, *property, *said;
} ignored[] = {
	{"{produce: t, partition: 1, config: {partitioner: random}}", "partitioner",
	 "'partitioner' has no effect with 'partition'"},
	{"{produce: t, keys: 5, config: {sticky.partitioning.linger.ms: 5}}",
	 "sticky.partitioning.linger.ms", "no effect with 'keys'"},
	{"{produce: t, config: {transaction.timeout.ms: 5000}}", "transaction.timeout.ms",
	 "without 'transactional'"},
	{"{produce: t, config: {compression.level: 3}}", "compression.level",
	 "without 'compression.type'"},
	{"{produce: t, config: {linger.ms: 1, queue.buffering.max.ms: 2}}", "linger.ms",
	 "'queue.buffering.max.ms' is the same property"},
	{"{produce: t, config: {fetch.min.bytes: 9}}", "fetch.min.bytes",
	 "no effect on a producer"},
	{"{consume: t, config: {linger.ms: 9}}", "linger.ms",
	 "'linger.ms' has no effect on a consumer"},
	{"{consume: t, config: {session.timeout.ms: 6000}}", "session.timeout.ms",
	 "without 'group'"},
	{"{consume: t, group: g, config: {group.remote.assignor: range}}",
	 "group.remote.assignor", "without 'group.protocol: consumer'"},
	{"{produce: t, client: java, config: {partitioner.availability.timeout.ms: 1}}",
	 "partitioner.availability.timeout.ms", "with 'client: java'"},
};

LOOP_TEST(a_property_without_effect_is_named, ARRAY_LEN(ignored))
{
	const struct config_warning *x = workload_config_change(
		read_valid(ignored[_i].workload), ignored[_i].property);

	ck_assert(x && x->is_ignored);
	assert_said(ignored[_i].said);
	assert_said("K245");
}

TEST(a_limited_property_has_the_value_that_applies)
{
	const struct config_warning *x = workload_config_change(
		read_valid("{produce: t, config: {retry.backoff.ms: 10s, log_level: 0}}"),
		"retry.backoff.ms");

	ck_assert(x && !x->is_ignored);
	ck_assert_str_eq(x->effective, "1000");
}

static const char *const effective[] = {
	"{produce: t, config: {retry.backoff.ms: 10s, retry.backoff.max.ms: 10s}}",
	"{produce: t, config: {compression.type: lz4, compression.level: 3, sasl.username: u}}",
	"{produce: t, transactional: true, config: {transaction.timeout.ms: 5000}}",
	"{consume: t, group: g, config: {session.timeout.ms: 6000, auto.offset.reset: latest}}",
};

LOOP_TEST(a_property_with_effect_gets_no_warning, ARRAY_LEN(effective))
{
	ck_assert_uint_eq(read_valid(effective[_i])->n_config_warnings, 0);
}

TEST(an_existing_topic_may_have_any_partition)
{
	ck_assert_int_eq(
		read_file_with(
			"{consume: e, group: g, members: 9}",
			"phases: [{name: p, until: {isr: 3}, do: [scale-group: {workload: w, members: 12}],\n"
			"  expect: [outage: {workload: w, partition: 40, at_most: 1s}, isr: {topic: e, at_least: 5}]}]"),
		0);
	ck_assert(s.plan.topics[1].existing);
	ck_assert(!topic_is_known(&s.plan.topics[1]));
}

TEST(a_share_of_the_transactions_is_evenly_spread)
{
	const struct workload_plan *w = read_valid(
		"{produce: t, transactional: {abort_share: 40%}}");
	char ends[11] = "";

	ck_assert_int_eq(w->commit_every_ns, NS_PER_S);
	for (int n = 1; n <= 10; n++)
		ends[n - 1] = workload_aborts_transaction(w, n) ? 'a' : 'c';
	ck_assert_str_eq(ends, "ccacaccaca");
}

static const struct {
	const char *workload, *more, *said;
} refused[] = {
	{"{produce: t, transactional: {comit_every: 1s}}",
	 "expect: [torn_transactions: 0, aborted_visible: 0]",
	 "unknown key 'comit_every'"},
	{"{produce: t, transactionl: true}", "expect: [torn_transactions: 0]",
	 "unknown key 'transactionl'"},
	{"{produce: t, from: e, transactional: {x: 1}}", "", "unknown key 'x'"},
	{"{consume: t, grup: g}", "expect: [rebalances: {workload: w, at_most: 0}]",
	 "unknown key 'grup'"},
	{"{produce: t, transactional: {abort_every: 1}}", "", "2 to 1000000"},
	{"{produce: t, transactional: {abort_every: 2, abort_share: 5%}}", "",
	 "only one of"},
	{"{produce: t, config: {bootstrap.servers: 'a:1'}}", "",
	 "say it with 'bootstrap'"},
	{"{ask: describe, bootstrap: kafka1}", "", "'ask: describe' has no 'bootstrap'"},
	{"{produce: t, bootstrap: same as first}", "", "no earlier action"},
	{"{produce: orders}", "", "'existing: true'"},
	{"{produce: e}",
	 "phases: [{name: p, for: 1s, do: [configure: {topic: e, config: {a: 1}}]}]",
	 "the run does not change it"},
	{"{produce: t}", "expect: [latency: {workload: w, end_to_end: true, p50: 1s}]",
	 "name a workload that reads"},
};

LOOP_TEST(one_mistake_is_one_error, ARRAY_LEN(refused))
{
	ck_assert_int_eq(read_file_with(refused[_i].workload, refused[_i].more), -1);
	assert_said(refused[_i].said);
	ck_assert_uint_eq(diags_count_errors(&d), 1);
}

static const char *const no_bootstrap[][2] = {{"kafka9", "kafka9"},
					      {"voter", "selects no broker"}};

LOOP_TEST(bootstrap_servers_are_brokers_of_the_cluster, ARRAY_LEN(no_bootstrap))
{
	char *w = xasprintf("{produce: t, bootstrap: %s}", no_bootstrap[_i][0]);
	struct topology t = {0};

	*topology_add(&t) = (struct node){
		.id = 1, .name = xstrdup("voter"), .roles = ROLE_CONTROLLER};
	for (int id = 2; id <= 4; id++)
		*topology_add(&t) = (struct node){.id = id,
						  .name = xasprintf("broker%d", id),
						  .roles = ROLE_BROKER};
	ck_assert_int_eq(read_file_with(w, ""), 0);
	ck_assert_int_eq(scenario_check(&s, &t, &d), -1);
	ck_assert_uint_eq(diags_count_errors(&d), 1);
	assert_said(no_bootstrap[_i][1]);
	topology_release(&t);
	free(w);
}
