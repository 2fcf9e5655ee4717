/*
 * canvas.h - private to report/document/: a chart over time that is being drawn from top to bottom, in pixels.
 *
 * Owner: chart.c. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_CANVAS_H
#define REPORT_DOCUMENT_CANVAS_H

#include "runner/report/document/writer.h"
#include "runner/report/picture/svg.h"
#include "runner/report/timeline/timeline_rows.h"

constexpr int CANVAS_MARGIN = 6;
/* The last number of an axis may stand beyond it. */
constexpr int CANVAS_RIGHT = PICTURE_WIDTH - 14;
/* of a line of text, and from its top to the baseline */
constexpr int CANVAS_LINE = 16;
constexpr int CANVAS_BASELINE = 12;

struct canvas {
	const struct writer *w;
	struct strbuf *out;
	/* The axis, from `left` to CANVAS_RIGHT. */
	struct span time;
	int left;
	/* Where the next thing begins. */
	int top;
	/* Phases and actions stand behind its panels. */
	bool has_backdrop;
};

/* A time beyond the axis stands for its nearer end. */
[[nodiscard]] int canvas_x(const struct canvas *c, int64_t at_ns);
[[nodiscard]] const char *canvas_words(const struct canvas *c, enum msg_id id);
/* 1, 2 or 5 times a power of ten. */
[[nodiscard]] double canvas_round_step(double least);
[[nodiscard]] const char *canvas_number(const struct canvas *c, double value);

/* A text in the middle of a box. False: it does not fit, or is nullptr. */
bool canvas_label(const struct canvas *c, struct picture_box in, const char *text,
		  const char *look /* or nullptr */);
/* A text at *x of the line at `top`, or else at the start of a new line. Returns where the `lead` pixels before it begin. */
int canvas_flow(struct canvas *c, int *x, int lead, const char *text);

/* The last of the phases from this one on that have its number. */
[[nodiscard]] size_t canvas_last_of_number(const struct canvas *c, size_t phase);
void canvas_action_line(const struct canvas *c, int x, int from_y, int to_y);
/* What stands behind a panel that begins at `top`. */
void canvas_backdrop(const struct canvas *c, int height);
/* Seconds, beneath a panel. */
void canvas_axis(struct canvas *c, enum msg_id title);

/* chart_lanes.c: phases, actions and rows, with their axis and legend. It sets `left`. */
void canvas_draw_lanes(struct canvas *c);
/* chart_curves.c: rates and latencies of those of the workloads that have any, with their axis. */
void canvas_draw_curves(struct canvas *c, const struct ids *workloads, bool is_load_test);

#endif
