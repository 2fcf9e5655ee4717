/* workloads.c - the workloads: ranges and checks. Their keys and defaults are in tables.c. */
#include "runner/scenario/build.h"

#include "base/guess.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/plan/action.h"
#include "model/plan/client_kind.h"
#include "model/run/ledger.h"

enum { WORKLOAD_NAME_MAX = 64, GROUP_MAX = 249 };

static const struct bound produce_bounds[] = {
	{"records", 1, PERF_RECORDS_MAX, "1 to 4000000000"},
	{"rate", 1, INT64_C(1000000) * 1000, "at most 1000000/s"},
	{"keys", 1, INT64_C(100000000), "1 to 100000000"},
	{"tombstones", 0, 900000, "0% to 90%"},
	{"partition", 0, 9999, "0 to 9999"},
	{"late_after", 10 * NS_PER_MS, 60 * NS_PER_S, "10ms to 60s"},
	{0},
};

static const struct bound consume_bounds[] = {
	{"members", 1, 64, "1 to 64"},
	{EACH_RECORD_BOUND},
	{"late_after", 10 * NS_PER_MS, 60 * NS_PER_S, "10ms to 60s"},
	{0},
};

/* Properties that other keys or the cluster determine, or that load code or run commands. */
static const struct {
	const char *name;
	const char *instead;
} not_ours[] = {
	{"acks", "say it with 'acks'"},
	{"request.required.acks", "say it with 'acks'"},
	{"enable.idempotence", "say it with 'idempotent'"},
	{"group.id", "say it with 'group'"},
	{"bootstrap.servers", "say it with 'bootstrap', by the names of nodes"},
	{"metadata.broker.list", "say it with 'bootstrap', by the names of nodes"},
	{"client.id", "it is how kchaos knows its clients in the logs"},
	{"plugin.library.paths", "a scenario must not load code"},
	{"ssl.engine.location", "a scenario must not load code"},
	{"ssl.providers", "a scenario must not load code"},
	{"sasl.kerberos.kinit.cmd", "a scenario must not run commands"},
};

static void check_config(struct build *b, const struct ynode *map,
			 const struct workload_plan *w)
{
	const struct ynode *id = ynode_key(map, "transactional.id");

	if (id && !workload_is_transactional(w))
		diags_report(
			b->diags, CODE_CLIENT_PROPERTY, id,
			"'transactional.id' alone begins no transaction: say it with 'transactional'");
	for (size_t i = 0; i < ARRAY_LEN(not_ours); i++) {
		const struct ynode *key = ynode_key(map, not_ours[i].name);

		if (key)
			diags_report(b->diags, CODE_CLIENT_PROPERTY, key,
				     "'%s' cannot be set here: %s", not_ours[i].name,
				     not_ours[i].instead);
	}
}

void check_plan_topic(struct build *b, const struct ynode *at, const char *topic)
{
	const struct plan *p = b->plan;
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;

	if (plan_topic(p, topic) || b->has_unread_topics)
		return;
	if (!*did_you_mean(topic, p->topics, p->n_topics, sizeof(*p->topics), &hint))
		strbuf_addstr(
			&hint,
			": add it to 'topics', with 'existing: true' if the cluster has it");
	diags_report(b->diags, CODE_NAME_UNKNOWN, at, "no topic is called '%.80s'%s",
		     topic, strbuf_text(&hint));
}

static void read_workload_client(struct build *b, const struct ynode *map,
				 const struct params *p, struct workload_plan *w)
{
	const char *client = params_text(p, "client", DEFAULT_CLIENT);

	if (strcmp(client, DEFAULT_CLIENT) != 0)
		w->client = xstrdup(client);
	read_bootstrap(b, map, p, w);
	if (client_kind_of(w)->in_container && b->plan->hosts.len > 0)
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, ynode_key(map, "client"),
			"'client: %s' is not possible in a cluster on several hosts: its container would be in the network of a single Docker daemon; use librdkafka",
			client);
	read_java_workload(b, map, w);
}

/* ---- started: false ---- */

static void read_started(struct build *b, const struct ynode *map, const struct params *p,
			 struct workload_plan *w)
{
	const char *why = client_kind_of(w)->refuses_late_start;

	if (params_num(p, "started", 1))
		return;
	if (!why && workload_is_transactional(w))
		why = "has transactions, which begin before the first phase; use stop-client";
	if (why)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "started"),
			     "'started: false' is not possible: workload '%s' %s",
			     w->name, why);
	w->starts_late = !why;
}

static bool actions_start_client(const struct action_plan *all, size_t n,
				 const char *workload, int member)
{
	for (size_t i = 0; i < n; i++) {
		const struct params *p = &all[i].params;

		if (strcmp(params_text(p, "workload", ""), workload) != 0)
			continue;
		if (action_traits(all[i].kind) & ACTION_STARTS_CLIENTS &&
		    params_num(p, "member", member) == member)
			return true;
		if (action_traits(all[i].kind) & ACTION_SCALES_GROUP &&
		    params_num(p, "members", 0) > member)
			return true;
	}
	return false;
}

static bool plan_starts_client(const struct plan *p, const char *workload, int member)
{
	bool does = false;

	for (size_t i = 0; i < p->n_phases; i++) {
		const struct phase_plan *phase = &p->phases[i];

		does |= actions_start_client(phase->actions, phase->n_actions, workload,
					     member);
		for (size_t k = 0; k < phase->n_actions; k++)
			does |= actions_start_client(phase->actions[k].inner,
						     phase->actions[k].n_inner, workload,
						     member);
	}
	return does;
}

void check_late_workloads(struct build *b, const struct ynode *workloads)
{
	/* An action that could not be read may be the start. */
	if (diags_count_errors(b->diags))
		return;
	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		const struct workload_plan *w = &b->plan->workloads[i];
		int member = 0;

		while (w->starts_late && member < w->members &&
		       plan_starts_client(b->plan, w->name, member))
			member++;
		if (w->starts_late && member < w->members)
			diags_report(
				b->diags, CODE_WORKLOAD_UNFIT,
				ynode_key(ynode_get(workloads, w->name), "started"),
				"no action starts client %d of workload '%s': add 'start-client: %s' to a phase, or remove 'started'",
				member, w->name, w->name);
	}
}

/* ---- produce ---- */

static enum acks acks_from(const char *word)
{
	return strcmp(word, "0") == 0   ? ACKS_NONE
	       : strcmp(word, "1") == 0 ? ACKS_LEADER
					: ACKS_ALL;
}

/* Not idempotent by default, because such a client uses much CPU time in an outage (docs/explanation/performance.md). So
 * retries may duplicate records or change their order. */
static void read_acks(struct build *b, const struct ynode *map, const struct params *p,
		      struct workload_plan *w)
{
	w->acks = acks_from(params_text(p, "acks", "all"));
	w->idempotent = params_num(p, "idempotent", 0);
	if (w->idempotent && w->acks != ACKS_ALL)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "idempotent"),
			     "'idempotent' needs acks all, not acks %s",
			     acks_name(w->acks));
}

static void read_spread(struct build *b, const struct ynode *map, const struct params *p,
			struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(b->plan, w->topic);
	bool has_keys = params_get(p, "keys"), has_partition = params_get(p, "partition");

	w->keys = params_num(p, "keys", 0);
	w->partition = (int)params_num(p, "partition", 0);
	w->spread = has_partition ? SPREAD_PARTITION
		    : has_keys    ? SPREAD_KEY
				  : SPREAD_ROUND_ROBIN;
	if (has_keys && has_partition)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "partition"),
			     "workload '%s' takes 'keys' or 'partition', not both",
			     w->name);
	if (has_partition && topic_lacks_partition(t, w->partition))
		diags_report(b->diags, CODE_NO_PARTITION, ynode_get(map, "partition"),
			     "'%s' has no partition %d; it has 0 to %d", t->name,
			     w->partition, t->partitions - 1);
}

static void read_tombstones(struct build *b, const struct ynode *map,
			    const struct params *p, struct workload_plan *w)
{
	const char *why = NULL;

	w->tombstones_ppm = params_num(p, "tombstones", 0);
	if (!w->tombstones_ppm || workload_is_java(w)) /* refused with its other keys */
		return;
	if (workload_is_perf(w))
		why = "goes with 'rate', not with 'records'";
	else if (workload_is_transactional(w))
		why = "does not go with transactions: write them with a second workload";
	else if (!ynode_key(map, "keys"))
		why = "needs 'keys', because a tombstone deletes its key: add 'keys: 100'";
	if (why)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "tombstones"),
			     "'tombstones' %s", why);
}

/* The records of Java's client always have keys. */
static void check_keys_for_compaction(struct build *b, const struct ynode *map,
				      const struct workload_plan *w)
{
	if (!topic_declares_compaction(plan_topic(b->plan, w->topic)) ||
	    workload_is_java(w) || ynode_key(map, "keys"))
		return;
	diags_report(
		b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "produce"),
		"topic '%s' is compacted, so Kafka refuses records without a key: %s",
		w->topic,
		workload_is_perf(w) ? "write with 'rate' and 'keys' instead of 'records'"
		: w->spread == SPREAD_PARTITION
			? "write 'keys: 100' instead of 'partition'"
			: "add 'keys: 100'");
}

static void read_produce(struct build *b, const struct ynode *map, const char *what,
			 struct workload_plan *w)
{
	SCOPED(params_release) struct params p = {0};

	w->kind = WORKLOAD_PRODUCE;
	b->has_unread_workload |= !read_fields(b, map, produce_fields, produce_bounds,
					       what, &p);
	w->topic = xstrdup(params_text(&p, "produce", ""));
	if (params_get(&p, "produce"))
		check_plan_topic(b, ynode_get(map, "produce"), w->topic);
	w->rate_mps = params_num(&p, "rate", 1);
	w->late_after_ns = params_num(&p, "late_after", 0);
	w->members = 1;
	read_acks(b, map, &p, w);
	read_transactional(b, map, w);
	read_source(b, map, &p, w);
	read_spread(b, map, &p, w);
	read_workload_value(b, map, &p, w);
	read_perf_workload(b, map, &p, w);
	read_workload_client(b, map, &p, w);
	read_tombstones(b, map, &p, w);
	read_started(b, map, &p, w);
	check_keys_for_compaction(b, map, w);
}

/* ---- consume ---- */

static void read_group(struct build *b, const struct ynode *map, const struct params *p,
		       struct workload_plan *w)
{
	const char *group = params_text(p, "group", NULL);

	if (!group)
		return;
	if (!*group || utf8_count(group, strlen(group)) > GROUP_MAX)
		diags_report(b->diags, CODE_NAME_FORM, ynode_get(map, "group"),
			     "'group' must be a name of 1 to %d characters",
			     (int)GROUP_MAX);
	w->group = xstrdup(group);
}

static void read_commit(struct build *b, const struct ynode *map, const struct params *p,
			struct workload_plan *w)
{
	const char *mode = params_text(p, "commit", "auto");
	const char *why = NULL;

	if (w->group && !workload_is_java(w))
		w->commit = strcmp(mode, "sync") == 0    ? COMMIT_SYNC
			    : strcmp(mode, "async") == 0 ? COMMIT_ASYNC
							 : COMMIT_AUTO;
	if (strcmp(mode, "auto") == 0)
		return;
	if (!w->group)
		why = "needs 'group': only a group has committed offsets";
	else if (workload_is_java(w))
		why = "does not go with 'client: java': use librdkafka";
	else if (ynode_key(ynode_get(map, "config"), "enable.auto.commit"))
		why = "sets 'enable.auto.commit' to false: remove that from 'config'";
	if (why)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "commit"),
			     "'commit: %s' %s", mode, why);
}

static void check_members(struct build *b, const struct ynode *map,
			  const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(b->plan, w->topic);

	if (topic_lacks_partition(t, w->members - 1))
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "members"),
			"%d members cannot share the %d partition%s of '%s'; a partition goes to one member only, so more members need more partitions",
			w->members, t->partitions, t->partitions == 1 ? "" : "s",
			t->name);
}

/* `rate` gets a message of its own instead of "unknown key". */
static bool read_consume_fields(struct build *b, const struct ynode *map,
				const char *what, struct params *out)
{
	const struct ynode *rate = ynode_key(map, "rate");
	struct ynode rest = *map;
	bool ok;

	if (rate)
		diags_report(
			b->diags, CODE_KEY_UNKNOWN, rate,
			"a consumer has no 'rate', but a time for each record: with 'each_record: 50ms', each member reads at most 20/s");
	rest.items = xcalloc(map->len, sizeof(*map->items));
	rest.len = 0;
	yaml_foreach (e, map)
		if (e->key != rate)
			rest.items[rest.len++] = *e;
	ok = read_fields(b, &rest, consume_fields, consume_bounds, what, out);
	free(rest.items);
	return ok;
}

static void read_consume(struct build *b, const struct ynode *map, const char *what,
			 struct workload_plan *w)
{
	SCOPED(params_release) struct params p = {0};

	w->kind = WORKLOAD_CONSUME;
	b->has_unread_workload |= !read_consume_fields(b, map, what, &p);
	w->topic = xstrdup(params_text(&p, "consume", ""));
	if (params_get(&p, "consume"))
		check_plan_topic(b, ynode_get(map, "consume"), w->topic);
	w->late_after_ns = params_num(&p, "late_after", 0);
	w->members = (int)params_num(&p, "members", 1);
	read_group(b, map, &p, w);
	check_members(b, map, w);
	read_workload_client(b, map, &p, w);
	read_started(b, map, &p, w);
	read_commit(b, map, &p, w);
	w->each_record_ns = params_num(&p, "each_record", 0);
	if (w->each_record_ns && client_kind_of(w)->refuses_slowing)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "each_record"),
			     "%s %s", what, client_kind_of(w)->refuses_slowing);
}

/* `isolation` is the client's own property by a plainer name. The default of Java's client is another one than
 * librdkafka's. */
static void read_isolation(struct build *b, const struct ynode *map,
			   struct workload_plan *w)
{
	const struct ynode *value = ynode_get(map, "isolation");
	const struct ynode *other = ynode_key(ynode_get(map, "config"),
					      "isolation.level");

	if (workload_is_java(w) && w->kind == WORKLOAD_CONSUME && !value && !other)
		params_set(&w->config, "isolation.level", "read_uncommitted", 0);
	if (w->kind != WORKLOAD_CONSUME || !value || !ynode_is_scalar(value))
		return;
	if (other)
		diags_report(b->diags, CODE_CLIENT_PROPERTY, other,
			     "'isolation.level' cannot be set here: it is said with "
			     "'isolation' already");
	params_set(&w->config, "isolation.level", value->text, 0);
}

/* ---- all ---- */

/* Finds a misspelt `produce`, `consume` or `ask`, such as "Produce". */
static const struct ynode *misspelt_kind(const struct ynode *map, const char **out_meant)
{
	static const char *const kinds[] = {"produce", "consume", "ask", "program",
					    "service"};

	yaml_foreach (e, map) {
		const char *key = e->key->text;

		if (field_find(produce_fields, key) || field_find(consume_fields, key) ||
		    field_find(request_fields, key))
			continue;
		*out_meant = guess_name(key, kinds, ARRAY_LEN(kinds), sizeof(*kinds));
		if (*out_meant)
			return e->key;
	}
	return NULL;
}

static bool has_kind(struct build *b, const struct yentry *e, const char *what)
{
	const char *meant = NULL;
	const struct ynode *key = misspelt_kind(e->value, &meant);

	if (!key || ynode_key(e->value, "produce") || ynode_key(e->value, "consume") ||
	    ynode_key(e->value, "ask"))
		return read_one_of(b, e->value, e->key,
				   "produce|consume|ask|program|service", what);
	diags_report(b->diags, CODE_KEY_UNKNOWN, key,
		     "unknown key '%.60s' in %s (did you mean '%s'?)", key->text, what,
		     meant);
	return false;
}

static void read_workload(struct build *b, const struct yentry *e)
{
	SCOPED(text_free) char *what = xasprintf("workload '%.80s'", e->key->text);
	struct workload_plan *w;

	scenario_check_name(b, e->key, e->key->text, "a workload's name",
			    WORKLOAD_NAME_MAX);
	if (ynode_key(e->value, "program") || ynode_key(e->value, "service")) {
		read_program_workload(b, e, what);
		return;
	}
	w = GROW(b->plan->workloads, b->plan->n_workloads);
	w->name = xstrdup(e->key->text);
	if (ynode_is_map(e->value) && has_kind(b, e, what)) {
		if (ynode_key(e->value, "ask"))
			read_request_workload(b, e->value, what, w);
		else if (ynode_key(e->value, "consume"))
			read_consume(b, e->value, what, w);
		else
			read_produce(b, e->value, what, w);
		read_kafka_config(b, ynode_get(e->value, "config"), what, &w->config);
		check_config(b, ynode_get(e->value, "config"), w);
		read_isolation(b, e->value, w);
		apply_workload_config(w);
	} else if (!ynode_is_map(e->value)) {
		diags_report(
			b->diags, CODE_WRONG_SHAPE, e->value ? e->value : e->key,
			"%s must be a mapping such as {produce: TOPIC, rate: 100/s}, not %s",
			what, ynode_kind_name(e->value));
	}
	b->has_unread_workload |= !w->topic;
	if (!w->topic)
		w->topic = xstrdup("");
}

void read_workloads(struct build *b, const struct ynode *map)
{
	if (!ynode_is_map(map) || !read_count(b, map, MAX_WORKLOADS, "workloads"))
		return;
	yaml_foreach (e, map)
		read_workload(b, e);
	check_request_workloads(b, map);
	check_transactions(b, map);
	if (map->len == 0)
		diags_report(b->diags, CODE_EMPTY, map,
			     "'workloads' names none: nothing would be measured");
}
