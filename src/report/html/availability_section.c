/* availability_section.c - the availability of each workload by phase, and the results of workloads without a
 * schedule. */
#include "report/html/html.h"
#include "report/sentences.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/client_kind.h"

#include <inttypes.h>

static char *served_format_caption(const struct page *p, size_t i)
{
	const struct workload_plan *w = &p->plan->workloads[i];
	struct strbuf b = STRBUF_INIT;

	strbuf_addf(&b, "%s (%s", w->name, operation_name(p->f->workloads[i].operation));
	if (w->topic[0])
		strbuf_addf(&b, ", %s", w->topic);
	if (workload_client_name(w))
		strbuf_addf(&b, ", client: %s", workload_client_name(w));
	if (w->kind == WORKLOAD_PRODUCE)
		strbuf_addf(&b, ", acks=%s%s", acks_name(w->acks),
			    w->idempotent ? ", idempotent" : "");
	if (w->kind == WORKLOAD_PRODUCE && !p->f->workloads[i].perf)
		strbuf_addf(&b, ", %g/s", (double)w->rate_mps / 1000.0);
	if (w->kind == WORKLOAD_REQUEST)
		strbuf_addf(&b, ", 1/%s", DURATION_TEXT(w->every_ns));
	strbuf_addf(&b, "; %s: > %s)", W(p, LATE), DURATION_TEXT(w->late_after_ns));
	return strbuf_detach(&b);
}

static void served_write_table(const struct page *p, size_t i)
{
	const struct workload_finding *w = &p->f->workloads[i];
	bool has_expected = has_expected_outages(p->f, i);
	struct table t = {.align = has_expected ? "lrrrrrrrrrrrr" : "lrrrrrrrrrrr"};
	char *name = served_format_caption(p, i);

	TABLE_ADD(&t, W(p, PHASE), W(p, DUE), W(p, IN_TIME), W(p, LATE), W(p, REJECTED),
		  W(p, UNKNOWN), W(p, LONGEST_OUT), has_expected ? W(p, EXPECTED) : NULL,
		  W(p, ANY_OUT), W(p, ALL_OUT), "p50", "p99", "max");
	load_rows_add(&t, p->f, i, false, p->t->lang, W(p, WHOLE_RUN));
	table_write(p, &t, name, true);
	for (size_t k = 0; k < p->plan->n_phases; k++)
		if (w->phases[k].expected && w->phases[k].expected->difference.en)
			element(p, "p", NULL,
				page_message(p, &w->phases[k].expected->difference));
	free(name);
}

static void served_write_group(const struct page *p, size_t i)
{
	const struct workload_plan *w = &p->plan->workloads[i];
	const struct scheduled_load *d = &p->f->workloads[i].run;
	struct client_losses losses = client_losses_find(p->f, i);

	if (w->kind == WORKLOAD_CONSUME && w->group)
		html_write(p,
			   "<p>%s: group %s, %d members, %" PRIu64 " rebalances, %" PRIu64
			   " records delivered again</p>\n",
			   w->name, w->group, w->members, d->rebalances, d->redelivered);
	for (size_t k = 0; k < losses.len; k++)
		html_write_paragraph(p, sentence_client_loss(p->f, &losses.at[k]));
	client_losses_free(&losses);
	if (d->stale)
		html_write(p,
			   "<p>%s: %" PRIu64
			   " answers older than what the cluster had told before</p>\n",
			   w->name, d->stale);
}

static void throughput_add_row(const struct page *p, struct table *t, size_t i)
{
	const struct workload_plan *w = &p->plan->workloads[i];
	const struct perf_finding *b = p->f->workloads[i].perf;

	table_add(t, "%s", w->name);
	if (b->from_ns == NEVER) {
		table_add(t, "%s", W(p, DID_NOT_BEGIN));
		for (int k = 0; k < 8; k++)
			table_add(t, "-");
		return;
	}
	TABLE_ADD(t, COUNT_TEXT(b->acked), COUNT_TEXT(b->rejected + b->unknown),
		  DURATION_TEXT(b->to_ns - b->from_ns));
	table_add(t, "%.1f", b->per_s);
	table_add(t, "%.2f", workload_mib_per_s(w, b->per_s));
	table_add(t, "%.1f", b->peak_per_s);
	TABLE_ADD(t, LATENCY_TEXT(b->latency, 5000), LATENCY_TEXT(b->latency, 9900),
		  LATENCY_TEXT(b->latency, 10000));
}

static void throughput_write_table(const struct page *p)
{
	struct table t = {.align = "lrrrrrrrrr"};

	TABLE_ADD(&t, W(p, WORKLOAD), W(p, ACKED), W(p, FAILED), W(p, LENGTH),
		  "records/s", "MiB/s", "max 1 s", "p50", "p99", "max");
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		if (p->f->workloads[i].perf)
			throughput_add_row(p, &t, i);
	if (t.len > strlen(t.align))
		table_write(p, &t, W(p, BULK_LOAD), true);
	table_clear(&t);
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		if (p->f->workloads[i].perf && p->f->workloads[i].perf->generator_bound)
			element(p, "p", "warn",
				"the generator was the bottleneck: there was room in the "
				"client's queue nearly all the time");
}

void section_availability(const struct page *p)
{
	section_begin(p, "served", W(p, AVAILABILITY));
	for (size_t i = 0; i < p->plan->n_workloads; i++) {
		if (!p->f->workloads[i].measurable)
			html_write(p, "<p><b>%s</b>: %s</p>\n",
				   p->plan->workloads[i].name, W(p, NOT_MEASURED));
		else if (!p->f->workloads[i].perf)
			served_write_table(p, i);
		served_write_group(p, i);
	}
	throughput_write_table(p);
	section_end(p);
}
