/*
 * proofs.h - what findings and damaged records lead to on the page: the history of an example, or a time.
 *
 * Owner: the caller; proofs_release(). Threads: one. Fails: never.
 */
#ifndef REPORT_HTML_PROOFS_H
#define REPORT_HTML_PROOFS_H

#include "runner/analyse/history/history.h"
#include "runner/report/html/html.h"

struct proofs {
	struct sentences findings;
	/* What the verdict leads to; without a text. */
	struct sentence verdict;
	/* Those of the findings first. The first `len` of them have their history. */
	struct record_refs examples;
	struct history *histories;
	size_t len;
};

/* Each history reads the run once, so a large run gets fewer. */
struct proofs proofs_make(const struct page *p, size_t log_bytes);
void proofs_release(struct proofs *all);

/* The id of its history; NULL: the page does not have it. Caller frees. */
char *proof_anchor(const struct page *p, struct record_ref example);
/* Nothing if the finding has neither a history nor a time. */
void proof_write_link(const struct page *p, const struct sentence *finding);
/* The time that the verdict, or else the first finding, is about; empty: none. */
struct span proofs_time(const struct page *p);
/* The section with the histories, folded. */
void section_examples(const struct page *p);

/* damage_lanes.c */
bool damage_is_shown(const struct page *p, const struct damaged_records *d);
void damage_lanes(const struct page *p);

#endif
