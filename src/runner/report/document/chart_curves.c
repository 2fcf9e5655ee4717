/* chart_curves.c - two panels of curves: records per second and latencies of producers and consumers. */
#include "base/mem.h"
#include "runner/report/document/canvas.h"

#include <math.h>

constexpr int CURVE_PANEL_HEIGHT = 84;

enum curve_value { CURVE_RATE, CURVE_DUE, CURVE_P50, CURVE_P99, CURVE_VALUES };

struct curve_point {
	struct span time;
	/* per second, and in ms; negative: there was no response */
	double value[CURVE_VALUES];
};

struct curve {
	const char *name, *ink;
	/* The first is wider, so that it shows beneath an equal one. */
	double width;
	/* records that were due, per second */
	double average;
	/* It has no schedule: CURVE_DUE is its average. */
	bool is_load_test;
	struct curve_point *points;
	size_t len;
};

struct curves {
	struct curve *at;
	size_t len;
};

static void curves_release(struct curves *all)
{
	for (size_t i = 0; i < all->len; i++)
		free(all->at[i].points);
	free(all->at);
}

/* ---- from buckets to points ---- */

/* Its p99 is the worst of its buckets, and its p50 the mean of theirs, by records. */
static struct curve_point curve_point_of(const struct findings *f,
					 const struct workload_finding *w, size_t from,
					 size_t to)
{
	struct span s = {f->begin_ns + (int64_t)from * f->bucket_ns,
			 ns_min(f->begin_ns + (int64_t)to * f->bucket_ns, f->end_ns)};
	struct curve_point p = {s, {[CURVE_P50] = -1, [CURVE_P99] = -1}};
	struct span loaded =
		w->perf ? span_within(s, (struct span){w->perf->from_ns, w->perf->to_ns})
			: s;
	double answered = 0, p50_sum = 0;

	if (span_ns(loaded))
		p.time = loaded;
	for (const struct rate *r = w->rates + from; r < w->rates + to; r++) {
		p.value[CURVE_RATE] += r->served / ns_to_s(span_ns(p.time));
		p.value[CURVE_DUE] += r->due / ns_to_s(span_ns(p.time));
		if (r->p50_ns < 0 || r->served + r->late == 0)
			continue;
		answered += r->served + r->late;
		p50_sum += 1000 * ns_to_s(r->p50_ns) * (r->served + r->late);
		p.value[CURVE_P50] = p50_sum / answered;
		p.value[CURVE_P99] = fmax(p.value[CURVE_P99], 1000 * ns_to_s(r->p99_ns));
	}
	if (w->perf)
		p.value[CURVE_DUE] = w->perf->per_s;
	return p;
}

/* Whole seconds with some records each, or else a steady rate would be a comb; and no more points than an eye can tell apart. */
static size_t curve_buckets_per_point(const struct findings *f, size_t buckets,
				      uint64_t due)
{
	constexpr size_t records_least = 4;
	constexpr size_t points_least = 6;
	constexpr size_t points_most = 200;
	size_t second = (size_t)ns_max(NS_PER_S / f->bucket_ns, 1);
	size_t unit = buckets >= points_least * second ? second : 1, step = unit;

	while (step * points_most < buckets || step * due < records_least * buckets)
		step += unit;
	return step;
}

/* From its first record to its last; the last point takes the buckets that are left over. */
static void curve_fill(struct curve *curve, const struct findings *f,
		       const struct workload_finding *w)
{
	size_t first = 0, end = 0;
	uint64_t due = 0;

	for (size_t k = 0; k < f->n_buckets; k++) {
		first = due ? first : k;
		end = w->rates[k].due ? k + 1 : end;
		due += w->rates[k].due;
	}
	if (!due)
		return;

	size_t step = curve_buckets_per_point(f, end - first, due);

	curve->average = (double)due / (double)(end - first) / ns_to_s(f->bucket_ns);
	for (size_t from = first, to; from < end; from = to) {
		to = from + 2 * step > end ? end : from + step;
		*GROW(curve->points, curve->len) = curve_point_of(f, w, from, to);
	}
}

/* Requests have their lanes: at one or two a second there is no rate to be drawn. */
static struct curves curves_make(const struct writer *w, const struct ids *workloads)
{
	/* None is the colour of a fault. */
	static const char *const inks[] = {"#3d9fdb", "#1c2430", "#009e73",
					   "#5d4a8a", "#8b95a3", "#005a8d"};
	struct curves all = {};

	for (size_t i = 0; i < workloads->len; i++) {
		const struct workload_plan *p = &w->plan->workloads[workloads->id[i]];
		const struct workload_finding *found = &w->f->workloads[workloads->id[i]];
		struct curve curve = {.name = p->name,
				      .is_load_test = found->perf,
				      .ink = inks[all.len % ARRAY_LEN(inks)],
				      .width = all.len ? 1.1 : 2.4};

		if (found->measurable && p->kind != WORKLOAD_REQUEST)
			curve_fill(&curve, w->f, found);
		if (curve.len)
			*GROW(all.at, all.len) = curve;
	}
	return all;
}

/* ---- the vertical axis ---- */

/* Its ticks are `step` apart, from 0; if `step` is 0, they are `foot` times the powers of ten. */
struct curve_scale {
	double foot, step;
	int ticks;
};

/* Where the values differ much, only a logarithm shows all of them. */
static struct curve_scale curve_scale_of(const struct curves *all, bool is_rate)
{
	constexpr double least = 0.1;
	constexpr double linear_most = 50;
	double low = HUGE_VAL, high = least;

	for (const struct curve *curve = all->at; curve < all->at + all->len; curve++)
		for (size_t i = 0; i < curve->len; i++) {
			const double *v = curve->points[i].value;

			high = fmax(high, is_rate ? fmax(v[CURVE_RATE], v[CURVE_DUE])
						  : v[CURVE_P99]);
			if (is_rate)
				low = fmin(low, curve->average / 4);
			else if (v[CURVE_P50] >= 0)
				low = fmin(low, v[CURVE_P50]);
		}
	low = fmax(low, least);
	if (high <= linear_most * low) {
		double step = canvas_round_step(high / 5);

		return (struct curve_scale){0, step, (int)(high / step) + 1};
	}
	low = pow(10, floor(log10(low)));
	return (struct curve_scale){low, 0, (int)ceil(log10(high / low))};
}

static double curve_y(const struct canvas *c, const struct curve_scale *s, double value)
{
	double ticks = s->step > 0 ? value / s->step : log10(fmax(value / s->foot, 1));

	return c->top + CURVE_PANEL_HEIGHT * (1 - ticks / s->ticks);
}

/* A logarithm has no 0, so its foot stands for all that is less. */
static void curve_draw_scale(const struct canvas *c, const struct curve_scale *s)
{
	for (int i = 0; i <= s->ticks; i++) {
		double value = s->step > 0 ? i * s->step : s->foot * pow(10, i);
		int y = (int)lround(curve_y(c, s, value));

		strbuf_addf(c->out, "<path class=\"kp-grid\" d=\"M%d %dH%d\"/>", c->left,
			    y, CANVAS_RIGHT);
		(void)draw_text(c->out,
				(struct text_place){c->left - CANVAS_MARGIN, y + 4,
						    c->left, FONT_PLAIN, "kp-e kp-dim"},
				message_textf("%s%s", i == 0 && value > 0 ? "≤ " : "",
					      canvas_number(c, value))
					.en);
	}
}

/* ---- the panels ---- */

/* Steps, with a gap where there is no value. */
static void curve_draw_line(const struct canvas *c, const struct curve_scale *s,
			    const struct curve *curve, enum curve_value which)
{
	bool is_due = which == CURVE_DUE, is_joined = false;
	const double width = is_due ? 1.2 : curve->width;

	strbuf_addf(c->out,
		    "\n<path class=\"kp-%s\" stroke=\"%s\" stroke-width=\"%.1f\" d=\"",
		    is_due ? "due" : "curve", curve->ink, width);
	for (const struct curve_point *p = curve->points; p < curve->points + curve->len;
	     p++) {
		if (p->value[which] >= 0)
			strbuf_addf(c->out, "%c%d %.1fH%d", is_joined ? 'L' : 'M',
				    canvas_x(c, p->time.from_ns),
				    curve_y(c, s, p->value[which]),
				    canvas_x(c, p->time.to_ns));
		is_joined = p->value[which] >= 0;
	}
	strbuf_addstr(c->out, "\"/>");
}

static void curve_draw_band(const struct canvas *c, const struct curve_scale *s,
			    const struct curve *curve)
{
	strbuf_addf(c->out, "\n<path fill=\"%s\" fill-opacity=\"0.25\" d=\"", curve->ink);
	for (const struct curve_point *p = curve->points; p < curve->points + curve->len;
	     p++) {
		int x = canvas_x(c, p->time.from_ns);

		if (p->value[CURVE_P50] >= 0)
			strbuf_addf(c->out, "M%d %.1fH%dV%.1fH%dz", x,
				    curve_y(c, s, p->value[CURVE_P50]),
				    canvas_x(c, p->time.to_ns),
				    curve_y(c, s, p->value[CURVE_P99]), x);
	}
	strbuf_addstr(c->out, "\"/>");
}

static void curves_draw_panel(struct canvas *c, const struct curves *all,
			      enum msg_id title)
{
	bool is_rate = title != MSG_G_LATENCY;
	struct curve_scale s = curve_scale_of(all, is_rate);

	c->top += CANVAS_MARGIN;
	(void)draw_text(c->out,
			(struct text_place){c->left, c->top + CANVAS_BASELINE,
					    PICTURE_WIDTH - c->left, FONT_BOLD, nullptr},
			canvas_words(c, title));
	c->top += CANVAS_LINE + CANVAS_MARGIN;
	canvas_backdrop(c, CURVE_PANEL_HEIGHT);
	curve_draw_scale(c, &s);
	for (size_t i = 0; i < all->len; i++)
		if (!is_rate)
			curve_draw_band(c, &s, &all->at[i]);
		else if (!all->at[i].is_load_test || title == MSG_G_LOAD_RATE)
			curve_draw_line(c, &s, &all->at[i], CURVE_DUE);
	for (size_t i = 0; i < all->len; i++)
		curve_draw_line(c, &s, &all->at[i], is_rate ? CURVE_RATE : CURVE_P50);
	c->top += CURVE_PANEL_HEIGHT;
}

static void curves_draw_keys(struct canvas *c, const struct curves *all)
{
	constexpr int sample = 16;
	int x = c->left;

	for (const struct curve *curve = all->at; curve < all->at + all->len; curve++) {
		int at = canvas_flow(c, &x, sample + 4, curve->name);

		strbuf_addf(c->out,
			    "<path stroke=\"%s\" stroke-width=\"%.1f\" d=\"M%d %dh%d\"/>",
			    curve->ink, curve->width, at, c->top + CANVAS_LINE / 2,
			    sample);
	}
	c->top += CANVAS_LINE + CANVAS_MARGIN;
}

void canvas_draw_curves(struct canvas *c, const struct ids *workloads, bool is_load_test)
{
	SCOPED(curves_release) struct curves all = curves_make(c->w, workloads);

	if (!all.len)
		return;
	curves_draw_panel(c, &all, is_load_test ? MSG_G_LOAD_RATE : MSG_G_RATE);
	curves_draw_panel(c, &all, MSG_G_LATENCY);
	canvas_axis(c, is_load_test ? MSG_G_LOAD_SECONDS : MSG_G_SECONDS);
	if (all.len > 1 || !is_load_test)
		curves_draw_keys(c, &all);
}
