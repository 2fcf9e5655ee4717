#include "runner/record/upgrade.h"

#include "base/mem.h"
#include "base/pattern.h"
#include "base/str.h"
#include "base/yaml/interpolate.h"
#include "model/plan/action.h"
#include "runner/record/compose_copies.h"

#include <ctype.h>

enum {
	WORD_MAX = 256, /* names of topics have at most 249 characters */
	CUT_AT = 199,   /* the text about a node had at most so many bytes */
};

/* ---- run.json of format 1 ---- */

static void member_rename(json_t *object, const char *former, const char *name)
{
	json_t *value = json_object_get(object, former);

	if (value && json_object_set(object, name, value) == 0)
		(void)json_object_del(object, former);
}

static void list_rename(json_t *list, const char *former, const char *name)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		member_rename(json_array_get(list, i), former, name);
}

static void upgrade_workload(json_t *w)
{
	if (json_is_true(json_object_get(w, "is_java")))
		(void)json_object_set_new(w, "client", json_string("java"));
	list_rename(json_object_get(w, "arrives"), "place", "kind");
	list_rename(json_object_get(w, "dead_letters"), "place", "kind");
}

/* The only topic of `kchaos watch` was not marked as its canary. */
static void upgrade_canary(json_t *root, json_t *plan)
{
	json_t *topic = json_array_get(json_object_get(plan, "topics"), 0);

	if (json_object_get(json_object_get(root, "topology"), "servers") &&
	    str_is(json_string_value(json_object_get(plan, "name")), "watch") &&
	    !json_object_get(topic, "is_canary"))
		(void)json_object_set_new(topic, "is_canary", json_true());
}

void header_upgrade(json_t *root)
{
	json_t *plan = json_object_get(root, "plan");
	json_t *workloads = json_object_get(plan, "workloads");
	json_t *expects = json_object_get(plan, "expects");

	if (json_integer_value(json_object_get(root, "format")) != 1)
		return;
	for (size_t i = 0; i < json_array_size(workloads); i++)
		upgrade_workload(json_array_get(workloads, i));
	for (size_t i = 0; i < json_array_size(expects); i++)
		member_rename(json_object_get(json_array_get(expects, i), "params"),
			      "plane", "operation");
	upgrade_canary(root, plan);
}

/* ---- events ---- */

/* "cut off from nodes 2,3 (replication listener): 2 rules", "... what it sends to clients" */
static void upgrade_links(const char *text, struct effect *x)
{
	const char *at = strstr(text, " from node"), *end = strstr(text, " listener)"),
		   *open = end;

	at = at ? at : strstr(text, " to node");
	if (at) {
		at += strcspn(at, "0123456789");
		(void)ids_from_text(at, strspn(at, "0123456789,"), 0, &x->peers);
	}
	if (strstr(text, " from clients") || strstr(text, " to clients"))
		x->flags |= EFFECT_ON_CLIENTS;
	while (open && open > text && open[-1] != '(')
		open--;
	if (open)
		x->listener = xstrndup(open, (size_t)(end - open));
}

/* "reader-1 had orders/0; reader-2" */
static void upgrade_clients(const char *text, struct effect *x)
{
	while (text) {
		char *name = xstrndup(text, strcspn(text, " ;:,")),
		     *dash = strrchr(name, '-');

		if (dash) {
			*dash = '\0';
			effect_add_client(x, name, (int)strtol(dash + 1, NULL, 10));
		}
		free(name);
		text = strstr(text, "; ");
		text = text ? text + 2 : NULL;
	}
}

/* "topic T; KEY VALUE, was OLD; KEY is VALUE already" */
static void upgrade_configured(const char *text, struct effect *x)
{
	char topic[WORD_MAX], key[WORD_MAX], value[WORD_MAX], comma;

	if (sscanf(text, "topic %255[^;]", topic) != 1)
		return;
	for (const char *at = text; (at = strstr(at, "; ")); at++)
		if (sscanf(at, "; %255s %255[^, ]%c", key, value, &comma) == 3 &&
		    comma == ',')
			effect_add_setting(x, topic, key, value);
}

/* "topic T: KEY VALUE again", "topic T: KEY back to its default", "topic T: KEY not set again" */
static void upgrade_reverted(const char *text, struct effect *x)
{
	char topic[WORD_MAX], key[WORD_MAX], value[WORD_MAX];

	for (const char *at = text; (at = strstr(at, "topic ")); at++)
		if (sscanf(at, "topic %255[^:; ]: %255s %255s", topic, key, value) == 3)
			effect_add_setting(x, topic, key,
					   strcmp(value, "back") == 0 ||
							   strcmp(value, "not") == 0
						   ? NULL
						   : value);
}

/* "exited, running again 0.59 s later, with image IMAGE, with KEY=VALUE". A value that may be cut is unknown. */
static void upgrade_restart(const char *text, struct effect *x)
{
	bool may_be_cut = strlen(text) == CUT_AT;
	char key[WORD_MAX], value[WORD_MAX];

	for (const char *at = text; (at = strstr(at, ", with ")); at++)
		if (!x->image && sscanf(at, ", with image %255[^,]", value) == 1)
			x->image = xstrdup(value);
		else if (sscanf(at, ", with %255[^=, ]=%255[^,]", key, value) == 2)
			effect_add_setting(x, NULL, key,
					   may_be_cut && !strchr(at + 1, ',') ? ""
									      : value);
	if (strstr(text, "with another address"))
		x->flags |= EFFECT_NEW_ADDRESS;
}

static void upgrade_action(struct event *ev)
{
	unsigned traits = ev->step == STEP_EFFECTIVE ? action_traits(ev->name) : 0;
	struct effect *x = &ev->effect;

	effect_release(x);
	x->flags = EFFECT_IS_RECORDED;
	if (traits & ACTION_CONFIGURES_TOPIC)
		upgrade_configured(ev->text, x);
	else if (traits & ACTION_RESTARTS)
		upgrade_restart(ev->text, x);
	else if (traits & (ACTION_STOPS_CLIENTS | ACTION_STARTS_CLIENTS))
		upgrade_clients(ev->text, x);
	else if (traits & (ACTION_CUTS_LINKS | ACTION_LOSES_RESPONSES | ACTION_SLOWS))
		upgrade_links(ev->text, x);
	else if (ev->step == STEP_EFFECTIVE || ev->step == STEP_UNDONE)
		upgrade_reverted(ev->text, x);
	if (traits & ACTION_STOPS_GRACEFULLY &&
	    strstr(ev->text, "killed when its grace was over"))
		x->flags |= EFFECT_KILLED;
}

/* The stars are the values. The first row that fits counts. */
/* clang-format off */
static const struct {
	enum event_kind kind;
	enum fact_id id;
	const char *pattern;
} former_sentences[] = {
	{EVENT_NOTE, FACT_NODE_WAS_DOWN, "* was not running when kchaos attached to the cluster; it is not changed"},
	{EVENT_NOTE, FACT_VARIABLES_IGNORED, "cluster.variables of the scenario have no effect, because the cluster is adopted and keeps its settings"},
	{EVENT_NOTE, FACT_OFFSETS_TOPIC_CREATED, "the cluster has no topic __consumer_offsets; it creates the topic for the consumer groups of this run and keeps it"},
	{EVENT_NOTE, FACT_NOT_IN_SYNC, "the first phase started although not all replicas were in sync: *"},
	{EVENT_NOTE, FACT_NO_CONTROLLER_LOG, "the log lines of the controllers are missing: they are neither in the containers' logs nor in *; with apache/kafka 3.x, take * out of *"},
	{EVENT_NOTE, FACT_NO_BROKER_LEFT, "all brokers have exited, so no record is read back"},
	{EVENT_NOTE, FACT_REPLICAS_NOT_COMPARED, "the replicas were not compared: *"},
	{EVENT_NOTE, FACT_LATENCY_UNSTABLE, "the latency of the load was not stable after * s; the first phase starts nevertheless"},
	{EVENT_NOTE, FACT_ACTION_LATE, "'*' of phase '*' was scheduled at * and starts * late, because the previous action took too long"},
	{EVENT_NOTE, FACT_CLOCK_MOVED, "the wall clock moved by * relative to the monotonic clock; times from Docker can be wrong by this amount"},
	{EVENT_NOTE, FACT_HOSTS_SILENT, "* did not respond within *, so its faults are still active; run 'kchaos heal *' when it responds again"},
	{EVENT_NOTE, FACT_TOPIC_EXISTS, "topic '*' exists: the run writes test records into it, which its consumers receive and which stay there"},
	{EVENT_NOTE, FACT_SINGLE_COORDINATOR, "group *: its coordinator has 1 replica, on *; while * is down, no member can join or commit"},
	{EVENT_NOTE, FACT_LATENCY_UNSTABLE, "the load had not settled in after * s: the first phase begins all the same"},
	{EVENT_NOTE, FACT_TOO_MANY_WATCHED, "too many groups or partitions to watch"},
	{EVENT_PHASE, FACT_TIMEOUT, "timeout*"},
	{EVENT_PHASE, FACT_TIME, "time*"},
	{EVENT_PHASE, FACT_UNTIL, "until*"},
	{EVENT_PHASE, FACT_CLUSTER_REMOVED, "interrupted: the cluster was removed from outside"},
	{EVENT_PHASE, FACT_INTERRUPTED, "interrupted*"},
	{EVENT_PHASE, FACT_LEFT_OUT, "left out: *"},
	{EVENT_REACH, FACT_REFUSED, "refused*"},
	{EVENT_REACH, FACT_NOT_SERVED, "not served*"},
	{EVENT_REACH, FACT_TIMED_OUT, "timed out*"},
	{EVENT_RUN, FACT_OVERLOADED, "overloaded: *"},
	{EVENT_WORKLOAD, FACT_FATAL_SAME_ID, "fatal: *; replaced the producer by one with the same transactional id"},
	{EVENT_WORKLOAD, FACT_FATAL_REPLACED, "fatal: *; replaced the producer"},
	{EVENT_WORKLOAD, FACT_FATAL_NOT_REPLACED, "fatal: *; no new producer: *"},
	{EVENT_WORKLOAD, FACT_JAVA_ENDED, "fatal: the Java client has ended: *"},
	{EVENT_WORKLOAD, FACT_FATAL, "fatal: *"},
	{EVENT_WORKLOAD, FACT_RESTARTED, "started again*"},
	{EVENT_WORKLOAD, FACT_STARTED, "start"},
	{EVENT_WORKLOAD, FACT_RESUMED, "resumed*"},
	{EVENT_WORKLOAD, FACT_PAUSED, "paused*"},
	{EVENT_WORKLOAD, FACT_STOP_IGNORED, "*; it did not react to SIGTERM*"},
	{EVENT_WORKLOAD, FACT_HAD_ENDED, "*; it had ended by itself"},
	{EVENT_WORKLOAD, FACT_STOPPED, "stopped"},
	{EVENT_WORKLOAD, FACT_STOPPED, "stopped; *"},
	{EVENT_WORKLOAD, FACT_KILLED, "killed*"},
	{EVENT_WORKLOAD, FACT_ASSIGNED, "assigned *"},
	{EVENT_WORKLOAD, FACT_REVOKED, "revoked *"},
	{EVENT_WORKLOAD, FACT_KEYS_RESTARTED, "keys begin again at record *"},
};
/* clang-format on */

static void upgrade_fact(struct event *ev)
{
	enum { STARS_MAX = 4 };

	for (size_t i = 0; !ev->fact.id && i < ARRAY_LEN(former_sentences); i++) {
		const char *values[STARS_MAX + 1] = {NULL};
		struct text_list stars = {0};

		if (former_sentences[i].kind != ev->kind ||
		    !pattern_extract(former_sentences[i].pattern, ev->text, &stars))
			continue;
		for (size_t k = 0; k < stars.len && k < STARS_MAX; k++)
			values[k] = stars.items[k];
		ev->fact = fact_new(former_sentences[i].id, values);
		text_list_release(&stars);
	}
}

static void upgrade_client(struct event *ev)
{
	/* This was said of each fatal error, also if a broker had lost records. */
	char *claim = strstr(ev->text, " (an artefact of the client)");
	const char *had = strstr(ev->text, "; had ");

	had = had ? had : strstr(ev->text, "; has ");
	if (claim)
		*claim = '\0';
	upgrade_fact(ev);
	if (had && ev->fact.id)
		params_set(&ev->fact.values, "partitions", had + strlen("; had "), 0);
	if (str_starts(ev->text, "saturated: ")) {
		ev->kind = EVENT_SIGNAL;
		ev->signal = str_starts(ev->text, "saturated: over") ? SIGNAL_QUEUE_FREE
								     : SIGNAL_QUEUE_FULL;
	}
}

void event_upgrade(struct event *ev)
{
	if (!ev->text || ev->fact.id || ev->effect.flags & EFFECT_IS_RECORDED)
		return;
	fact_release(&ev->fact);
	if (ev->kind == EVENT_ACTION && ev->name)
		upgrade_action(ev);
	else if (ev->kind == EVENT_WORKLOAD && ev->name)
		upgrade_client(ev);
	else if (ev->kind != EVENT_WORKLOAD && !ev->up)
		upgrade_fact(ev);
}

/* ---- other services ---- */

/* The first star of `pattern`, or NULL. */
static char *upgrade_value(const char *pattern, const char *text)
{
	SCOPED(text_list_release) struct text_list stars = {0};

	return pattern_extract(pattern, text, &stars) ? xstrdup(stars.items[0]) : NULL;
}

static void upgrade_left_out(struct topology *t)
{
	for (size_t i = 0; i < t->n_aux_services; i++) {
		struct node *n = &t->aux_services[i];

		if (!n->left_out || n->missing_service || n->missing_image)
			continue;
		n->missing_service = upgrade_value("it needs *", n->left_out);
		n->missing_image = upgrade_value("its image '*' is not here; *",
						 n->left_out);
	}
}

/* ---- the setup of nodes, from the copies of the Compose files ---- */

/* A service as its copies have it, merged. */
struct former_service {
	struct params environment;
	const char *stop_grace;
	struct text_list tmpfs;
	/* It has settings in files that the run has not kept. */
	bool is_partial;
};

static void former_service_release(struct former_service *s)
{
	params_release(&s->environment);
	text_list_release(&s->tmpfs);
}

static void former_service_merge(struct former_service *s, const struct ynode *service)
{
	const struct ynode *grace = ynode_get(service, "stop_grace_period");
	const struct ynode *tmpfs = ynode_get(service, "tmpfs");

	copied_service_environment(service, &s->environment);
	if (grace)
		s->stop_grace = grace->text;
	if (ynode_is_scalar(tmpfs))
		text_list_add(&s->tmpfs, tmpfs->text);
	yaml_foreach (mount, tmpfs)
		text_list_add(&s->tmpfs, mount->value->text);
	yaml_foreach (mount, ynode_get(service, "volumes")) {
		const struct ynode *type = ynode_get(mount->value, "type");
		const struct ynode *target = ynode_get(mount->value, "target");

		if (type && target && str_is(type->text, "tmpfs"))
			text_list_add(&s->tmpfs, target->text);
	}
	s->is_partial |= ynode_get(service, "env_file") || ynode_get(service, "extends");
}

static char former_variable_letter(char c)
{
	if (c == '.')
		return '_';
	return (char)toupper((unsigned char)c);
}

/* By the variable of Bitnami's image or of the others; nullptr: it is not set. */
static const char *former_setting(const struct former_service *s, const char *key)
{
	SCOPED(text_free) char *name = xstrdup(key);

	for (char *c = name; *c; c++)
		*c = former_variable_letter(*c);
	SCOPED(text_free) char *bitnami = xasprintf("KAFKA_CFG_%s", name);
	SCOPED(text_free) char *usual = xasprintf("KAFKA_%s", name);

	return params_text(&s->environment, bitnami,
			   params_text(&s->environment, usual, nullptr));
}

static bool former_logs_are_in_tmpfs(const struct former_service *s)
{
	const char *dirs = former_setting(s, "log.dirs");

	for (size_t i = 0; dirs && i < s->tmpfs.len; i++) {
		size_t n = strcspn(s->tmpfs.items[i], ":");

		if (strncmp(dirs, s->tmpfs.items[i], n) == 0 && strchr("/,", dirs[n]))
			return true;
	}
	return false;
}

static bool former_is_initial_voter(const struct former_service *s, int32_t id)
{
	const char *voters = former_setting(s, "initial.controllers");
	SCOPED(text_free) char *list = xasprintf(",%s", voters ? voters : "");
	SCOPED(text_free) char *voter = xasprintf(",%d@", (int)id);

	return strstr(list, voter) != nullptr;
}

static void upgrade_setup(struct node *n, const struct compose_copies *copies,
			  const struct overrides *sets)
{
	SCOPED(former_service_release) struct former_service s = {.stop_grace = ""};
	const char *key;

	for (size_t i = 0; i < copies->n_services; i++)
		former_service_merge(&s, ynode_get(copies->services[i], n->name));
	if (s.is_partial || !former_setting(&s, "process.roles"))
		return;
	n->setup.is_known = true;
	if (!str_to_duration(s.stop_grace, &n->setup.stop_grace_ns))
		n->setup.stop_grace_ns = DEFAULT_STOP_GRACE_NS;
	n->setup.is_initial_voter = former_is_initial_voter(&s, n->id);
	n->setup.keeps_logs_in_tmpfs = former_logs_are_in_tmpfs(&s);
	for (size_t i = 0; (key = node_setup_key(i)); i++) {
		const char *text = former_setting(&s, key);

		for (size_t k = 0; k < sets->len; k++)
			if (str_is(sets->items[k].name, key) &&
			    override_selects_node(&sets->items[k], n->name, n->roles))
				text = override_value(&sets->items[k]);
		if (text)
			params_set(&n->setup.settings, key, text, 0);
	}
}

/* `arg` is the header. */
static const char *recorded_variable(void *arg, const char *name)
{
	const struct run_header *h = arg;
	SCOPED(text_free) char *recorded = xasprintf(VARIABLE_PREFIX "%s", name);

	return params_text(&h->plan.variables, name,
			   params_text(&h->environment, recorded, nullptr));
}

/* The nodes of --nodes are in no file. What they reported about themselves is in the snapshots. */
static void upgrade_setups(struct run_header *h, const char *dir)
{
	SCOPED(compose_copies_release) struct compose_copies copies = {};
	SCOPED(diags_release) struct diags ignored = {};
	struct topology *t = &h->topology;
	int64_t merged = 0;

	if (!t->len || t->nodes[0].setup.is_known || h->replacement.nodes)
		return;
	(void)str_to_int(params_text(&h->environment, "merged Compose files", "0"),
			 &merged);
	compose_copies_load(&copies, dir, 1 + (size_t)merged);
	for (size_t i = 0; i < copies.n_services; i++)
		if (copies.services[i])
			yaml_interpolate(copies.services[i], recorded_variable, h,
					 &ignored);
	for (size_t i = 0; i < t->len; i++)
		upgrade_setup(&t->nodes[i], &copies, &h->plan.overrides);
}

void run_upgrade(struct run *run)
{
	for (size_t i = 0; i < run->timeline.len; i++)
		event_upgrade(&run->timeline.at[i]);
	upgrade_left_out(&run->header.topology);
	upgrade_setups(&run->header, run->dir);
}
