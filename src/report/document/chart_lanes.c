/* chart_lanes.c - the upper panel of the chart: the rows of the timeline. */
#include "report/document/canvas.h"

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

enum { HEAD_LANES = 3 /* phases, and actions in two rows by turns */ };

static const enum row_kind lane_kinds[] = {ROW_NODE, ROW_CONTROLLER, ROW_WORKLOAD,
					   ROW_ISR};

const char *lane_ink(enum bar_look look)
{
	return looks[look].ink;
}

static size_t chart_count_rows(const struct writer *w)
{
	size_t n = HEAD_LANES;

	for (size_t k = 0; k < ARRAY_LEN(lane_kinds); k++)
		n += timeline_rows_count(w->f, lane_kinds[k]);
	return n;
}

int lanes_height(const struct writer *w)
{
	return (int)chart_count_rows(w) * LANE;
}

/* Lanes go from above, the axis from below. */
static double chart_row_y(const struct canvas *c, size_t lane)
{
	return (double)(chart_count_rows(c->w) - lane) - 0.5;
}

static bool chart_draw_text(const struct canvas *c, const struct row_bar *b, double y,
			    const char *text, const char *ink)
{
	return canvas_label(c, canvas_seconds(c, b->from_ns), canvas_seconds(c, b->to_ns),
			    y, text, ink);
}

/* Its name, or its number, which is explained beneath the picture. */
static void chart_draw_phases(const struct canvas *c)
{
	struct timeline_row r = timeline_row_make(c->w->f, ROW_PHASES, 0);

	for (const struct row_bar *b = r.bars; r.len && b < r.bars + r.len; b++)
		if (!chart_draw_text(c, b, chart_row_y(c, 0), b->text.en, INK_TEXT))
			(void)chart_draw_text(c, b, chart_row_y(c, 0),
					      w_keepf(c->w, "%d", b->value), INK_TEXT);
	timeline_row_release(&r);
}

/* Those that affected nodes: beside their line, on its left where there is no room on the right. */
static void chart_draw_actions(const struct canvas *c)
{
	struct timeline_row r = timeline_row_make(c->w->f, ROW_ACTIONS, 0);

	for (size_t i = 0, n = 0; i < r.len; i++) {
		double s = canvas_seconds(c, r.bars[i].from_ns);

		if (r.bars[i].look == LOOK_DOWN || r.bars[i].value == 0)
			continue;
		canvas_write(c, "set label %s at first %.6f, first %.6f ",
			     r.bars[i].text.en, s, chart_row_y(c, 1 + n++ % 2));
		strbuf_addf(c->script,
			    "%s front noenhanced textcolor rgb '" INK_TEXT
			    "' font ',10'\n",
			    s < canvas_span(c) * 0.8 ? "left offset char 0.4,0"
						     : "right offset char -0.4,0");
	}
	timeline_row_release(&r);
}

/* Its whole text, or what fits of it. Controllers that follow each other have two colours. */
static void chart_draw_bar(const struct canvas *c, const struct row_bar *b, double y,
			   bool is_second)
{
	const char *ink = is_second ? INK_WHITE : looks[b->look].text_ink;
	double half = looks[b->look].half_height;

	canvas_box(c, canvas_seconds(c, b->from_ns), canvas_seconds(c, b->to_ns),
		   y - half, y + half, is_second ? INK_UP : looks[b->look].ink);
	if (!ink || chart_draw_text(c, b, y, message_in(&b->text, c->w->lang), ink))
		return;
	if (b->state != MSG_COUNT)
		(void)chart_draw_text(c, b, y, w_text(c->w, b->state, NULL), ink);
	else if (b->value >= 0)
		(void)chart_draw_text(
			c, b, y,
			b->look == LOOK_NAMED
				? topology_name(&c->w->f->run->header.topology, b->value)
				: w_keepf(c->w, "%d", b->value),
			ink);
}

static void chart_draw_row(const struct canvas *c, enum row_kind kind, size_t index,
			   size_t lane)
{
	struct timeline_row r = timeline_row_make(c->w->f, kind, index);
	double y = chart_row_y(c, lane);

	canvas_write(c, "set ytics add (%s %.1f)\n",
		     w_keep(c->w, timeline_row_label(&r, c->w->lang)), y);
	for (size_t i = 0, n = 0; i < r.len; i++)
		chart_draw_bar(c, &r.bars[i], y,
			       kind == ROW_CONTROLLER && r.bars[i].look == LOOK_NAMED &&
				       n++ % 2);
	timeline_row_release(&r);
}

void draw_lanes(struct canvas *c)
{
	int height = lanes_height(c->w);
	size_t lane = HEAD_LANES;

	canvas_panel(c, height, false);
	canvas_backdrop(c);
	chart_draw_phases(c);
	chart_draw_actions(c);
	strbuf_addstr(c->script, "set ytics nomirror scale 0 noenhanced ('' -1)\n");
	for (size_t k = 0; k < ARRAY_LEN(lane_kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(c->w->f, lane_kinds[k]); i++)
			chart_draw_row(c, lane_kinds[k], i, lane++);
	strbuf_addf(c->script, "set yrange [0:%zu]\nplot NaN notitle\n", lane);
	canvas_end(c, height);
}
