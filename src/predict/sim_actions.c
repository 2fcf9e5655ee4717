/*
 * sim_actions.c - what the actions of a scenario do to the simulated cluster, and which of their
 * keys that considers. For any other action or key, there is no claim.
 */
#include "base/mem.h"
#include "model/action_schedule.h"
#include "model/image_maker.h"
#include "predict/simulation.h"

#include <string.h>

/* Without a controller, Kafka gives up its controlled shutdown after this time. */
#define SHUTDOWN_LIMIT_NS (300 * NS_PER_S)

/* What an action does to one node, or to all that it selects at once. */
typedef void sim_node_action_fn(struct simulation *s, const struct action_plan *a,
				int node);
typedef void sim_action_fn(struct simulation *s, const struct action_plan *a,
			   node_set nodes);

/* The event that reverts the action, if it has an end. */
static void sim_revert_later(struct simulation *s, const struct action_plan *a,
			     int64_t takes_ms, enum sim_event_kind kind, int what)
{
	if (schedule_revert_after(a))
		sim_at(s, s->now_ns + schedule_revert_after(a) + takes_ms * NS_PER_MS,
		       kind, what);
}

/* A fault that was reverted otherwise is not reverted again at its time. */
static void sim_cancel(struct simulation *s, enum sim_event_kind kind, int node)
{
	for (size_t i = s->n_events; i-- > 0;)
		if (s->events[i].kind == kind && s->events[i].what == node)
			s->events[i] = s->events[--s->n_events];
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
	if (n->is_broker) {
		n->moves_ns = s->now_ns + sim_delay(s, RULE_BROKER_STOPS);
		n->ends_ns = s->now_ns + sim_delay(s, RULE_STOP_TAKES);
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

static void sim_stop(struct simulation *s, const struct action_plan *a, int node)
{
	sim_terminate(s, node, sim_grace_end(s, a, node), sim_down_time(a));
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
		sim_revert_later(s, a, 0, SIM_START, node);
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
	sim_revert_later(s, a, 0, SIM_UNPAUSE, node);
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
	struct sim_cut cut = {.these = nodes,
			      .clients = action_text_is(a, "from", "clients")};

	if (!cut.clients)
		cut.others = (from ? sim_select(s, from, NULL) : sim_everybody(s)) &
			     ~nodes;
	sim_revert_later(s, a, 300, SIM_RECONNECT, sim_cut_links(s, &cut));
}

static void sim_disconnect(struct simulation *s, const struct action_plan *a,
			   node_set nodes)
{
	struct sim_cut cut = {
		.these = nodes, .others = sim_everybody(s) & ~nodes, .clients = true};

	sim_revert_later(s, a, 300, SIM_RECONNECT, sim_cut_links(s, &cut));
}

static void sim_connect(struct simulation *s, UNUSED const struct action_plan *a,
			node_set nodes)
{
	for (size_t i = s->n_cuts; i-- > 0;)
		if ((s->cuts[i].these & nodes) && sim_is_disconnection(&s->cuts[i]))
			sim_restore_links(s, s->cuts[i].id);
}

/* A link too slow for what is written makes a replica fall behind. */
static void sim_limit_rate(struct simulation *s, const struct action_plan *a, int node)
{
	double bytes = 0, most = (double)action_num(a, "per_second");

	for (size_t i = 0; i < s->plan->n_workloads; i++) {
		const struct workload_plan *w = &s->plan->workloads[i];

		if (w->kind == WORKLOAD_PRODUCE)
			bytes += (double)w->rate_mps / 1000 *
				 (double)(w->value_bytes ? w->value_bytes : 300);
	}
	if (bytes > most)
		s->nodes[node].too_slow_ns = s->now_ns +
					     sim_between(s, 0, 500 * NS_PER_MS);
	sim_revert_later(s, a, 0, SIM_UNLIMIT, node);
}

/* Only what a node receives is limited in the simulation. */
static bool sim_covers_rate(UNUSED const struct action_plan *a, const struct param *p)
{
	return strcmp(p->name, "direction") != 0 || strcmp(p->text, "out") != 0;
}

/* ---- disks ---- */

static void sim_fill_disk(struct simulation *s, const struct action_plan *a, int node)
{
	s->nodes[node].dies_ns = s->now_ns +
				 sim_between(s, 100 * NS_PER_MS, 2 * NS_PER_S);
	sim_revert_later(s, a, 300, SIM_START, node);
}

/* With more free space than the default, the time until the disk is full depends on the load. */
static bool sim_covers_fill_disk(const struct action_plan *a, const struct param *p)
{
	const struct action_plan defaults = {.kind = a->kind};

	return strcmp(p->name, "leave") != 0 || p->num <= action_num(&defaults, "leave");
}

/* Sizes of logs are recorded first, of several nodes for 3 s; then they run for the time whose records are lost. */
static void sim_cut_power(struct simulation *s, const struct action_plan *a,
			  node_set nodes)
{
	int64_t recording_ms = node_set_count(nodes) > 1 ? 3000 : 1000;
	int64_t takes_ns = recording_ms * NS_PER_MS + action_num(a, "unflushed");

	for (int i = 0; i < s->n_nodes; i++) {
		if (!(nodes & node_bit(i)) || s->nodes[i].process == PROCESS_EXITED)
			continue;
		s->nodes[i].dies_ns = s->now_ns + takes_ns;
		s->nodes[i].loses_tail = true;
		sim_revert_later(s, a, takes_ns / NS_PER_MS, SIM_START, i);
	}
}

static void sim_corrupt(struct simulation *s, const struct action_plan *a, int node)
{
	const char *log = action_text(a, "what");

	if (strchr(log, '/'))
		sim_damage(s, node, log);
}

static void sim_wipe_disk(struct simulation *s, UNUSED const struct action_plan *a,
			  int node)
{
	sim_crash(s, node);
	sim_at(s, s->now_ns + 800 * NS_PER_MS, SIM_START_EMPTY, node);
}

/* ---- topics ---- */

static void sim_elect(struct simulation *s, const struct action_plan *a,
		      UNUSED node_set nodes)
{
	s->election = (struct sim_election){
		.plan = a, .until_ns = s->now_ns + action_num(a, "timeout")};
	sim_election_step(s);
}

/* The value in this `configure`; unknown: it has none. */
static struct setting_value sim_configured(const struct action_plan *a,
					   enum setting_id id)
{
	char *name = xasprintf(ACTION_CONFIG_PREFIX "%s", kafka_setting_rows[id].key);
	struct setting_value v = kafka_setting_parse(id, action_text(a, name),
						     SOURCE_ACTION);

	free(name);
	return v;
}

/* That of the latest `configure` that is not reverted, else the one at the start. */
static int64_t sim_topic_setting(const struct simulation *s, const char *topic,
				 enum setting_id id)
{
	for (size_t i = s->n_configured; i-- > 0;) {
		const struct action_plan *a = s->configured[i].plan;

		if (a && action_text_is(a, "topic", topic) &&
		    sim_configured(a, id).source)
			return sim_configured(a, id).value;
	}
	return failover_topic_setting(s->settings, s->plan, topic, id);
}

/* After `a` took effect, or was reverted. */
static void sim_update_topic(struct simulation *s, const struct action_plan *a)
{
	const char *topic = action_text(a, "topic");
	int64_t min = sim_topic_setting(s, topic, SETTING_MIN_ISR);
	bool may_be_unclean = sim_topic_setting(s, topic, SETTING_UNCLEAN_ELECTION);
	bool changes_min = sim_configured(a, SETTING_MIN_ISR).source;

	for (int i = 0; i < s->n_partitions; i++) {
		struct sim_partition *p = &s->partitions[i];

		if (strcmp(p->topic, topic) != 0)
			continue;
		p->may_be_unclean = may_be_unclean;
		p->min_insync = kafka_min_isr(min, (size_t)p->n_replicas,
					      s->settings->version);
		if (changes_min)
			p->eligible = 0;
	}
	if (sim_configured(a, SETTING_UNCLEAN_ELECTION).source)
		s->unclean_ns = s->now_ns +
				sim_between(s, 0, s->settings->unclean_check_ns);
	s->changed_ns = s->now_ns;
}

static void sim_configure(struct simulation *s, const struct action_plan *a,
			  UNUSED node_set nodes)
{
	sim_revert_later(s, a, 0, SIM_UNCONFIGURE, (int)s->n_configured);
	GROW(s->configured, s->n_configured)->plan = a;
	sim_update_topic(s, a);
}

void sim_unconfigure(struct simulation *s, size_t number)
{
	const struct action_plan *a = s->configured[number].plan;

	s->configured[number].plan = NULL;
	if (a)
		sim_update_topic(s, a);
}

static bool sim_covers_configure(UNUSED const struct action_plan *a,
				 const struct param *p)
{
	const char *key = action_config_key(p);

	return !key ||
	       (kafka_setting_of_key(key) < SETTINGS_OF_TOPICS &&
		kafka_setting_parse(kafka_setting_of_key(key), p->text, SOURCE_ACTION)
			.source);
}

/* ---- all ---- */

void sim_revert_all(struct simulation *s)
{
	s->n_events = 0;
	for (size_t i = 0; i < s->n_workloads; i++)
		sim_rescale_group(s, i);
	for (int i = 0; i < s->n_nodes; i++) {
		sim_start(s, i, false);
		sim_unpause(s, NULL, i);
		s->nodes[i].too_slow_ns = NEVER;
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
	/* Is there a claim for this value of a key, which is not its default? NULL: always. */
	bool (*covers)(const struct action_plan *a, const struct param *p);
	/* It is played by its schedule, see sim_schedule.c. */
	bool is_scheduled;
	/* What consumers of Kafka's Java client see of it was not measured. */
	bool not_for_java;
} sim_actions[] = {
	{"stop", "timeout|for", .on_node = sim_stop},
	{"kill", "signal|timeout|for", .on_node = sim_kill, .covers = sim_covers_kill},
	{"start", "", .on_node = sim_start_again},
	{"restart", "timeout|down_for|image|config", .on_node = sim_restart,
	 .covers = sim_covers_restart},
	{"rolling-restart", "wait|timeout|down_for|image|config", .is_scheduled = true,
	 .covers = sim_covers_restart},
	{"crash-loop", "for|after|down_for", .is_scheduled = true},
	{"pause", "for", .on_node = sim_pause},
	{"unpause", "", .on_node = sim_unpause},
	{"partition", "from|for", .on_all = sim_partition_network},
	{"rate", "per_second|for", .on_node = sim_limit_rate, .covers = sim_covers_rate,
	 .not_for_java = true},
	{"disconnect", "for", .on_all = sim_disconnect},
	{"connect", "", .on_all = sim_connect},
	{"fill-disk", "for", .on_node = sim_fill_disk, .covers = sim_covers_fill_disk},
	{"wipe-disk", "", .on_node = sim_wipe_disk},
	/* The node is stopped first, and cannot start on such a disk. */
	{"read-only", "timeout|for", .on_node = sim_stop},
	{"corrupt", "what", .on_node = sim_corrupt},
	{"power-cut", "unflushed|for", .on_all = sim_cut_power},
	{"heal", "", .on_all = sim_heal},
	{"configure", "topic|config|for", .on_all = sim_configure,
	 .covers = sim_covers_configure},
	{"elect", "type|topic|partition|timeout", .on_all = sim_elect},
	{"kill-client", "workload|member|for", .on_all = sim_change_clients},
	{"stop-client", "workload|member|for", .on_all = sim_change_clients},
	{"pause-client", "workload|member|for", .on_all = sim_change_clients},
	{"start-client", "workload|member", .on_all = sim_change_clients},
	{"scale-group", "workload|members|for", .on_all = sim_change_clients},
	{"wait", "for|isr|quorum|leaders|nodes|timeout", .is_scheduled = true},
	{"note", .keys = ""},
	{"repeat", "every|jitter|times|for|until|do", .is_scheduled = true},
	{"storm", "for|every|jitter|at_once|of", .is_scheduled = true},
};

/* Keys that change no forecast, as far as sim_action.covers allows a claim. */
static const struct {
	const char *kind, *key, *reason;
} sim_idle_keys[] = {
	{"partition", "direction", "TCP needs both directions"},
	{"rate", "direction", "`in` and `both` limit what a replica can copy alike"},
	{"fill-disk", "leave", "so little space is used up at once"},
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

bool sim_is_scheduled(const char *kind)
{
	return sim_has_rule(kind) && sim_action_find(kind)->is_scheduled;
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
	if (action && action->on_all)
		action->on_all(s, a, nodes);
	for (int i = 0; action && action->on_node && i < s->n_nodes; i++)
		if (nodes & node_bit(i))
			action->on_node(s, a, i);
}
