/* short_cluster.c - the cluster in the timeline of the last screen: nodes that are down, controller, smallest ISR. */
#include "runner/report/text/text.h"

#include "base/mem.h"
#include "base/str.h"

/* What a row says in one column. Both empty: nothing. */
struct cluster_cell {
	struct strbuf text, brief;
	/* where not even `brief` has room; "": nothing */
	char least[24];
	size_t n_nodes;
};

/* In brief, "kafka2" is "k2"; a name without a number gives way to the id. */
static void cluster_cell_add_node(struct cluster_cell *c, const struct node *n)
{
	const char *number = n->name + strlen(n->name), *comma = c->text.len ? "," : "";

	while (number > n->name && strchr("0123456789", number[-1]))
		number--;
	c->n_nodes++;
	strbuf_addf(&c->text, "%s%s", comma, n->name);
	if (*number && (unsigned char)*n->name < 0x80)
		strbuf_addf(&c->brief, "%s%c%s", comma, *n->name, number);
	else
		strbuf_addf(&c->brief, "%s%d", comma, n->id);
}

static void cluster_fill_nodes(const struct char_timeline *s, struct cluster_cell *cells)
{
	const struct topology *t = &s->f->run->header.topology;

	for (size_t i = 0; i < t->len; i++) {
		struct timeline_row r = timeline_row_make(s->f, ROW_NODE, i);

		for (size_t k = 0; k < s->cells; k++) {
			const struct row_bar *b = char_timeline_bar(s, &r, k);

			if (b && (b->look == LOOK_STOPPED || b->look == LOOK_PAUSED ||
				  (topology_is_external(t) &&
				   (b->look == LOOK_HIT ||
				    (b->look == LOOK_SILENT &&
				     t->nodes[i].roles & ROLE_BROKER)))))
				cluster_cell_add_node(&cells[k], &t->nodes[i]);
		}
		timeline_row_release(&r);
	}
	for (size_t k = 0; k < s->cells; k++)
		(void)snprintf(cells[k].least, sizeof(cells[k].least), "×%zu",
			       cells[k].n_nodes);
}

static void cluster_fill_controller(const struct char_timeline *s,
				    struct cluster_cell *cells)
{
	struct timeline_row r = timeline_row_make(s->f, ROW_CONTROLLER, 0);

	for (size_t k = 0; k < s->cells; k++) {
		const struct row_bar *b = char_timeline_bar(s, &r, k);
		const struct node *n =
			b ? topology_by_id(&s->f->run->header.topology, b->value) : NULL;

		if (n) {
			cluster_cell_add_node(&cells[k], n);
			(void)snprintf(cells[k].least, sizeof(cells[k].least), "%d",
				       n->id);
		} else {
			strbuf_addstr(&cells[k].text,
				      b && b->look == LOOK_DOWN ? "none" : "?");
		}
	}
	timeline_row_release(&r);
}

/* Without a controller no ISR changes, so it still counts replicas that are dead. */
static void cluster_cell_set_isr(struct cluster_cell *c, int32_t isr,
				 const struct row_bar *controller)
{
	if (isr < 0) {
		strbuf_addch(&c->text, '?');
	} else if (controller && controller->look == LOOK_DOWN &&
		   controller->to_ns - controller->from_ns >= NS_PER_S) {
		strbuf_addf(&c->text, "%d (stale)", isr);
		strbuf_addf(&c->brief, "%d?", isr);
	} else {
		strbuf_addf(&c->text, "%d", isr);
	}
}

static void cluster_fill_isr(const struct char_timeline *s, struct cluster_cell *cells)
{
	size_t n = timeline_rows_count(s->f, ROW_ISR);
	struct timeline_row *rows = xcalloc(n + 1, sizeof(*rows));
	struct timeline_row controller = timeline_row_make(s->f, ROW_CONTROLLER, 0);

	for (size_t i = 0; i < n; i++)
		rows[i] = timeline_row_make(s->f, ROW_ISR, i);
	for (size_t k = 0; n && k < s->cells; k++) {
		int32_t least = INT32_MAX;

		for (size_t i = 0; i < n; i++) {
			const struct row_bar *b = char_timeline_bar(s, &rows[i], k);
			int32_t isr = b && b->look != LOOK_UNKNOWN ? b->value : -1;

			least = isr < least ? isr : least;
		}
		cluster_cell_set_isr(&cells[k], least,
				     char_timeline_bar(s, &controller, k));
	}
	timeline_row_release(&controller);
	for (size_t i = 0; i < n; i++)
		timeline_row_release(&rows[i]);
	free(rows);
}

/* "|kafka2-----", as wide as the state lasts. A single column has room for a count only. */
static void cluster_add_stretch(const struct cluster_cell *c, size_t width,
				struct strbuf *out)
{
	const char *text = layout_width(strbuf_text(&c->text)) < width
				   ? strbuf_text(&c->text)
			   : c->brief.len < width ? strbuf_text(&c->brief)
						  : "";

	if (!c->text.len || (width == 1 && c->text.len == 1)) {
		layout_pad(out, strbuf_text(&c->text), width);
		return;
	}
	/* A stale value without room for its number. */
	if (!*text && strchr(strbuf_text(&c->brief), '?')) {
		layout_pad(out, width > 1 ? "|?" : "?", width);
		return;
	}
	if (!*text && layout_width(c->least) < width)
		text = c->least;
	/* The sign of a count takes the place of the bar. */
	if (!*text && layout_width(c->least) == width && str_starts(c->least, "×")) {
		strbuf_addstr(out, c->least);
		return;
	}
	strbuf_addf(out, "|%s", text);
	for (size_t i = 1 + layout_width(text); i < width; i++)
		strbuf_addch(out, '-');
}

/* Releases the cells. A row with nothing in it is left out. */
static void cluster_add_row(const char *label, size_t label_width,
			    struct cluster_cell *cells, size_t n, struct strbuf *out)
{
	struct strbuf row = STRBUF_INIT;
	bool has_any = false;

	for (size_t from = 0, to = 0; from < n; from = to) {
		while (to < n && strcmp(strbuf_text(&cells[to].text),
					strbuf_text(&cells[from].text)) == 0)
			to++;
		cluster_add_stretch(&cells[from], to - from, &row);
		has_any |= cells[from].text.len > 0;
	}
	if (has_any) {
		layout_pad(out, label, label_width);
		strbuf_addf(out, "  %s", strbuf_text(&row));
		layout_end_line(out);
	}
	for (size_t i = 0; i < n; i++) {
		strbuf_release(&cells[i].text);
		strbuf_release(&cells[i].brief);
	}
	strbuf_release(&row);
}

void short_print_cluster(const struct char_timeline *s, size_t label_width,
			 size_t most_rows, struct strbuf *out)
{
	static const struct {
		const char *label;
		void (*fill)(const struct char_timeline *, struct cluster_cell *);
	} rows[] = {
		{"nodes down", cluster_fill_nodes},
		{"controller", cluster_fill_controller},
		{"in-sync replicas", cluster_fill_isr},
	};

	for (size_t i = 0; s->f->observed && i < ARRAY_LEN(rows) && i < most_rows; i++) {
		struct cluster_cell *cells = xcalloc(s->cells, sizeof(*cells));

		rows[i].fill(s, cells);
		cluster_add_row(rows[i].label, label_width, cells, s->cells, out);
		free(cells);
	}
}
