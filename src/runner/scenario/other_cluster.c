/* other_cluster.c - a scenario that runs on another cluster than the one it names: checks what may not fit,
 * and gives advice. */
#include "base/file.h"
#include "base/mem.h"
#include "runner/scenario/build.h"
#include "runner/selector/selector.h"

enum { NODES_SHOWN = 12 };

/* ---- roles ---- */

static bool has_combined(const struct topology *t)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].roles == (ROLE_BROKER | ROLE_CONTROLLER))
			return true;
	return false;
}

/* Does it pick nodes by their role? */
static bool is_by_role(
	const struct selector_term *t) /* NOLINT(misc-no-recursion): as written */
{
	if (!t)
		return false;
	return t->kind == SELECT_BROKERS || t->kind == SELECT_CONTROLLERS ||
	       t->kind == SELECT_VOTERS || is_by_role(t->of);
}

static void roles_check_text(const struct ynode *n, struct diags *d)
{
	struct selector selector = {0};
	struct selector_place place = {0};
	struct err ignored = {0}; /* was told */
	bool is = false;

	if (selector_parse(n->text, &selector, &place, &ignored) == 0)
		for (size_t i = 0; i < selector.len; i++)
			is = is || is_by_role(&selector.terms[i]);
	selector_release(&selector);
	if (is)
		diags_report(
			d, CODE_ROLES_TOGETHER, n,
			"'%.60s' is meant for controllers apart from the brokers, and "
			"here nodes are both: take a Compose file such as "
			"'dedicated-1c3b' or 'dedicated-3c3b'",
			n->text);
}

static void roles_check_value(const struct field *row, const struct ynode *value,
			      struct diags *d)
{
	if (ynode_is_scalar(value) && !field_has_keyword(row, value->text))
		roles_check_text(value, d);
	yaml_foreach (e, value)
		if (ynode_is_scalar(e->value))
			roles_check_text(e->value, d);
}

static void roles_check_actions(
	const struct ynode *list, /* NOLINT(misc-no-recursion): two levels */
	struct diags *d)
{
	yaml_foreach (item, list) {
		const struct yentry *e = action_entry(item->value);
		const struct action_row *row = e ? action_find(e->key->text) : NULL;

		for (const struct field *f = row ? row->type.fields : NULL; f && f->name;
		     f++)
			if (f->type == FIELD_SELECTOR && ynode_is_map(e->value))
				roles_check_value(f, ynode_get(e->value, f->name), d);
			else if (f->type == FIELD_SELECTOR && row->shorthand &&
				 strcmp(row->shorthand, f->name) == 0)
				roles_check_value(f, e->value, d);
		if (row && row->type.inner)
			roles_check_actions(ynode_get(e->value, row->type.inner), d);
	}
}

/* ---- what it is ---- */

static void topology_append_nodes(const struct topology *t, unsigned role,
				  const char *what, struct strbuf *out)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += (t->nodes[i].roles & role) != 0;
	strbuf_addf(out, "%zu %s%s (", n, what, n == 1 ? "" : "s");
	n = 0;
	for (size_t i = 0; i < t->len && n < NODES_SHOWN; i++)
		if (t->nodes[i].roles & role)
			strbuf_addf(out, "%s%s", n++ ? ", " : "", t->nodes[i].name);
	strbuf_addstr(out, n == NODES_SHOWN ? ", ...)" : ")");
}

void scenario_check_other(const struct scenario *s, const struct topology *own,
			  const struct topology *t, struct diags *d)
{
	struct strbuf text = STRBUF_INIT;

	if (own && !has_combined(own) && has_combined(t))
		yaml_foreach (phase, ynode_get(s->doc.root, "phases"))
			roles_check_actions(ynode_get(phase->value, "do"), d);
	if (diags_count_errors(d) == 0)
		return;
	topology_append_nodes(t, ROLE_BROKER, "broker", &text);
	strbuf_addstr(&text, " and ");
	topology_append_nodes(t, ROLE_CONTROLLER, "controller", &text);
	diags_note(
		d, NULL,
		"'%s' has %s; to run the scenario there, change these places in a copy "
		"of '%s'",
		s->plan.compose, strbuf_text(&text), s->plan.file);
	strbuf_release(&text);
}
