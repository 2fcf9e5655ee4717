/* records_section.c - what became of the records of kchaos' own producers. */
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/story.h"

#include <inttypes.h>

/* ", 3 lost (checkout, acks=all), 0 duplicated"; without names if remarks have them. */
static void records_append_damage(const struct report *r, const struct tally *sum,
				  struct strbuf *b)
{
	struct strbuf names = STRBUF_INIT;
	bool all_noted = true;

	for (struct subject s = {0}; subject_next_of(r->f, SOURCE_LEDGER, &s);) {
		const struct workload_plan *w =
			&r->f->run->header.plan.workloads[s.workload];
		struct message note;

		if (!s.tally.lost)
			continue;
		note = story_loss_remark(r->f, r->v, &s);
		all_noted &= note.en != NULL;
		strbuf_addf(&names, "%s%s, acks=%s", names.len ? "; " : "", w->name,
			    acks_name(w->acks));
	}
	strbuf_addf(b,
		    sum->lost ? ", " BAD_TEXT("%" PRIu64 " lost") : ", %" PRIu64 " lost",
		    sum->lost);
	if (!all_noted)
		strbuf_addf(b, " (%s)", strbuf_text(&names));
	strbuf_addf(b, ", %" PRIu64 " duplicated", sum->duplicated);
	strbuf_release(&names);
}

static void records_append_count(struct strbuf *b, uint64_t n, const char *what)
{
	if (n)
		strbuf_addf(b, ", %" PRIu64 " %s", n, what);
}

/* "kchaos' own: 2122 acknowledged, 0 lost, 0 duplicated; 9 of 9 replicas identical" */
static void records_add_sum(const struct report *r)
{
	const struct findings *f = r->f;
	struct tally sum = subject_of_producers(f, NULL).tally;
	struct strbuf b = STRBUF_INIT;
	uint64_t unasked = 0, skipped = 0;

	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);)
		if (!f->workloads[s.workload].measurable)
			unasked += s.tally.unknown;
	strbuf_addf(&b, "kchaos' own: %" PRIu64 " acknowledged", sum.acked);
	/* Without the read-back, no loss would have been found. */
	if (sum.unverified < sum.acked || sum.duplicated || f->settled)
		records_append_damage(r, &sum, &b);
	records_append_count(&b, sum.reordered, "out of order");
	records_append_count(&b, sum.rejected, "rejected");
	records_append_count(&b, sum.unknown - unasked, "without a response");
	records_append_count(&b, unasked, "sent with acks=0");
	records_append_count(&b, sum.unverified, "not verified");
	records_append_count(&b, sum.expired, "deleted from the start of the log");
	records_append_count(&b, sum.compacted, "compacted");
	if (sum.compacted && !sum.lost && !sum.unverified)
		strbuf_addstr(&b, " (each key has its last value)");
	for (size_t i = 0; i < f->n_skips; i++)
		skipped += f->skips[i].records;
	if (skipped)
		strbuf_addf(&b, "; " BAD_TEXT("%" PRIu64 " skipped by consumers"),
			    skipped);
	if (f->replicas.unread < f->replicas.len)
		strbuf_addf(&b, "; %zu of %zu replicas identical", f->replicas.same,
			    f->replicas.len - f->replicas.unread);
	if (f->replicas.unread)
		strbuf_addf(&b, "; %zu replica%s not compared", f->replicas.unread,
			    f->replicas.unread == 1 ? "" : "s");
	(void)tree_add(r->tree, BLOCK_PARAGRAPH, "%s", strbuf_text(&b));
	strbuf_release(&b);
}

/* The records of kchaos say nothing about those of an application, so the remark on these follows at once. */
static void records_add_briefly(const struct report *r)
{
	const struct findings *f = r->f;

	if (f->cluster_too_small)
		return;
	if (findings_have_source(f, SOURCE_LEDGER))
		records_add_sum(r);
	for (size_t i = 0; i < f->n_transactions; i++) {
		const struct transactions_finding *x = &f->transactions[i];

		report_add_paragraph(r, sentence_transactions(f, x),
				     x->torn || x->aborted_visible ? STYLE_BAD
								   : STYLE_NONE);
	}
}

void section_records(const struct report *r)
{
	const struct findings *f = r->f;
	bool has_producers = findings_have_source(f, SOURCE_LEDGER);
	bool has_table = r->detail == DETAIL_FULL && !r->is_narrow && has_producers;

	if (r->detail == DETAIL_SCREEN) {
		records_add_briefly(r);
		return;
	}
	if (findings_lack_read_back(f))
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_READ_BACK_MISSING),
				     STYLE_WARNING);
	else if (r->detail == DETAIL_FULL && has_producers)
		report_add_phrase(r, MSG_PAGE_RECONCILIATION_HELP);
	if (has_table) {
		struct table t = records_table(f, r->lang);

		report_add_table(r, &t, section_title(SECTION_RECORDS, r->lang), false);
	}
	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);) {
		if (!has_table || s.tally.lost || s.tally.rejected_found ||
		    s.tally.expired || s.tally.compacted)
			report_add(r, story_record_counts(f, &s), STYLE_BAD);
		if (r->detail == DETAIL_FULL)
			report_add(r, story_wrong_records(f, &s), STYLE_BAD);
	}
	report_add(r, story_other_records(f), STYLE_BAD);
	if (f->replicas.len || has_producers)
		report_add(r, story_replicas(f), STYLE_BAD);
}
