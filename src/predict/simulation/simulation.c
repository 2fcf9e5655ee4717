#include "predict/simulation/simulation.h"

#include "base/mem.h"
#include "model/run/coordinator.h"

#include <stdarg.h>
#include <string.h>

void sim_give_up(struct simulation *s, const char *fmt, ...)
{
	struct strbuf what = STRBUF_INIT;
	va_list args;

	if (s->no_rule)
		return;
	va_start(args, fmt);
	strbuf_vaddf(&what, fmt, args);
	va_end(args);
	s->no_rule = strbuf_detach(&what);
}

/* ---- time ---- */

static void sim_event(struct simulation *s, const struct sim_event *e)
{
	s->changed_ns = s->now_ns;
	switch (e->kind) {
	case SIM_START: sim_start(s, e->what, false); return;
	case SIM_START_EMPTY: sim_start(s, e->what, true); return;
	case SIM_UNPAUSE:
		if (s->nodes[e->what].process == PROCESS_PAUSED)
			s->nodes[e->what].process = PROCESS_RUNNING;
		return;
	case SIM_RECONNECT: sim_restore_links(s, e->what); return;
	case SIM_UNLIMIT: sim_unlimit_link(s, e->what); return;
	case SIM_FREE_DISK: sim_free_disk(s, e->what); return;
	case SIM_UNCONFIGURE: sim_unconfigure(s, (size_t)e->what); return;
	case SIM_RESCALE: sim_rescale_group(s, (size_t)e->what); return;
	case SIM_RESUME_CLIENT: sim_resume_client(s, (size_t)e->what, e->member); return;
	}
}

static void sim_events_step(struct simulation *s)
{
	for (size_t i = 0; i < s->n_events;) {
		struct sim_event e = s->events[i];

		if (e.at_ns > s->now_ns) {
			i++;
			continue;
		}
		s->events[i] = s->events[--s->n_events];
		sim_event(s, &e);
	}
}

/* Long phases are mostly quiet. */
static int64_t sim_step_length(const struct simulation *s)
{
	int64_t quiet = s->now_ns - s->changed_ns;

	if (quiet < 60 * NS_PER_S)
		return 100 * NS_PER_MS;
	return quiet < 600 * NS_PER_S ? 500 * NS_PER_MS : 5 * NS_PER_S;
}

/* The cluster has the settings that its active controller was started with. */
static void sim_settings_step(struct simulation *s)
{
	if (s->controller != s->settings_node && s->controller != NO_INDEX)
		s->controller_settings = s->nodes[s->controller].settings;
	s->settings_node = s->controller;
}

/* Returns whether the partitions got a look. */
static bool sim_cluster_step(struct simulation *s)
{
	s->step_ns = sim_step_length(s);
	s->now_ns += s->step_ns;
	sim_events_step(s);
	sim_quorum_step(s);
	sim_settings_step(s);
	sim_brokers_step(s);
	sim_election_step(s);
	if (s->changed_ns < s->looked_ns && s->now_ns < s->wakes_ns)
		return false;
	s->looked_ns = s->now_ns;
	s->wakes_ns = INT64_MAX;
	sim_partitions_step(s);
	return true;
}

void sim_step(struct simulation *s)
{
	if (sim_cluster_step(s))
		sim_clients_look(s);
	for (size_t i = 0; i < s->n_workloads; i++)
		if (s->workloads[i].is_obstructed)
			s->workloads[i].obstructed_ns = s->now_ns;
}

void sim_run_until(struct simulation *s, int64_t at_ns)
{
	while (s->now_ns < at_ns)
		sim_step(s);
}

#define RECOVERY_MAX_NS (120 * NS_PER_S)

void sim_recover(struct simulation *s)
{
	int64_t until_ns = s->now_ns + RECOVERY_MAX_NS;

	sim_end_outages(s);
	sim_revert_all(s);
	while (s->now_ns < until_ns)
		if (sim_cluster_step(s) && sim_condition(s, "isr", "full"))
			return;
}

/* ---- partitions, as Kafka places them ---- */

struct topic_shape {
	const char *name;
	int partitions, replicas;
	bool is_planned;
};

/* Takes the next of `rest` out, if possible one in a rack without a replica. */
static int sim_other_rack(const struct simulation *s, const struct sim_partition *p,
			  int placed, int *rest, int *n)
{
	int chosen = 0, node;

	for (int i = *n - 1; i >= 0; i--) {
		bool is_used = false;

		for (int k = 0; k < placed; k++)
			is_used |= s->nodes[p->replicas[k].node].traits.rack ==
				   s->nodes[rest[i]].traits.rack;
		if (!is_used)
			chosen = i;
	}
	node = rest[chosen];
	rest[chosen] = rest[0];
	for (int i = 0; i + 1 < *n; i++)
		rest[i] = rest[i + 1];
	--*n;
	return node;
}

static void sim_shuffle(struct simulation *s, int *nodes, int n)
{
	for (int i = n; i > 1; i--) {
		int j = (int)rng_below(&s->rng, (uint64_t)i), swap = nodes[i - 1];

		nodes[i - 1] = nodes[j];
		nodes[j] = swap;
	}
}

/* The replicas follow each other in `brokers`, from `first` on. */
static void sim_place_replicas(struct simulation *s, struct sim_partition *p,
			       const int *brokers, int n_brokers, int first)
{
	int rest[SIM_NODES_MAX], n = 0;

	for (int i = 1; i < n_brokers; i++)
		rest[n++] = brokers[(first + i) % n_brokers];
	for (int i = 0; i < p->n_replicas; i++)
		p->replicas[i] = (struct sim_replica){
			.node = i ? sim_other_rack(s, p, i, rest, &n) : brokers[first],
			.silent_ns = NEVER,
			.back_ns = NEVER};
}

static void sim_add_topic(struct simulation *s, const struct topic_shape *t)
{
	int64_t min = failover_topic_setting(s->settings, s->plan, t->name,
					     SETTING_MIN_ISR);
	bool may_be_unclean = failover_topic_setting(s->settings, s->plan, t->name,
						     SETTING_UNCLEAN_ELECTION);
	int brokers[SIM_NODES_MAX], n_brokers = 0;

	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].is_broker)
			brokers[n_brokers++] = i;
	if (!n_brokers)
		return;
	for (int i = 0; i < t->partitions; i++) {
		size_t len = (size_t)s->n_partitions;
		struct sim_partition *p = GROW(s->partitions, len);

		s->n_partitions = (int)len;
		p->topic = t->name;
		p->number = i;
		p->is_planned = t->is_planned;
		p->n_replicas = t->replicas < n_brokers ? t->replicas : n_brokers;
		p->min_insync = kafka_min_isr(min, (size_t)p->n_replicas,
					      s->settings->version);
		p->may_be_unclean = may_be_unclean;
		p->replicas = xcalloc((size_t)p->n_replicas, sizeof(*p->replicas));
		/* As StripedReplicaPlacer: when each broker has led once, their order changes. */
		if (i % n_brokers == 0)
			sim_shuffle(s, brokers, n_brokers);
		sim_place_replicas(s, p, brokers, n_brokers, i % n_brokers);
		p->leader = p->written_to = p->replicas[0].node;
		p->last_leader = p->former_leader = NO_INDEX;
		p->moved_ns = NEVER;
		for (int k = 0; k < p->n_replicas; k++)
			p->isr |= node_bit(p->replicas[k].node);
	}
}

static void sim_add_topics(struct simulation *s)
{
	const struct failover_settings *f = s->settings;
	struct topic_shape offsets = {OFFSETS_TOPIC, (int)f->offsets_partitions,
				      (int)f->offsets_replicas, false};
	struct topic_shape transactions = {TRANSACTIONS_TOPIC,
					   (int)f->transactions_partitions,
					   (int)f->transactions_replicas, false};

	for (size_t i = 0; i < s->plan->n_topics; i++) {
		const struct topic_plan *t = &s->plan->topics[i];
		struct topic_shape shape = {t->name, t->partitions, t->replication, true};

		sim_add_topic(s, &shape);
	}
	sim_add_topic(s, &offsets);
	if (sim_has_transactions(s->plan))
		sim_add_topic(s, &transactions);
}

/* ---- the whole ---- */

static void sim_add_nodes(struct simulation *s, const struct node_traits *traits)
{
	int voters[SIM_NODES_MAX], n = 0;

	for (int i = 0; i < s->n_nodes; i++) {
		struct sim_node *node = &s->nodes[i];

		*node = (struct sim_node){
			.node = &s->topology->nodes[i],
			.is_broker = (s->topology->nodes[i].roles & ROLE_BROKER) != 0,
			.is_voter = (s->topology->nodes[i].roles & ROLE_CONTROLLER) != 0,
			.process = PROCESS_RUNNING,
			.traits = traits ? traits[i]
					 : (struct node_traits){.grace_ns = 10 *
									    NS_PER_S},
			.settings = *s->settings,
			.moves_ns = NEVER,
			.ends_ns = NEVER,
			.killed_ns = NEVER,
			.dies_ns = NEVER,
			.restarts_after_ns = NEVER,
			.frozen_ns = NEVER,
			.crashed_ns = NEVER,
			.too_slow_ns = NEVER,
			.clients_back_ns = NEVER,
			.unplugged_ns = NEVER,
			.plugged_ns = NEVER,
			.metadata_back_ns = NEVER,
			.was_cut_ns = NEVER,
			.heartbeats_back_ns = NEVER,
			.is_registered = true,
			.serves = true,
			.saw_controller = true,
			.heartbeat_offset_ns = sim_between(s, 0,
							   s->settings->heartbeat_ns)};
		if (node->is_voter)
			voters[n++] = i;
	}
	s->controller = n ? voters[rng_below(&s->rng, (uint64_t)n)] : NO_INDEX;
	for (int i = 0; i < s->n_nodes; i++)
		s->nodes[i].changes = s->nodes[i].requests = (struct sim_route){
			s->controller, NO_INDEX, NEVER};
}

void simulation_make(struct simulation *s, const struct plan *plan,
		     const struct topology *t, const struct failover_settings *settings,
		     const struct node_traits *traits, uint64_t seed)
{
	size_t n = t->len < SIM_NODES_MAX ? t->len : SIM_NODES_MAX;

	*s = (struct simulation){.plan = plan,
				 .topology = t,
				 .settings = &s->controller_settings,
				 .controller_settings = *settings,
				 .n_nodes = (int)n,
				 .nodes = xcalloc(n + 1, sizeof(*s->nodes)),
				 .link_back_ns = xcalloc(n * n + 1, sizeof(int64_t)),
				 .link_cut_ns = xcalloc(n * n + 1, sizeof(int64_t)),
				 .former_controller = NO_INDEX,
				 .elected_controller = NO_INDEX,
				 .lost_ns = NEVER,
				 .elected_ns = NEVER,
				 .had_majority = true,
				 .unclean_ns = NEVER,
				 .recorded = NOT_RECORDED,
				 .settings_node = NO_INDEX};
	rng_init(&s->rng, seed, "forecast");
	for (size_t i = 0; i < n * n; i++)
		s->link_back_ns[i] = NEVER;
	sim_add_nodes(s, traits);
	sim_add_topics(s);
	s->session_offset_ns = sim_between(s, 0, settings->session_ns);
	s->balance_ns = sim_between(s, 0, settings->balance_check_ns);
	sim_clients_make(s);
}

void simulation_release(struct simulation *s)
{
	for (int i = 0; i < s->n_partitions; i++)
		free(s->partitions[i].replicas);
	for (size_t i = 0; i < s->n_workloads; i++) {
		free(s->workloads[i].targets);
		free(s->workloads[i].connections);
	}
	free(s->partitions);
	free(s->workloads);
	free(s->nodes);
	free(s->cuts);
	free(s->events);
	free(s->configured);
	free(s->outages);
	free(s->no_rule);
	free(s->link_back_ns);
	free(s->link_cut_ns);
	node_labels_release(&s->labels);
	*s = (struct simulation){0};
}
