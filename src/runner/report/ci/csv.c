/*
 * csv.c - the CSV report: the results of each workload over time, a row per workload and time interval (RFC
 * 4180).
 *
 * The columns are a table, from which docs/reference/reports.md has its list. A value that was not measured is an empty cell, not a zero.
 */
#include "runner/report/ci/ci.h"
#include "runner/report/render/escape.h"

#include <inttypes.h>

/* A row: a workload within a bucket of time. */
struct csv_row {
	const char *run, *scenario, *phase, *workload, *operation, *topic, *measurable;
	int64_t at_ns, length_ns; /* since the first phase began */
	struct rate rate;
};

static void csv_append_quoted(struct strbuf *out, const char *text)
{
	SCOPED(text_free) char *plain = plain_text(text);
	bool quote = strpbrk(plain, ",\"\n") != NULL;

	if (quote)
		strbuf_addch(out, '"');
	/* A spreadsheet takes a cell that begins so for a formula, and a formula may run commands. */
	if (*plain && strchr("=+-@\t\r", *plain))
		strbuf_addch(out, '\'');
	for (const char *p = plain; *p; p++) {
		if (*p == '"')
			strbuf_addch(out, '"');
		strbuf_addch(out, *p);
	}
	if (quote)
		strbuf_addch(out, '"');
}

enum csv_kind { CSV_TEXT, CSV_COUNT, CSV_SECONDS, CSV_MILLISECONDS };

#define CSV(member) offsetof(struct csv_row, member)

/* New columns are added at the end (docs/reference/compatibility.md). */
static const struct csv_column {
	const char *name;
	enum csv_kind kind;
	size_t at; /* in struct csv_row */
	const char *help;
} csv_columns[] = {
	{"run", CSV_TEXT, CSV(run), "name of the run directory"},
	{"scenario", CSV_TEXT, CSV(scenario), "name of the scenario"},
	{"t_s", CSV_SECONDS, CSV(at_ns),
	 "start of the bucket since the first phase began"},
	{"length_s", CSV_SECONDS, CSV(length_ns), "length of the bucket"},
	{"phase", CSV_TEXT, CSV(phase), "phase in which the bucket starts"},
	{"workload", CSV_TEXT, CSV(workload), "name of the workload"},
	{"plane", CSV_TEXT, CSV(operation), "[operation](glossary.md#operations)"},
	{"topic", CSV_TEXT, CSV(topic), "empty: none"},
	{"measurable", CSV_TEXT, CSV(measurable),
	 "`no` with `acks=0`: then only `due` is known"},
	{"due", CSV_COUNT, CSV(rate.due),
	 "= `served` + `late` + `rejected` + `unknown`, by due time"},
	{"served", CSV_COUNT, CSV(rate.served), "acknowledged in time"},
	{"late", CSV_COUNT, CSV(rate.late), "acknowledged later"},
	{"rejected", CSV_COUNT, CSV(rate.rejected), "refused"},
	{"unknown", CSV_COUNT, CSV(rate.unknown), "without a clear response"},
	{"p50_ms", CSV_MILLISECONDS, CSV(rate.p50_ns),
	 "median of the latency; empty if there was no response"},
	{"p99_ms", CSV_MILLISECONDS, CSV(rate.p99_ns), "99th percentile"},
	{"max_ms", CSV_MILLISECONDS, CSV(rate.max_ns), "longest latency"},
};

/* Times below 0 are unknown. */
static void csv_write_value(struct strbuf *out, const struct csv_column *c,
			    const struct csv_row *r)
{
	const void *at = (const char *)r + c->at;
	int64_t unit_ns = c->kind == CSV_SECONDS ? NS_PER_S : NS_PER_MS;

	if (c->kind == CSV_TEXT)
		csv_append_quoted(out, *(const char *const *)at);
	else if (c->kind == CSV_COUNT)
		strbuf_addf(out, "%" PRIu32, *(const uint32_t *)at);
	else if (*(const int64_t *)at >= 0)
		strbuf_addf(out, "%.3f", (double)*(const int64_t *)at / (double)unit_ns);
}

/* NULL: the names of the columns. */
static void csv_write_row(struct strbuf *out, const struct csv_row *r)
{
	for (size_t i = 0; i < ARRAY_LEN(csv_columns); i++) {
		strbuf_addstr(out, i ? "," : "");
		if (r)
			csv_write_value(out, &csv_columns[i], r);
		else
			strbuf_addstr(out, csv_columns[i].name);
	}
	strbuf_addstr(out, "\r\n");
}

void report_csv_reference(struct strbuf *out)
{
	strbuf_addstr(out, "| column | meaning |\n| --- | --- |\n");
	for (size_t i = 0; i < ARRAY_LEN(csv_columns); i++)
		strbuf_addf(out, "| `%s` | %s |\n", csv_columns[i].name,
			    csv_columns[i].help);
}

static struct csv_row csv_row_of(const struct loaded_run *run, size_t workload,
				 size_t bucket)
{
	const struct findings *f = &run->f;
	const struct plan *plan = &f->run->header.plan;
	const struct workload_finding *w = &f->workloads[workload];
	int64_t at = f->begin_ns + (int64_t)bucket * f->bucket_ns;
	int64_t left = f->end_ns - at; /* the last bucket may end after the measurement */
	size_t phase = findings_phase_at(f, at);

	return (struct csv_row){
		.run = loaded_run_name(run),
		.scenario = plan->name,
		.phase = phase < plan->n_phases ? plan->phases[phase].name : "",
		.workload = plan->workloads[workload].name,
		.operation = operation_name(w->operation),
		.topic = plan->workloads[workload].topic,
		.at_ns = at - f->begin_ns,
		.length_ns = left < f->bucket_ns ? left : f->bucket_ns,
		.measurable = w->measurable ? "yes" : "no",
		.rate = w->rates[bucket],
	};
}

int report_csv(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	csv_write_row(out, NULL);
	for (size_t i = 0; i < t->len; i++) {
		const struct findings *f = &t->runs[i].f;

		for (size_t w = 0; w < f->run->header.plan.n_workloads; w++)
			for (size_t b = 0; b < f->n_buckets; b++) {
				struct csv_row r = csv_row_of(&t->runs[i], w, b);

				csv_write_row(out, &r);
			}
	}
	return 0;
}
