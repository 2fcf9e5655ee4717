#include "runner/report/html/proofs.h"

#include "base/mem.h"
#include "runner/report/html/evidence.h"
#include "runner/report/sections/finding_time.h"
#include "runner/report/sections/history_section.h"

enum {
	HISTORIES_LEAST = 2,
	HISTORIES_MOST = 16,
	/* Bytes that may be read for the examples of findings, and for others. */
	FINDINGS_READ_BYTES = 128 << 20,
	OTHERS_READ_BYTES = 24 << 20,
	EXAMPLES_NAMED = 40,
};

/* An application may work on a record, and log about it, for as long as a fault lasts. */
#define PROOF_FAULT_MOST_NS (5 * NS_PER_S)

/* ---- which ones ---- */

static size_t histories_within(const struct run *run, size_t log_bytes, size_t read_bytes)
{
	size_t bytes = 1 + log_bytes + run->timeline.len * sizeof(struct event), n;

	for (size_t i = 0; i < run->n_ledgers; i++)
		bytes += run->ledgers[i].len * run->ledgers[i].row_bytes;
	n = read_bytes / bytes;
	return n < HISTORIES_LEAST  ? HISTORIES_LEAST
	       : n < HISTORIES_MOST ? n
				    : HISTORIES_MOST;
}

static void proofs_add_histories(struct proofs *all, const struct findings *f,
				 size_t most)
{
	for (size_t i = all->len; i < all->examples.len && i < most; i++)
		*GROW(all->histories, all->len) = history_make(f, all->examples.at[i]);
}

struct proofs proofs_make(const struct page *p, size_t log_bytes)
{
	const struct findings *f = p->f;
	struct proofs all = {.findings = story_findings(f, &p->r->v)};

	all.verdict = verdict_evidence(f, &p->r->v, &all.findings);
	record_refs_add(&all.examples, all.verdict.example);
	for (size_t i = 0; i < all.findings.len; i++)
		record_refs_add(&all.examples, all.findings.at[i].example);
	proofs_add_histories(&all, f,
			     histories_within(f->run, log_bytes, FINDINGS_READ_BYTES));
	for (size_t i = 0; i < f->damaged.len && all.examples.len < EXAMPLES_NAMED; i++)
		if (damage_is_shown(p, &f->damaged.at[i]))
			record_refs_add(&all.examples, f->damaged.at[i].example);
	proofs_add_histories(&all, f,
			     histories_within(f->run, log_bytes, OTHERS_READ_BYTES));
	return all;
}

void proofs_release(struct proofs *all)
{
	for (size_t i = 0; i < all->len; i++)
		history_release(&all->histories[i]);
	sentences_release(&all->findings);
	free(all->histories);
	free(all->examples.at);
}

/* ---- links ---- */

static const struct history *proof_history(const struct page *p,
					   struct record_ref example)
{
	for (size_t i = 0; i < p->proofs->len; i++) {
		const struct history *h = &p->proofs->histories[i];

		if (h->len && h->ref.kind == example.kind &&
		    h->ref.workload == example.workload &&
		    h->ref.number == example.number)
			return h;
	}
	return NULL;
}

char *proof_anchor(const struct page *p, struct record_ref example)
{
	const struct history *h = proof_history(p, example);

	return h ? xasprintf("r%zu-example-%zu", p->number,
			     (size_t)(h - p->proofs->histories) + 1)
		 : NULL;
}

void proof_write_link(const struct page *p, const struct sentence *finding)
{
	char *anchor = proof_anchor(p, finding->example);
	struct span when = finding->when;

	if (anchor) {
		html_write(p, " <a class=\"proof\" href=\"#%s\">%s</a>", anchor,
			   W(p, OPEN_HISTORY));
	} else if (span_ns(when) && when.to_ns > p->f->begin_ns && page_has_timeline(p)) {
		anchor = evidence_anchor_of(p, when);
		if (!anchor)
			anchor = xasprintf("r%zu-timeline", p->number);
		when.to_ns = when.to_ns == NOT_ENDED ? p->f->end_ns : when.to_ns;
		html_write(p, " <a class=\"proof\" href=\"#%s\"", anchor);
		html_write_time(p, when);
		html_write(p, ">%s %s .. %s</a>", W(p, OPEN_TIME), WHEN(p, when.from_ns),
			   WHEN(p, when.to_ns));
	}
	free(anchor);
}

/* ---- histories ---- */

static bool step_has_time(const struct history_step *s)
{
	return s->at_ns != NEVER && s->at_ns != HISTORY_AT_END;
}

/* From its sending to its last step, with a margin; the whole run if that is not recorded. */
static struct span proof_time(const struct page *p, const struct history *h)
{
	struct span s = h->under_way;

	if (s.from_ns == NEVER)
		return (struct span){p->f->begin_ns, p->f->end_ns};
	for (size_t i = 0; i < h->len; i++) {
		const struct history_step *x = &h->steps[i];

		if (step_has_time(x))
			s.to_ns = ns_max(s.to_ns, x->at_ns);
		if (x->action)
			s.to_ns = ns_max(s.to_ns, ns_min(x->action->in_effect.to_ns,
							 h->under_way.to_ns +
								 PROOF_FAULT_MOST_NS));
	}
	return (struct span){s.from_ns - NS_PER_S / 2, s.to_ns + NS_PER_S};
}

struct span proofs_time(const struct page *p)
{
	const struct proofs *all = p->proofs;

	for (size_t i = 0; i <= all->findings.len; i++) {
		const struct sentence *s = i ? &all->findings.at[i - 1] : &all->verdict;
		const struct history *h = proof_history(p, s->example);

		if (h || span_ns(s->when))
			return h ? proof_time(p, h) : s->when;
	}
	return (struct span){0};
}

static void proof_write_step(const struct page *p, const struct history_step *s)
{
	struct message when = sentence_history_time(p->f, s),
		       what = sentence_history_step(p->f, s);

	html_write(p, "<li data-step=\"%s\"><span", history_kind_name(s->kind));
	if (step_has_time(s))
		html_write_time(p,
				(struct span){s->at_ns - NS_PER_S, s->at_ns + NS_PER_S});
	html_write(p, ">%s</span> ", page_message(p, &when));
	element(p, s->kind == HISTORY_LOG ? "code" : "span", NULL,
		page_message(p, &what));
	html_write(p, "</li>\n");
}

static void proof_write_history(const struct page *p, const struct history *h)
{
	char *anchor = proof_anchor(p, h->ref);

	if (!anchor)
		return;
	html_write(
		p,
		"<details class=\"example\"><summary><b>%s</b></summary>\n<div id=\"%s\"",
		page_message(p, &h->title), anchor);
	html_write_time(p, proof_time(p, h));
	html_write(p, "><ol class=\"history\">\n");
	for (size_t i = 0; i < h->len; i++)
		proof_write_step(p, &h->steps[i]);
	html_write(p, "</ol></div></details>\n");
	free(anchor);
}

void section_examples(const struct page *p)
{
	const struct proofs *all = p->proofs;

	if (!all->len)
		return;
	section_begin(p, "examples", W(p, EXAMPLES));
	for (size_t i = 0; i < all->len; i++)
		proof_write_history(p, &all->histories[i]);
	if (all->examples.len > all->len) {
		html_write(p, "<p class=\"what\">%s <code>kchaos history</code>:",
			   W(p, MORE_EXAMPLES));
		for (size_t i = all->len; i < all->examples.len; i++) {
			char *name = record_name(p->f->run, all->examples.at[i]);

			html_write(p, " <code>%s</code>", name);
			free(name);
		}
		html_write(p, "</p>\n");
	}
	section_end(p);
}
