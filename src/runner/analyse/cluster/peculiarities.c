#include "runner/analyse/cluster/peculiarities.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/system_text.h"
#include "base/word_list.h"
#include "model/run/peculiar_setup.h"
#include "runner/analyse/common/missed_stop.h"

const char *peculiarity_name(enum peculiarity_kind kind)
{
	static const char *const names[] = {[PECULIAR_SIGTERM] = "sigterm-missed",
					    [PECULIAR_ROLE] = "wrong-role",
					    [PECULIAR_VOLUME] = "added-volume",
					    [PECULIAR_LOOKUP] = "slow-lookup"};

	return names[kind];
}

void peculiarity_release(struct peculiarity *p)
{
	ids_release(&p->nodes);
	free(p->set);
	p->set = NULL;
}

void peculiarities_release(struct peculiarities *all)
{
	for (size_t i = 0; i < all->len; i++)
		peculiarity_release(&all->at[i]);
	free(all->at);
	*all = (struct peculiarities){0};
}

struct message peculiarity_told(const struct peculiarity *p)
{
	struct message m = p->text;

	message_append(&m, ". ", p->evidence);
	return m;
}

static struct message peculiar_names(const struct topology *t, const struct ids *nodes)
{
	struct text_list names = {0};
	struct message m;

	for (size_t i = 0; i < t->len; i++)
		if (ids_has(nodes, t->nodes[i].id))
			text_list_add(&names, t->nodes[i].name);
	m = message_of_names(&names);
	text_list_release(&names);
	return m;
}

/* Takes it, and drops one without nodes. `text` takes their names. */
static void peculiarities_add(struct peculiarities *all, const struct findings *f,
			      struct peculiarity p, enum msg_id text, enum msg_id fix)
{
	if (!p.nodes.len) {
		peculiarity_release(&p);
		return;
	}
	p.text = MESSAGE_OF(text, peculiar_names(&f->run->header.topology, &p.nodes));
	p.fix = message_make(fix, NULL);
	*GROW(all->at, all->len) = p;
}

/* ---- SIGTERM does not reach Kafka ---- */

static void peculiar_add_stop(struct peculiarity *p, const struct findings *f,
			      const struct action_finding *a, int32_t node)
{
	int64_t killed_ns = ids_has(&p->nodes, node) ? NEVER
						     : stop_missed_kafka_ns(f, a, node);

	if (killed_ns == NEVER)
		return;
	if (!p->nodes.len) {
		p->at_ns = killed_ns;
		p->evidence = MESSAGE(PECULIAR_SIGTERM_SEEN,
				      topology_name(&f->run->header.topology, node),
				      message_duration(killed_ns - a->requested_ns));
	}
	ids_add(&p->nodes, node);
}

static struct peculiarity peculiar_stops(const struct findings *f)
{
	struct peculiarity p = {.kind = PECULIAR_SIGTERM};

	for (size_t i = 0; i < f->n_actions; i++)
		for (size_t k = 0; k < f->actions[i].killed.len; k++)
			peculiar_add_stop(&p, f, &f->actions[i],
					  f->actions[i].killed.id[k]);
	return p;
}

/* ---- a setting on a role that ignores it ---- */

struct peculiarity peculiarity_of_setting(const struct run *run, enum setting_id id)
{
	const struct topology *t = &run->header.topology;
	struct peculiarity p = {.kind = PECULIAR_ROLE, .at_ns = NEVER};
	char *setting = setting_on_wrong_role(&run->settings, t, id, SOURCE_CLUSTER,
					      &p.nodes);
	enum msg_id role = kafka_setting_rows[id].role == ROLE_BROKER
				   ? MSG_PECULIAR_BROKERS
				   : MSG_PECULIAR_CONTROLLERS;

	if (!setting)
		return p;
	p.text = MESSAGE(PECULIAR_ROLE, setting, peculiar_names(t, &p.nodes),
			 message_make(role, NULL));
	p.evidence = MESSAGE(PECULIAR_ROLE_SEEN, message_make(role, NULL));
	p.fix = MESSAGE(PECULIAR_ROLE_FIX, setting, message_make(role, NULL));
	if (id == SETTING_UNCLEAN_ELECTION)
		p.fix = MESSAGE(PECULIAR_UNCLEAN_FIX, p.fix);
	if (run_has_started_nodes(&run->header)) {
		p.set = xasprintf(
			"%s:%s", role == MSG_PECULIAR_BROKERS ? "brokers" : "controllers",
			setting);
		p.fix = MESSAGE(
			ADVICE_TRY, p.fix,
			MESSAGE(ADVICE_RUN_WITH, message_textf("--set %s", p.set)));
	}
	free(setting);
	return p;
}

/* Did the outage wait for something that the setting governs? */
static bool setting_governs(const struct findings *f, enum setting_id id,
			    const struct window *w)
{
	const struct action_finding *a = w->outage.action < 0
						 ? NULL
						 : &f->actions[w->outage.action];
	bool was_graceful = a && a->traits & ACTION_STOPS_GRACEFULLY && !a->killed.len;
	const int64_t *ns = w->why.ns;

	if (id == SETTING_UNCLEAN_ELECTION)
		return ns[REASON_NO_LEADER] >
		       (was_graceful
				? NS_PER_S
				: 2 * kafka_setting_default(SETTING_SESSION_TIMEOUT));
	if (id == SETTING_SESSION_TIMEOUT || id == SETTING_HEARTBEAT_INTERVAL)
		return !was_graceful && ns[REASON_NO_LEADER] + ns[REASON_DEAD_IN_ISR] +
							ns[REASON_COORDINATOR_GONE] >
						NS_PER_S;
	if (id == SETTING_REPLICA_LAG)
		return ns[REASON_FOLLOWER_CUT_OFF] + ns[REASON_LEADER_CUT_OFF] > NS_PER_S;
	return id == SETTING_FETCH_BACKOFF && ns[REASON_REPLICA_BACKOFF] > 0;
}

static int64_t setting_first_mattered_ns(const struct findings *f, enum setting_id id)
{
	int64_t first_ns = INT64_MAX;

	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		for (size_t k = 0; k < f->workloads[i].n_windows; k++) {
			const struct window *w = &f->workloads[i].windows[k];

			if (setting_governs(f, id, w))
				first_ns = ns_min(first_ns, w->outage.from_latest_ns);
		}
	return first_ns == INT64_MAX ? NEVER : first_ns;
}

static void peculiarities_add_settings(struct peculiarities *all,
				       const struct findings *f)
{
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++) {
		struct peculiarity p = peculiarity_of_setting(f->run, id);

		if (!p.nodes.len)
			continue;
		p.at_ns = setting_first_mattered_ns(f, id);
		*GROW(all->at, all->len) = p;
	}
}

/* ---- a volume that kchaos added ---- */

static bool event_makes_container(const struct event *ev)
{
	return ev->kind == EVENT_ACTION && ev->name && str_ends(ev->name, "restart") &&
	       (ev->effect.image || ev->effect.n_settings ||
		ev->effect.flags & EFFECT_NEW_ADDRESS);
}

static struct peculiarity peculiar_volumes(const struct findings *f)
{
	const char *added = params_text(&f->run->header.environment, ADDED_VOLUMES, NULL);
	struct peculiarity p = {.kind = PECULIAR_VOLUME,
				.evidence = MESSAGE_PLAIN(PECULIAR_VOLUME_SEEN)};

	for (size_t i = 0; added && i < f->run->timeline.len; i++) {
		const struct event *ev = &f->run->timeline.at[i];
		const struct node *n = topology_by_id(&f->run->header.topology, ev->node);

		if (!n || !event_makes_container(ev) || !word_list_has(added, n->name))
			continue;
		if (!p.nodes.len)
			p.at_ns = ev->at_ns;
		ids_add_once(&p.nodes, n->id);
	}
	return p;
}

/* ---- look-ups that hang ---- */

/*
 * After a connection has failed, a client within Kafka tries again in about a second. So its silence between that failure
 * and a failed look-up is about the time that the look-up took.
 */
#define LOOKUP_SLOW_NS    (3 * NS_PER_S)
#define LOOKUP_LONGEST_NS (60 * NS_PER_S)
#define LOOKUP_EXCEPTION  "UnknownHostException: "

struct lookup_tally {
	struct peculiarity found;
	/* A silence counts twice, unless the node changed its part in the quorum, and may have had no need to connect. */
	size_t slow, quick;
	int64_t first_ns, wait_ns;
};

static bool some_node_is_stopped(const struct findings *f, int32_t other_than,
				 struct span s)
{
	size_t own = topology_index(&f->run->header.topology, other_than);
	bool is = false;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *x = &f->node_spans[i];

		if (x->state != NODE_STOPPED || x->from_ns > s.to_ns ||
		    x->to_ns < s.from_ns)
			continue;
		if (x->node == own)
			return false;
		is |= x->from_ns <= s.from_ns;
	}
	return is;
}

/* The last failed connection of the client that logged line `i`, such as "[RaftManager id=1]"; NULL: none of late. */
static const struct node_log_line *lookup_last_try(const struct node_log_line *lines,
						   size_t i, bool *has_changed)
{
	const char *tag = strstr(lines[i].text, " [");
	char *client = tag ? xstrndup(tag, strcspn(tag, "]") + 1) : NULL;
	const struct node_log_line *found = NULL;

	for (size_t k = i; client && !found && k-- > 0 &&
			   lines[i].at_ns - lines[k].at_ns <= LOOKUP_LONGEST_NS;) {
		const char *text = lines[k].text;

		if (!strstr(text, client))
			continue;
		*has_changed |= strstr(text, "transition to") != NULL;
		if (strstr(text, "connection setup timeout") ||
		    strstr(text, "could not be established") ||
		    strstr(text, "Error connecting to node"))
			found = &lines[k];
	}
	free(client);
	return found;
}

/* Line `i` is the exception, which follows the client's own line. */
static void lookup_count(struct lookup_tally *t, const struct findings *f,
			 const struct node_log_line *lines, size_t i)
{
	bool has_changed = false;
	const struct node_log_line *l = &lines[i],
				   *tried = lookup_last_try(lines, i - 1, &has_changed);

	t->first_ns = ns_min(t->first_ns, l->at_ns);
	if (!tried ||
	    !some_node_is_stopped(f, l->node, (struct span){tried->at_ns, l->at_ns}))
		return;
	if (l->at_ns - tried->at_ns < LOOKUP_SLOW_NS) {
		t->quick++;
		return;
	}
	t->slow += has_changed ? 1 : 2;
	t->first_ns = ns_min(t->first_ns, tried->at_ns);
	ids_add_once(&t->found.nodes, l->node);
	if (l->at_ns - tried->at_ns >= t->wait_ns)
		return;
	t->wait_ns = l->at_ns - tried->at_ns;
	t->found.evidence = MESSAGE(
		PECULIAR_LOOKUP_SEEN, message_duration(t->wait_ns),
		topology_name(&f->run->header.topology, l->node),
		message_textf("%.200s", strstr(l->text, LOOKUP_EXCEPTION) +
						strlen(LOOKUP_EXCEPTION)));
}

static void lookups_count_of_node(struct lookup_tally *t, const struct findings *f,
				  const struct node *n)
{
	struct err ignored = {0}; /* the notes of the run have it */
	struct node_log_line *lines;
	bool has_failure = false;
	size_t len;

	for (size_t i = 0; i < f->n_log_patterns; i++)
		has_failure |=
			f->log_patterns[i].node == n->id && f->log_patterns[i].line &&
			system_error_in(f->log_patterns[i].line, SYSTEM_LOOKUP_FAILED);
	if (!has_failure || run_container_log(f->run, n, &lines, &len, &ignored) < 0)
		return;
	for (size_t i = 1; i < len; i++)
		if (lines[i].at_ns >= f->begin_ns &&
		    system_error_in(lines[i].text, SYSTEM_LOOKUP_FAILED) &&
		    strstr(lines[i].text, LOOKUP_EXCEPTION))
			lookup_count(t, f, lines, i);
	run_log_lines_free(lines, len);
}

static struct peculiarity peculiar_lookups(const struct findings *f)
{
	const struct topology *nodes = &f->run->header.topology;
	struct lookup_tally t = {.found.kind = PECULIAR_LOOKUP,
				 .first_ns = INT64_MAX,
				 .wait_ns = INT64_MAX};

	for (size_t i = 0; i < nodes->len; i++)
		lookups_count_of_node(&t, f, &nodes->nodes[i]);
	if (t.slow < t.quick + 2)
		t.found.nodes.len = 0;
	t.found.at_ns = t.first_ns;
	return t.found;
}

struct peculiarities peculiarities_find(const struct findings *f)
{
	struct peculiarities all = {0};

	peculiarities_add(&all, f, peculiar_stops(f), MSG_PECULIAR_SIGTERM,
			  MSG_PECULIAR_SIGTERM_FIX);
	peculiarities_add_settings(&all, f);
	peculiarities_add(&all, f, peculiar_volumes(f), MSG_PECULIAR_VOLUME,
			  MSG_PECULIAR_VOLUME_FIX);
	peculiarities_add(&all, f, peculiar_lookups(f), MSG_PECULIAR_LOOKUP,
			  MSG_PECULIAR_LOOKUP_FIX);
	return all;
}
