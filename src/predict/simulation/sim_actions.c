/*
 * sim_actions.c - what the actions of a scenario do to the simulated cluster, and which of their
 * keys that considers. For any other action or key, there is no claim.
 */
#include "base/mem.h"
#include "model/kafka/image_maker.h"
#include "model/plan/action_schedule.h"
#include "predict/simulation/simulation.h"

#include <string.h>

/* Without a controller, Kafka gives up its controlled shutdown after this time. */
#define SHUTDOWN_LIMIT_NS (300 * NS_PER_S)

void sim_revert_later(struct simulation *s, const struct action_plan *a,
		      enum sim_event_kind kind, int what)
{
	int64_t at_ns = sim_revert_time(s, a);

	if (at_ns != NEVER)
		(void)sim_at(s, at_ns, kind, what);
}

/* ---- processes ---- */

static void sim_unpause(struct simulation *s, UNUSED const struct action_plan *a,
			int node)
{
	sim_cancel(s, SIM_UNPAUSE, node);
	if (s->nodes[node].process == PROCESS_PAUSED)
		s->nodes[node].process = PROCESS_RUNNING;
}

/* SIGTERM. `down_ns`: from its end to its next start; NEVER: it stays down. */
static void sim_terminate(struct simulation *s, int node, int64_t killed_ns,
			  int64_t down_ns)
{
	struct sim_node *n = &s->nodes[node];

	sim_unpause(s, NULL, node); /* as Docker does */
	if (n->ends_ns != NEVER && killed_ns < n->killed_ns)
		n->killed_ns = killed_ns;
	if (n->process != PROCESS_RUNNING || n->ends_ns != NEVER)
		return;
	if (n->traits.ignores_sigterm) {
		n->moves_ns = NEVER;
		n->ends_ns = killed_ns;
	} else if (n->is_broker) {
		n->moves_ns = s->now_ns + sim_delay(s, RULE_BROKER_STOPS);
		n->ends_ns = s->now_ns + sim_delay(s, RULE_STOP_TAKES);
		n->closes_before_ns = sim_between(s, 0, 1200 * NS_PER_MS);
	} else {
		n->ends_ns = s->now_ns + sim_between(s, 200 * NS_PER_MS, 600 * NS_PER_MS);
	}
	n->killed_ns = killed_ns;
	n->restarts_after_ns = down_ns;
}

/* When Docker follows SIGTERM with SIGKILL. */
static int64_t sim_grace_end(const struct simulation *s, const struct action_plan *a,
			     int node)
{
	return s->now_ns + action_num_or(a, "timeout", s->nodes[node].traits.grace_ns);
}

static int64_t sim_down_time(const struct action_plan *a)
{
	return schedule_revert_after(a) ? schedule_revert_after(a) : NEVER;
}

/* In a finished run, it is known when the node was started again. */
static void sim_shut_down(struct simulation *s, const struct action_plan *a, int node)
{
	int64_t killed_ns = sim_grace_end(s, a, node), starts_ns;

	if (s->recorded.undone_ns == NEVER) {
		sim_terminate(s, node, killed_ns, sim_down_time(a));
		return;
	}
	starts_ns = sim_revert_time(s, a);
	sim_terminate(s, node,
		      killed_ns < starts_ns - NS_PER_S ? killed_ns : starts_ns - NS_PER_S,
		      NEVER);
	(void)sim_at(s, starts_ns, SIM_START, node);
}

/* Its recorded effect is the end of the process. */
static void sim_stop(struct simulation *s, const struct action_plan *a, int node)
{
	struct sim_node *n = &s->nodes[node];

	sim_shut_down(s, a, node);
	if (s->recorded.last_effect_ns == NEVER || n->ends_ns == NEVER)
		return;
	n->ends_ns = n->killed_ns = sim_between(s, s->recorded.first_effect_ns,
						s->recorded.last_effect_ns);
	if (n->moves_ns != NEVER && n->moves_ns > n->ends_ns)
		n->moves_ns = n->ends_ns;
}

static void sim_restart(struct simulation *s, const struct action_plan *a, int node)
{
	struct failover_settings *next = &s->nodes[node].settings;

	for (size_t i = 0; i < a->params.len; i++)
		if (action_config_key(&a->params.item[i]))
			(void)failover_settings_set(next,
						    action_config_key(&a->params.item[i]),
						    a->params.item[i].text);
	failover_settings_set_image(next, action_text(a, "image"));
	sim_cancel(s, SIM_START, node);
	sim_terminate(s, node, sim_grace_end(s, a, node), NEVER);
	if (s->nodes[node].process == PROCESS_EXITED)
		sim_at(s, s->now_ns + action_num(a, "down_for"), SIM_START, node);
	else
		s->nodes[node].restarts_after_ns = action_num(a, "down_for");
}

/* Kafka's version and its timeouts. Other settings may do anything, and timeouts that differ
 * between the nodes are not simulated. */
static bool sim_covers_restart(const struct action_plan *a, const struct param *p)
{
	enum setting_id id;

	if (strcmp(p->name, "image") == 0)
		return image_tag_version(p->text) != 0;
	if (!action_config_key(p))
		return true;
	id = kafka_setting_of_key(action_config_key(p));
	return id >= SETTINGS_OF_TOPICS && id < SETTINGS_WITH_KEY &&
	       kafka_setting_rows[id].unit !=
		       1 && /* no number of partitions or replicas */
	       kafka_setting_parse(id, p->text, SOURCE_ACTION).source &&
	       action_text_is(a, "node", "all");
}

static void sim_kill(struct simulation *s, const struct action_plan *a, int node)
{
	if (action_text_is(a, "signal", "SIGTERM")) {
		sim_terminate(s, node, s->now_ns + SHUTDOWN_LIMIT_NS, sim_down_time(a));
	} else if (s->nodes[node].process != PROCESS_EXITED) {
		sim_cancel(s, SIM_UNPAUSE, node);
		sim_crash(s, node);
		sim_revert_later(s, a, SIM_START, node);
	}
}

/* What other signals do depends on the JVM and on the scripts of the image. */
static bool sim_covers_kill(UNUSED const struct action_plan *a, const struct param *p)
{
	return strcmp(p->name, "signal") != 0 || strcmp(p->text, "SIGTERM") == 0;
}

static void sim_start_again(struct simulation *s, UNUSED const struct action_plan *a,
			    int node)
{
	sim_cancel(s, SIM_START, node);
	sim_start(s, node, false);
}

static void sim_pause(struct simulation *s, const struct action_plan *a, int node)
{
	if (s->nodes[node].process != PROCESS_RUNNING)
		return;
	s->nodes[node].process = PROCESS_PAUSED;
	s->nodes[node].frozen_ns = s->now_ns;
	sim_revert_later(s, a, SIM_UNPAUSE, node);
}

/* ---- network ---- */

static node_set sim_everybody(const struct simulation *s)
{
	node_set all = 0;

	for (int i = 0; i < s->n_nodes; i++)
		all |= node_bit(i);
	return all;
}

static void sim_partition_network(struct simulation *s, const struct action_plan *a,
				  node_set nodes)
{
	const char *from = action_text(a, "from");
	struct sim_cut cut = {
		.these = nodes,
		.clients = action_text_is(a, "from", "clients"),
		.spares_quorum = action_text_is(a, "listener", "replication")};

	if (!cut.clients)
		cut.others = (from ? sim_select(s, from, NULL) : sim_everybody(s)) &
			     ~nodes;
	if (!cut.clients && !cut.others)
		sim_give_up(s, "partition from '%s', which selects no other node",
			    from ? from : "all");
	sim_revert_later(s, a, SIM_RECONNECT, sim_cut_links(s, &cut));
}

static bool sim_covers_partition(const struct action_plan *a, const struct param *p)
{
	return strcmp(p->name, "listener") != 0 ||
	       (strcmp(p->text, "replication") == 0 &&
		!action_text_is(a, "from", "clients"));
}

static void sim_disconnect(struct simulation *s, const struct action_plan *a,
			   node_set nodes)
{
	struct sim_cut cut = {.these = nodes,
			      .others = sim_everybody(s) & ~nodes,
			      .clients = true,
			      .is_unplugged = true};

	sim_revert_later(s, a, SIM_RECONNECT, sim_cut_links(s, &cut));
}

static void sim_connect(struct simulation *s, UNUSED const struct action_plan *a,
			node_set nodes)
{
	for (size_t i = s->n_cuts; i-- > 0;)
		if ((s->cuts[i].these & nodes) && s->cuts[i].is_unplugged)
			sim_restore_links(s, s->cuts[i].id);
}

static void sim_limit_rate(struct simulation *s, const struct action_plan *a, int node)
{
	sim_limit_link(s, node, (double)action_num(a, "per_second"));
	sim_revert_later(s, a, SIM_UNLIMIT, node);
}

/* Only what a node receives is limited in the simulation. */
static bool sim_covers_rate(UNUSED const struct action_plan *a, const struct param *p)
{
	return strcmp(p->name, "direction") != 0 || strcmp(p->text, "out") != 0;
}

/* ---- all ---- */

void sim_revert_all(struct simulation *s)
{
	s->n_events = 0;
	s->changed_ns = s->now_ns;
	for (size_t i = 0; i < s->n_workloads; i++) {
		sim_rescale_group(s, i);
		sim_resume_client(s, i, ALL_MEMBERS);
	}
	for (int i = 0; i < s->n_nodes; i++) {
		sim_free_disk(s, i);
		sim_unpause(s, NULL, i);
		sim_unlimit_link(s, i);
	}
	sim_restore_all(s);
	for (size_t i = 0; i < s->n_configured; i++)
		sim_unconfigure(s, i);
}

static void sim_heal(struct simulation *s, UNUSED const struct action_plan *a,
		     UNUSED node_set nodes)
{
	sim_revert_all(s);
}

/* ---- the rules ---- */

static const struct sim_action {
	const char *kind;
	/* The keys that are simulated, besides those of all actions. */
	const char *keys;
	sim_node_action_fn *on_node;
	sim_action_fn *on_all;
	/* NULL: all values have a claim. */
	sim_covers_fn *covers;
	enum sim_schedule schedule;
	/* It begins with its request, and its recorded effect is a later step. */
	bool is_gradual;
	/* It is applied and reverted in a helper container, which has to start first. */
	bool uses_helper;
	/* What consumers of Kafka's Java client see of it was not measured. */
	bool not_for_java;
} sim_actions[] = {
	{"stop", "timeout|for", .on_node = sim_stop, .is_gradual = true},
	{"kill", "signal|timeout|for", .on_node = sim_kill, .covers = sim_covers_kill},
	{"start", "", .on_node = sim_start_again},
	{"restart", "timeout|down_for|image|config", .on_node = sim_restart,
	 .is_gradual = true, .covers = sim_covers_restart},
	{"rolling-restart", "wait|timeout|down_for|image|config", .schedule = SIM_ROLLING,
	 .covers = sim_covers_restart},
	{"crash-loop", "for|after|down_for", .schedule = SIM_CRASH_LOOP},
	{"pause", "for", .on_node = sim_pause},
	{"unpause", "", .on_node = sim_unpause},
	{"partition", "from|listener|for", .on_all = sim_partition_network,
	 .covers = sim_covers_partition, .uses_helper = true},
	{"rate", "per_second|for", .on_node = sim_limit_rate, .covers = sim_covers_rate,
	 .uses_helper = true, .not_for_java = true},
	{"disconnect", "for", .on_all = sim_disconnect},
	{"connect", "", .on_all = sim_connect},
	{"fill-disk", "leave|for", .on_node = sim_fill_disk,
	 .covers = sim_covers_fill_disk, .uses_helper = true},
	{"wipe-disk", "", .on_node = sim_wipe_disk, .is_gradual = true},
	/* The node is stopped first, and cannot start on such a disk. */
	{"read-only", "timeout|for", .on_node = sim_shut_down, .is_gradual = true},
	{"corrupt", "what", .on_node = sim_corrupt},
	{"power-cut", "unflushed|for", .on_all = sim_cut_power, .is_gradual = true},
	{"heal", "", .on_all = sim_heal},
	{"configure", "topic|config|for", .on_all = sim_configure,
	 .covers = sim_covers_configure},
	{"elect", "type|topic|partition|timeout", .on_all = sim_elect,
	 .is_gradual = true},
	{"kill-client", "workload|member|for", .on_all = sim_change_clients},
	{"stop-client", "workload|member|for", .on_all = sim_change_clients},
	{"pause-client", "workload|member|for", .on_all = sim_change_clients},
	{"start-client", "workload|member", .on_all = sim_change_clients},
	{"scale-group", "workload|members|for", .on_all = sim_change_clients},
	{"wait", "for|isr|quorum|leaders|nodes|timeout", .schedule = SIM_WAIT},
	{"note", .keys = ""},
	{"repeat", "every|jitter|times|for|until|do", .schedule = SIM_REPEAT},
	{"storm", "for|every|jitter|at_once|of", .schedule = SIM_STORM},
};

/* Keys that change no forecast, as far as sim_action.covers allows a claim. */
static const struct {
	const char *kind, *key, *reason;
} sim_idle_keys[] = {
	{"partition", "direction", "TCP needs both directions"},
	{"rate", "direction", "`in` and `both` limit what a replica can copy alike"},
	{"corrupt", "how", "Kafka cuts a log off where it is damaged"},
	{"corrupt", "bytes", "a forecast says that records may be lost, not how many"},
	{"note", "text", "nothing is done to the cluster"},
};

static const struct sim_action *sim_action_find(const char *kind)
{
	for (size_t i = 0; i < ARRAY_LEN(sim_actions); i++)
		if (strcmp(sim_actions[i].kind, kind) == 0)
			return &sim_actions[i];
	return NULL;
}

bool sim_has_rule(const char *kind)
{
	return sim_action_find(kind) != NULL;
}

enum sim_schedule sim_schedule_of(const char *kind)
{
	return sim_has_rule(kind) ? sim_action_find(kind)->schedule : SIM_AT_ONCE;
}

static bool sim_lists_key(const char *keys, const char *key)
{
	return field_has_keyword(&(struct field){.choices = keys}, key);
}

bool sim_reads_key(const char *kind, const char *key)
{
	const struct sim_action *action = sim_action_find(kind);

	return action &&
	       (sim_lists_key("node|at|as", key) || sim_lists_key(action->keys, key));
}

const char *sim_idle_key_reason(const char *kind, const char *key)
{
	for (size_t i = 0; i < ARRAY_LEN(sim_idle_keys); i++)
		if (strcmp(sim_idle_keys[i].kind, kind) == 0 &&
		    strcmp(sim_idle_keys[i].key, key) == 0)
			return sim_idle_keys[i].reason;
	return NULL;
}

static bool sim_covers(const struct sim_action *action, const struct action_plan *a,
		       const struct param *p)
{
	char *key = action_param_key(p);
	bool is_known = sim_reads_key(a->kind, key) || sim_idle_key_reason(a->kind, key);

	free(key);
	return !action_sets(a, p->name) ||
	       (is_known && (!action->covers || action->covers(a, p)));
}

char *sim_missing_rule(const struct action_plan *a, bool java)
{
	const struct sim_action *action = sim_action_find(a->kind);

	if (!action || (java && action->not_for_java))
		return xstrdup(a->kind);
	for (size_t i = 0; i < a->params.len; i++) {
		const struct param *p = &a->params.item[i];

		if (sim_covers(action, a, p))
			continue;
		/* The value of a setting may be a secret. */
		if (action_config_key(p))
			return xasprintf("%s with %s", a->kind, action_config_key(p));
		return xasprintf("%s with %s: %s", a->kind, p->name, p->text);
	}
	return NULL;
}

void sim_begin_action(struct simulation *s, const struct action_plan *a, node_set nodes)
{
	const struct sim_action *action = sim_action_find(a->kind);

	s->changed_ns = s->now_ns;
	s->is_disturbed = true;
	if (action && action->on_all)
		action->on_all(s, a, nodes);
	for (int i = 0; action && action->on_node && i < s->n_nodes; i++)
		if (nodes & node_bit(i))
			action->on_node(s, a, i);
}

/* ---- when actions take effect ---- */

/* An effect is recorded when it was confirmed, up to this much after it began. */
#define CONFIRMS_NS (400 * NS_PER_MS)

int64_t sim_action_lead_ns(struct simulation *s, const struct action_plan *a)
{
	const struct sim_action *action = sim_action_find(a->kind);

	return action && action->uses_helper ? sim_between(s, 200 * NS_PER_MS, NS_PER_S)
					     : 0;
}

static int64_t sim_confirmed_at(struct simulation *s, int64_t earliest_ns, int64_t at_ns)
{
	return sim_between(
		s, at_ns - CONFIRMS_NS > earliest_ns ? at_ns - CONFIRMS_NS : earliest_ns,
		at_ns);
}

int64_t sim_revert_time(struct simulation *s, const struct action_plan *a)
{
	int64_t for_ns = schedule_revert_after(a);

	if (!for_ns)
		return NEVER;
	if (s->recorded.undone_ns != NEVER && s->recorded.last_effect_ns != NEVER)
		return sim_confirmed_at(s, s->recorded.last_effect_ns + for_ns,
					s->recorded.undone_ns);
	return s->now_ns + for_ns + sim_action_lead_ns(s, a);
}

static int64_t sim_recorded_begin(struct simulation *s, const struct action_plan *a,
				  const struct sim_recorded *t)
{
	const struct sim_action *action = sim_action_find(a->kind);

	if (!action || action->is_gradual || t->first_effect_ns == NEVER ||
	    action_text_is(a, "signal", "SIGTERM"))
		return t->requested_ns;
	/* It reverts one fault after the other. */
	if (action->on_all == sim_heal)
		return sim_between(s, t->requested_ns, t->first_effect_ns);
	return sim_confirmed_at(s, t->requested_ns, t->first_effect_ns);
}

void sim_replay_action(struct simulation *s, const struct action_plan *a, node_set nodes,
		       struct sim_recorded times, int64_t end_ns)
{
	int64_t at_ns = sim_recorded_begin(s, a, &times);

	sim_run_until(s, at_ns < end_ns ? at_ns : end_ns);
	s->recorded = times;
	sim_begin_action(s, a, nodes);
	s->recorded = NOT_RECORDED;
}
