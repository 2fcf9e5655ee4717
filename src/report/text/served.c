/* served.c - the sections of the text report on availability, throughput and lost records. */
#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/client_kind.h"
#include "report/sentences.h"

#include <inttypes.h>

bool text_any_has_due_times(const struct text *t)
{
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf)
			return true;
	return false;
}

static void workload_title(const struct text *t, size_t i)
{
	const struct workload_plan *w = &t->plan->workloads[i];
	struct strbuf b = STRBUF_INIT;

	strbuf_addf(&b, "%s %s (%s", operation_name(t->f->workloads[i].operation),
		    w->name, w->topic);
	if (workload_client_name(w))
		strbuf_addf(&b, ", client: %s", workload_client_name(w));
	if (w->kind == WORKLOAD_REQUEST)
		strbuf_addf(&b, "%severy %s, time limit %s", w->topic[0] ? ", " : "",
			    DURATION_TEXT(w->every_ns), DURATION_TEXT(w->timeout_ns));
	if (w->kind == WORKLOAD_PRODUCE)
		strbuf_addf(&b, ", acks=%s%s, %g/s", acks_name(w->acks),
			    w->idempotent ? ", idempotent" : "",
			    (double)w->rate_mps / 1000.0);
	strbuf_addf(&b, "; late is more than %s)", DURATION_TEXT(w->late_after_ns));
	text_paragraph(t, INDENT, "%s", strbuf_text(&b));
	strbuf_release(&b);
}

static void stale_answers(const struct text *t, size_t i)
{
	uint64_t n = t->f->workloads[i].run.stale;

	if (n)
		text_paragraph(t, INDENT + 2,
			       "%" PRIu64
			       " answer%s stale: older than what the cluster had "
			       "told before the question%s",
			       n, n == 1 ? " was" : "s were",
			       t->plan->workloads[i].fresh
				       ? "; such a response counts as missing"
				       : "");
}

/* " (group.protocol consumer, static members)": the settings that decide how a group fails. Caller frees. */
static char *text_format_group_settings(const struct workload_plan *w)
{
	static const struct {
		const char *property, *says; /* NULL: its value */
	} rows[] = {{"group.protocol", NULL},
		    {"partition.assignment.strategy", NULL},
		    {"group.instance.id", "static members"}};
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const char *value = params_text(&w->config, rows[i].property, NULL);

		if (!value)
			continue;
		strbuf_addstr(&text, text.len ? ", " : " (");
		if (rows[i].says)
			strbuf_addstr(&text, rows[i].says);
		else
			strbuf_addf(&text, "%s %s", rows[i].property, value);
	}
	if (text.len)
		strbuf_addch(&text, ')');
	return strbuf_detach(&text);
}

/* Takes the message; none: prints nothing. */
static void text_print_sentence(const struct text *t, size_t indent, struct message m)
{
	if (m.en)
		text_paragraph(t, indent, "%s", m.en);
	message_release(&m);
}

static void text_print_group_counts(const struct text *t, size_t i)
{
	const struct workload_finding *w = &t->f->workloads[i];
	const struct workload_plan *plan = &t->plan->workloads[i];
	char *settings = text_format_group_settings(plan);

	text_paragraph(t, INDENT + 2,
		       "group %s, %d member%s%s: %" PRIu64 " rebalance%s, %" PRIu64
		       " record%s delivered again",
		       plan->group, plan->members, plan->members == 1 ? "" : "s",
		       settings, w->run.rebalances, w->run.rebalances == 1 ? "" : "s",
		       w->run.redelivered, w->run.redelivered == 1 ? "" : "s");
	free(settings);
}

/* What consumers saw besides: for the run only. */
static void text_print_consumers(const struct text *t, size_t i)
{
	struct client_losses losses;

	if (t->plan->workloads[i].kind != WORKLOAD_CONSUME)
		return;
	if (t->plan->workloads[i].group)
		text_print_group_counts(t, i);
	losses = client_losses_find(t->f, i);
	for (size_t k = 0; k < losses.len; k++)
		text_print_sentence(t, INDENT + 4,
				    sentence_client_loss(t->f, &losses.at[k]));
	client_losses_free(&losses);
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
		workload_title(t, i);
		TABLE_ADD(&table, "", "due", "served in time", "late", "failed",
			  "longest", has_expected ? "expected" : NULL, "any out",
			  "all out", "p50", "p99", "max");
		load_rows_add(&table, t->f, i, true, LANG_EN, "whole run");
		text_table(t, &table, INDENT + 2);
		for (size_t k = 0; k < t->plan->n_phases; k++)
			if (w->phases[k].expected && w->phases[k].expected->difference.en)
				text_paragraph(t, INDENT + 2, "%s",
					       w->phases[k].expected->difference.en);
		stale_answers(t, i);
		text_print_consumers(t, i);
	}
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
	text_paragraph(t, INDENT + 2, "%s", strbuf_text(&line));
	strbuf_release(&line);
}

static void text_print_perf_workload(const struct text *t, const struct workload_plan *w,
				     const struct perf_finding *b)
{
	text_paragraph(t, INDENT, "%s (%s, acks=%s%s, %lld records of %s)", w->name,
		       w->topic, acks_name(w->acks), w->idempotent ? ", idempotent" : "",
		       (long long)w->records, BYTES_TEXT(w->value_bytes));
	if (b->from_ns == NEVER) {
		text_paragraph(t, INDENT + 2, "did not start");
		return;
	}
	perf_line(t, w, b);
	text_paragraph(
		t, INDENT + 2,
		"best second: %.1f records/sec (%.2f MB/sec), from %s on; in all %s",
		b->peak_per_s, workload_mib_per_s(w, b->peak_per_s), WHEN(t, b->peak_ns),
		DURATION_TEXT(b->to_ns - b->from_ns));
	if (b->generator_bound)
		text_paragraph(
			t, INDENT + 2,
			"the load generator was the bottleneck: the client's queue was rarely full");
	else
		text_paragraph(
			t, INDENT + 2, "the client's queue was full %.0f %% of the time",
			100.0 * (double)b->full_ns / (double)(b->to_ns - b->from_ns));
}

static void text_print_readback(const struct text *t)
{
	double seconds = ns_to_s(t->f->read_back_ns);

	if (t->f->read_back_ns > 0 && t->f->read_back > 0)
		text_paragraph(t, INDENT,
			       "read back and settled: %" PRIu64
			       " records in %s, %.1f records/sec",
			       t->f->read_back, DURATION_TEXT(t->f->read_back_ns),
			       (double)t->f->read_back / seconds);
}

/* Only what was seen: each replica compared, and each the same. */
static void text_print_disk_usage(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < t->f->n_disks; i++) {
		const struct disk_finding *d = &t->f->disks[i];

		strbuf_addf(&b, "%s%s ", i ? ", " : "on disk: ", text_node(t, d->node));
		strbuf_addstr(&b, d->bytes < 0 ? "unknown" : BYTES_TEXT(d->bytes));
	}
	if (r->len > 0 && r->same == r->len && t->plan->n_topics == 1)
		strbuf_addf(&b, "%seach record is on %d brokers, byte for byte the same",
			    b.len ? "; " : "", t->plan->topics[0].replication);
	if (b.len > 0)
		text_paragraph(t, INDENT, "%s", strbuf_text(&b));
	strbuf_release(&b);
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
		text_print_perf_workload(t, &t->plan->workloads[i], b);
	}
	if (!any)
		return;
	text_print_readback(t);
	text_print_disk_usage(t);
}

/* ---- lost records, transactions, replicas ---- */

static void text_print_lost_records(const struct text *t, const struct reconciliation *s)
{
	for (size_t i = 0; i < s->n_first_lost; i++) {
		const struct lost_record *r = &s->first_lost[i];

		if (r->done_ns == NEVER) /* of a bulk workload that is not kept */
			text_paragraph(t, INDENT + 2,
				       "lost: record %" PRIu32
				       ", partition %d, acknowledged",
				       r->seq, r->partition);
		else
			text_paragraph(
				t, INDENT + 2,
				"lost: record %" PRIu32
				", partition %d, acknowledged %s at offset %" PRId64,
				r->seq, r->partition, WHEN(t, r->done_ns), r->offset);
	}
	if (s->lost > s->n_first_lost && s->n_first_lost)
		text_paragraph(t, INDENT + 2, "... and %" PRIu64 " more lost",
			       s->lost - s->n_first_lost);
}

static void text_print_reconciliation(const struct text *t,
				      const struct reconciliation *s)
{
	const char *red = text_paint(t, s->lost ? RED : ""),
		   *end = text_paint(t, s->lost ? PLAIN : "");

	text_paragraph(t, INDENT,
		       "%s: %" PRIu64 " produced = %" PRIu64 " acked + %" PRIu64
		       " rejected + %" PRIu64 " unknown",
		       t->plan->workloads[s->workload].name, s->produced, s->acked,
		       s->rejected, s->unknown);
	text_paragraph(t, INDENT + 2,
		       "%slost %" PRIu64 "%s, duplicated %" PRIu64 ", reordered %" PRIu64
		       ", unverified %" PRIu64 ", unaccounted %" PRIu64,
		       red, s->lost, end, s->duplicated, s->reordered, s->unverified,
		       s->unaccounted);
	if (s->unknown_found)
		text_paragraph(t, INDENT + 2,
			       "%" PRIu64 " of the unknown were written all the same",
			       s->unknown_found);
	if (s->rejected_found)
		text_paragraph(t, INDENT + 2,
			       "contradiction: %" PRIu64
			       " rejected records are in the topic",
			       s->rejected_found);
	text_print_lost_records(t, s);
}

enum { REPLICAS_SHOWN = 20 };

static void text_print_replica_mismatch(const struct text *t, const struct event *ev)
{
	bool is_compared = ev->leader >= 0;

	text_paragraph(t, INDENT + 2, "%s%s%s, %s/%d, from offset %" PRId64 " on: %s%s%s",
		       text_paint(t, RED), text_node(t, ev->node), text_paint(t, PLAIN),
		       ev->topic, ev->partition, ev->offset, ev->text ? ev->text : "?",
		       is_compared ? ", compared with " : "",
		       is_compared ? text_node(t, ev->leader) : "");
}

/* One reason stands for all that have the same. */
static void text_print_skipped_replicas(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	const char *last = NULL;

	for (size_t i = 0; i < r->len; i++) {
		const struct event *ev = r->all[i];
		const char *why = ev->text ? ev->text : "?";

		if (ev->complete || (last && strcmp(last, why) == 0))
			continue;
		text_paragraph(t, INDENT + 2, "not compared: %s, %s/%d: %s",
			       text_node(t, ev->node), ev->topic, ev->partition, why);
		last = why;
	}
}

static void text_print_replicas(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	size_t shown = 0;

	if (!r->len)
		return;
	text_paragraph(t, INDENT, "replicas: %s%zu of %zu identical%s%s",
		       text_paint(t, r->differ ? RED : ""), r->same, r->len,
		       text_paint(t, r->differ ? PLAIN : ""),
		       r->unread ? "; not all replicas could be compared" : "");
	for (size_t i = 0; i < r->len && shown < REPLICAS_SHOWN; i++)
		if (r->all[i]->complete && !r->all[i]->up) {
			text_print_replica_mismatch(t, r->all[i]);
			shown++;
		}
	if (r->differ > shown)
		text_paragraph(t, INDENT + 2, "... and %zu more", r->differ - shown);
	text_print_skipped_replicas(t);
}

static void text_print_transactions(const struct text *t,
				    const struct transactions_finding *x)
{
	bool is_bad = x->torn || x->aborted_visible;
	struct message all = sentence_transactions(t->f, x);

	text_paragraph(t, INDENT, "%s%s%s", text_paint(t, is_bad ? RED : ""), all.en,
		       text_paint(t, is_bad ? PLAIN : ""));
	message_release(&all);
	text_print_sentence(t, INDENT + 2, sentence_commit_time(x));
	for (size_t i = 0; i < x->n_first_broken; i++)
		text_print_sentence(
			t, INDENT + 2,
			sentence_broken_transaction(t->f, &x->first_broken[i]));
}

void text_reconciliation(const struct text *t)
{
	text_heading(t, "settlement",
		     "comparison of all sent records with the records read back");
	if (!t->f->settled)
		text_paragraph(
			t, INDENT,
			"the read-back is missing or incomplete: unverified records are not necessarily lost");
	for (size_t i = 0; i < t->f->n_reconciliations; i++)
		text_print_reconciliation(t, &t->f->reconciliations[i]);
	for (size_t i = 0; i < t->f->n_transactions; i++)
		text_print_transactions(t, &t->f->transactions[i]);
	if (t->f->foreign)
		text_paragraph(t, INDENT,
			       "%" PRIu64 " record%s in the topics %s not ours",
			       t->f->foreign, t->f->foreign == 1 ? "" : "s",
			       t->f->foreign == 1 ? "is" : "are");
	text_print_replicas(t);
}
