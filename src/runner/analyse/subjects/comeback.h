/*
 * comeback.h - whether a client, a group or a topic came back after an outage.
 * Rule: docs/reference/programs.md "Whether it came back".
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_COMEBACK_H
#define ANALYSE_SUBJECTS_COMEBACK_H

#include "runner/analyse/findings/findings.h"
#include "runner/analyse/subjects/durations.h"

/* The worst one comes last. */
enum comeback { COMEBACK_UNTESTED, COMEBACK_YES, COMEBACK_UNKNOWN, COMEBACK_NO };
const char *comeback_name(enum comeback c);

/* An outage that its subject did not end: the run did, or a restart by kchaos. */
struct absence {
	struct span span;
	/* as in struct outage */
	bool may_be_idle;
	/* The offsets show records that waited for it. */
	bool has_lag;
	/* The longest time that it was idle without a fault, and its session timeout; 0: unknown. */
	int64_t idle_ns, session_ns;
	/* With lag: the longest time between two commits that is no stall; 0: unknown. */
	int64_t commit_ns;
};

/* COMEBACK_YES: the absence is too short to count. */
enum comeback comeback_after(const struct findings *f, struct absence a);

/* The longest stretch of `s` in which all nodes were up and no fault lasted. */
int64_t cluster_whole_ns(const struct findings *f, struct span s);

#endif
