/* served.c - the sections of the text report on availability, throughput and lost records. */
#include "report/text/text.h"

#include "base/format.h"
#include "report/sections/records_story.h"
#include "report/sections/workload_story.h"

#include <inttypes.h>

bool text_any_has_due_times(const struct text *t)
{
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf)
			return true;
	return false;
}

void text_availability(const struct text *t)
{
	if (!text_any_has_due_times(t))
		return;
	text_heading(
		t, "availability",
		"longest: of one partition; any, all out: some, all partitions unavailable");
	for (size_t i = 0; i < t->plan->n_workloads; i++) {
		const struct workload_finding *w = &t->f->workloads[i];
		bool has_expected = has_expected_outages(t->f, i);
		struct table table = {.align = has_expected ? "lrrrrrrrrrrr"
							    : "lrrrrrrrrrr"};

		if (!workload_is_scheduled(w))
			continue;
		text_sentences(t, sentences_of(sentence_workload(t->f, i)));
		TABLE_ADD(&table, "", "due", "served in time", "late", "failed",
			  "longest", has_expected ? "predicted" : NULL, "any out",
			  "all out", "p50", "p99", "max");
		load_rows_add(&table, t->f, i, true, LANG_EN);
		tree_open(t->tree);
		tree_add_table(t->tree, &table);
		for (size_t k = 0; k < t->plan->n_phases; k++)
			if (w->phases[k].expected && w->phases[k].expected->difference.en)
				TEXT_PARAGRAPH(t, "%s",
					       w->phases[k].expected->difference.en);
		text_sentences(t, story_end_to_end(t->f, i));
		text_sentences(t, story_clients(t->f, i));
		tree_close(t->tree);
	}
	tree_close(t->tree);
}

/* ---- workloads without a schedule: rates, latencies, data on the disks ---- */

/* The words and the order of kafka-producer-perf-test's last line, so that both can be laid side by side. */
static void perf_line(const struct text *t, const struct workload_plan *w,
		      const struct perf_finding *b)
{
	const struct hist *h = b->latency;
	double ms = (double)NS_PER_MS,
	       avg = h->count ? h->sum_ns / (double)h->count / ms : 0;
	struct strbuf line = STRBUF_INIT;

	strbuf_addf(&line,
		    "%" PRIu64
		    " records sent, %.1f records/sec (%.2f MB/sec), %.2f ms avg "
		    "latency, %.2f ms max latency",
		    b->acked, b->per_s, workload_mib_per_s(w, b->per_s), avg,
		    (double)h->max_ns / ms);
	if (h->count > 0)
		strbuf_addf(&line,
			    ", %.0f ms 50th, %.0f ms 95th, %.0f ms 99th, %.0f ms 99.9th.",
			    hist_percentile_ms(h, 5000), hist_percentile_ms(h, 9500),
			    hist_percentile_ms(h, 9900), hist_percentile_ms(h, 9990));
	TEXT_PARAGRAPH(t, "%s", strbuf_text(&line));
	strbuf_release(&line);
}

static void text_print_readback(const struct text *t)
{
	double seconds = ns_to_s(t->f->read_back_ns);

	if (t->f->read_back_ns > 0 && t->f->read_back > 0)
		TEXT_PARAGRAPH(t,
			       "read back and settled: %" PRIu64
			       " records in %s, %.1f records/sec",
			       t->f->read_back, DURATION_TEXT(t->f->read_back_ns),
			       (double)t->f->read_back / seconds);
}

/* Only what was seen: each replica compared, and each the same. */
static void text_print_disk_usage(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	struct sentences all = sentences_of(sentence_disks(t->f));

	if (r->len > 0 && r->same == r->len && t->plan->n_topics == 1)
		sentences_add(
			&all, 0,
			MESSAGE(A_ON_ALL, message_text(t->plan->topics[0].name),
				message_textf("%d", t->plan->topics[0].replication)));
	text_sentences(t, all);
}

void text_perf(const struct text *t)
{
	bool any = false;

	for (size_t i = 0; i < t->plan->n_workloads; i++) {
		const struct perf_finding *b = t->f->workloads[i].perf;

		if (!b)
			continue;
		if (!any)
			text_heading(
				t, "throughput",
				"records sent as fast as possible; latency from sending to the acknowledgement; MB is 2^20 bytes");
		any = true;
		text_sentences(t, sentences_of(sentence_workload(t->f, i)));
		tree_open(t->tree);
		if (b->from_ns != NEVER)
			perf_line(t, &t->plan->workloads[i], b);
		text_sentences(t, story_throughput(t->f, i, false));
		tree_close(t->tree);
	}
	if (!any)
		return;
	text_print_readback(t);
	text_print_disk_usage(t);
	tree_close(t->tree);
}

/* ---- lost records, transactions, replicas ---- */

void text_reconciliation(const struct text *t)
{
	text_heading(t, "settlement",
		     "comparison of all sent records with the records read back");
	if (findings_lack_read_back(t->f))
		TEXT_PARAGRAPH(
			t,
			"the read-back is missing or incomplete: unverified records are not necessarily lost");
	for (size_t i = 0; i < t->f->n_reconciliations; i++) {
		text_sentences(t, story_record_counts(t->f, &t->f->reconciliations[i]));
		text_sentences(t, story_wrong_records(t->f, &t->f->reconciliations[i]));
	}
	text_sentences(t, story_other_records(t->f));
	if (t->f->replicas.len)
		text_sentences(t, story_replicas(t->f));
	tree_close(t->tree);
}
