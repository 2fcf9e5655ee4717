/*
 * candidates.h - the changes that are worth trying after a FAIL, and whether a run with one shows a fix.
 *
 * Pure. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef ADVICE_CANDIDATES_H
#define ADVICE_CANDIDATES_H

#include "base/statistics.h"
#include "runner/expect/verdict.h"

/* With the unchanged scenario, each has a letter. */
enum { FIX_CANDIDATES_MAX = 25, FIX_ROUNDS_MAX = 100 };

/* Each is a list of values of --set. The likelier ones come first. */
struct fix_candidates {
	struct text_list *at;
	size_t len;
	/* The values that a run has printed as a fix. */
	struct text_list printed;
	/* The cost that the advice names, by the value of --set. */
	struct pair_list costs;
};

struct fix_candidates fix_candidates_of(const struct findings *f,
					const struct verdicts *v);
/* One failure can hide another. If the run with candidate `tried` has failed and prints a new fix, both together come next. */
void fix_candidates_extend(struct fix_candidates *all, size_t tried,
			   const struct findings *f, const struct verdicts *v);
void fix_candidates_release(struct fix_candidates *all);

/* Why a run that has passed is no fix for the one that failed; NULL: it is one. Caller frees. */
char *fix_objection(const struct findings *failed, const struct findings *tried);
/* What the advice behind a candidate says that it costs; NULL: nothing. Caller frees. */
char *fix_advised_cost(const struct fix_candidates *all, size_t candidate);

/* Has a candidate that has never failed passed often enough, against the failures of the unchanged scenario? `tried` counts the
 * candidates so far, with this one. */
bool fix_is_proven(struct proportion controls, size_t passes, size_t tried);
/* How many passes and controls that takes at this rate of failures; 0: more than FIX_ROUNDS_MAX. */
size_t fix_rounds_to_prove(struct proportion controls, size_t tried);

#endif
