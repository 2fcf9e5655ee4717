/*
 * coverage.h - the account of what a run has checked. Each producer, group, topic and store that took part has an item.
 *
 * The boundary in the verdict, and the lines "not checked", "not seen" and "not tried" of all formats, are views of it.
 * Rules: docs/reference/pass.md. Pure. Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_COVERAGE_COVERAGE_H
#define ANALYSE_COVERAGE_COVERAGE_H

#include "runner/analyse/findings/findings.h"

enum covered_kind {
	COVERED_PRODUCER,
	COVERED_GROUP,
	COVERED_TOPIC,
	COVERED_STORE,
	COVERED_CLUSTER,
	COVERED_APPLICATION,
	COVERED_BUG,
	COVERED_FAULT
};

enum coverage_state {
	COVERAGE_CHECKED,
	/* It took part, and the verdict says nothing about it. */
	COVERAGE_NOT_CHECKED,
	/* A detail of something that was checked. */
	COVERAGE_NOT_SEEN,
	/* A bug or a fault that the run has not provoked. */
	COVERAGE_NOT_TRIED,
};

struct coverage_item {
	enum covered_kind kind;
	enum coverage_state state;
	/* NULL: it is no single thing */
	char *name;
	/* What is checked or not; why not; and how to include it. The last two may be none. */
	struct message what, why, how;
};

struct coverage {
	struct coverage_item *items;
	size_t len;
	/* The topics up to which ids were followed, and no further for all readers. */
	struct text_list last_topics;
	/* The same for logs. */
	struct text_list last_logs;
	/* The first reader whose results the search for the path has not found, and what to do; or none. It prevents a pass. */
	struct message lost_track;
};

/* The last step of findings_make(). */
void find_coverage(struct findings *f);
void coverage_release(struct findings *f);

/* for (const struct coverage_item *x = NULL; (x = coverage_next(f, state, x));) */
const struct coverage_item *coverage_next(const struct findings *f,
					  enum coverage_state state,
					  const struct coverage_item *after);
/* Its `what`, also for the like items that follow it: "the records in orders, payments". None for those others. */
struct message coverage_what(const struct findings *f, const struct coverage_item *x);
/* The first `most` of these that were not checked, and the number of the others; or none. */
struct message coverage_unchecked(const struct findings *f, size_t most);
/* "not checked: ...", of the first few. A pass says this, and --complete refuses a run that has it. None: all was checked. */
struct message coverage_sentence(const struct findings *f);
/* "up to topic orders"; or none. */
struct message coverage_boundary(const struct findings *f);

/* Those of the records that kchaos did not write which are in no checked topic. */
uint64_t unchecked_foreign_records(const struct findings *f);

/* ---- for the steps that add items ---- */

struct coverage_item *coverage_add(struct coverage *c, enum covered_kind kind,
				   const char *name, struct message what);
void coverage_leave_out(struct coverage_item *x, struct message why, struct message how);

void cover_producers(const struct findings *f, struct coverage *c);
void cover_topics(const struct findings *f, struct coverage *c);

#endif
