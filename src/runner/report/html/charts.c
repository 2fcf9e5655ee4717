/*
 * charts.c - a workload's rates and latencies over time, as lines that need no script, and as columns of numbers
 * for the script.
 */
#include "runner/report/html/html.h"
#include "runner/report/html/lane.h"

#include "base/mem.h"

#include <math.h>

enum {
	HEIGHT = 100,
	HELD = 8 /* buckets in which nothing was due, before a line ends; as in page.js */
};
#define LEAST_MS 0.1 /* smaller values do not matter */

/* Points of a line of latencies without a response: of a bucket with records, or in which nothing was due. */
#define UNANSWERED (-1.0)
#define UNASKED    (-2.0)

enum chart_value {
	CHART_DUE,
	CHART_SERVED,
	CHART_LATE,
	CHART_FAILED,
	CHART_P50,
	CHART_P99,
	CHART_MAX
};

struct chart_line {
	const char *class;
	const char *label; /* NULL: `name` */
	enum chart_value value;
	enum msg_id name;
	bool area;
	bool rare; /* nothing is drawn where it is 0 */
};

static const struct chart_line rate_lines[] = {
	{"due", NULL, CHART_DUE, MSG_PAGE_DUE, false, false},
	{"served", NULL, CHART_SERVED, MSG_PAGE_SERVED, true, false},
	{"late", NULL, CHART_LATE, MSG_PAGE_LATE, false, true},
	{"failed", NULL, CHART_FAILED, MSG_PAGE_FAILED, false, true},
};

static const struct chart_line latency_lines[] = {
	{"p50", "p50", CHART_P50, MSG_COUNT, false, false},
	{"p99", "p99", CHART_P99, MSG_COUNT, false, false},
	{"max", NULL, CHART_MAX, MSG_T_MAX, false, false},
};

struct chart {
	const char *kind; /* "rate", "latency" */
	const struct chart_line *lines;
	size_t n_lines;
	bool log;
};

static const struct chart charts[] = {
	{"rate", rate_lines, ARRAY_LEN(rate_lines), false},
	{"latency", latency_lines, ARRAY_LEN(latency_lines), true},
};

struct scale {
	double low, high;
	bool log;
};

/* A workload's buckets as one chart has them: of those with few records several are one. */
struct chart_series {
	const struct rate *rates;
	size_t joined, len; /* how many are one; how many there are then */
	double bucket_s;
};

enum { FEW = 5 /* due in a bucket: its rate would be a fence of zeros and ones */ };

/* Time between two scheduled records; 0: unknown, as for records of other producers. */
static int64_t period_ns(const struct workload_plan *w)
{
	if (w->kind == WORKLOAD_REQUEST)
		return w->every_ns;
	if (w->kind == WORKLOAD_PRODUCE && w->rate_mps > 0)
		return NS_PER_S * 1000 / w->rate_mps;
	return 0;
}

static size_t chart_buckets_per_point(const struct page *p, size_t workload)
{
	const struct rate *rates = p->f->workloads[workload].rates;
	int64_t period = period_ns(&p->plan->workloads[workload]);
	size_t n = p->f->n_buckets, join = 1;
	uint64_t due = 0;

	for (size_t i = 0; i < n; i++)
		due += rates[i].due;
	if (period > 0)
		join = (size_t)((period + p->f->bucket_ns - 1) / p->f->bucket_ns);
	else if (due > 0 && due < FEW * n)
		join = (size_t)(FEW * n / due);
	join = join < n ? join : n;
	return join ? join : 1;
}

/* How long the bucket lasted: the last one ends with the measurement. */
static double chart_point_seconds(const struct page *p, const struct chart_series *s,
				  size_t i)
{
	double left = page_seconds(p, p->f->end_ns) - s->bucket_s * (double)i;

	return left < s->bucket_s ? left : s->bucket_s;
}

/* A stub of a bucket at the end has no rate worth a line. */
static size_t chart_drop_short_point(const struct page *p, const struct chart_series *s)
{
	if (s->len > 1 && chart_point_seconds(p, s, s->len - 1) < s->bucket_s / 2)
		return s->len - 1;
	return s->len;
}

static struct chart_series series_of(const struct page *p, size_t workload,
				     const struct chart *c)
{
	struct chart_series s = {p->f->workloads[workload].rates, 1, p->f->n_buckets,
				 ns_to_s(p->f->bucket_ns)};

	if (!c->log)
		s.joined = chart_buckets_per_point(p, workload);
	s.len = (s.len + s.joined - 1) / s.joined;
	s.bucket_s *= (double)s.joined;
	if (!c->log)
		s.len = chart_drop_short_point(p, &s);
	return s;
}

/* Records, or a latency in ns; -1: no response. */
static int64_t chart_bucket_value(const struct rate *r, enum chart_value value)
{
	switch (value) {
	case CHART_DUE: return r->due;
	case CHART_SERVED: return r->served;
	case CHART_LATE: return r->late;
	case CHART_FAILED: return (int64_t)r->rejected + r->unknown;
	case CHART_P50: return r->p50_ns;
	case CHART_P99: return r->p99_ns;
	case CHART_MAX: return r->max_ns;
	}
	return 0;
}

/* Records of the buckets that are one point, or the latency of its only bucket. */
static int64_t chart_point_sum(const struct page *p, const struct chart_series *s,
			       enum chart_value value, size_t i)
{
	int64_t sum = 0;

	for (size_t k = i * s->joined; k < (i + 1) * s->joined && k < p->f->n_buckets;
	     k++)
		sum += chart_bucket_value(&s->rates[k], value);
	return sum;
}

static bool chart_point_is_served(const struct page *p, const struct chart_series *s,
				  size_t i)
{
	return chart_point_sum(p, s, CHART_SERVED, i) ==
	       chart_point_sum(p, s, CHART_DUE, i);
}

/*
 * 10/s gives buckets of 0.25 s two and three records in turn. So points have one rate for as long as it is wrong by less
 * than one record at each of them. A point without records stands alone, and a single late record still shows.
 * Returns the next point.
 */
static size_t chart_fill_rate(const struct page *p, const struct chart_series *s,
			      const struct chart_line *l, size_t first, double *values)
{
	constexpr double slack = 0.999;
	double records = 0, seconds = 0, rate = 0, low = 0, high = HUGE_VAL;
	size_t end = first;

	for (; end < s->len; end++) {
		int64_t n = chart_point_sum(p, s, l->value, end);

		records += (double)n;
		seconds += chart_point_seconds(p, s, end);
		if (n == 0 || records < low * seconds || records > high * seconds)
			break;
		if (l->value != CHART_DUE && chart_point_is_served(p, s, end) !=
						     chart_point_is_served(p, s, first))
			break;
		rate = records / seconds;
		low = fmax(low, (records - slack) / seconds);
		high = fmin(high, (records + slack) / seconds);
	}
	for (size_t i = first; i < end; i++)
		values[i] = rate;
	return end > first ? end : first + 1;
}

/* For each point records per second, or a latency in ms. Caller frees. */
[[nodiscard]] static double *chart_line_values(const struct page *p,
					       const struct chart_series *s,
					       const struct chart_line *l)
{
	double *values = xcalloc(s->len + 1, sizeof(*values));

	for (size_t i = 0; l->value < CHART_P50 && i < s->len;)
		i = chart_fill_rate(p, s, l, i, values);
	for (size_t i = 0; l->value >= CHART_P50 && i < s->len; i++) {
		int64_t ns = chart_point_sum(p, s, l->value, i);

		values[i] = (double)ns / (double)NS_PER_MS;
		if (ns < 0)
			values[i] = s->rates[i].due ? UNANSWERED : UNASKED;
	}
	return values;
}

/* A round value a little above. */
static double round_up(double value)
{
	double ten = value > 0 ? pow(10, floor(log10(value))) : 1;

	static const double steps[] = {1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10};

	for (size_t i = 0; i < ARRAY_LEN(steps); i++)
		if (ten * steps[i] >= value * 1.05)
			return ten * steps[i];
	return ten * 12;
}

static struct scale scale_of(const struct page *p, const struct chart_series *s,
			     const struct chart *c)
{
	double low = HUGE_VAL, high = 0;

	for (size_t k = 0; k < c->n_lines; k++) {
		double *values = chart_line_values(p, s, &c->lines[k]);

		for (size_t i = 0; i < s->len; i++) {
			high = fmax(high, values[i]);
			low = values[i] > 0 ? fmin(low, values[i]) : low;
		}
		free(values);
	}
	if (!c->log)
		return (struct scale){0, round_up(high), false};
	if (high <= 0)
		return (struct scale){1, 10, true};
	low = low > LEAST_MS ? pow(10, floor(log10(low))) : LEAST_MS;
	high = pow(10, ceil(log10(fmax(high, low) * 1.0001)));
	return (struct scale){low, high, true};
}

/* From the top; within the picture. */
static double chart_scale_y(const struct scale *s, double v)
{
	double share = s->log ? log10((v < s->low ? s->low : v) / s->low) /
					log10(s->high / s->low)
			      : v / s->high;

	return (double)HEIGHT * (1 - share);
}

/* A line that ends where there is nothing; a lone point is a short one. */
static void chart_write_path(const struct page *p, const struct chart_series *r,
			     const struct chart_line *l, const struct scale *s)
{
	double *values = chart_line_values(p, r, l);
	bool drawing = l->area;
	size_t unasked = 0; /* buckets in a row */

	html_write(p, "<path class=\"%s\" d=\"", l->class);
	if (l->area)
		html_write(p, "M0 %d", HEIGHT);
	for (size_t i = 0; i < r->len; i++) {
		double v = values[i], x = r->bucket_s * (double)i;

		unasked = v <= UNASKED ? unasked + 1 : 0;
		if (unasked > HELD)
			drawing = false;
		if (unasked) {
			if (drawing)
				html_write(p, "H%.5g", x + r->bucket_s);
		} else if (v < 0 || (l->rare && v <= 0)) {
			drawing = false;
		} else {
			/* A bucket is as wide as it is: steps, not slopes. */
			html_write(p, "%s%.5g %.1fH%.5g", drawing ? "L" : "M", x,
				   chart_scale_y(s, v), x + r->bucket_s);
			drawing = true;
		}
	}
	if (l->area)
		html_write(p, "V%dZ", HEIGHT);
	html_write(p, "\"/>");
	free(values);
}

static const char *chart_line_name(const struct page *p, const struct chart_line *l)
{
	return l->label ? l->label : page_phrase(p, l->name);
}

static void chart_write_number(const struct page *p, const struct chart *c, double v)
{
	if (!c->log)
		html_write(p, "%s%s", FIGURE(p, "%g", v), W(p, PER_SECOND));
	else
		html_write(
			p, "%s",
			FIGURE(p, v < 1000 ? "%g ms" : "%g s", v < 1000 ? v : v / 1000));
}

static void chart_write_name(const struct page *p, const struct chart *c,
			     const struct scale *s)
{
	html_write(
		p,
		"<div class=\"lane chart %s\"><div class=\"name\"><span>%s</span><small>",
		c->kind, c->log ? W(p, LATENCY) : W(p, RATE));
	for (size_t k = 0; k < c->n_lines; k++)
		html_write(p, "<i class=\"key %s\">%s</i> ", c->lines[k].class,
			   chart_line_name(p, &c->lines[k]));
	html_write(p, "</small><b class=\"top\">");
	chart_write_number(p, c, s->high);
	html_write(p, "</b><b class=\"bottom\">");
	chart_write_number(p, c, s->low);
	html_write(p, "</b></div><div class=\"track\">");
}

static void chart(const struct page *p, size_t workload, const struct chart *c)
{
	struct chart_series r = series_of(p, workload, c);
	struct scale s = scale_of(p, &r, c);

	chart_write_name(p, c, &s);
	html_write(
		p,
		"<div class=\"plot\" id=\"r%zu-c%zu-%s\" data-low=\"%g\" data-high=\"%g\"%s>",
		p->number, workload, c->kind, s.low, s.high, c->log ? " data-log" : "");
	html_write(
		p,
		"<svg viewBox=\"0 0 %.3f %d\" preserveAspectRatio=\"none\" role=\"img\" aria-label=\"%s: %s\">",
		page_seconds(p, p->f->end_ns), HEIGHT, p->plan->workloads[workload].name,
		c->log ? W(p, LATENCY) : W(p, RATE));
	for (size_t k = 0; k < c->n_lines; k++)
		chart_write_path(p, &r, &c->lines[k], &s);
	html_write(p, "</svg></div>");
	lane_end(p);
}

void chart_lanes(const struct page *p, size_t workload)
{
	const struct workload_finding *w = &p->f->workloads[workload];

	if (!w->rates || p->f->n_buckets == 0)
		return;
	for (size_t i = 0; i < ARRAY_LEN(charts); i++)
		chart(p, workload, &charts[i]);
}

/* null: unanswered; -1: nothing was due. */
static void chart_write_json_number(const struct page *p, double v)
{
	if (v <= UNASKED)
		html_write(p, "-1");
	else if (v < 0)
		html_write(p, "null");
	else
		html_write(p, "%.6g", v);
}

static void chart_write_json(const struct page *p, size_t workload, const struct chart *c)
{
	struct chart_series s = series_of(p, workload, c);

	html_write(p, "{\"id\":\"r%zu-c%zu-%s\",\"step\":%.6g,\"lines\":[", p->number,
		   workload, c->kind, s.bucket_s);
	for (size_t k = 0; k < c->n_lines; k++) {
		double *values = chart_line_values(p, &s, &c->lines[k]);

		html_write(p,
			   "%s{\"class\":\"%s\",\"rare\":%s,\"name\":\"%s\",\"values\":[",
			   k ? "," : "", c->lines[k].class,
			   c->lines[k].rare ? "true" : "false",
			   chart_line_name(p, &c->lines[k]));
		for (size_t i = 0; i < s.len; i++) {
			html_write(p, i ? "," : "");
			chart_write_json_number(p, values[i]);
		}
		free(values);
		html_write(p, "]}");
	}
	html_write(p, "]}");
}

void chart_data(const struct page *p)
{
	for (size_t w = 0; w < p->plan->n_workloads; w++)
		for (size_t i = 0;
		     p->f->n_buckets && p->f->workloads[w].rates && i < ARRAY_LEN(charts);
		     i++) {
			html_write(p, ",\n");
			chart_write_json(p, w, &charts[i]);
		}
}
