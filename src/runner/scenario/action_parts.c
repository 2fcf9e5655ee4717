/* action_parts.c - keys that only some actions have: selectors, conditions, configurations, weights. */
#include "runner/scenario/build.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"

static const struct bound random_fault_bounds[] = {
	{"weight", 1, 1000, "1 to 1000"},
	{0},
};

/* ---- an item of a storm ---- */

const struct yentry *action_entry(const struct ynode *item)
{
	yaml_foreach (e, item)
		if (e->key && strcmp(e->key->text, "weight") != 0)
			return e;
	return NULL;
}

void random_fault_release(struct random_fault *s)
{
	free(s->rest.items);
	s->rest.items = NULL;
}

/* Beside the action there may be its weight, and nothing else. */
static bool random_fault_check_keys(struct build *b, const struct ynode *item)
{
	const struct yentry *action = action_entry(item);
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;
	bool ok = true;

	if (!action)
		diags_report(b->diags, CODE_NESTING, item, "a weight without an action");
	yaml_foreach (e, item) {
		if (!action || e == action || strcmp(e->key->text, "weight") == 0)
			continue;
		diags_report(b->diags, CODE_NESTING, e->key,
			     "unknown key '%.60s' beside '%.60s'%s", e->key->text,
			     action->key->text,
			     did_you_mean(e->key->text, random_fault_fields, 1,
					  sizeof(*random_fault_fields), &hint));
		ok = false;
	}
	return ok && action;
}

static void read_weight(struct build *b, const struct ynode *value,
			struct random_fault *out)
{
	SCOPED(params_release) struct params p = {0};

	if (read_shorthand(b, value, random_fault_fields, random_fault_bounds, "weight",
			   &p))
		out->weight = params_num(&p, "weight", 1);
}

const struct ynode *read_random_fault(struct build *b, const struct ynode *item,
				      struct random_fault *out)
{
	if (!ynode_is_map(item))
		return item;
	if (!random_fault_check_keys(b, item))
		return NULL;
	out->rest = *item;
	out->rest.items = xcalloc(item->len, sizeof(*item->items));
	out->rest.len = 0;
	yaml_foreach (e, item)
		if (strcmp(e->key->text, "weight") != 0)
			out->rest.items[out->rest.len++] = *e;
		else
			read_weight(b, e->value, out);
	return &out->rest;
}

/* ---- values that more than their type decides ---- */

static void set_nested(struct params *p, const char *field, const char *key,
		       const char *text, int64_t num)
{
	SCOPED(text_free) char *name = xasprintf("%s:%s", field, key);

	params_set(p, name, text, num);
}

/* `config: {min.insync.replicas: 1}` becomes "config:min.insync.replicas". */
static void action_read_config(struct build *b, const struct ynode *map,
			       const struct action_row *row, struct action_plan *a)
{
	SCOPED(text_free) char *what = xasprintf("action '%s'", row->type.name);
	SCOPED(params_release) struct params config = {0};

	read_kafka_config(b, map, what, &config);
	for (size_t i = 0; i < config.len; i++)
		set_nested(&a->params, "config", config.item[i].name, config.item[i].text,
			   0);
	if (ynode_is_map(map) && map->len == 0)
		diags_report(b->diags, CODE_ACTION_VALUE, map,
			     "'config' is empty: nothing would change");
}

/* `until: {isr: full}` becomes "until:isr" and "until:timeout". */
static void action_read_until(struct build *b, const struct ynode *map,
			      struct action_plan *a)
{
	struct until_plan u = {0};

	read_until(b, map, &u, false);
	if (u.kind) {
		set_nested(&a->params, "until", u.kind, u.want, 0);
		set_nested(&a->params, "until", "timeout", DURATION_TEXT(u.timeout_ns),
			   u.timeout_ns);
	}
	free(u.kind);
	free(u.want);
}

static void check_at_once(struct build *b, const struct ynode *at, const char *text)
{
	int64_t n;

	if (strcmp(text, "minority") == 0 || strcmp(text, "all") == 0 ||
	    (str_to_int(text, &n) && n >= 1 && n <= 1000))
		return;
	diags_report(b->diags, CODE_ACTION_VALUE, at,
		     "'at_once' must be minority, all or a number of nodes, not '%.40s'",
		     text);
}

static void check_jitter(struct build *b, const struct ynode *map,
			 const struct action_plan *a)
{
	if (action_num(a, "jitter") > action_num(a, "every"))
		diags_report(b->diags, CODE_ACTION_VALUE, ynode_get(map, "jitter"),
			     "'jitter' may not be longer than 'every', which is %s",
			     action_text(a, "every"));
}

/* `burst: checkout`: the workload must write at a rate. */
static void action_check_workload(struct build *b, const struct ynode *at,
				  const char *name)
{
	const struct plan *p = b->plan;
	const struct workload_plan *w = plan_workload(p, name);
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;

	if (!w)
		diags_report(b->diags, CODE_NAME_UNKNOWN, at,
			     "no workload is called '%.60s'%s", name,
			     did_you_mean(name, p->workloads, p->n_workloads,
					  sizeof(*p->workloads), &hint));
	else if (w->kind != WORKLOAD_PRODUCE)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, at,
			     "workload '%s' writes nothing", name);
	else if (!workload_has_due_times(w))
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, at,
			     "workload '%s' has no rate: it writes as fast as it can",
			     name);
}

static const struct ynode *action_field_value(const struct keyed_item *it,
					      const struct action_row *row,
					      const char *field)
{
	if (ynode_is_map(it->value))
		return ynode_get(it->value, field);
	return row->shorthand && strcmp(row->shorthand, field) == 0 ? it->value : NULL;
}

void read_special(struct build *b, const struct keyed_item *it,
		  const struct action_row *row, struct action_plan *a)
{
	const struct ynode *map = ynode_is_map(it->value) ? it->value : NULL;
	size_t before = diags_count_errors(b->diags);
	struct err why = {0};
	const struct ynode *at;

	check_selectors(b->diags, row, it->value, NULL, NULL, &b->labels);
	if (field_find(row->type.fields, "isr") && map)
		(void)read_condition(b, map, &a->params);
	if ((at = ynode_get(map, "config")))
		action_read_config(b, at, row, a);
	if ((at = ynode_get(map, "until")))
		action_read_until(b, at, a);
	if ((at = ynode_get(map, "at_once")))
		check_at_once(b, at, action_text(a, "at_once"));
	if (field_find(row->type.fields, "every") && map)
		check_jitter(b, map, a);
	check_external_action(b, it->key, map, a);
	if (row == action_find("burst") && (at = action_field_value(it, row, "workload")))
		action_check_workload(b, at, action_text(a, "workload"));
	if (row->fits && diags_count_errors(b->diags) == before &&
	    row->fits(b->plan, a, &why) < 0)
		diags_report(b->diags, why.code, it->key, "action '%s': %s",
			     row->type.name, why.msg);
}
