/* chart_curves.c - the lower panels of the chart: responses per second and latencies of producers and
 * consumers. */
#include "runner/report/document/canvas.h"

static const char *const inks[] = {INK_UP,           INK_DOWN, INK_HIT,
				   INK_UNRESPONSIVE, INK_SOME, INK_PAUSED};

/* Questions have their lanes: at one or two a second there is no rate to be drawn. */
static bool has_curve(const struct writer *w, size_t i)
{
	return w->f->workloads[i].measurable && w->f->n_buckets &&
	       w->plan->workloads[i].kind != WORKLOAD_REQUEST;
}

static size_t n_curves(const struct writer *w)
{
	size_t n = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		n += has_curve(w, i);
	return n;
}

int curves_height(const struct writer *w)
{
	return w->is_verbose && n_curves(w) ? 2 * CURVES + GAP : 0;
}

static double curve_latency_ms(int64_t ns)
{
	double v = (double)ns / (double)NS_PER_MS;

	return v < 0.1 ? 0.1 : v; /* the axis is logarithmic */
}

/* Nothing in time is at the foot of a logarithmic axis. */
#define LEAST_RATE 0.5

static double per_second(const struct canvas *c, uint32_t n)
{
	return (double)n / ns_to_s(c->w->f->bucket_ns);
}

/* A bulk load beside a trickle, or what was waiting and came all at once: only a logarithm shows both. */
static bool is_uneven(const struct canvas *c)
{
	const struct findings *f = c->w->f;
	uint64_t most = 0, most_of_all = 0;

	for (size_t i = 0; i < c->w->plan->n_workloads; i++) {
		uint64_t sum = 0;

		if (!has_curve(c->w, i))
			continue;
		if (f->workloads[i].perf)
			return true;
		for (size_t k = 0; k < f->n_buckets; k++) {
			uint64_t due = f->workloads[i].rates[k].due;

			sum += due;
			most = due > most ? due : most;
		}
		most_of_all = sum > most_of_all ? sum : most_of_all;
	}
	return most * f->n_buckets > 10 * most_of_all;
}

static double floored(double v, bool is_log)
{
	return is_log && v < LEAST_RATE ? LEAST_RATE : v;
}

/* With fewer scheduled records in a bucket, several buckets are combined. */
#define ENOUGH 4

/* How many buckets are put together. */
static size_t curve_buckets_per_point(const struct findings *f, size_t i)
{
	uint64_t sum = 0;
	size_t n;

	for (size_t k = 0; k < f->n_buckets; k++)
		sum += f->workloads[i].rates[k].due;
	n = sum ? (size_t)((ENOUGH * f->n_buckets + sum - 1) / sum) : 1;
	return n ? n : 1;
}

/* Columns: begin, in time and due a second. An empty line, where nothing was due, ends a line. */
static void rate_block(const struct canvas *c, size_t i, bool is_log)
{
	const struct findings *f = c->w->f;
	size_t step = curve_buckets_per_point(f, i);

	strbuf_addf(c->script, "$r%zu << EOD\n", i);
	for (size_t k = 0; k < f->n_buckets; k += step) {
		uint32_t served = 0, due = 0;

		for (size_t j = k; j < k + step && j < f->n_buckets; j++) {
			served += f->workloads[i].rates[j].served;
			due += f->workloads[i].rates[j].due;
		}
		if (due == 0)
			strbuf_addstr(c->script, "\n");
		else
			strbuf_addf(c->script, "%.4f %.3f %.3f\n",
				    (double)k * ns_to_s(f->bucket_ns),
				    floored(per_second(c, served) / (double)step, is_log),
				    floored(per_second(c, due) / (double)step, is_log));
	}
	strbuf_addstr(c->script, "EOD\n");
}

/* More columns than these are finer than a reader's eye; of buckets put together the worst is drawn. */
#define COLUMNS_MOST 240

/* The worst of [from, from + n); -1: no response. */
static struct rate curve_worst_latency(const struct findings *f, size_t i, size_t from,
				       size_t n)
{
	struct rate w = {.p50_ns = -1, .p99_ns = -1};

	for (size_t k = from; k < from + n && k < f->n_buckets; k++) {
		const struct rate *r = &f->workloads[i].rates[k];

		w.p50_ns = r->p50_ns > w.p50_ns ? r->p50_ns : w.p50_ns;
		w.p99_ns = r->p99_ns > w.p99_ns ? r->p99_ns : w.p99_ns;
	}
	return w;
}

/* Columns: begin and end of the bucket, p50, p99 in ms. */
static void latency_block(const struct canvas *c, size_t i)
{
	const struct findings *f = c->w->f;
	size_t step = (f->n_buckets - 1) / COLUMNS_MOST + 1;
	double bucket = ns_to_s(f->bucket_ns);

	strbuf_addf(c->script, "$l%zu << EOD\n", i);
	for (size_t k = 0; k < f->n_buckets; k += step) {
		struct rate r = curve_worst_latency(f, i, k, step);

		if (r.p50_ns < 0)
			strbuf_addstr(c->script, "\n");
		else
			strbuf_addf(c->script, "%.4f %.4f %.3f %.3f\n",
				    (double)k * bucket, (double)(k + step) * bucket,
				    curve_latency_ms(r.p50_ns),
				    curve_latency_ms(r.p99_ns));
	}
	strbuf_addstr(c->script, "EOD\n");
}

/* The panel, what is behind the curves, and its words. */
static void curve_begin_panel(struct canvas *c, bool numbered, enum msg_id y_label)
{
	canvas_panel(c, CURVES, numbered);
	canvas_backdrop(c);
	canvas_write(
		c,
		"set ylabel %s offset character -1,0 noenhanced\n"
		"set key at graph 1,1.22 right top horizontal noenhanced samplen 1.5 font "
		"',10'\n",
		phrase_template(y_label, c->w->lang));
}

static void curve_draw_rates(struct canvas *c, bool is_log)
{
	const char *comma = "plot ";

	curve_begin_panel(c, false, MSG_G_RATE);
	strbuf_addstr(c->script, is_log ? "set logscale y\nset yrange [0.5:*]\n"
					: "set yrange [0:*]\n");
	strbuf_addstr(c->script, "set ytics autofreq scale 0.5 format '%g'\n");
	for (size_t i = 0; i < c->w->plan->n_workloads; i++) {
		const char *ink = inks[i % ARRAY_LEN(inks)];

		if (!has_curve(c->w, i))
			continue;
		strbuf_addstr(c->script, comma);
		canvas_write(c,
			     "$r%zu using 1:3 with steps lw 1 dt 3 lc rgb %s notitle, "
			     "'' using 1:2 with steps lw 1.6 lc rgb %s title %s",
			     i, ink, ink, c->w->plan->workloads[i].name);
		comma = ", ";
	}
	strbuf_addch(c->script, '\n');
	canvas_end(c, CURVES);
}

/* A single response in a bucket is a point, not a band. */
static void latency_curve(const struct canvas *c, size_t i)
{
	const char *ink = inks[i % ARRAY_LEN(inks)], *who = c->w->plan->workloads[i].name;

	if (curve_buckets_per_point(c->w->f, i) > 1)
		canvas_write(c,
			     "$l%zu using 1:4 with points pt 7 ps 0.5 lc rgb %s title %s",
			     i, ink, who);
	else
		canvas_write(
			c,
			"$l%zu using (($1+$2)/2):3:1:2:3:4 with boxxyerror fs transparent "
			"solid 0.3 noborder fc rgb %s title %s, "
			"'' using 1:3 with steps lw 1.6 lc rgb %s notitle",
			i, ink, w_plain(c->w, MESSAGE(G_BAND, who)), ink);
}

static void curve_draw_latencies(struct canvas *c)
{
	const char *comma = "plot ";

	curve_begin_panel(c, true, MSG_G_LATENCY);
	canvas_write(c,
		     "set xlabel %s noenhanced\nset logscale y\nset yrange [0.1:*]\n"
		     "set ytics autofreq scale 0.5 format '%%g'\n",
		     phrase_template(MSG_G_SECONDS, c->w->lang));
	for (size_t i = 0; i < c->w->plan->n_workloads; i++) {
		if (!has_curve(c->w, i))
			continue;
		strbuf_addstr(c->script, comma);
		latency_curve(c, i);
		comma = ", ";
	}
	strbuf_addch(c->script, '\n');
	canvas_end(c, CURVES);
}

void draw_curves(struct canvas *c)
{
	bool is_log = is_uneven(c);

	if (!curves_height(c->w))
		return;
	for (size_t i = 0; i < c->w->plan->n_workloads; i++)
		if (has_curve(c->w, i)) {
			rate_block(c, i, is_log);
			latency_block(c, i);
		}
	curve_draw_rates(c, is_log);
	curve_draw_latencies(c);
}
