/* timeline.c - the timeline of the text report. */
#include "report/text/text.h"

#include "base/mem.h"
#include "report/char_timeline.h"

enum {
	LABEL_MAX = 30,
	ROWS_APART = 12, /* of a kind: if there are more, identical ones share a row */
	MORE_WIDTH = 5   /* " +999" */
};

struct timeline_row {
	const char *what;
	char *label;
	struct strbuf cells;
	size_t more;   /* that look the same */
	bool is_shown; /* by an earlier one */
};

struct timeline_rows {
	struct timeline_row *row;
	size_t len;
};

static struct strbuf *timeline_row(struct timeline_rows *r, const char *what,
				   const char *name)
{
	struct timeline_row *row = GROW(r->row, r->len);

	row->what = what;
	row->label = xasprintf("%s%s%s", what, name ? " " : "", name ? name : "");
	return &row->cells;
}

/* Fills the rows, or only their labels when the strip has no cells yet. */
static struct timeline_rows timeline_rows(const struct text *t,
					  const struct char_timeline *s)
{
	struct timeline_rows r = {0};

	char_timeline_axis(s, 0, timeline_row(&r, "seconds", NULL));
	char_timeline_phases(s, 0, timeline_row(&r, "phase start", NULL));
	for (size_t i = 0; i < t->plan->n_workloads; i++) {
		if (t->f->workloads[i].perf)
			continue; /* nothing was due at a time */
		char_timeline_workload(
			s, i,
			timeline_row(&r, operation_name(t->f->workloads[i].operation),
				     t->plan->workloads[i].name));
	}
	char_timeline_controller(s, 0, timeline_row(&r, "active controller", NULL));
	for (size_t i = 0; i < t->plan->n_topics; i++)
		char_timeline_isr(
			s, i, timeline_row(&r, "minimum ISR", t->plan->topics[i].name));
	char_timeline_nodes_up(s, 0, timeline_row(&r, "nodes running", NULL));
	return r;
}

/* The width of the widest label, within reason; releases the rows. */
static size_t release_rows(struct timeline_rows *r)
{
	size_t widest = 0;

	for (size_t i = 0; i < r->len; i++) {
		size_t w = layout_width(r->row[i].label);

		widest = w > widest ? w : widest;
		free(r->row[i].label);
		strbuf_release(&r->row[i].cells);
	}
	free(r->row);
	return widest < LABEL_MAX ? widest : LABEL_MAX;
}

static size_t text_timeline_count_rows(const struct timeline_rows *r, const char *what)
{
	size_t n = 0;

	for (size_t i = 0; i < r->len; i++)
		n += strcmp(r->row[i].what, what) == 0;
	return n;
}

static bool is_crowded(const struct timeline_rows *r)
{
	for (size_t i = 0; i < r->len; i++)
		if (text_timeline_count_rows(r, r->row[i].what) > ROWS_APART)
			return true;
	return false;
}

/* Of a kind with many rows, those that look the same share one. */
static void text_timeline_merge_rows(struct timeline_rows *r)
{
	for (size_t i = 0; i < r->len; i++) {
		struct timeline_row *first = &r->row[i];

		if (first->is_shown ||
		    text_timeline_count_rows(r, first->what) <= ROWS_APART)
			continue;
		for (struct timeline_row *row = first + 1; row < r->row + r->len; row++)
			if (!row->is_shown && strcmp(row->what, first->what) == 0 &&
			    strcmp(strbuf_text(&row->cells),
				   strbuf_text(&first->cells)) == 0) {
				row->is_shown = true;
				first->more++;
			}
	}
}

void text_timeline(const struct text *t)
{
	struct char_timeline s = {.f = t->f};
	struct timeline_rows r = timeline_rows(t, &s);
	bool crowded = is_crowded(&r);
	size_t width = release_rows(&r) + (crowded ? MORE_WIDTH : 0);
	char explained[160];

	s = char_timeline_fit(t->f, t->width - INDENT - width - 2);
	if (s.cells == 0)
		return;
	(void)snprintf(explained, sizeof(explained),
		       "one column is %g s;  " CHAR_TIMELINE_LEGEND "%s",
		       ns_to_s(s.cell_ns),
		       crowded ? ";  +N: N more with the same line" : "");
	text_heading(t, "timeline", explained);
	r = timeline_rows(t, &s);
	text_timeline_merge_rows(&r);
	for (size_t i = 0; i < r.len; i++) {
		char more[24] = "";

		if (r.row[i].is_shown)
			continue;
		if (r.row[i].more)
			(void)snprintf(more, sizeof(more), " +%zu", r.row[i].more);
		strbuf_addstr(t->out, "  ");
		layout_pad(t->out, r.row[i].label, width - strlen(more));
		strbuf_addf(t->out, "%s  %s", more, strbuf_text(&r.row[i].cells));
		layout_end_line(t->out);
	}
	(void)release_rows(&r);
}
