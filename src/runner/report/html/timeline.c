/* timeline.c - the timeline: phases, actions, nodes, controller, ISR, workloads. */
#include "runner/report/html/inspector.h"
#include "runner/report/html/lane.h"
#include "runner/report/html/proofs.h"

#include "base/mem.h"
#include "model/messages/labels.h"

#include <math.h>

enum { TICKS = 10, ACTIONS_SHOWN = 300, ACTION_LANES = 5 };

/* ---- what lies under all lanes ---- */

/* A round number of seconds between ticks. */
static double tick_step(double span)
{
	double least = span / (double)TICKS, ten = pow(10, floor(log10(least)));

	for (int i = 0; i < 3; i++) {
		double step = ten * (double[]){1, 2, 5}[i];

		if (step >= least)
			return step;
	}
	return ten * 10;
}

static void timeline_write_axis(const struct page *p, double span)
{
	double step = tick_step(span);

	lane_begin(p, "axis", W(p, TIME), NULL);
	/* The last 4 % have no room for a label. */
	for (int i = 0; step * i <= span * 0.96; i++)
		html_write(p, "<span class=\"tick\" style=\"--a:%.3f\">%s</span>",
			   step * i, FIGURE(p, "%g s", step * i));
	lane_end(p);
}

/* Bands of phases and a line per action, through all lanes. */
static void timeline_write_background(const struct page *p)
{
	html_write(p, "<div class=\"under\" aria-hidden=\"true\">");
	for (size_t i = 0; i < p->plan->n_phases; i++)
		if (p->f->phases[i].begun)
			html_write(p,
				   "<i class=\"band%s\" style=\"--a:%.3f;--b:%.3f\"></i>",
				   i % 2 ? " odd" : "",
				   page_seconds(p, p->f->phases[i].begin_ns),
				   page_seconds(p, p->f->phases[i].end_ns));
	for (size_t i = 0; i < p->f->n_actions && i < ACTIONS_SHOWN; i++)
		if (timeline_shows_action(p->f, i))
			html_write(p, "<i class=\"act\" style=\"--a:%.3f\"></i>",
				   page_seconds(p, p->f->actions[i].requested_ns));
	html_write(p, "</div>\n");
}

/* ---- lanes ---- */

static const char *const row_classes[] = {[ROW_PHASES] = "phases",
					  [ROW_NODE] = "node",
					  [ROW_CONTROLLER] = "controller",
					  [ROW_MONITORING] = "observer",
					  [ROW_ISR] = "isr",
					  [ROW_YOURS] = "served",
					  [ROW_DAMAGED] = "untimed"};

/* Into the group, unless that is NULL. A row without bars is left out, unless it has a name. */
static void timeline_write_row(const struct page *p, struct lane_group *g,
			       enum row_kind kind, size_t index)
{
	struct timeline_row r = timeline_row_make(p->f, kind, index);
	struct lane l = lane_of_row(p, &r);
	const char *what = page_message(p, &r.what);

	if (r.name || r.len)
		group_lane(g, p, &l, row_classes[kind], r.name ? r.name : what,
			   r.name ? what : NULL);
	timeline_row_release(&r);
}

/* Where the text of its last flag ends, on a usual screen and without zoom. */
static int64_t flags_end_ns(const struct page *p, const struct lane *l)
{
	enum { LETTERS_ACROSS = 115 };
	const struct bar *b = l->len ? &l->bars[l->len - 1] : NULL;
	int64_t letter_ns = (p->f->end_ns - p->f->begin_ns) / LETTERS_ACROSS;

	return b ? b->from_ns + (int64_t)layout_width(b->text) * letter_ns : INT64_MIN;
}

/* Into the first lane in which it covers no text; else where it covers least. A flag lasts until the next. */
static void flags_add(const struct page *p, struct lane lanes[ACTION_LANES],
		      const struct row_bar *b)
{
	struct message label = MESSAGE_FILL("▼ {0}", b->text);
	struct lane *l = lanes;
	struct bar *flag;

	for (size_t i = 1; i < ACTION_LANES && flags_end_ns(p, l) > b->from_ns; i++)
		if (flags_end_ns(p, &lanes[i]) < flags_end_ns(p, l))
			l = &lanes[i];
	if (l->len && l->bars[l->len - 1].from_ns <= b->from_ns)
		l->bars[l->len - 1].to_ns = b->from_ns;
	flag = lane_add(p, l, b->from_ns, p->f->end_ns, b->rank,
			b->look == LOOK_DOWN ? "flag failed" : "flag", "%s",
			page_message(p, &label));
	if (flag)
		flag->styled = label.styled[p->t->lang];
}

static void timeline_write_actions(const struct page *p)
{
	struct timeline_row r = timeline_row_make(p->f, ROW_ACTIONS, 0);
	struct lane lanes[ACTION_LANES] = {0};
	char *left_out = r.len > ACTIONS_SHOWN
				 ? xasprintf("+ %zu %s", r.len - ACTIONS_SHOWN,
					     W(p, MORE_LEFT_OUT))
				 : NULL;

	for (size_t i = 0; i < r.len && i < ACTIONS_SHOWN; i++)
		flags_add(p, lanes, &r.bars[i]);
	for (size_t i = 0; i < ACTION_LANES && lanes[i].len; i++)
		lane_write(p, &lanes[i], "actions", i ? "" : page_message(p, &r.what),
			   i ? NULL : left_out);
	free(left_out);
	timeline_row_release(&r);
}

/* How nodes are grouped, if there are many. */
static const char *node_group(const struct page *p, size_t i)
{
	const struct topology *t = &p->f->run->header.topology;
	const struct host *host = topology_host(t, &t->nodes[i]);

	return host ? host->rack : label_in(node_roles_text(&t->nodes[i]), p->t->lang);
}

/* Of each group, at its first node. */
static void timeline_write_node_group(const struct page *p, size_t first)
{
	const struct topology *t = &p->f->run->header.topology;
	const char *what = node_group(p, first);
	struct lane_group g;

	for (size_t i = 0; i < first; i++)
		if (strcmp(node_group(p, i), what) == 0)
			return;
	group_begin(&g, p);
	for (size_t i = first; i < t->len; i++)
		if (strcmp(node_group(p, i), what) == 0)
			timeline_write_row(p, &g, ROW_NODE, i);
	group_end(&g, p, "node", what, page_phrase(p, MSG_STATE_UP), "%s (%zu)",
		  W(p, NODES), g.members);
}

static void timeline_write_nodes(const struct page *p)
{
	const struct topology *t = &p->f->run->header.topology;

	for (size_t i = 0; i < t->len; i++)
		if (t->len > LANES_APART)
			timeline_write_node_group(p, i);
		else
			timeline_write_row(p, NULL, ROW_NODE, i);
}

/* With many rows, they fold under `name`; `fine` is the state of those without trouble. */
static void timeline_write_rows(const struct page *p, enum row_kind kind,
				const char *name, const char *sub, const char *fine)
{
	size_t n = timeline_rows_count(p->f, kind);
	struct lane_group g;

	group_begin(&g, p);
	for (size_t i = 0; i < n; i++)
		timeline_write_row(p, n > LANES_APART ? &g : nullptr, kind, i);
	if (n > LANES_APART)
		group_end(&g, p, row_classes[kind], sub, fine, "%s (%zu)", name, n);
}

/* ---- the whole ---- */

static void timeline_write_button(const struct page *p, const char *does,
				  const char *face, const char *name)
{
	html_write(
		p,
		"<button type=\"button\" data-do=\"%s\" title=\"%s\" aria-label=\"%s\">%s</button>",
		does, name, name, face);
}

/* On a small page everything is seen at once. */
static bool is_large(const struct page *p)
{
	size_t partitions = 0;

	for (size_t i = 0; i < p->plan->n_topics; i++)
		partitions += (size_t)p->plan->topics[i].partitions;
	return partitions > 4 * (size_t)LANES_APART || p->plan->n_topics > LANES_APART ||
	       p->plan->n_workloads > LANES_APART ||
	       p->f->run->header.topology.len > LANES_APART;
}

static void timeline_write_search(const struct page *p)
{
	html_write(
		p,
		"<input type=\"search\" class=\"search\" placeholder=\"%s\" aria-label=\"%s\" title=\"%s\">"
		"<output class=\"hits\" data-none=\"%s\" data-lanes=\"%s\" data-rows=\"%s\"></output>",
		W(p, SEARCH), W(p, SEARCH), W(p, SEARCH_HELP), W(p, NOTHING_FOUND),
		W(p, LANES_FOUND), W(p, ROWS_FOUND));
}

/* Of use with the script only, which shows them. */
static void timeline_write_toolbar(const struct page *p)
{
	html_write(p, "<div class=\"tools\" hidden>");
	timeline_write_button(p, "in", "+", W(p, ZOOM_IN));
	timeline_write_button(p, "out", "−", W(p, ZOOM_OUT));
	timeline_write_button(p, "earlier", "◀", W(p, EARLIER));
	timeline_write_button(p, "later", "▶", W(p, LATER));
	html_write(p,
		   "<button type=\"button\" data-do=\"reset\">%s</button>"
		   "<button type=\"button\" class=\"link\">%s</button>"
		   "<output class=\"now\"></output>",
		   W(p, RESET), W(p, COPY_LINK));
	if (is_large(p))
		timeline_write_search(p);
	html_write(p, "<small>%s</small></div>\n", W(p, TIMELINE_KEYS));
}

static void timeline_write_legend(const struct page *p)
{
	struct legend l = {0};

	legend_add(&l, p->f, ROW_NODE);
	legend_add(&l, p->f, ROW_WORKLOAD);
	legend_add(&l, p->f, ROW_YOURS);
	html_write(p, "<p class=\"legend\"><span>%s:</span>", W(p, LEGEND));
	for (size_t i = 0; i < l.len; i++)
		html_write(p, " <span><i class=\"%s\"></i> %s</span>",
			   lane_class(l.key[i].look), page_phrase(p, l.key[i].state));
	html_write(p, "</p>\n");
}

void section_timeline(const struct page *p, int64_t pictured_ns)
{
	double span = page_seconds(p, p->f->end_ns);

	html_write(
		p,
		"\n<section id=\"r%zu-timeline\" aria-labelledby=\"r%zu-name r%zu-timeline-h\">\n"
		"<h3 class=\"unseen\" id=\"r%zu-timeline-h\">%s</h3>\n",
		p->number, p->number, p->number, p->number, W(p, TIMELINE));
	if (!page_has_timeline(p)) {
		html_write(p, "<p class=\"warn\">%s: %s</p></section>\n", W(p, TIMELINE),
			   W(p, DID_NOT_BEGIN));
		return;
	}
	html_write(
		p,
		"<div class=\"timeline\" data-span=\"%.3f\" style=\"--from:0;--span:%.3f\">\n",
		span, span);
	timeline_write_toolbar(p);
	html_write(p, "<div class=\"lanes\">\n");
	timeline_write_background(p);
	timeline_write_axis(p, span);
	timeline_write_row(p, NULL, ROW_PHASES, 0);
	timeline_write_actions(p);
	timeline_write_rows(p, ROW_DAMAGED, page_phrase(p, MSG_STATE_AFFECTED), "", "");
	damage_lanes(p);
	timeline_write_nodes(p);
	timeline_write_row(p, NULL, ROW_CONTROLLER, 0);
	timeline_write_row(p, NULL, ROW_MONITORING, 0);
	timeline_write_rows(p, ROW_ISR, page_phrase(p, MSG_ROW_ISR), W(p, TOPICS), "");
	timeline_write_rows(p, ROW_YOURS, page_phrase(p, MSG_WATCH_HEADING), "",
			    page_phrase(p, MSG_LANE_PROGRAM_RUNS));
	served_lanes(p);
	if (pictured_ns != NEVER)
		html_write(p,
			   "<div class=\"playhead\"><i style=\"--a:%.3f\"></i></div>\n",
			   page_seconds(p, pictured_ns));
	html_write(p, "</div>\n");
	timeline_write_legend(p);
	inspector_write_panel(p);
	html_write(p, "</div>\n");
	element(p, "p", "help", W(p, TIMELINE_HELP));
	html_write(
		p,
		"<noscript><p class=\"what\">%s <code>kchaos logs</code></p></noscript>\n",
		W(p, NO_SCRIPT));
	html_write(p, "</section>\n");
}
