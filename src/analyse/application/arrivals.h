/*
 * arrivals.h - what became of the ids of a workload's requests at the stages under `arrives`.
 *
 * An accepted id is lost at the first stage that lacks it. Duplicates count at the last stage only, because an
 * application may remove them on the way. Warm-up requests are included. Rules: docs/guides/application-scenarios.md.
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_APPLICATION_ARRIVALS_H
#define ANALYSE_APPLICATION_ARRIVALS_H

#include "analyse/findings/findings.h"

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

/* Ids of one stage. */
struct arrival_group {
	/* Times are those at which they were sent. Without an action, that was well before the first fault. */
	struct damage damage;
	/* the first stage that lacks them, or from which on they are duplicated */
	size_t stage;
	uint32_t first_seq;
	/* The fault was in effect while one of the requests was under way; else it is only the nearest one. */
	bool is_during;
};

struct arrival_finding {
	size_t workload;
	/* Of its requests. An accepted one is found if it is at every stage, any other if it is at one. Duplicates are
	 * occurrences beyond `times` at the last stage. */
	struct tally tally;
	/* Of the duplicates: those that a reader made, with `delivery: at-least-once`. */
	uint64_t redelivered;
	/* Of the unverified ones: those sent before their reader had started, and those behind a poison record. */
	uint64_t before_start, behind_poison;
	/* Of those without a response: sent before the first accepted one and the first fault, and found nowhere. */
	uint64_t before_up;
	/* A request was accepted while a database failed, so its reader had work then. */
	bool has_met_failing_database;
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

/* Can it make a reader's work fail, although the reader goes on? */
bool action_fails_processing(const struct action_finding *a);

/* "topic orders", or the name that the scenario gives the stage. */
struct message arrival_stage_name(const struct workload_plan *w, size_t stage);

/* A step of findings_make(), after the actions were found. */
struct records;
void find_arrivals(struct findings *f, const struct records *records);
void arrivals_release(struct findings *f);

#endif
