/* Which runs may share a cluster. */
#include "runner/run/reuse.h"

#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

/* Of a scenario with this action, these further keys, and this value of --set. */
static uint64_t key_of(const char *action, const char *more, const char *set)
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\ntopics: {t: {partitions: 1, replication: 3}}\n"
		"workloads: {w: {produce: t, rate: 5/s}}\nphases: [{name: a, do: [%s], for: 9s}]\n%s\n",
		action, more);
	struct text_list sets = {0};
	struct scenario_source src = {.path = "x.yaml",
				      .text = text,
				      .len = strlen(text),
				      .trust_files = true,
				      .sets = &sets};
	struct diags d = DIAGS_INIT;
	struct scenario s;
	uint64_t key;

	if (set)
		text_list_add(&sets, set);
	ck_assert_int_eq(scenario_parse(&s, &src, &d), 0);
	key = reuse_key(&s.plan, &(struct topology){0});
	scenario_release(&s);
	diags_release(&d);
	text_list_release(&sets);
	free(text);
	return key;
}

TEST(runs_that_differ_in_topics_clients_or_faults_share)
{
	uint64_t key = key_of("kill: node 1", "", NULL);

	ck_assert_uint_ne(key, 0);
	ck_assert_uint_eq(key_of("restart: node 2", "", "acks=1"), key);
	ck_assert_uint_eq(key_of("pause: node 2", "", "topic/t:min.insync.replicas=2"),
			  key);
}

TEST(a_setting_of_the_nodes_needs_another_cluster)
{
	uint64_t key = key_of("kill: node 1", "", "nodes:broker.session.timeout.ms=4000");

	ck_assert_uint_ne(key, key_of("kill: node 1", "", NULL));
	ck_assert_uint_ne(
		key, key_of("kill: node 1", "", "nodes:broker.session.timeout.ms=5000"));
	ck_assert_uint_ne(key, key_of("kill: node 1", "",
				      "brokers:broker.session.timeout.ms=4000"));
}

static const char *const lasting[][2] = {
	{"wipe-disk: node 1", ""},
	{"power-cut: node 1", ""},
	{"restart: {node: node 1, image: other}", ""},
	{"restart: {node: node 1, config: {num.io.threads: 2}}", ""},
	{"repeat: {times: 2, every: 3s, do: [power-cut: {node: node 1, for: 1s}]}", ""},
	{"kill: node 1", "expect: [command: ls]"},
};

LOOP_TEST(what_may_outlast_a_run_gets_its_own_cluster, ARRAY_LEN(lasting))
{
	ck_assert_uint_eq(key_of(lasting[_i][0], lasting[_i][1], NULL), 0);
}
