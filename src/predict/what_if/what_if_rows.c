/* what_if_rows.c - the table of a what-if analysis: a row for each node, rack and pair. */
#include "base/layout.h"
#include "base/mem.h"
#include "predict/what_if/what_if_text.h"

#include <string.h>

enum {
	NAMES_SHOWN = 3,      /* topics in a row */
	NODE_ROWS_SHOWN = 12, /* of more, those with the same result share a row */
};

static char *number_or_dash(char *buf, size_t cap, size_t n)
{
	(void)snprintf(buf, cap, n ? "%zu" : "-", n);
	return buf;
}
#define NUMBER_OR_DASH(n) number_or_dash((char[24]){0}, 24, (n))

/* Those that are offline first; each once. */
static void affected_topics_text(const struct description *d, const struct affected *a,
				 struct strbuf *out)
{
	bool *is_offline = xcalloc(d->n_topics + 1, sizeof(*is_offline));
	struct ids all;

	ids_copy(&all, &a->offline_topics);
	for (size_t i = 0; i < a->offline_topics.len; i++)
		is_offline[a->offline_topics.id[i]] = true;
	for (size_t i = 0; i < a->refuse_topics.len; i++)
		if (!is_offline[a->refuse_topics.id[i]])
			ids_add(&all, a->refuse_topics.id[i]);
	what_if_topics_text(d, &all, NAMES_SHOWN, out);
	ids_release(&all);
	free(is_offline);
}

static const char *quorum_cell(const struct node_loss *l)
{
	return !l->has_quorum ? "lost" : l->quorum_is_certain ? "stays" : "?";
}

static const char *const stop_cells[] = {
	[SAFETY_UNKNOWN] = "unknown", [SAFETY_SAFE] = "ok", [SAFETY_UNSAFE] = "outage"};

static const char *stop_cell(const struct node_loss *l)
{
	enum unclean_risk risk = affected_risk(&l->stop);

	return risk > UNCLEAN_UNKNOWN ? unclean_risk_words(risk) : stop_cells[l->safety];
}

/* Of the columns that vary. */
struct loss_widths {
	size_t name, stop;
};

static void loss_row(const struct what_if *w, const struct node_loss *l,
		     struct loss_widths width, struct strbuf *out)
{
	struct strbuf waits = STRBUF_INIT;
	char *name = xasprintf("%s%s", l->name,
			       l->has_controller && l->nodes.len == 1 ? "*" : "");

	if (l->waits.most_ns)
		rule_delay_text(l->waits, &waits);
	else
		strbuf_addstr(&waits, "-");
	strbuf_addf(out, "%-*s %-10s  %7s %7s  %-7s  %-*s", (int)width.name, name,
		    strbuf_text(&waits), NUMBER_OR_DASH(l->crash.refuse),
		    NUMBER_OR_DASH(affected_leaderless(&l->crash)), quorum_cell(l),
		    (int)width.stop, stop_cell(l));
	affected_topics_text(w->in.now, &l->crash, out);
	layout_end_line(out);
	strbuf_release(&waits);
	free(name);
}

static void losses_widen(const struct node_loss *l, size_t n, struct loss_widths *width)
{
	for (size_t i = 0; i < n; i++) {
		if (strlen(l[i].name) + 1 > width->name)
			width->name = strlen(l[i].name) + 1;
		if (strlen(stop_cell(&l[i])) + 1 > width->stop)
			width->stop = strlen(stop_cell(&l[i])) + 1;
	}
}

/* The topics of one node are in the order of the description. */
static bool topics_are_same(const struct ids *a, const struct ids *b)
{
	return a->len == b->len &&
	       (!a->len || memcmp(a->id, b->id, a->len * sizeof(*a->id)) == 0);
}

/* Would their rows be the same, but for the name? */
static bool losses_are_alike(const struct node_loss *a, const struct node_loss *b)
{
	return a->has_controller == b->has_controller && a->has_quorum == b->has_quorum &&
	       a->waits.most_ns == b->waits.most_ns &&
	       a->crash.refuse == b->crash.refuse &&
	       affected_leaderless(&a->crash) == affected_leaderless(&b->crash) &&
	       topics_are_same(&a->crash.refuse_topics, &b->crash.refuse_topics) &&
	       topics_are_same(&a->crash.offline_topics, &b->crash.offline_topics) &&
	       a->quorum_is_certain == b->quorum_is_certain &&
	       strcmp(stop_cell(a), stop_cell(b)) == 0;
}

/* "each of 28 nodes", in the place of the first of them. */
static void node_losses_text(const struct what_if *w, struct loss_widths width,
			     struct strbuf *out)
{
	bool *is_told = xcalloc(w->n_nodes + 1, sizeof(*is_told));

	for (size_t i = 0; i < w->n_nodes; i++) {
		struct node_loss row = w->nodes[i];
		size_t alike = 0;

		for (size_t k = i; k < w->n_nodes && w->n_nodes > NODE_ROWS_SHOWN; k++)
			if (!is_told[k] && losses_are_alike(&w->nodes[i], &w->nodes[k])) {
				alike++;
				is_told[k] = k > i;
			}
		if (is_told[i])
			continue;
		if (alike > 1)
			row.name = xasprintf("each of %zu nodes", alike);
		loss_row(w, &row, width, out);
		if (alike > 1)
			free(row.name);
	}
	free(is_told);
}

void what_if_rows_text(const struct what_if *w, struct strbuf *out)
{
	size_t n_pairs = w->n_all_pairs <= PAIRS_SHOWN ? w->n_pairs : 0;
	struct loss_widths width = {w->n_nodes > NODE_ROWS_SHOWN ? 18 : 10, 8};

	losses_widen(w->nodes, w->n_nodes, &width);
	losses_widen(w->racks, w->n_racks, &width);
	losses_widen(w->pairs, n_pairs, &width);
	strbuf_addf(out, "\n%-*s %-10s  %-15s  %-7s  %s\n", (int)width.name, "if it",
		    "acks=all", "then partitions", "quorum", "graceful");
	strbuf_addf(out, "%-*s %-10s  %7s %7s  %-7s  %-*s%s\n", (int)width.name,
		    "crashes", "waits", "refuse", "offline", "", (int)width.stop, "stop",
		    "topics");
	node_losses_text(w, width, out);
	for (size_t i = 0; i < w->n_racks; i++)
		loss_row(w, &w->racks[i], width, out);
	for (size_t i = 0; i < n_pairs; i++)
		loss_row(w, &w->pairs[i], width, out);
	if (w->in.now->leader >= 0)
		strbuf_addstr(out, "* active controller\n");
}
