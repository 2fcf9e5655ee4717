/*
 * faults.h - which actions of a run were faults, for how long, and which one was behind an outage or a damaged record.
 * Rule: docs/reference/reasons.md "The fault behind a time".
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_FAULTS_H
#define ANALYSE_COMMON_FAULTS_H

#include "runner/analyse/findings/findings.h"

/* Sets `is_fault` and `in_effect` of all actions, and `first_fault_ns`. */
void find_faults(struct findings *f);

/* Can this action have harmed the subject? `out` is the time in which it can: at first the action's `in_effect`. */
typedef bool fault_reach_fn(const struct findings *f, const struct action_finding *a,
			    const void *subject, struct span *out);

/* Something that went wrong, and how well its time is known. */
struct symptom {
	/* The time in which it began. */
	struct span onset;
	/* How long before the onset its fault may have ended, and how long after it begun. */
	int64_t earlier_ns, later_ns;
	/* NULL: every fault can be behind it, while it is in effect. */
	fault_reach_fn *reach;
	const void *subject;
};

#define HOWEVER_LONG INT64_MAX

struct blame {
	/* index in findings.actions; -1: no action explains it */
	int action;
	/* It was in effect during the onset; else it is only the nearest one. */
	bool is_during;
};

/* The first fault that began during the onset and is not orderly; else the last action that was in effect; else the nearest one. */
struct blame fault_behind(const struct findings *f, struct symptom s);

/* The fault that took a node or a service down at `at_ns`, or at most `earlier_ns` before; -1: none. */
int fault_behind_downtime(const struct findings *f, int32_t node, int64_t at_ns,
			  int64_t earlier_ns);

/* How long this fault kept a node or a service down, which may differ between its nodes; empty: it did not. */
struct span fault_downtime(const struct findings *f, const struct action_finding *a,
			   int32_t node);

/* The service that takes the requests; NULL: it is in no container of the Compose file. */
const struct node *application_service(const struct findings *f,
				       const struct workload_plan *p);

#endif
