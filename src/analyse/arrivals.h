/*
 * arrivals.h - what became of the ids of a workload's requests at the stages under `arrives`.
 *
 * An accepted id is lost at the first stage that lacks it. Duplicates count at the last stage only, because an
 * application may remove them on the way. Warm-up requests are included. Rules: docs/ids.md.
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_ARRIVALS_H
#define ANALYSE_ARRIVALS_H

#include "analyse/findings.h"

struct arrival_stage_finding {
	/* accepted ids that are there */
	uint64_t found;
	/* accepted ids that are lost at this stage */
	uint64_t lost;
	/* occurrences beyond `times`, of all ids */
	uint64_t duplicated;
	/* the fewest occurrences of an id that is there; 0: none is */
	uint32_t least_times;
	/* It was read completely, and has ids: what it lacks is missing. */
	bool is_observed;
};

enum arrival_defect { ARRIVAL_LOST, ARRIVAL_DUPLICATED };

/* Ids with the same defect, stage and fault. */
struct arrival_group {
	enum arrival_defect defect;
	/* the first stage that lacks them, or from which on they are duplicated */
	size_t stage;
	uint64_t count;
	/* when the first and the last one were sent */
	int64_t from_ns, to_ns;
	uint32_t first_seq;
	/* index in findings.actions; -1: they were sent well before the first fault */
	int action;
	/* The fault was in effect while one of the requests was under way; else it is only the nearest one. */
	bool is_during;
};

struct arrival_finding {
	size_t workload;
	/* requests that were sent, by their outcome */
	uint64_t accepted, refused, unknown;
	/* Of the accepted ones. Unverified: not seen at every stage, but not known to be missing. */
	uint64_t lost, unverified;
	/* occurrences beyond `times` at the last stage */
	uint64_t duplicated;
	/* found at any stage */
	uint64_t refused_found, unknown_found;
	/* as the workload's `arrives` */
	struct arrival_stage_finding *stages;
	/* losses first, then by stage and time */
	struct arrival_group *groups;
	size_t n_groups;
	/* Why more may be lost or duplicated, and its code; none: everything was observed. */
	struct message doubt;
	enum code doubt_code;
};

/* NULL: the workload has no `arrives`. */
const struct arrival_finding *findings_arrivals(const struct findings *f,
						size_t workload);

/* "topic orders", or the name that the scenario gives the stage. */
struct message arrival_stage_name(const struct workload_plan *w, size_t stage);

/* A step of findings_make(), after the actions were found. */
struct records;
void find_arrivals(struct findings *f, const struct records *records);
void arrivals_release(struct findings *f);

#endif
