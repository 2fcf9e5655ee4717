/*
 * canvas.h - private to report/document/: a chart being sent to gnuplot, in pixels and seconds.
 *
 * Texts stand between single quotes, in which gnuplot takes nothing for a command or markup.
 * Owner: chart.c. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_CANVAS_H
#define REPORT_DOCUMENT_CANVAS_H

#include "runner/report/document/writer.h"
#include "runner/report/timeline/timeline_rows.h"

/* Okabe and Ito's colours, which colour-blind readers can distinguish. */
#define INK_UP           "#0072B2"
#define INK_DOWN         "#D55E00"
#define INK_UNRESPONSIVE "#CC79A7"
#define INK_HIT          "#009E73"
#define INK_PAUSED       "#767676"
#define INK_UNKNOWN      "#5D4A8A"
#define INK_SOME         "#E69F00"
#define INK_DEGRADED     "#F0E442"
#define INK_IDLE         "#d9dde3"
#define INK_SKY          "#56B4E9"
#define INK_TEXT         "#24292f"
#define INK_PALE         "#eef2f6"

enum {
	CHART_WIDTH = 1000,
	/* the room for the names of the rows */
	CHART_LEFT_LEAST = 130,
	CHART_LEFT_MOST = 330,
	CHART_RIGHT = 24,
	LETTER = 7,   /* pixels of one, a little more than its mean width */
	LANE = 24,    /* height of one */
	CURVES = 110, /* height of a panel of curves */
	GAP = 30
};

struct canvas {
	struct writer *w;
	struct strbuf *script;
	size_t n_lanes;
	int left;   /* where the panels begin */
	int height; /* of the whole picture */
	int top;    /* where the next panel begins, in pixels from above */
};

/* since the measurement's begin */
double canvas_seconds(const struct canvas *c, int64_t at_ns);
double canvas_span(const struct canvas *c); /* seconds on the axis */

/* In Latin letters: Cyrillic ones are a sixth wider. */
size_t canvas_text_width(const char *text);
/* The text, or its start and an ellipsis, in so many pixels. It is in the pool of messages. */
const char *canvas_shortened(const char *text, int px);
/* Is there room for a phase's number and name? */
bool canvas_phase_fits(const struct canvas *c, size_t phase);
/* The last of the phases from this one on that have its number. */
size_t canvas_last_of_number(const struct canvas *c, size_t phase);

/* Appends to the script. Texts are put between quotes; their control characters become blanks. */
void canvas_write(const struct canvas *c, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* A pixel, from above, as a share of the picture, from below. */
double canvas_screen_y(const struct canvas *c, int px);

/* A panel of this height: its margins and the axis of time. It ends with canvas_end(). */
void canvas_panel(struct canvas *c, int height, bool numbered);
void canvas_end(struct canvas *c, int height);

/* A box in the panel's own coordinates; what is behind everything else is pale. */
void canvas_box(const struct canvas *c, double from_s, double to_s, double low,
		double high, const char *ink);
/* A text in its middle; false: it does not fit, or is NULL. */
bool canvas_label(const struct canvas *c, double from_s, double to_s, double y,
		  const char *text, const char *ink);

/* Phases shaded, actions as lines: behind each panel. */
void canvas_backdrop(const struct canvas *c);
bool canvas_shows_action(const struct findings *f, const struct action_finding *a);

/* chart_lanes.c, chart_curves.c: heights, and the panels themselves. */
const char *lane_ink(enum bar_look look);
struct legend clients_legend(const struct writer *w);
struct legend isr_legend(const struct findings *f);
/* For `left`. */
int lanes_left(const struct writer *w);
int lanes_height(const struct writer *w);
void draw_lanes(struct canvas *c);
int curves_height(const struct writer *w);
void draw_curves(struct canvas *c);

#endif
