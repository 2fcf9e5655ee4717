/*
 * overrule.h - all that can overrule the evaluator of an expectation. Each rule can only make a result inconclusive.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef EXPECT_OVERRULE_H
#define EXPECT_OVERRULE_H

#include "runner/expect/verdict.h"

void verdicts_overrule(struct verdicts *v, const struct findings *f, unsigned rigour);

#endif
