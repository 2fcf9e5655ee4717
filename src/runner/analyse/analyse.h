/*
 * analyse.h - computes the findings of a run from its directory, step by step.
 *
 * Pure: no clock, no network. Owner: the caller of findings_make(). Threads: any.
 */
#ifndef ANALYSE_ANALYSE_H
#define ANALYSE_ANALYSE_H

#include "base/err.h"
#include "runner/analyse/findings/findings.h"

/* -1: a ledger contradicts itself (kind ERR_USAGE); nothing is left to release. */
int findings_make(struct findings *f, const struct run *run, struct err *e);
/* The same as if that row of application/analyse/clients/rules.h were not there, which shows what it is needed for. */
int findings_make_without(struct findings *f, const struct run *run,
			  const struct judge_rule *rule, struct err *e);
/* Only phases, actions, exits and the capture, which is all that a history or a log needs. `asked` may be NULL. */
struct record_query;
int findings_make_outline(struct findings *f, const struct run *run,
			  const struct record_query *asked, struct err *e);
void findings_release(struct findings *f);

#endif
