/* The design of a cluster: each mistake is named with its setting, and unknown is not sound. */
#include "verdict_kit.h"

static void config_add(struct described_config **configs, size_t *n, const char *key,
		       const char *value)
{
	*GROW(*configs, *n) = (struct described_config){xstrdup(key), xstrdup(value)};
}

static struct description *snapshot(void)
{
	return &judged_run.run.snapshots[judged_run.run.n_snapshots - 1];
}

/* Before the values that a sound cluster has, so that it counts. */
static void cluster_with(const char *key /* or NULL */, const char *value)
{
	const struct topology *t = &judged_run.run.header.topology;
	struct description *d = GROW(judged_run.run.snapshots,
				     judged_run.run.n_snapshots);

	d->topics_told = true;
	for (size_t i = 0; i < t->len; i++) {
		struct described_node *n = GROW(d->nodes, d->n_nodes);

		*n = (struct described_node){.id = t->nodes[i].id,
					     .is_broker = t->nodes[i].roles & ROLE_BROKER,
					     .is_controller = t->nodes[i].roles &
							      ROLE_CONTROLLER,
					     .configs_told = true,
					     .default_replicas_told = true};
		if (key)
			config_add(&n->configs, &n->n_configs, key, value);
		config_add(&n->configs, &n->n_configs, "min.insync.replicas", "2");
		config_add(&n->configs, &n->n_configs, "default.replication.factor", "3");
		if (n->is_controller)
			*GROW(d->replicas, d->n_replicas) = (struct described_replica){
				.id = n->id, .is_voter = true};
	}
}

/* In the order of names. `replicas`: "123 1" are two partitions; only their leaders are in sync. */
static void topic_with(const char *name, const char *replicas, const char *min_isr)
{
	struct described_topic *t = GROW(snapshot()->topics, snapshot()->n_topics);

	t->name = xstrdup(name);
	t->configs_told = min_isr != NULL;
	if (min_isr)
		config_add(&t->configs, &t->n_configs, "min.insync.replicas", min_isr);
	for (const char *at = replicas; *at; at += *at == ' ') {
		struct described_partition *p = GROW(t->partitions, t->n_partitions);

		p->leader = *at - '0';
		ids_add(&p->isr, p->leader);
		for (; *at && *at != ' '; at++)
			ids_add(&p->replicas, *at - '0');
	}
}

static void check_verdict(enum verdict want)
{
	(void)fake_expect(&judged_run, "survives", RUN);
	verdict_expect(want);
}

static void check_mistakes(const char *mistakes)
{
	check_verdict(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en +
				 strlen("an outage by design: "),
			 mistakes);
}

static const char *first_remedy(void)
{
	return judged_run.findings.design.weaknesses->remedy.en;
}

SUITE(VERDICT_FIXTURE);

TEST(a_sound_cluster_passes_also_while_replicas_are_behind)
{
	cluster_with(NULL, NULL);
	topic_with("orders", "123 231", "2");
	topic_with("two", "12", "1");
	check_verdict(VERDICT_PASS);
}

static const struct {
	const char *key, *value, *mistakes;
} bad_defaults[] = {
	{"default.replication.factor", "1",
	 "default.replication.factor is 1, needs 3 (new topics)"},
	{"default.replication.factor", "2",
	 "default.replication.factor is 2, needs 3 (new topics)"},
	{"default.replication.factor", "4",
	 "default.replication.factor is 4, needs at most 3 (new topics)"},
	{"offsets.topic.replication.factor", "1",
	 "offsets.topic.replication.factor is 1, needs 3 (__consumer_offsets once it is created)"},
	{"transaction.state.log.replication.factor", "1",
	 "transaction.state.log.replication.factor is 1, needs 3 (__transaction_state once it is created)"},
	{"transaction.state.log.min.isr", "3",
	 "transaction.state.log.min.isr is 3, needs 2 (__transaction_state once it is created)"},
	{"min.insync.replicas", "3",
	 "min.insync.replicas is 3, needs 2 (__consumer_offsets once it is created, new topics)"},
};

LOOP_TEST(a_bad_default_fails_before_any_topic_has_it, ARRAY_LEN(bad_defaults))
{
	cluster_with(bad_defaults[_i].key, bad_defaults[_i].value);
	check_mistakes(bad_defaults[_i].mistakes);
}

TEST(the_default_of_an_existing_topic_no_longer_counts)
{
	cluster_with("offsets.topic.replication.factor", "1");
	topic_with("__consumer_offsets", "123", "2");
	check_verdict(VERDICT_PASS);
}

TEST(one_partition_with_one_replica_is_enough_to_fail)
{
	cluster_with(NULL, NULL);
	topic_with("orders", "123 2", "2");
	check_mistakes("replication.factor is 1, needs 3 (orders)");
}

TEST(a_topics_own_minimum_is_changed_at_the_topic)
{
	cluster_with(NULL, NULL);
	topic_with("orders", "123", "3");
	check_mistakes("min.insync.replicas is 3, needs 2 (orders)");
	ck_assert_str_eq(
		first_remedy(),
		"kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type "
		"topics --entity-name orders --add-config min.insync.replicas=2");
}

TEST(an_inherited_minimum_is_changed_once)
{
	cluster_with("min.insync.replicas", "3");
	topic_with("__consumer_offsets", "123", "3");
	topic_with("orders", "123", "3");
	check_mistakes(
		"min.insync.replicas is 3, needs 2 (__consumer_offsets, orders, new topics)");
	ck_assert_ptr_nonnull(strstr(first_remedy(), "brokers --entity-default"));
}

TEST(a_topic_of_the_scenario_is_named_as_such)
{
	judged_run.run.header.plan.topics[0].replication = 1;
	cluster_with(NULL, NULL);
	topic_with("t", "1 2", "1");
	check_mistakes("the scenario's own replication is 1, needs 3 (t)");
}

TEST(a_topic_counts_as_it_was_first_and_last_seen)
{
	cluster_with(NULL, NULL);
	topic_with("changed", "123", "2");
	cluster_with(NULL, NULL);
	topic_with("changed", "123", "3");
	topic_with("late", "1", "2");
	check_mistakes(
		"replication.factor is 1, needs 3 (late); min.insync.replicas is 3, needs 2 (changed)");
}

TEST(two_voters_fail_and_nothing_else_is_judged)
{
	judged_run.run.header.topology.nodes[2].roles = ROLE_BROKER;
	cluster_with(NULL, NULL);
	(void)fake_expect(&judged_run, "survives", RUN);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	ck_assert_str_eq(verdict_judge(false)->observed.en,
			 "an outage by design: the quorum has 2 voters, needs 3");
	ck_assert_int_eq(said.overall, VERDICT_FAIL);
	ck_assert_int_eq(said.expect_result[1].code, CODE_NOT_RUN);
}

TEST(too_few_brokers_fail_even_without_a_snapshot)
{
	judged_run.run.header.topology.nodes[2].roles = ROLE_CONTROLLER;
	check_mistakes("the cluster has 2 brokers, needs 3");
}

/* Node 4 is a broker only, without a default.replication.factor. */
static void broker_without_default(int32_t version)
{
	struct topology *t = &judged_run.run.header.topology;
	struct described_node *n;

	*topology_add(t) = (struct node){
		.id = 4, .name = xstrdup("kafka4"), .roles = ROLE_BROKER};
	cluster_with(NULL, NULL);
	n = &snapshot()->nodes[3];
	n->kafka_version = version;
	free(n->configs[--n->n_configs].name);
	free(n->configs[n->n_configs].value);
}

TEST(before_kafka_4_3_a_broker_applies_its_own_default)
{
	broker_without_default(402);
	check_mistakes("default.replication.factor is 1, needs 3 (new topics)");
}

TEST(since_kafka_4_3_a_broker_leaves_the_default_to_the_controller)
{
	broker_without_default(403);
	check_verdict(VERDICT_PASS);
}

TEST(a_run_that_did_not_ask_for_the_default_is_inconclusive)
{
	broker_without_default(402);
	snapshot()->nodes[3].default_replicas_told = false;
	check_verdict(VERDICT_INCONCLUSIVE);
	ck_assert_str_eq(said.expect_result[0].why.en,
			 "not checked: default.replication.factor (not recorded)");
}

TEST(a_minimum_that_was_not_reported_is_inconclusive)
{
	cluster_with(NULL, NULL);
	topic_with("orders", "12", NULL);
	check_verdict(VERDICT_INCONCLUSIVE);
}

TEST(topics_hidden_from_the_login_are_not_taken_for_sound)
{
	cluster_with(NULL, NULL);
	snapshot()->topics_hidden = true;
	check_verdict(VERDICT_INCONCLUSIVE);
}

TEST(without_snapshots_it_is_inconclusive)
{
	check_verdict(VERDICT_INCONCLUSIVE);
}
