/*
 * actions.h - the phases and actions of a run, as they took place.
 */
#ifndef ANALYSE_FINDINGS_ACTIONS_H
#define ANALYSE_FINDINGS_ACTIONS_H

#include "model/plan/action.h"
#include "model/run/view.h"
#include "runner/analyse/findings/span.h"

struct phase_finding {
	int64_t begin_ns;
	int64_t end_ns; /* the run's end when it was cut off */
	bool begun, ended;
	char *why; /* why it ended, as recorded; NULL: it did not */
	enum phase_end ended_by;
	const struct fact *end_fact; /* NULL: it did not end */
	struct isr_count isr_begin, isr_end;
	int32_t controller_begin, controller_end; /* -1: none */
	double contended; /* share of the phase in which some program waited for a CPU; -1: not measured */
};

struct action_finding {
	int phase, action;
	bool is_inner;      /* part of a repetition, a storm, ... of the plan */
	bool is_aimed;      /* its nodes were resolved before it was requested */
	char *kind, *label; /* label NULL: none */
	unsigned traits;    /* enum action_trait */
	struct ids nodes;
	/* As in struct event; runs of earlier versions have neither. */
	struct ids others;
	int listed;
	int64_t requested_ns;
	int64_t first_effective_ns; /* on the first of its nodes; NEVER: not seen */
	int64_t effective_ns;       /* on the last of them */
	int64_t done_ns;            /* NEVER: not reached */
	int64_t undone_ns; /* end of its duration; NEVER: it has none, or it was not reached */
	/* It harms something, from its request until it is reverted or over; NOT_ENDED: it never is. */
	bool is_fault;
	struct span in_effect;
	bool failed;
	struct effect effect; /* on all its nodes together */
	struct ids killed;    /* those with EFFECT_KILLED */
	char *proof;          /* or the error; of several nodes joined by "; " */
	char *code; /* the error's; NULL: none, or an earlier version recorded it */
};
/* For reports: its proof, or the error with its code: "no effect: ... [K607]". Caller frees. */
char *action_outcome_text(const struct action_finding *a);

/* Did it take effect on its nodes only long after the request? Then "started" must not stand at the time of the request. */
static inline bool action_is_late(const struct action_finding *a)
{
	return a->nodes.len && !a->failed && a->effective_ns != NEVER &&
	       a->effective_ns - a->requested_ns > 2 * NS_PER_S;
}

#endif
