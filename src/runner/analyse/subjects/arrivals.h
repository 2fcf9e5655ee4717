/*
 * arrivals.h - what became of the ids of a workload's requests at the stages under `arrives`.
 *
 * An accepted id has arrived, is on its way, was set aside, or is lost at one hop. Duplicates count at the last stages only,
 * because an application may remove them on the way. Warm-up requests are included. Rules: docs/reference/check.md.
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_ARRIVALS_H
#define ANALYSE_SUBJECTS_ARRIVALS_H

#include "model/plan/path.h"
#include "runner/analyse/findings/findings.h"

struct arrival_stage_finding {
	/* accepted ids that are there */
	uint64_t found;
	/* Accepted ids that are lost at this stage, also if another branch has lost them, too; their missing occurrences. */
	uint64_t lost, lost_copies;
	/* The part of `lost` that has gone with all that the stage had before the first fault. */
	uint64_t wiped;
	/* of a log: accepted ids that it lacks, but whose lines may be lost */
	uint64_t unlogged;
	/* occurrences beyond `times`, of all ids */
	uint64_t duplicated;
	/* the fewest occurrences of an id that is there; 0: none is */
	uint32_t least_times;
	/* the first id whose duplicates begin here, and the first that is there more than once */
	struct record_ref first_surplus, first_repeated;
	/* Of a topic: the accepted ids that fall behind a later request with their key here; the first one, and that request. */
	uint64_t out_of_order;
	uint32_t overtaken_seq, overtaking_seq;
	/* Two requests with one key are there, and the first was answered before the second was sent. */
	bool is_order_judged;
	/* It was read completely, and has or had ids: what it lacks is missing. */
	bool is_observed;
	/* Its role is to pass ids on: it loses nothing. */
	bool is_emptied;
	/* How often an id belongs there. On a path that the run has found: as often as before the first fault. */
	uint32_t least_due, most_due;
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
	/* When the process before the stage had them in hand. Behind an outbox or a backlog, that is long after they were sent. */
	struct span in_hand;
};

/* Of the requests of one phase. */
struct letter_share {
	int phase;
	uint64_t accepted, set_aside;
};

static inline double letter_share_of(const struct letter_share *s)
{
	return s->accepted ? (double)s->set_aside / (double)s->accepted : 0;
}

struct arrival_finding {
	size_t workload;
	/* Of its requests. An accepted one is found if it is at every stage, any other if it is at one. Duplicates are
	 * occurrences beyond `times` at the last stage. */
	struct tally tally;
	/* Of the duplicates: those that a reader made, or an idempotent writer of a last topic, with `delivery: at-least-once`. */
	uint64_t redelivered;
	/* Of the unverified ones: those sent before their reader had started, and those behind a poison record. */
	uint64_t before_start, behind_poison;
	/* Those that a log lacks which may have lost lines. */
	uint64_t unlogged;
	/* And those that a group has not committed. */
	uint64_t on_their_way;
	/* Of the found ones: those in topics of dead letters instead of a stage. */
	uint64_t set_aside;
	struct text_list dead_letter_topics;
	/* Before the first fault; and in the phase that exceeds that most, if one clearly does. */
	struct letter_share usual_letters, jumped_letters;
	/* The sum over the stages; whether one was judged. */
	uint64_t out_of_order;
	bool is_order_judged;
	/* Requests that were not accepted, and are at some of the stages that need no reader; the first one's two stages. */
	uint64_t dual_writes;
	size_t dual_write_has, dual_write_lacks;
	uint32_t dual_write_seq;
	/* A request was not accepted, and two such stages were observed. */
	bool is_dual_write_tried;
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

#endif
