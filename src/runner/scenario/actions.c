/* actions.c - the actions of a phase (`do`). Their keys are in the files of fault/. */
#include "runner/scenario/build.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/fault/action.h"

enum { LABEL_MAX = 40 };

/* Where an action stands. */
struct action_location {
	const struct phase_plan *phase;
	const struct action_row *inside; /* NULL: in the phase itself */
};

static const struct action_row *action_find_by_key(struct build *b,
						   const struct ynode *key)
{
	const struct action_row *row = action_find(key->text);
	struct text_list known = {0};

	if (row)
		return row;
	for (size_t i = 0; i < action_count(); i++)
		text_list_add(&known, action_row_at(i)->type.name);
	report_unknown_kind(b, CODE_ACTION_UNKNOWN, key, "action", &known);
	text_list_release(&known);
	return NULL;
}

static const struct bound *action_ranges(const struct action_row *row)
{
	return row->bounds ? row->bounds : action_bounds;
}

static bool action_read_shorthand(struct build *b, const struct keyed_item *it,
				  const struct action_row *row, struct params *p)
{
	if (row->shorthand)
		return read_shorthand(b, it->value, row->type.fields, action_ranges(row),
				      row->shorthand, p);
	diags_report(b->diags, CODE_WRONG_SHAPE, it->value,
		     "action '%s' takes nothing here but a mapping", row->type.name);
	return false;
}

static bool check_required(struct build *b, const struct ynode *at,
			   const struct action_row *row, const struct params *p,
			   const char *what)
{
	for (const struct field *f = row->type.fields; f->name; f++) {
		if (!(f->flags & FIELD_REQUIRED) || params_get(p, f->name))
			continue;
		diags_report(b->diags, CODE_KEY_MISSING, at, "%s needs '%s': %s", what,
			     f->name, field_wants(f->type));
		return false;
	}
	return !row->one_of || read_one_of(b, NULL, at, row->one_of, what);
}

static bool action_read_params(struct build *b, const struct keyed_item *it,
			       const struct action_row *row, struct params *p)
{
	char *what = xasprintf("action '%s'", row->type.name);
	bool ok;

	if (ynode_is_null(it->value)) {
		read_fields(b, NULL, row->type.fields, NULL, what, p);
		ok = check_required(b, it->key, row, p, what);
	} else if (ynode_is_map(it->value)) {
		ok = read_fields(b, it->value, row->type.fields, action_ranges(row), what,
				 p) &&
		     (!row->one_of ||
		      read_one_of(b, it->value, it->value, row->one_of, what));
	} else {
		ok = action_read_shorthand(b, it, row, p);
	}
	free(what);
	return ok;
}

static void action_rename_target(struct params *p)
{
	for (size_t i = 0; i < p->len; i++) {
		if (strcmp(p->item[i].name, "node") != 0)
			continue;
		free(p->item[i].name);
		p->item[i].name = xstrdup("target");
	}
}

static void read_label(struct build *b, const struct ynode *at, struct action_plan *a)
{
	const char *label = action_text(a, "as");

	if (!label || !scenario_check_name(b, at, label, "a label", LABEL_MAX))
		return;
	if (text_list_has(&b->labels, label))
		diags_report(b->diags, CODE_NAME_TWICE, at,
			     "two actions are labelled 'as: %s'", label);
	a->label = xstrdup(label);
	text_list_add(&b->labels, label);
}

/* Later actions that name the label of an action with an error are not wrong themselves. */
static void keep_label_of_refused(struct build *b, const struct ynode *action)
{
	const struct ynode *label = ynode_get(action, "as");

	if (ynode_is_scalar(label) && !text_list_has(&b->labels, label->text))
		text_list_add(&b->labels, label->text);
}

static void check_at(struct build *b, const struct ynode *at, const struct phase_plan *ph,
		     const struct action_plan *a)
{
	if (at && ph->for_ns && !ph->settles && a->at_ns > ph->for_ns)
		diags_report(b->diags, CODE_TOO_LATE, at,
			     "'at: %.40s' is after the end of the phase, which lasts %s",
			     at->text, DURATION_TEXT(ph->for_ns));
}

/* An action within another one is executed in turn, so it has no time of its own (`at`). It may be executed
 * several times, so it has no label. */
static void refuse_inside(struct build *b, const struct keyed_item *it, const char *key,
			  const struct action_location *place)
{
	const struct ynode *at = ynode_key(it->value, key);

	if (at)
		diags_report(b->diags, CODE_NESTING, at,
			     "'%s' has no meaning inside '%s', whose actions take turns",
			     key, place->inside->type.name);
}

/* Does it draw from its actions by their weights? */
static bool is_storm(const struct action_row *row)
{
	return row && row->type.inner && strcmp(row->type.inner, "of") == 0;
}

static bool may_be_here(struct build *b, const struct ynode *key,
			const struct action_row *row, const struct action_location *place)
{
	const struct action_row *inside = place->inside;

	if (is_storm(inside) && row->ends_hosts) {
		diags_report(b->diags, CODE_NESTING, key,
			     "'%s' cannot be part of '%s': it takes whole hosts, however "
			     "few nodes 'at_once' allows",
			     row->type.name, inside->type.name);
		return false;
	}
	if (!inside || !(row->type.inner || (is_storm(inside) && row->type.is_chain)))
		return true;
	diags_report(b->diags, CODE_NESTING, key,
		     "'%s' cannot be part of '%s': it is made of actions itself",
		     row->type.name, inside->type.name);
	return false;
}

static void read_action(struct build *b, const struct ynode *n,
			const struct action_location *place, struct action_plan *a);

/* The actions that this one is made of. */
static void read_inner(
	struct build *b,
	const struct keyed_item *it, /* NOLINT(misc-no-recursion): two levels */
	const struct action_row *row, const struct action_location *outer,
	struct action_plan *a)
{
	struct action_location place = {.phase = outer->phase, .inside = row};
	const struct ynode *list = row->type.inner ? ynode_get(it->value, row->type.inner)
						   : NULL;

	if (!list || !ynode_is_list(list) ||
	    !read_count(b, list, MAX_ITEMS, "actions in a list"))
		return;
	yaml_foreach (e, list)
		read_action(b, e->value, &place, GROW(a->inner, a->n_inner));
	if (list->len == 0)
		diags_report(b->diags, CODE_EMPTY, list,
			     "'%s' is empty: nothing would happen", row->type.inner);
}

static void read_place(struct build *b, const struct keyed_item *it,
		       const struct action_location *place, struct action_plan *a)
{
	if (place->inside) {
		refuse_inside(b, it, "at", place);
		refuse_inside(b, it, "as", place);
		return;
	}
	a->at_ns = action_num(a, "at");
	check_at(b, ynode_get(it->value, "at"), place->phase, a);
	read_label(b, ynode_get(it->value, "as"), a);
}

/* Reads the action of `it` as far as possible. */
static void read_known(
	struct build *b,
	const struct keyed_item *it, /* NOLINT(misc-no-recursion): two levels */
	const struct action_row *row, const struct action_location *place,
	struct action_plan *a)
{
	bool ok;

	a->kind = xstrdup(row->type.name);
	ok = action_read_params(b, it, row, &a->params);
	read_inner(b, it, row, place, a);
	if (!ok)
		return;
	read_special(b, it, row, a);
	read_place(b, it, place, a);
	action_rename_target(&a->params);
	watch_names_of_action(b->plan, row, a);
	action_aim_at_service(b->plan, a);
}

/* `stop: controller` with `for: 2s` below it: shows how that is written. */
static bool refuse_beside(struct build *b, const struct ynode *n)
{
	const struct yentry *e = ynode_is_map(n) && n->len > 1 ? n->items : NULL;
	const struct action_row *row = e ? action_find(e->key->text) : NULL;
	struct strbuf rest = STRBUF_INIT;

	if (!row || !row->shorthand || ynode_is_map(e->value) || ynode_is_null(e->value))
		return false;
	flow_text(e->value, &rest);
	for (size_t i = 1; i < n->len; i++) {
		if (!field_find(row->type.fields, n->items[i].key->text)) {
			strbuf_release(&rest);
			return false;
		}
		strbuf_addf(&rest, ", %s: ", n->items[i].key->text);
		flow_text(n->items[i].value, &rest);
	}
	diags_report(b->diags, CODE_WRONG_SHAPE, n->items[1].key,
		     "'%s' belongs into the braces of '%s': write '%s: {%s: %s}'",
		     n->items[1].key->text, row->type.name, row->type.name,
		     row->shorthand, strbuf_text(&rest));
	strbuf_release(&rest);
	return true;
}

static void read_action(struct build *b,
			const struct ynode *n, /* NOLINT(misc-no-recursion): two levels */
			const struct action_location *place, struct action_plan *a)
{
	struct random_fault random_fault = {.weight = 1};
	const struct action_row *row = NULL;
	struct keyed_item it = {0};

	a->weight = 1;
	if (is_storm(place->inside))
		n = read_random_fault(b, n, &random_fault);
	if (n && !refuse_beside(b, n) &&
	    scenario_read_item(b, n, "an action", "stop: minority", &it))
		row = action_find_by_key(b, it.key);
	if (it.key)
		a->line = (int)it.key->pos.line;
	a->weight = random_fault.weight;
	if (row && may_be_here(b, it.key, row, place))
		read_known(b, &it, row, place, a);
	else
		a->kind = xstrdup("");
	keep_label_of_refused(b, it.value ? it.value : n);
	random_fault_release(&random_fault);
}

void read_actions(struct build *b, const struct ynode *list, struct phase_plan *ph)
{
	struct action_location place = {.phase = ph};

	if (!list || !ynode_is_list(list) ||
	    !read_count(b, list, MAX_ITEMS, "actions in a phase"))
		return;
	yaml_foreach (e, list)
		read_action(b, e->value, &place, GROW(ph->actions, ph->n_actions));
}
