/*
 * candidates.h - the changes that are worth trying after a FAIL, and whether a run with one shows a fix.
 *
 * Pure. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef ADVICE_CANDIDATES_H
#define ADVICE_CANDIDATES_H

#include "expect/verdict.h"

/* Each is a list of values of --set. The likelier ones come first. */
struct fix_candidates {
	struct text_list *at;
	size_t len;
};

struct fix_candidates fix_candidates_of(const struct findings *f,
					const struct verdicts *v);
void fix_candidates_release(struct fix_candidates *all);

/* Why a run that has passed is no fix for the one that failed; NULL: it is one. Caller frees. */
char *fix_objection(const struct findings *failed, const struct findings *tried);

#endif
