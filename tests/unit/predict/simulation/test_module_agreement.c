/* `what-if` calculates and `plan` simulates: for the same cluster and loss, both give the same. */
#include "base/mem.h"
#include "model/failures/what_if.h"
#include "predict/simulation/forecast.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct topology topology;
static struct description state;
static struct scenario scenario;
static struct failover_settings settings;

static void teardown(void)
{
	scenario_release(&scenario);
	description_release(&state);
	topology_release(&topology);
}

static void add_node(int32_t id, unsigned roles)
{
	*topology_add(&topology) = (struct node){
		.id = id, .name = xasprintf("kafka%d", id), .roles = roles};
	*GROW(state.nodes, state.n_nodes) = (struct described_node){
		.id = id,
		.is_broker = roles & ROLE_BROKER,
		.broker_answers = roles & ROLE_BROKER,
		.is_controller = roles & ROLE_CONTROLLER,
		.controller_answers = roles & ROLE_CONTROLLER};
	if (roles & ROLE_CONTROLLER)
		*GROW(state.replicas, state.n_replicas) = (struct described_replica){
			.id = id, .is_voter = true, .last_fetch_wall_ms = -1};
}

/* Brokers 1 to 3, which are the controllers, too, unless node 4 is. Node 1 leads the only
 * partition. min.insync.replicas is set on the brokers. */
static void make_cluster(bool is_combined, int replicas, int min_isr)
{
	struct described_topic *t = GROW(state.topics, state.n_topics);
	struct described_partition *p = GROW(t->partitions, t->n_partitions);

	for (int32_t id = 1; id <= 3; id++)
		add_node(id, is_combined ? ROLE_BROKER | ROLE_CONTROLLER : ROLE_BROKER);
	if (!is_combined)
		add_node(4, ROLE_CONTROLLER);
	state.leader = is_combined ? 2 : 4;
	state.topics_told = true;
	t->name = xstrdup("t");
	*GROW(t->configs, t->n_configs) = (struct described_config){
		xstrdup("min.insync.replicas"), xasprintf("%d", min_isr)};
	p->leader = 1;
	for (int32_t id = 1; id <= replicas; id++)
		ids_add(&p->replicas, id);
	ids_copy(&p->isr, &p->replicas);
	settings = failover_settings_of(KAFKA_4_1);
	settings.offsets_partitions = 1;
	settings.min_insync = min_isr;
}

static void parse_scenario(int replicas, const char *action)
{
	char *text = xasprintf("name: loss\ncluster: {compose: compose/combined-3.yaml}\n"
			       "topics: {t: {partitions: 1, replication: %d}}\n"
			       "workloads: {all: {produce: t, rate: 10/s},\n"
			       "  one: {produce: t, rate: 10/s, acks: 1}}\n"
			       "phases: [{name: p, for: 60s, do: [%s]}]\n",
			       replicas, action);
	struct scenario_source source = {
		.path = "./loss.yaml", .text = text, .len = strlen(text)};
	struct diags d = {0};

	(void)scenario_parse(&scenario, &source, &d);
	ck_assert_uint_eq(diags_count_errors(&d), 0);
	diags_release(&d);
	free(text);
}

static void check_crash(struct ids lost, const char *what)
{
	struct seen_action kill = {.plan = scenario.plan.phases[0].actions,
				   .nodes = lost};
	struct seen_phase phase = {.state = &state,
				   .length_ns = 60 * NS_PER_S,
				   .actions = &kill,
				   .n_actions = 1};
	struct forecast_input plan = {.plan = &scenario.plan,
				      .topology = &topology,
				      .settings = &settings,
				      .seen = &phase,
				      .draws = 4};
	struct what_if_input now = {.now = &state, .settings = &settings};
	const struct expected_outage *all, *one;
	struct node_loss loss;
	struct forecast f;

	what_if_sequence(&now, &lost, 1, &loss);
	forecast_make(&f, &plan);
	all = &f.phases[0].workloads[0];
	one = &f.phases[0].workloads[1];
	ck_assert(all->has_claim && one->has_claim);
	ck_assert_msg(all->to_end == (double)(loss.crash.refuse + loss.crash.offline),
		      "%s, %s: acks=all is out in %.2f of the simulations", what,
		      loss.name, all->to_end);
	ck_assert_msg(one->to_end == (double)loss.crash.offline,
		      "%s, %s: acks=1 is out in %.2f of the simulations", what, loss.name,
		      one->to_end);
	ck_assert_msg(f.phases[0].has_controller == (loss.has_quorum ? 1 : 0),
		      "%s, %s: quorum", what, loss.name);
	if (all->to_end == 0) /* the simulation adds the time that the client needs */
		ck_assert_msg(all->ns.least >= loss.waits.least_ns - NS_PER_S / 2 &&
				      all->ns.most <= loss.waits.most_ns + 3 * NS_PER_S,
			      "%s, %s: %.1f to %.1f s, not %.1f to %.1f s", what,
			      loss.name, ns_to_s(all->ns.least), ns_to_s(all->ns.most),
			      ns_to_s(loss.waits.least_ns), ns_to_s(loss.waits.most_ns));
	forecast_release(&f);
	node_loss_release(&loss);
}

SUITE(.teardown = teardown, .timeout = 60);

LOOP_TEST(both_agree_on_each_crash_of_one_or_two_nodes, 18)
{
	int replicas = 1 + _i % 3, min_isr = 1 + _i / 3 % 3;
	char *what = xasprintf("%d replicas, minimum %d", replicas, min_isr);

	make_cluster(_i < 9, replicas, min_isr);
	parse_scenario(replicas, "kill: node 1");
	for (int32_t a = 1; a <= (int32_t)topology.len; a++)
		for (int32_t b = a; b <= (int32_t)topology.len; b++) {
			struct ids lost = {0};

			ids_add(&lost, a);
			ids_add_once(&lost, b);
			check_crash(lost, what);
			ids_release(&lost);
		}
	free(what);
}

TEST(a_simulated_selector_knows_the_minimum_of_the_brokers)
{
	struct forecast_input in = {.plan = &scenario.plan,
				    .topology = &topology,
				    .settings = &settings,
				    .draws = 2};
	struct forecast f;

	make_cluster(false, 3, 2);
	parse_scenario(3, "kill: isr-below-min of t");
	forecast_make(&f, &in);
	ck_assert_double_eq(f.phases[0].workloads[0].to_end, 1);
	ck_assert_double_eq(f.phases[0].workloads[1].to_end, 0);
	forecast_release(&f);
}
