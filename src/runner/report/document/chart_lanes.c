/* chart_lanes.c - the upper panel of the chart: the rows of the timeline. */
#include "runner/report/document/answers.h"
#include "runner/report/document/canvas.h"
#include "runner/report/sections/story.h"

/* What is well is thin, what is not is high, so that colour is not all there is. */
#define THIN 0.16
#define HALF 0.28
#define HIGH 0.40

#define INK_WHITE "#ffffff"
#define INK_BLACK "#000000"

static const struct {
	const char *ink;
	double half_height;
	/* NULL: the bar has no text. */
	const char *text_ink;
} looks[LOOK_COUNT] = {
	[LOOK_IDLE] = {INK_IDLE, THIN, INK_TEXT},
	[LOOK_RUNNING] = {INK_PAUSED, THIN / 2, NULL},
	[LOOK_ERRORS] = {INK_UNKNOWN, HALF, INK_WHITE},
	[LOOK_FINE] = {INK_UP, THIN, NULL},
	[LOOK_NAMED] = {INK_SKY, HALF, INK_BLACK},
	[LOOK_DEGRADED] = {INK_DEGRADED, HALF, INK_BLACK},
	[LOOK_SILENT] = {INK_UNRESPONSIVE, HALF, INK_BLACK},
	[LOOK_HIT] = {INK_HIT, HIGH, INK_WHITE},
	[LOOK_PAUSED] = {INK_PAUSED, HIGH, INK_WHITE},
	[LOOK_PARTLY] = {INK_SOME, HALF, INK_BLACK},
	[LOOK_STOPPED] = {INK_DOWN, HIGH, INK_WHITE},
	[LOOK_DOWN] = {INK_DOWN, HIGH, INK_WHITE},
	[LOOK_LAST_KNOWN] = {INK_PAUSED, HALF, INK_WHITE},
	[LOOK_HOST_SILENT] = {INK_UNKNOWN, HIGH, INK_WHITE},
	[LOOK_UNKNOWN] = {INK_IDLE, HIGH, INK_TEXT},
};

/* Above the rows: the phases, and the actions. */
enum { ACTION_LANES = 4, HEAD_LANES = 1 + ACTION_LANES };
/* In pixels, on both sides of the name of a row together. */
enum { LABEL_MARGINS = 30 };

static const enum row_kind lane_kinds[] = {ROW_NODE, ROW_CONTROLLER, ROW_WORKLOAD,
					   ROW_YOURS, ROW_ISR};

const char *lane_ink(enum bar_look look)
{
	return looks[look].ink;
}

/* Without details, the pictures of the steps show the ISR. */
static bool chart_shows_row(const struct writer *w, enum row_kind kind, size_t index)
{
	return w->is_verbose ||
	       (kind != ROW_ISR && (kind != ROW_WORKLOAD || workload_is_main(w, index)));
}

static size_t chart_count_rows(const struct writer *w)
{
	size_t n = HEAD_LANES;

	for (size_t k = 0; k < ARRAY_LEN(lane_kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(w->f, lane_kinds[k]); i++)
			n += chart_shows_row(w, lane_kinds[k], i);
	return n;
}

struct legend clients_legend(const struct writer *w)
{
	static const enum row_kind kinds[] = {ROW_WORKLOAD, ROW_YOURS};
	bool is_drawn[LOOK_COUNT] = {false};
	struct legend all = {0}, l = {0};

	for (size_t k = 0; k < ARRAY_LEN(kinds); k++) {
		legend_add(&all, w->f, kinds[k]);
		for (size_t i = 0; i < timeline_rows_count(w->f, kinds[k]); i++) {
			struct timeline_row r = timeline_row_make(w->f, kinds[k], i);

			for (size_t b = 0; chart_shows_row(w, kinds[k], i) && b < r.len;
			     b++)
				is_drawn[r.bars[b].look] = true;
			timeline_row_release(&r);
		}
	}
	for (size_t i = 0; i < all.len; i++)
		if (is_drawn[all.key[i].look])
			l.key[l.len++] = all.key[i];
	return l;
}

int lanes_height(const struct writer *w)
{
	return (int)chart_count_rows(w) * LANE;
}

/* Lanes go from above, the axis from below. */
static double chart_row_y(const struct canvas *c, size_t lane)
{
	return (double)(c->n_lanes - lane) - 0.5;
}

static bool chart_draw_text(const struct canvas *c, const struct row_bar *b, double y,
			    const char *text, const char *ink)
{
	return canvas_label(c, canvas_seconds(c, b->from_ns), canvas_seconds(c, b->to_ns),
			    y, text, ink);
}

/* Their names; else their number, which is explained beneath the picture. */
static void chart_draw_phases(const struct canvas *c)
{
	const struct phase_finding *p = c->w->f->phases;

	for (size_t i = 0; i < c->w->plan->n_phases && p[i].begun; i++) {
		size_t first = i;
		bool is_named = false;

		i = canvas_last_of_number(c, first);
		for (size_t k = first; k <= i; k++)
			is_named |= canvas_label(c, canvas_seconds(c, p[k].begin_ns),
						 canvas_seconds(c, p[k].end_ns),
						 chart_row_y(c, 0),
						 w_phase_title(c->w, k), INK_TEXT);
		if (!is_named)
			(void)canvas_label(c, canvas_seconds(c, p[first].begin_ns),
					   canvas_seconds(c, p[i].end_ns),
					   chart_row_y(c, 0), w_phase_number(c->w, first),
					   INK_TEXT);
	}
}

/* The row in which a text from `from_s` on covers none before it; else the one that ends first. */
static size_t action_row_for(const double ends_s[ACTION_LANES], double from_s)
{
	size_t best = 0;

	for (size_t i = 0; i < ACTION_LANES && ends_s[best] > from_s; i++)
		best = ends_s[i] < ends_s[best] ? i : best;
	return best;
}

/* Beside their line, or as far right as there is room.
 * One that would cover another is left to the table of phases. */
static void chart_draw_actions(const struct canvas *c)
{
	double ends_s[ACTION_LANES] = {0};
	double letter_s = canvas_span(c) * (double)LETTER /
			  (CHART_WIDTH - c->left - CHART_RIGHT);
	double right_s = canvas_span(c) + 3 * letter_s;

	for (const struct action_finding *a = c->w->f->actions;
	     c->w->f->n_actions && a < c->w->f->actions + c->w->f->n_actions; a++) {
		const char *text;
		double from_s, width_s;
		size_t row;

		if (!canvas_shows_action(c->w->f, a))
			continue;
		text = w_plain(c->w, sentence_action_done(c->w->f, a));
		from_s = canvas_seconds(c, a->requested_ns);
		width_s = (double)(canvas_text_width(text) + 1) * letter_s;
		if (from_s + width_s > right_s)
			from_s = right_s > width_s ? right_s - width_s : 0;
		row = action_row_for(ends_s, from_s);
		if (ends_s[row] > from_s)
			continue;
		ends_s[row] = from_s + width_s;
		canvas_write(
			c,
			"set label %s at first %.6f, first %.6f left offset char 0.4,0 front "
			"noenhanced textcolor rgb '" INK_TEXT "' font ',10'\n",
			text, from_s, chart_row_y(c, 1 + row));
	}
}

/* Its whole text, or what fits of it; what was done to a node stands above the rows.
 * Controllers that follow each other have two colours. */
static void chart_draw_bar(const struct canvas *c, const struct row_bar *b, double y,
			   bool is_second, bool is_state_only)
{
	const char *ink = is_second ? INK_WHITE : looks[b->look].text_ink;
	double half = looks[b->look].half_height;

	canvas_box(c, canvas_seconds(c, b->from_ns), canvas_seconds(c, b->to_ns),
		   y - half, y + half, is_second ? INK_UP : looks[b->look].ink);
	if (!ink || (!is_state_only &&
		     chart_draw_text(c, b, y, message_in(&b->text, c->w->lang), ink)))
		return;
	if (b->state != MSG_COUNT)
		(void)chart_draw_text(c, b, y, phrase_template(b->state, c->w->lang),
				      ink);
	else if (b->value >= 0)
		(void)chart_draw_text(
			c, b, y,
			b->look == LOOK_NAMED
				? topology_name(&c->w->f->run->header.topology, b->value)
				: message_signed(b->value).en,
			ink);
}

/* ---- ISR: a step for each size ---- */

static enum bar_look isr_look(enum bar_look look)
{
	return look == LOOK_FINE ? LOOK_NAMED : look;
}

struct legend isr_legend(const struct findings *f)
{
	static const struct legend_key keys[] = {{LOOK_NAMED, MSG_G_ISR_FULL},
						 {LOOK_DEGRADED, MSG_G_ISR_SHORT},
						 {LOOK_DOWN, MSG_G_ISR_TOO_SMALL},
						 {LOOK_LAST_KNOWN, MSG_G_ISR_FROZEN},
						 {LOOK_UNKNOWN, MSG_NO_VALUE}};
	bool is_drawn[LOOK_COUNT] = {false};
	struct legend l = {0};

	for (size_t i = 0; i < timeline_rows_count(f, ROW_ISR); i++) {
		struct timeline_row r = timeline_row_make(f, ROW_ISR, i);

		for (size_t k = 0; k < r.len; k++)
			is_drawn[isr_look(r.bars[k].look)] = true;
		timeline_row_release(&r);
	}
	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (is_drawn[keys[i].look])
			l.key[l.len++] = keys[i];
	return l;
}

/* The fewer replicas, the higher the bar. Neighbours of one size have one number. */
static void chart_draw_isr(const struct canvas *c, const struct timeline_row *r,
			   int replicas, double y)
{
	for (size_t i = 0; i < r->len; i++) {
		struct row_bar b = r->bars[i];
		enum bar_look look = isr_look(b.look);
		double missing = b.value >= 0 && b.value < replicas
					 ? (double)(replicas - b.value) / replicas
					 : 0;
		double half = 0.25 + 0.24 * missing;

		while (i + 1 < r->len && r->bars[i + 1].value == b.value &&
		       r->bars[i + 1].look == b.look)
			b.to_ns = r->bars[++i].to_ns;
		canvas_box(c, canvas_seconds(c, b.from_ns), canvas_seconds(c, b.to_ns),
			   y - half, y + half, looks[look].ink);
		if (b.value >= 0 && look != LOOK_UNKNOWN &&
		    !chart_draw_text(c, &b, y, message_textf("ISR %d", b.value).en,
				     looks[look].text_ink))
			(void)chart_draw_text(c, &b, y, message_signed(b.value).en,
					      looks[look].text_ink);
	}
}

/* Workloads are called as in the document's text. */
static const char *chart_row_label(const struct writer *w, const struct timeline_row *r,
				   size_t index)
{
	static const enum msg_id kinds[] = {[WORKLOAD_PRODUCE] = MSG_G_PRODUCER,
					    [WORKLOAD_CONSUME] = MSG_G_CONSUMER,
					    [WORKLOAD_REQUEST] = MSG_G_CLIENT};

	if (r->kind == ROW_WORKLOAD)
		return w_plain(
			w, MESSAGE_OF(kinds[w->plan->workloads[index].kind], r->name));
	return message_pool_keep(timeline_row_label(r, w->lang));
}

int lanes_left(const struct writer *w)
{
	int left = CHART_LEFT_LEAST;

	for (size_t k = 0; k < ARRAY_LEN(lane_kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(w->f, lane_kinds[k]); i++) {
			struct timeline_row r = timeline_row_make(w->f, lane_kinds[k], i);
			int px = (int)canvas_text_width(chart_row_label(w, &r, i)) *
					 LETTER +
				 LABEL_MARGINS;

			if (chart_shows_row(w, lane_kinds[k], i) && px > left)
				left = px < CHART_LEFT_MOST ? px : CHART_LEFT_MOST;
			timeline_row_release(&r);
		}
	return left;
}

static void chart_draw_row(const struct canvas *c, enum row_kind kind, size_t index,
			   size_t lane)
{
	struct timeline_row r = timeline_row_make(c->w->f, kind, index);
	double y = chart_row_y(c, lane);

	canvas_write(c, "set ytics add (%s %.1f)\n",
		     canvas_shortened(chart_row_label(c->w, &r, index),
				      c->left - LABEL_MARGINS),
		     y);
	if (kind == ROW_ISR)
		chart_draw_isr(c, &r, c->w->plan->topics[index].replication, y);
	for (size_t i = 0, n = 0; kind != ROW_ISR && i < r.len; i++)
		chart_draw_bar(c, &r.bars[i], y,
			       kind == ROW_CONTROLLER && r.bars[i].look == LOOK_NAMED &&
				       n++ % 2,
			       kind == ROW_NODE);
	timeline_row_release(&r);
}

void draw_lanes(struct canvas *c)
{
	int height = lanes_height(c->w);
	size_t lane = HEAD_LANES;

	c->n_lanes = chart_count_rows(c->w);
	canvas_panel(c, height, curves_height(c->w) == 0);
	if (curves_height(c->w) == 0)
		canvas_write(c, "set xlabel %s noenhanced\n",
			     phrase_template(MSG_G_SECONDS, c->w->lang));
	canvas_backdrop(c);
	chart_draw_phases(c);
	chart_draw_actions(c);
	strbuf_addstr(c->script, "set ytics nomirror scale 0 noenhanced ('' -1)\n");
	for (size_t k = 0; k < ARRAY_LEN(lane_kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(c->w->f, lane_kinds[k]); i++)
			if (chart_shows_row(c->w, lane_kinds[k], i))
				chart_draw_row(c, lane_kinds[k], i, lane++);
	strbuf_addf(c->script, "set yrange [0:%zu]\nplot NaN notitle\n", lane);
	canvas_end(c, height);
}
