/* `client: java`: what the plan has of it, and what is refused. */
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

static int read_workload_of(const char *w)
{
	char *text = xasprintf("name: x\ncluster: {compose: c.yaml}\n"
			       "topics: {t: {partitions: 3}}\n"
			       "workloads:\n  w: %s\n"
			       "phases: [{name: p, for: 10s}]\n",
			       w);
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

SUITE(.teardown = tear_down);

TEST(a_java_producer_is_idempotent_and_has_keys_for_every_partition)
{
	const struct workload_plan *w;

	ck_assert_int_eq(read_workload_of("{produce: t, client: java}"), 0);
	w = &s.plan.workloads[0];
	ck_assert(workload_is_java(w));
	ck_assert(w->idempotent);
	ck_assert_int_eq(w->spread, SPREAD_KEY);
	ck_assert_int_eq(w->keys, 5);
}

TEST(what_the_user_sets_stays)
{
	const struct workload_plan *w;

	ck_assert_int_eq(read_workload_of("{produce: t, client: java, keys: 7, acks: 1, "
					  "config: {delivery.timeout.ms: 30000}}"),
			 0);
	w = &s.plan.workloads[0];
	ck_assert(!w->idempotent);
	ck_assert_int_eq(w->keys, 7);
	ck_assert_str_eq(params_text(&w->config, "delivery.timeout.ms", ""), "30000");
}

TEST(librdkafka_is_the_default)
{
	ck_assert_int_eq(read_workload_of("{produce: t, client: librdkafka}"), 0);
	ck_assert(!workload_is_java(&s.plan.workloads[0]));
	ck_assert(!s.plan.workloads[0].idempotent);
	ck_assert_int_eq(s.plan.workloads[0].spread, SPREAD_ROUND_ROBIN);
}

TEST(a_java_consumer_reads_what_is_not_committed_unless_told)
{
	ck_assert_int_eq(read_workload_of("{consume: t, client: java, group: g}"), 0);
	ck_assert(workload_is_java(&s.plan.workloads[0]));
	ck_assert(!workload_reads_committed(&s.plan.workloads[0]));
}

static const struct {
	const char *workload, *said;
} refused[] = {
	{"{produce: t, client: jvm}", "'client' must be"},
	{"{produce: t, client: java, rate: 1/2s}", "a whole number of records"},
	{"{produce: t, client: java, acks: 0}", "needs acks all or 1"},
	{"{produce: t, client: java, partition: 1}",
	 "'partition' does not go with 'client: java'"},
	{"{produce: t, client: java, value: log}",
	 "'value' does not go with 'client: java'"},
	{"{produce: t, client: java, transactional: true}",
	 "'transactional' does not go with 'client: java'"},
	{"{produce: t, client: java, config: {message.timeout.ms: 1000}}",
	 "Java's client calls it delivery.timeout.ms"},
	{"{consume: t, client: java}", "reads in a group: set 'group'"},
	{"{produce: t, client: java, config: {partitioner.class: x}}",
	 "kchaos computes the partition"},
};

LOOP_TEST(what_does_not_go_with_it_is_refused, sizeof(refused) / sizeof(*refused))
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(read_workload_of(refused[_i].workload), -1);
	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), refused[_i].said) != NULL, "%s",
		      strbuf_text(&text));
	strbuf_release(&text);
}
