#include "runner/report/html/lane.h"

#include "base/mem.h"
#include "runner/report/render/phase_title.h"

struct bar *lane_add(const struct page *p, struct lane *l, int64_t from_ns, int64_t to_ns,
		     int rank, const char *class, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	struct bar *b;
	va_list ap;

	if (from_ns < p->f->begin_ns)
		from_ns = p->f->begin_ns;
	if (to_ns > p->f->end_ns)
		to_ns = p->f->end_ns;
	if (to_ns < from_ns)
		return NULL;
	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	b = GROW(l->bars, l->len);
	*b = (struct bar){from_ns, to_ns, rank, class, strbuf_detach(&text), NULL, NULL};
	return b;
}

const char *lane_class(enum bar_look look)
{
	static const char *const classes[LOOK_COUNT] = {
		[LOOK_IDLE] = "idle",         [LOOK_FINE] = "ok",
		[LOOK_NAMED] = "who",         [LOOK_DEGRADED] = "degraded",
		[LOOK_SILENT] = "silent",     [LOOK_HIT] = "hit",
		[LOOK_PAUSED] = "paused",     [LOOK_PARTLY] = "out",
		[LOOK_STOPPED] = "stopped",   [LOOK_DOWN] = "out all",
		[LOOK_LAST_KNOWN] = "frozen", [LOOK_HOST_SILENT] = "away",
		[LOOK_UNKNOWN] = "unknown",   [LOOK_RUNNING] = "running",
		[LOOK_ERRORS] = "errors",
	};

	return classes[look];
}

struct lane lane_of_row(const struct page *p, const struct timeline_row *r)
{
	struct lane l = {0};

	for (size_t i = 0; i < r->len; i++) {
		const struct row_bar *b = &r->bars[i];
		const char *text = page_message(p, &b->text);
		bool is_odd = r->kind == ROW_CONTROLLER && b->look == LOOK_NAMED && i % 2;
		char *title = r->kind == ROW_PHASES
				      ? phase_title_text(p->plan, (size_t)b->value - 1,
							 p->t->lang)
				      : NULL;

		if (title)
			(void)lane_add(p, &l, b->from_ns, b->to_ns, b->rank,
				       i % 2 ? "phase odd" : "phase", "%s", title);
		else
			(void)lane_add(p, &l, b->from_ns, b->to_ns, b->rank,
				       is_odd ? "who odd" : lane_class(b->look), "%s",
				       text);
		free(title);
	}
	return l;
}

/* The worst bar that touches the cell; of equals the first. NULL: none. */
static const struct bar *worst_in(const struct lane *l, size_t *next, int64_t from_ns,
				  int64_t to_ns)
{
	const struct bar *worst = NULL;

	while (*next < l->len && l->bars[*next].to_ns <= from_ns)
		(*next)++;
	for (size_t i = *next; i < l->len && l->bars[i].from_ns < to_ns; i++)
		if (l->bars[i].to_ns > from_ns &&
		    (!worst || l->bars[i].rank > worst->rank))
			worst = &l->bars[i];
	return worst;
}

static void lane_clear(struct lane *l)
{
	for (size_t i = 0; i < l->len; i++) {
		free(l->bars[i].text);
		free(l->bars[i].anchor);
	}
	free(l->bars);
	*l = (struct lane){0};
}

/* By time; of those that begin together the worst last, which is drawn over the others. */
static int in_order(const void *a, const void *b)
{
	const struct bar *x = a, *y = b;

	if (x->from_ns != y->from_ns)
		return x->from_ns < y->from_ns ? -1 : 1;
	return x->rank - y->rank;
}

/* As many cells as there may be bars; what is worst in each stays. */
static void lane_fit(const struct page *p, struct lane *l)
{
	int64_t cell = (p->f->end_ns - p->f->begin_ns) / LANE_BARS + 1;
	struct lane fit = {0};
	size_t next = 0;

	for (int64_t at = p->f->begin_ns; at < p->f->end_ns; at += cell) {
		const struct bar *b = worst_in(l, &next, at, at + cell);
		struct bar *last = fit.len ? &fit.bars[fit.len - 1] : NULL;

		if (!b)
			continue;
		if (last && last->to_ns == at && strcmp(last->text, b->text) == 0) {
			last->to_ns = at + cell;
			continue;
		}
		last = lane_add(p, &fit, at, at + cell, b->rank, b->class, "%s", b->text);
		last->anchor = xstrdup_or_null(b->anchor);
	}
	lane_clear(l);
	*l = fit;
}

void lane_begin(const struct page *p, const char *kind, const char *name, const char *sub)
{
	html_write(p, "<div class=\"lane %s\"><div class=\"name\"><span>%s</span>", kind,
		   name);
	if (sub)
		element(p, "small", NULL, sub);
	html_write(p, "</div><div class=\"track\">");
}

void lane_end(const struct page *p)
{
	html_write(p, "</div><div class=\"value\"></div></div>\n");
}

static void bar_write(const struct page *p, const struct bar *b)
{
	const char *tag = b->anchor ? "a" : "span";

	html_write(p, "<%s class=\"bar %s\" style=\"--a:%.3f;--b:%.3f\"", tag, b->class,
		   page_seconds(p, b->from_ns), page_seconds(p, b->to_ns));
	if (b->anchor)
		html_write(p, " href=\"#%s\"", b->anchor);
	html_write(p, " title=\"%s: %s .. %s\">", b->text, WHEN(p, b->from_ns),
		   WHEN(p, b->to_ns));
	if (b->styled) {
		html_write(p, "<span>");
		styled_to_html(b->styled, p->out);
		html_write(p, "</span></%s>", tag);
	} else {
		html_write(p, "%s</%s>", b->text, tag);
	}
}

void lane_write(const struct page *p, struct lane *l, const char *kind, const char *name,
		const char *sub)
{
	if (l->len)
		qsort(l->bars, l->len, sizeof(*l->bars), in_order);
	if (l->len > LANE_BARS)
		lane_fit(p, l);
	lane_begin(p, kind, name, sub);
	for (size_t i = 0; i < l->len; i++)
		bar_write(p, &l->bars[i]);
	lane_end(p);
	lane_clear(l);
}

void group_begin(struct lane_group *g, const struct page *p)
{
	*g = (struct lane_group){.page = *p};
	g->page.out = &g->lanes;
}

static int64_t cell_ns(const struct lane_group *g)
{
	return (g->page.f->end_ns - g->page.f->begin_ns) / LANE_BARS + 1;
}

static void group_cell_count_bar(struct group_cell *c, size_t member, const struct bar *b)
{
	c->members += c->last != member;
	c->last = member;
	if (c->text && b->rank <= c->rank)
		return;
	free(c->text);
	c->text = xstrdup(b->text);
	c->class = b->class;
	c->rank = b->rank;
}

static void add_bar(struct lane_group *g, const struct bar *b)
{
	int64_t begin = g->page.f->begin_ns, cell = cell_ns(g);
	int64_t first = (b->from_ns - begin) / cell, last = (b->to_ns - begin) / cell;

	/* What ends where a cell begins is not in it, unless it is a moment. */
	if (last > first && (b->to_ns - begin) % cell == 0)
		last--;
	for (int64_t i = first; i <= last && i < LANE_BARS; i++)
		group_cell_count_bar(&g->cells[i], g->members, b);
}

const struct page *group_page(const struct lane_group *g, const struct page *p)
{
	return g ? &g->page : p;
}

void group_lane(struct lane_group *g, const struct page *p, struct lane *l,
		const char *kind, const char *name, const char *sub)
{
	if (g)
		g->members++;
	for (size_t i = 0; g && i < l->len; i++)
		if (strcmp(l->bars[i].class, "ok") != 0 &&
		    strcmp(l->bars[i].class, "idle") != 0)
			add_bar(g, &l->bars[i]);
	lane_write(group_page(g, p), l, kind, name, sub);
}

static bool group_cells_are_equal(const struct group_cell *a, const struct group_cell *b)
{
	return a->members == b->members && a->class == b->class &&
	       strcmp(a->text, b->text) == 0;
}

/* The cells as bars; equal neighbours are one bar. */
static void add_cells(const struct lane_group *g, const struct page *p, struct lane *l)
{
	int64_t begin = p->f->begin_ns, cell = cell_ns(g);

	for (int64_t i = 0, end; i < LANE_BARS; i = end) {
		const struct group_cell *c = &g->cells[i];

		end = i + 1;
		if (!c->members)
			continue;
		while (end < LANE_BARS && g->cells[end].members &&
		       group_cells_are_equal(c, &g->cells[end]))
			end++;
		(void)lane_add(p, l, begin + i * cell, begin + end * cell, 1, c->class,
			       "%zu / %zu: %s", c->members, g->members, c->text);
	}
}

void group_end(struct lane_group *g, const struct page *p, const char *kind,
	       const char *sub, const char *fine, const char *fmt, ...)
{
	struct strbuf name = STRBUF_INIT;
	struct lane l = {0};
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&name, fmt, ap);
	va_end(ap);
	(void)lane_add(p, &l, p->f->begin_ns, p->f->end_ns, 0, "ok", "%zu / %zu %s",
		       g->members, g->members, fine);
	add_cells(g, p, &l);
	html_write(p, "<details class=\"group of-%s\"><summary>", kind);
	lane_write(p, &l, kind, strbuf_text(&name), sub);
	html_write(p, "</summary><div class=\"members\">\n");
	strbuf_addstr(p->out, strbuf_text(&g->lanes));
	html_write(p, "</div></details>\n");
	for (size_t i = 0; i < LANE_BARS; i++)
		free(g->cells[i].text);
	strbuf_release(&g->lanes);
	strbuf_release(&name);
}
