/*
 * sentence.h - the sentence of a verdict, with its remark and its fix.
 *
 * Pure. Owner: the verdicts. Threads: any. Fails: never.
 */
#ifndef EXPECT_SENTENCE_H
#define EXPECT_SENTENCE_H

#include "runner/expect/verdict.h"

/* The last step of verdicts_make(). */
void verdicts_add_sentence(struct verdicts *v, const struct findings *f);

#endif
