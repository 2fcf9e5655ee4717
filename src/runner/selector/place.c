/* place.c - selectors by location: hosts, and racks of hosts or by broker.rack. */
#include "runner/selector/select_nodes.h"

#include "base/lists.h"
#include "base/mem.h"
#include "base/str.h"

bool selector_kind_is_place(enum selector_kind kind)
{
	return kind == SELECT_HOST || kind == SELECT_RACK || kind == SELECT_HOSTS ||
	       kind == SELECT_RACKS;
}

static bool selector_is_by_rack(const struct selector_term *t)
{
	return t->kind == SELECT_RACK || t->kind == SELECT_RACKS;
}

/* The name of the node's host or rack; "": it has none. */
static const char *node_place_name(const struct selector_term *t,
				   const struct topology *topo, const struct node *n)
{
	const struct host *h = topology_host(topo, n);

	if (!h)
		return selector_is_by_rack(t) && n->rack ? n->rack : "";
	return selector_is_by_rack(t) ? h->rack : h->name;
}

static void selector_append_by_place(const struct selector_term *t,
				     const struct topology *topo, const char *place,
				     struct ids *out)
{
	for (size_t i = 0; i < topo->len; i++)
		if (strcmp(node_place_name(t, topo, &topo->nodes[i]), place) == 0)
			ids_add_once(out, topo->nodes[i].id);
}

static int place_around(const struct selector_term *t, const struct topology *topo,
			const struct ids *from, struct ids *out, struct err *e)
{
	for (size_t i = 0; i < from->len; i++) {
		const struct node *n = topology_any_by_id(topo, from->id[i]);

		if (!n)
			continue;
		if (!*node_place_name(t, topo, n))
			return err_set(e, CODE_PICKED_NOBODY,
				       "%s is in no rack: set its broker.rack",
				       node_title(n).text);
		selector_append_by_place(t, topo, node_place_name(t, topo, n), out);
	}
	return 0;
}

/* ---- before the run ---- */

static int no_such_place(const struct selector_term *t, const struct hosts *h,
			 struct err *e)
{
	const char **names = xcalloc(h->len, sizeof(*names));
	const char *near;

	for (size_t i = 0; i < h->len; i++)
		names[i] = selector_is_by_rack(t) ? h->at[i].rack : h->at[i].name;
	/* names of one letter are all similar */
	near = strlen(t->name) > 1 ? str_nearest(t->name, names, h->len, sizeof(*names))
				   : NULL;
	err_set(e, CODE_NODE_UNKNOWN, "no %s is called '%s'%s%s%s",
		selector_title(t->kind), t->name, near ? " (did you mean '" : "",
		near ? near : "", near ? "'?)" : "");
	free(names);
	return -1;
}

/* On one machine, the racks are those of the nodes' settings. */
static int place_check_broker_rack(const struct selector_term *t,
				   const struct topology *topo, struct err *e)
{
	struct text_list racks = {0};
	struct strbuf names = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; i < topo->len; i++)
		if (*node_place_name(t, topo, &topo->nodes[i]) &&
		    !text_list_has(&racks, topo->nodes[i].rack))
			text_list_add(&racks, topo->nodes[i].rack);
	for (size_t i = 0; i < racks.len; i++)
		strbuf_addf(&names, "%s%s", i ? ", " : "", racks.items[i]);
	if (racks.len == 0)
		rc = err_set(
			e, CODE_SELECTOR_NOBODY,
			"'%s' requires racks: set broker.rack of the nodes (KAFKA_BROKER_RACK), or use several hosts",
			selector_title(t->kind));
	else if (t->name && !text_list_has(&racks, t->name))
		rc = err_set(e, CODE_NODE_UNKNOWN,
			     "no rack is called '%s'; broker.rack of the nodes is %s",
			     t->name, strbuf_text(&names));
	text_list_release(&racks);
	strbuf_release(&names);
	return rc;
}

int place_check(const struct selector_term *t, const struct topology *topo, struct err *e)
{
	const struct hosts *h = &topo->hosts;
	struct ids there = {0};
	bool is_empty;

	if (h->len == 0 && selector_is_by_rack(t))
		return place_check_broker_rack(t, topo, e);
	if (h->len == 0)
		return err_set(
			e, CODE_SELECTOR_NOBODY,
			"'%s' requires a cluster on several hosts: name them under 'cluster: hosts', or with --hosts",
			selector_title(t->kind));
	if (!t->name)
		return 0;
	if (selector_is_by_rack(t) ? !hosts_have_rack(h, t->name)
				   : hosts_index(h, t->name) == h->len)
		return no_such_place(t, h, e);
	selector_append_by_place(t, topo, t->name, &there);
	is_empty = there.len == 0;
	ids_release(&there);
	return is_empty ? err_set(e, CODE_SELECTOR_NOBODY, "no node is %s %s '%s'",
				  selector_is_by_rack(t) ? "in" : "on",
				  selector_title(t->kind), t->name)
			: 0;
}

/* ---- in the run ---- */

int select_by_place(const struct selector_world *w, const struct selector_term *t,
		    struct selection *out, struct err *e)
{
	if (place_check(t, w->topology, e) < 0)
		return -1;
	selector_append_by_place(t, w->topology, t->name, &out->ids);
	strbuf_addf(&out->note, ", %s %s %s", selector_is_by_rack(t) ? "in" : "on",
		    selector_title(t->kind), t->name);
	return 0;
}

/* Appends the hosts or racks of the nodes, each once: "a, b". */
static void add_places(const struct selector_term *t, const struct topology *topo,
		       const struct ids *nodes, struct strbuf *out)
{
	const char *last = NULL;

	for (size_t i = 0; i < nodes->len; i++) { /* sorted by place */
		const char *name = node_place_name(
			t, topo, topology_any_by_id(topo, nodes->id[i]));

		if (!last || strcmp(last, name) != 0)
			strbuf_addf(out, "%s%s", last ? ", " : "", name);
		last = name;
	}
}

int select_by_places(const struct selector_world *w, const struct selector_term *t,
		     struct selection *out, struct err *e)
{
	struct selection from = {0};
	int rc = place_check(t, w->topology, e);

	if (rc == 0)
		rc = select_term(w, t->of, &from, e);
	if (rc == 0)
		rc = place_around(t, w->topology, &from.ids, &out->ids, e);
	if (rc == 0) {
		strbuf_addf(&out->note, ", %s ", selector_is_by_rack(t) ? "in" : "on");
		add_places(t, w->topology, &out->ids, &out->note);
		strbuf_addstr(&out->note, ", of ");
		select_describe(w, t->of, &from, &out->note);
	}
	selection_release(&from);
	return rc;
}
