#include "hunt/aims.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/emit.h"
#include "hunt/hunted_scenario.h"
#include "model/failures/failover_settings.h"
#include "model/plan/action.h"
#include "model/plan/expectation.h"
#include "runner/analyse/subjects/subject.h"

/* Longer timeouts would leave no time for other faults. */
#define TIMEOUT_MOST_NS (60 * NS_PER_S)
/* After a timeout, the cluster or a client has to act on it, and records have to flow. */
#define AFTERMATH_NS      (4 * NS_PER_S)
#define RECOVERY_LEAST_NS (90 * NS_PER_S)

/* Of each role, only the first topics and workloads get aims. */
enum { TARGETS_PER_ROLE = 3 };

enum hunt_role {
	HUNTED_LEADER,
	HUNTED_FOLLOWERS,
	HUNTED_LAST_IN_SYNC,
	HUNTED_CONTROLLER,
	HUNTED_TRANSACTIONS,
	HUNTED_GROUP,
	HUNTED_ALL,
	HUNTED_CLIENT,
	HUNTED_APPLICATION,
	HUNTED_ROLES
};

#define ON(role)        (1U << HUNTED_##role)
#define ON_COORDINATORS (ON(TRANSACTIONS) | ON(GROUP))

/* Whose timeout a fault is about. */
enum hunt_timeouts { WAITS_FOR_SESSION, WAITS_FOR_LAG, WAITS_FOR_CLIENT };
/* NEEDS_FENCING: it prepares a power cut, and the quorum must survive it. */
enum hunt_need { NEEDS_NOTHING, NEEDS_PEERS, NEEDS_SECOND_COPY, NEEDS_FENCING };

#define DOES(anomaly) (1U << ANOMALY_##anomaly)
/* What a fault is known for: a leader's log ends early, a write is sent twice, a client is replaced. */
#define DOES_TRUNCATE (DOES(LOST) | DOES(VANISHED) | DOES(INCONSISTENT_OFFSET))
#define DOES_RETRY \
	(DOES(DUPLICATED) | DOES(REORDERED) | DOES(ABORTED_READ) | DOES(TORN_TRANSACTION))
#define DOES_REPLACE (DOES(NOT_EXACTLY_ONCE) | DOES(SKIPPED) | DOES(TORN_TRANSACTION))

/* Only what Kafka promises to survive: no disk is lost, and at most one node loses power at a time. */
/* clang-format off */
static const struct hunt_fault_row {
	const char *what, *action, *keys;
	unsigned roles, flags;
	enum hunt_timeouts timeouts;
	enum hunt_need need;
	unsigned known_for;
} hunt_fault_rows[] = {
	{"killed", "kill", "", ON(LEADER) | ON(LAST_IN_SYNC) | ON(CONTROLLER) | ON_COORDINATORS | ON(ALL),
		AIM_ENDS, WAITS_FOR_SESSION, NEEDS_NOTHING, DOES_TRUNCATE},
	{"stopped", "stop", ", timeout: 10s", ON(LEADER),
		AIM_ENDS | AIM_OPENS, WAITS_FOR_SESSION, NEEDS_NOTHING, 0},
	{"power cut", "power-cut", "", ON(LEADER) | ON(LAST_IN_SYNC),
		AIM_ENDS | AIM_OPENS | AIM_LOSES_CACHE, WAITS_FOR_SESSION, NEEDS_SECOND_COPY, DOES_TRUNCATE},
	{"paused", "pause", "", ON(LEADER) | ON(FOLLOWERS) | ON(CONTROLLER) | ON_COORDINATORS,
		AIM_FREEZES | AIM_SILENCES | AIM_NEEDS_RUNNING, WAITS_FOR_SESSION, NEEDS_NOTHING, 0},
	{"cut off from nodes", "partition", "", ON(LEADER) | ON(LAST_IN_SYNC) | ON(CONTROLLER) | ON(TRANSACTIONS),
		0, WAITS_FOR_SESSION, NEEDS_PEERS, DOES_TRUNCATE},
	{"cut off from controllers", "partition", ", listener: controller", ON(LEADER),
		0, WAITS_FOR_SESSION, NEEDS_PEERS, 0},
	{"cut off from controllers", "partition", ", listener: controller", ON(FOLLOWERS),
		AIM_OPENS, WAITS_FOR_SESSION, NEEDS_FENCING, 0},
	{"cut off from replication", "partition", ", listener: replication", ON(FOLLOWERS),
		AIM_OPENS, WAITS_FOR_LAG, NEEDS_PEERS, 0},
	{"cut off from clients", "partition", ", from: clients, direction: in", ON(LEADER) | ON_COORDINATORS,
		AIM_SILENCES, WAITS_FOR_CLIENT, NEEDS_NOTHING, DOES_RETRY},
	{"responses lost", "lose-responses", "", ON(LEADER) | ON_COORDINATORS,
		AIM_SILENCES | AIM_NEEDS_RUNNING, WAITS_FOR_CLIENT, NEEDS_NOTHING, DOES_RETRY},
	{"killed", "kill-client", "", ON(CLIENT), AIM_HITS_CLIENT, WAITS_FOR_CLIENT, NEEDS_NOTHING, DOES_REPLACE},
	{"paused", "pause-client", "", ON(CLIENT), AIM_HITS_CLIENT | AIM_OPENS, WAITS_FOR_CLIENT, NEEDS_NOTHING, DOES_REPLACE},
};
/* clang-format on */

struct aim_finder {
	struct hunt_space *out;
	const struct ynode *root;
	const struct findings *f;
	struct failover_settings settings;
	struct text_list targets[HUNTED_ROLES];
	/* 1 + the first aim of each role and row; 0: none */
	size_t kinds[HUNTED_ROLES][ARRAY_LEN(hunt_fault_rows)];
	/* The aim that leaves the leader of the current partition alone in the ISR, and what it waits for. */
	int emptier;
	enum hunt_timeouts emptied_by;
	/* The same, but the followers replicate until they are fenced, so a power cut meets acknowledged records. -1: none. */
	int fencer;
};

/* ---- lengths ---- */

static void aim_add_length(struct hunt_aim *a, int64_t ns)
{
	ns = ns_max(ns / NS_PER_S, 1) * NS_PER_S;
	for (size_t i = 0; i < a->n_lengths; i++)
		if (a->lengths_ns[i] == ns)
			return;
	if (a->n_lengths < AIM_LENGTHS_MAX)
		a->lengths_ns[a->n_lengths++] = ns;
}

static void aim_add_timeout(struct hunt_aim *a, int64_t timeout_ns)
{
	if (timeout_ns <= 0 || timeout_ns > TIMEOUT_MOST_NS)
		return;
	aim_add_length(a, timeout_ns * 5 / 4 + AFTERMATH_NS);
	aim_add_length(a, timeout_ns * 2 / 3);
}

/* Those that the scenario sets. */
static void aim_add_own_timeouts(struct hunt_aim *a, const struct workload_plan *w)
{
	static const char *const keys[] = {"socket.timeout.ms",      "request.timeout.ms",
					   "transaction.timeout.ms", "session.timeout.ms",
					   "max.poll.interval.ms",   "message.timeout.ms",
					   "delivery.timeout.ms"};

	for (size_t i = 0; w && i < ARRAY_LEN(keys); i++)
		aim_add_timeout(a, workload_setting_ns(w, keys[i], 0));
}

/* The longest time for which a client that is gone holds others up. `w` NULL: of the application. */
static int64_t finder_client_session_ns(const struct aim_finder *x,
					const struct workload_plan *w)
{
	struct failover_settings s = x->settings;
	int64_t ns = 0;

	if (w) {
		failover_settings_set_workload(&s, w);
		return workload_is_transactional(w) ? s.transaction_ns
		       : w->group                   ? s.group_session_ns
						    : 0;
	}
	for (struct subject of = {0}; subject_next_client(x->f, &of);)
		for (size_t i = 0; of.client->seen && i < of.client->seen->n_groups; i++)
			ns = ns_max(ns, of.client->seen->groups[i].session_timeout_ms *
						NS_PER_MS);
	return ns;
}

static void finder_add_lengths(const struct aim_finder *x, struct hunt_aim *a,
			       enum hunt_timeouts of, const struct workload_plan *w)
{
	/* A leader looks for lagging replicas twice within that time. */
	if (of == WAITS_FOR_LAG)
		aim_add_timeout(a, x->settings.replica_lag_ns * 5 / 4);
	if (of == WAITS_FOR_CLIENT) {
		aim_add_own_timeouts(a, w);
		aim_add_length(a, AFTERMATH_NS);
		aim_add_timeout(a, finder_client_session_ns(x, w));
	}
	aim_add_timeout(a, ns_min(x->settings.session_ns, TIMEOUT_MOST_NS));
	if (a->role == HUNTED_CONTROLLER)
		aim_add_timeout(a, x->settings.quorum_fetch_ns);
	if (!a->n_lengths)
		aim_add_length(a, AFTERMATH_NS);
}

/* ---- aims ---- */

/* A power cut hits all topics of a node, and Kafka relies on the other replicas instead of flushing. */
static bool finder_has_second_copies(const struct aim_finder *x)
{
	const struct plan *p = &x->f->run->header.plan;

	for (size_t i = 0; i < p->n_topics; i++)
		if (p->topics[i].replication < 3 ||
		    failover_topic_setting(&x->settings, p, p->topics[i].name,
					   SETTING_MIN_ISR) < 2)
			return false;
	return !subject_next_watched(x->f, &(struct subject){0}) &&
	       x->settings.offsets_replicas >= 3 &&
	       x->settings.transactions_min_insync >= 2;
}

static bool finder_meets(const struct aim_finder *x, enum hunt_need need)
{
	switch (need) {
	case NEEDS_PEERS: return x->f->run->header.topology.len > 1;
	case NEEDS_SECOND_COPY: return finder_has_second_copies(x);
	case NEEDS_FENCING:
		return x->emptied_by == WAITS_FOR_SESSION && finder_has_second_copies(x);
	case NEEDS_NOTHING: break;
	}
	return true;
}

static int finder_emptier_for(const struct aim_finder *x,
			      const struct hunt_fault_row *row)
{
	return row->flags & AIM_LOSES_CACHE && x->fencer >= 0 ? x->fencer : x->emptier;
}

/* Takes `value`. */
static void aim_add_value(struct strbuf *out, const char *before, char *value)
{
	strbuf_addstr(out, before);
	yaml_add_node(out, &(struct ynode){.text = value, .is_plain = true});
	free(value);
}

/* Kafka places roles at random. A client whose only partition is led by its coordinator would lose both at once. */
static char *finder_separation(const struct aim_finder *x, const char *coordinator,
			       const struct workload_plan *w)
{
	const struct topic_plan *topic = plan_topic(&x->f->run->header.plan, w->topic);
	const struct ynode *written = ynode_get(
		ynode_get(ynode_get(x->root, "workloads"), w->name),
		w->kind == WORKLOAD_PRODUCE ? "produce" : "consume");
	struct strbuf item = STRBUF_INIT;

	if (!written || !topic || topic->existing || topic->replication < 2 ||
	    (topic->partitions > 1 && w->spread != SPREAD_PARTITION))
		return NULL;
	aim_add_value(
		&item, "move: {partition: ",
		xasprintf("%s/%d", written->text, w->partition > 0 ? w->partition : 0));
	aim_add_value(&item, ", only: leader, to: ",
		      xasprintf("brokers except %s", coordinator));
	strbuf_addch(&item, '}');
	return strbuf_detach(&item);
}

/* The most voters among so many brokers. */
static size_t voters_among_brokers(const struct topology *t, size_t brokers)
{
	size_t voting = 0;

	for (size_t i = 0; i < t->len; i++)
		voting += t->nodes[i].roles == (ROLE_BROKER | ROLE_CONTROLLER);
	return voting < brokers ? voting : brokers;
}

/* A topic of the application may have a replica on each broker. */
static size_t finder_count_holders(const struct aim_finder *x, enum hunt_role role,
				   const struct workload_plan *w)
{
	const struct topic_plan *topic = w ? plan_topic(&x->f->run->header.plan, w->topic)
					   : NULL;
	int64_t brokers = (int64_t)topology_brokers(&x->f->run->header.topology),
		n = brokers;

	if (role == HUNTED_GROUP)
		n = x->settings.offsets_replicas;
	else if (role == HUNTED_TRANSACTIONS)
		n = x->settings.transactions_replicas;
	else if (topic && topic_is_known(topic))
		n = topic->replication;
	return (size_t)(n > 0 && n < brokers ? n : brokers);
}

/* The faults that are about the session of a broker take nodes out of the cluster. */
static void finder_count_nodes(const struct aim_finder *x, struct hunt_aim *a,
			       const struct hunt_fault_row *row,
			       const struct workload_plan *w)
{
	const struct topology *t = &x->f->run->header.topology;
	size_t away = row->timeouts == WAITS_FOR_SESSION;

	if (a->role == HUNTED_CONTROLLER) {
		a->flags |= AIM_NEEDS_QUORUM;
		a->voters_away = away;
		a->brokers_away = voters_among_brokers(t, away);
	} else if (a->role != HUNTED_CLIENT) {
		a->holders = finder_count_holders(x, (enum hunt_role)a->role, w);
		if (a->role == HUNTED_ALL || a->role == HUNTED_FOLLOWERS)
			away *= a->holders - (a->role == HUNTED_FOLLOWERS);
		a->voters_away = voters_among_brokers(t, away);
		a->brokers_away = away;
	}
	if (a->flags & (AIM_ENDS | AIM_SILENCES) &&
	    (a->role == HUNTED_ALL || t->len == 1 ||
	     (a->holders && topology_brokers(t) == 1)))
		a->flags |= AIM_LEAVES_NO_BROKER;
}

static bool finder_expects_against(const struct aim_finder *x,
				   const struct hunt_fault_row *row)
{
	const struct plan *p = &x->f->run->header.plan;

	for (size_t i = 0; i < p->n_expects; i++)
		if (row->known_for & 1U << expect_counts(&p->expects[i]))
			return true;
	return false;
}

static void finder_add_aim(struct aim_finder *x, enum hunt_role role,
			   const struct hunt_fault_row *row, const char *target,
			   const struct workload_plan *w)
{
	size_t *kind = &x->kinds[role][row - hunt_fault_rows];
	struct hunt_aim *a = &x->out->aims[x->out->len++];
	struct strbuf keys = STRBUF_INIT;

	aim_add_value(&keys,
		      role == HUNTED_CLIENT ? "workload: " : "node: ", xstrdup(target));
	strbuf_addstr(&keys, row->keys);
	*kind = *kind ? *kind : x->out->len;
	*a = (struct hunt_aim){
		.target = xasprintf("%s%s", target,
				    role == HUNTED_LAST_IN_SYNC ? ", alone in sync" : ""),
		.what = row->what,
		.action = xstrdup(row->action),
		.keys = strbuf_detach(&keys),
		.flags = row->flags |
			 (finder_expects_against(x, row) ? AIM_IS_LIKELY : 0U),
		.role = role,
		.kind = *kind - 1,
		.workloads = w ? hunted_workload_bit(x->root, w->name) : 0,
		.after = role == HUNTED_LAST_IN_SYNC ? finder_emptier_for(x, row) : -1};
	if (role == HUNTED_TRANSACTIONS && row->timeouts == WAITS_FOR_CLIENT)
		a->flags |= AIM_RACES_COMMIT;
	finder_count_nodes(x, a, row, w);
	if (w && ON_COORDINATORS & 1U << role)
		a->separation = finder_separation(x, target, w);
	finder_add_lengths(x, a, row->timeouts, w);
	if (row->need == NEEDS_FENCING)
		x->fencer = (int)x->out->len - 1;
	else if (role == HUNTED_FOLLOWERS && row->timeouts == x->emptied_by)
		x->emptier = (int)x->out->len - 1;
}

/* Takes `target`, which is a selector or the name of a workload. `w` may be NULL. */
static void finder_add_role(struct aim_finder *x, enum hunt_role role, char *target,
			    const struct workload_plan *w)
{
	bool is_new = x->targets[role].len < TARGETS_PER_ROLE &&
		      !text_list_has(&x->targets[role], target);

	if (is_new)
		text_list_add(&x->targets[role], target);
	for (size_t i = 0;
	     is_new && i < ARRAY_LEN(hunt_fault_rows) && x->out->len < AIMS_MAX; i++)
		if (hunt_fault_rows[i].roles & 1U << role &&
		    finder_meets(x, hunt_fault_rows[i].need))
			finder_add_aim(x, role, &hunt_fault_rows[i], target, w);
	free(target);
}

static void finder_add_partition(struct aim_finder *x, const struct workload_plan *w,
				 const char *written)
{
	const struct topic_plan *topic = plan_topic(&x->f->run->header.plan, w->topic);
	int partition = w->partition > 0 ? w->partition : 0;

	finder_add_role(x, HUNTED_LEADER,
			xasprintf("leader of %s/%d", written, partition), w);
	if (!topic || topic->replication < 2)
		return;
	x->fencer = -1;
	/* Without a quorum, the ISR does not shrink. */
	x->emptied_by = voters_among_brokers(&x->f->run->header.topology,
					     (size_t)topic->replication - 1) <=
					x->out->spare_voters
				? WAITS_FOR_SESSION
				: WAITS_FOR_LAG;
	finder_add_role(x, HUNTED_FOLLOWERS,
			xasprintf("followers of %s/%d", written, partition), w);
	finder_add_role(x, HUNTED_LAST_IN_SYNC,
			xasprintf("leader of %s/%d", written, partition), w);
}

/* Names are taken as the file has them: with their variables, and without a prefix. */
static void finder_add_workload(struct aim_finder *x, const struct workload_plan *w)
{
	const struct ynode *keys = ynode_get(ynode_get(x->root, "workloads"), w->name);
	const struct ynode *topic = ynode_get(keys, "produce"),
			   *group = ynode_get(keys, "group");

	if (!w->n_arrives && !w->finds_path)
		x->out->droppable |= hunted_workload_bit(x->root, w->name);
	if (w->kind == WORKLOAD_PRODUCE && topic)
		finder_add_partition(x, w, topic->text);
	if (workload_is_transactional(w))
		finder_add_role(x, HUNTED_TRANSACTIONS,
				xasprintf("coordinator of %s", w->name), w);
	else if (w->kind == WORKLOAD_CONSUME && group)
		finder_add_role(x, HUNTED_GROUP,
				xasprintf("coordinator of %s", group->text), w);
	else
		return;
	finder_add_role(x, HUNTED_CLIENT, xstrdup(w->name), w);
	x->out->recovery_ns = ns_max(x->out->recovery_ns,
				     finder_client_session_ns(x, w) * 3 / 2);
}

/* Only the scenario knows what may be done to the application, so its actions are taken as they are. */
static void finder_add_own_action(struct aim_finder *x, const struct ynode *item)
{
	const char *kind = hunted_item_name(item);
	struct strbuf text = STRBUF_INIT;
	const struct ynode *length = ynode_get(ynode_get(item, kind), "for");
	size_t at = x->out->len;
	int64_t for_ns = 0;

	if (at == AIMS_MAX || !(action_traits(kind) &
				(ACTION_RESTARTS_APPLICATION | ACTION_PAUSES_APPLICATION |
				 ACTION_FAILS_DATABASE | ACTION_REFUSES_WRITES)))
		return;
	yaml_add_node(&text, item);
	if (length)
		(void)str_to_duration(length->text, &for_ns);
	x->out->aims[x->out->len++] = (struct hunt_aim){
		.target = xstrdup("application"),
		.what = kind,
		.action = strbuf_detach(&text),
		.flags = AIM_OPENS | AIM_SILENCES | AIM_IS_LIKELY |
			 (!length && action_type_find(kind)->lasts ? AIM_NEEDS_HEAL : 0U),
		.role = HUNTED_APPLICATION,
		.kind = at,
		.after = -1,
		.lengths_ns = {ns_max(for_ns, AFTERMATH_NS)},
		.n_lengths = 1};
}

static void finder_add_application(struct aim_finder *x)
{
	for (struct subject of = {0}; subject_next_watched(x->f, &of);)
		if (of.watch->is_group)
			finder_add_role(x, HUNTED_GROUP,
					xstrdup("coordinator of busiest group"), NULL);
		else
			finder_add_role(x, HUNTED_LEADER,
					xstrdup("leader of busiest partition"), NULL);
	for (struct subject of = {0}; subject_next_client(x->f, &of);)
		if (of.client->seen && of.client->seen->is_transactional)
			finder_add_role(x, HUNTED_TRANSACTIONS,
					xstrdup("coordinator of any transaction"), NULL);
	yaml_foreach (phase, ynode_get(x->root, "phases"))
		yaml_foreach (e, ynode_get(phase->value, "do"))
			finder_add_own_action(x, e->value);
	x->out->recovery_ns = ns_max(x->out->recovery_ns,
				     finder_client_session_ns(x, NULL) * 3 / 2);
}

void hunt_space_find(struct hunt_space *out, const struct ynode *root,
		     const struct findings *f)
{
	const struct plan *p = &f->run->header.plan;
	struct aim_finder x = {
		.out = out,
		.root = root,
		.f = f,
		.settings = failover_settings_at(&f->run->settings, f->end_ns),
		.emptier = -1};

	*out = (struct hunt_space){
		.spare_voters = quorum_minority(
			topology_voters(&f->run->header.topology)),
		.recovery_ns = ns_max(RECOVERY_LEAST_NS, 3 * x.settings.session_ns)};

	finder_add_application(&x);
	for (size_t i = 0; i < p->n_workloads; i++)
		finder_add_workload(&x, &p->workloads[i]);
	/* A single node has all roles. */
	if (f->run->header.topology.len > 1 || !x.targets[HUNTED_LEADER].len) {
		finder_add_role(&x, HUNTED_CONTROLLER, xstrdup("controller"), NULL);
		finder_add_role(&x, HUNTED_ALL, xstrdup("brokers"), NULL);
	}
	for (size_t i = 0; i < HUNTED_ROLES; i++)
		text_list_release(&x.targets[i]);
}
