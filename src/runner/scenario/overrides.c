#include "runner/scenario/overrides.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "model/cluster/setting_names.h"
#include "model/kafka/image_maker.h"
#include "runner/scenario/client_names.h"

#define OVERRIDING_REFUSE(x, ...) \
	diags_report((x)->build->diags, CODE_SET_REFUSED, &(x)->at, __VA_ARGS__)

static struct ypos override_position(const struct scenario *s, const struct override *o)
{
	size_t line = (size_t)o->origin + 1;

	return (struct ypos){&s->sets, line, 1, source_line_chars(&s->sets, line)};
}

void overriding_begin(struct overriding *x, struct scenario *s, struct build *b)
{
	const struct text_list *sets = b->src->sets;
	SCOPED(strbuf_release) struct strbuf lines = STRBUF_INIT;

	*x = (struct overriding){.scenario = s, .build = b, .at.text = ""};
	for (size_t i = 0; sets && i < sets->len; i++) {
		SCOPED(text_free) char *masked = override_mask(sets->items[i]);
		struct err e = {0};

		if (override_parse(&x->given, sets->items[i], &e) < 0)
			diags_report(b->diags, e.code, NULL, "%s", e.msg);
		else
			strbuf_addf(&lines, "%.*s\n", (int)strcspn(masked, "\r\n"),
				    masked);
	}
	if (lines.len)
		source_init(&s->sets, SETS_SOURCE, lines.buf, lines.len);
}

const char *overriding_lookup(void *arg, const char *name)
{
	struct overriding *x = arg;
	const struct scenario_source *src = x->build->src;
	const char *value = NULL;

	for (size_t i = 0; i < x->given.len; i++) {
		struct override *o = &x->given.items[i];

		if (override_is_variable(o) && strcmp(o->name, name) == 0) {
			o->place = OVERRIDE_SCENARIO_VARIABLE;
			value = o->value;
		}
	}
	return value || !src->lookup ? value : src->lookup(src->lookup_arg, name);
}

/* ---- the tree ---- */

static struct ynode *overriding_text(struct overriding *x, const char *text)
{
	return ynode_new_text(&x->scenario->doc, text, &x->at);
}

/* A copy of the mapping under `key`, since aliases may share it. Any other value stays, and is reported when it is read. */
static struct ynode *overriding_own_map(struct overriding *x, struct ynode *parent,
					const char *key)
{
	const struct ynode *old = ynode_get(parent, key);
	struct ynode *copy = ynode_new(&x->scenario->doc, YNODE_MAP, old ? old : &x->at);

	if (!ynode_is_null(old) && !ynode_is_map(old))
		return copy;
	yaml_foreach (e, old)
		ynode_put(copy, e->key, e->value);
	ynode_put(parent, old ? ynode_key(parent, key) : overriding_text(x, key), copy);
	return copy;
}

/* Those that the scenario does not have under `config`; else NULL. */
static const char *override_scenario_key(const char *name)
{
	static const char *const keys[][2] = {
		{"acks", "acks"},
		{"request.required.acks", "acks"},
		{"enable.idempotence", "idempotent"},
		{"partitions", "partitions"},
		{"replication.factor", "replication"},
	};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (strcmp(keys[i][0], name) == 0)
			return keys[i][1];
	return NULL;
}

/* Adds it to the plan, with "3000" for "3s". */
static void overriding_keep(struct overriding *x, const struct override *o,
			    const char *target, const char *name)
{
	struct ynode *map = ynode_new(&x->scenario->doc, YNODE_MAP, &x->at);
	SCOPED(params_release) struct params read = {0};

	ynode_put(map, overriding_text(x, name), overriding_text(x, o->value));
	if (o->place <= OVERRIDE_CLIENTS)
		read_kafka_config(x->build, map, "'--set'", &read);
	overrides_put(&x->build->plan->overrides, o, target, name,
		      params_text(&read, name, o->value));
}

/* `all`: the topics or the workloads. */
static void overriding_put(struct overriding *x, const struct override *o,
			   struct ynode *all, const char *target, const char *name)
{
	const char *key = override_scenario_key(name);
	struct ynode *map = overriding_own_map(x, all, target);

	if (strcmp(name, "isolation.level") == 0)
		ynode_drop(map, "isolation");
	if (!key) {
		map = overriding_own_map(x, map, "config");
		ynode_drop(map, client_name_synonym(name));
	}
	ynode_put(map, overriding_text(x, key ? key : name),
		  overriding_text(x, o->value));
	overriding_keep(x, o, target, name);
}

/* ---- topics ---- */

static bool override_selects_topic(const struct override *o, const struct ynode *root,
				   const struct yentry *e)
{
	const struct ynode *existing = ynode_get(e->value, "existing"),
			   *prefix = ynode_get(root, "prefix");

	if (!e->key || (existing && strcmp(existing->text, "false") != 0))
		return false;
	return !o->target || strcmp(e->key->text, o->target) == 0 ||
	       (prefix && str_starts(e->key->text, prefix->text) &&
		strcmp(e->key->text + strlen(prefix->text), o->target) == 0);
}

static bool overriding_has_topic(const struct overriding *x, const struct override *o)
{
	yaml_foreach (e, ynode_get(x->scenario->doc.root, "topics"))
		if (override_selects_topic(o, x->scenario->doc.root, e))
			return true;
	return false;
}

static void overriding_edit_topics(struct overriding *x, const struct override *o)
{
	struct ynode *topics = ynode_get(x->scenario->doc.root, "topics");

	if (!overriding_has_topic(x, o))
		OVERRIDING_REFUSE(
			x,
			"the scenario creates no topic%s%.80s, and kchaos does not change those of others",
			o->target ? " called " : "", o->target ? o->target : "");
	yaml_foreach (e, topics)
		if (override_selects_topic(o, x->scenario->doc.root, e))
			overriding_put(x, o, topics, e->key->text, o->name);
}

/* ---- clients ---- */

static unsigned clients_with_name(const char *name)
{
	return client_name_users(name, true) | client_name_users(name, false);
}

/* enum java_clients; 0: the workload is not meant. */
static unsigned override_client_kind(const struct override *o, const struct yentry *e)
{
	if (!e->key || (o->target && strcmp(o->target, e->key->text) != 0) ||
	    ynode_key(e->value, "program") || ynode_key(e->value, "service"))
		return 0;
	if (ynode_key(e->value, "produce") && o->place != OVERRIDE_CONSUMERS)
		return JAVA_PRODUCER;
	return ynode_key(e->value, "consume") && o->place != OVERRIDE_PRODUCERS
		       ? JAVA_CONSUMER
		       : 0;
}

/* NULL: its library has no such property. */
static const char *workload_property_name(const struct ynode *workload, unsigned kind,
					  const char *name)
{
	const struct ynode *client = ynode_get(workload, "client");
	bool is_java = client && strcmp(client->text, "java") == 0;

	if ((client_name_users(name, is_java) & kind) ||
	    (!is_java && !clients_with_name(name)))
		return name;
	name = client_name_synonym(name);
	return (client_name_users(name, is_java) & kind) ? name : NULL;
}

static void overriding_edit_clients(struct overriding *x, const struct override *o)
{
	struct ynode *workloads = ynode_get(x->scenario->doc.root, "workloads");
	struct override each = *o;
	bool is_taken = false, has_client = false;

	each.place = OVERRIDE_CLIENTS;
	yaml_foreach (e, workloads) {
		unsigned kind = override_client_kind(o, e);
		const char *name = kind ? workload_property_name(e->value, kind, o->name)
					: NULL;

		if (name)
			overriding_put(x, &each, workloads, e->key->text, name);
		else if (kind & clients_with_name(o->name))
			diags_remark(x->build->diags, NULL,
				     "the library of client '%.80s' has no '%s'",
				     e->key->text, o->name);
		has_client |= kind != 0;
		is_taken |= name != NULL;
	}
	if (has_client && !is_taken)
		OVERRIDING_REFUSE(
			x, "none of these clients of the scenario has a property '%.80s'",
			o->name);
	else if (!has_client)
		OVERRIDING_REFUSE(
			x,
			"the scenario has no such workload with 'produce' or 'consume'; change a client of your own by its variable: service/NAME:VARIABLE=VALUE");
}

/* ---- where a name belongs ---- */

static const char *override_nearest_name(const char *name)
{
	const char *const near[] = {setting_nearest_of_topics(name),
				    client_name_nearest(name),
				    setting_nearest_of_nodes(name)};
	const char *best = NULL;

	if (word_list_has("replication replicas idempotent", name))
		return *name == 'r' ? "replication.factor" : "enable.idempotence";
	for (size_t i = 0; i < ARRAY_LEN(near); i++)
		if (near[i] && (!best || str_distance(name, near[i], 20) <
						 str_distance(name, best, 20)))
			best = near[i];
	return best;
}

/* "nodes:NAME or producers:NAME"; "": the name is unknown. Caller frees. */
static char *override_choices(const char *name)
{
	static const char *const clients[] = {NULL, "producers", "consumers", "clients"};
	const char *const places[] = {clients[clients_with_name(name) & JAVA_BOTH],
				      setting_is_of_topics(name) ? "topics" : NULL,
				      setting_is_of_nodes(name) ? "nodes" : NULL};
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(places); i++)
		if (places[i])
			strbuf_addf(&text, "%s%s:%s", text.len ? " or " : "", places[i],
				    name);
	return text.len ? strbuf_detach(&text) : xstrdup("");
}

static void overriding_choose_place(const struct overriding *x, struct override *o)
{
	bool of_nodes = setting_is_of_nodes(o->name),
	     of_topics = setting_is_of_topics(o->name);
	const char *on_nodes = setting_default_on_nodes(o->name);

	if (clients_with_name(o->name)) {
		o->place = of_nodes || of_topics ? OVERRIDE_UNPLACED : OVERRIDE_CLIENTS;
	} else if (on_nodes && !overriding_has_topic(x, o)) {
		o->place = OVERRIDE_NODES;
		free(o->name);
		o->name = xstrdup(on_nodes);
	} else if (of_nodes || of_topics) {
		o->place = of_topics ? OVERRIDE_TOPICS : OVERRIDE_NODES;
	}
}

static bool override_fits_place(const struct override *o)
{
	if (override_is_of_nodes(o))
		return setting_is_of_nodes(o->name);
	if (o->place == OVERRIDE_TOPICS)
		return setting_is_of_topics(o->name);
	return o->place <= OVERRIDE_CLIENTS ? clients_with_name(o->name) != 0
					    : o->place != OVERRIDE_UNPLACED;
}

/* With a place, an unknown name may be one of a newer Kafka, which judges it in the run. */
static bool overriding_allows_unfit(struct overriding *x, const struct override *o)
{
	const char *near = override_nearest_name(o->name);
	SCOPED(text_free) char *choices = override_choices(o->name);
	bool has_place = o->place != OVERRIDE_UNPLACED, allows = false;

	if (*choices)
		OVERRIDING_REFUSE(x, "'%s' %s: write %s", o->name,
				  has_place ? "does not belong there" : "is ambiguous",
				  choices);
	else if (near && (!has_place || str_distance(o->name, near, 3) < 2))
		OVERRIDING_REFUSE(x, "unknown setting '%.80s' (did you mean '%s'?)",
				  o->name, near);
	else if (!has_place)
		OVERRIDING_REFUSE(
			x,
			"unknown setting '%.80s'; if your Kafka has it, write nodes:, topics: or clients: before it",
			o->name);
	else
		allows = true;
	return allows;
}

static void overriding_apply(struct overriding *x, const struct override *o)
{
	if (o->place == OVERRIDE_TOPICS)
		overriding_edit_topics(x, o);
	else if (o->place >= OVERRIDE_PRODUCERS && o->place <= OVERRIDE_CLIENTS)
		overriding_edit_clients(x, o);
	else if (x->build->src->is_adopted ||
		 ynode_key(ynode_get(x->scenario->doc.root, "cluster"), "bootstrap"))
		OVERRIDING_REFUSE(
			x,
			"kchaos does not start this cluster, so '--set' can change only the scenario's topics and clients");
	else
		overriding_keep(x, o, o->target, o->name);
}

void overriding_edit_tree(struct overriding *x)
{
	for (size_t i = 0; i < x->given.len; i++) {
		struct override *o = &x->given.items[i];

		x->at.pos = override_position(x->scenario, o);
		if (!override_is_variable(o)) /* that is judged where it is used */
			secret_add_setting(o->name, o->value);
		if (o->place == OVERRIDE_UNPLACED)
			overriding_choose_place(x, o);
		if (override_fits_place(o) || overriding_allows_unfit(x, o))
			overriding_apply(x, o);
	}
}

/* ---- values that the plan shows to be without effect ---- */

static int override_check_topics(const struct plan *p, const struct override *o,
				 struct err *e)
{
	const char *name = setting_override_on_topics(o->name);

	for (size_t i = 0; name && i < p->n_topics; i++) {
		const struct topic_plan *t = &p->topics[i];

		if (!setting_values_equal(params_text(&t->config, name, o->value),
					  o->value) &&
		    !overrides_change_topic(&p->overrides, t->name, name))
			return err_set(
				e, CODE_SET_NO_EFFECT,
				"%s of the nodes would have no effect on topic '%s', which has its own value: set topics:%s, or remove that from the scenario",
				o->name, t->name, name);
	}
	return 0;
}

/* NULL: it has one. */
static const char *override_why_void(const struct plan *p, const struct override *o,
				     int version)
{
	const struct workload_plan *w = plan_workload(p, o->target);
	const struct config_warning *change = w ? workload_config_change(w, o->name)
						: NULL;
	const struct java_property *java = w && workload_is_java(w)
						   ? java_property_find(o->name)
						   : NULL;

	if (java && version && version < java->since)
		return "Java's client in this image is too old for it";
	return !change ? NULL : change->text ? change->text : "the client ignores it";
}

/* It is enough that one of the clients obeys; the others have a warning. */
static int override_check_clients(const struct plan *p, const struct override *o,
				  int version, struct err *e)
{
	const char *why = override_why_void(p, o, version);

	for (size_t i = 0; why && i < p->overrides.len; i++)
		if (p->overrides.items[i].origin == o->origin &&
		    !override_why_void(p, &p->overrides.items[i], version))
			return 0;
	return why ? err_set(e, CODE_SET_NO_EFFECT,
			     "%s=%s would not be in effect for client '%s': %s", o->name,
			     o->shown, o->target, why)
		   : 0;
}

int scenario_check_overrides(const struct plan *p, const char *image, struct err *e)
{
	for (size_t i = 0; i < p->overrides.len; i++) {
		const struct override *o = &p->overrides.items[i];

		if (override_is_of_nodes(o) && override_check_topics(p, o, e) < 0)
			return -1;
		if (o->place == OVERRIDE_CLIENTS &&
		    override_check_clients(p, o, image_kafka_version(image), e) < 0)
			return -1;
	}
	return 0;
}
