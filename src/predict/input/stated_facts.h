/*
 * stated_facts.h - what the user states where saved output of Kafka's tools lacks it. What the
 * output has always counts first.
 *
 * Threads: any. Fails: -1 with CODE_OPTION_VALUE.
 */
#ifndef PREDICT_INPUT_STATED_FACTS_H
#define PREDICT_INPUT_STATED_FACTS_H

#include "base/err.h"
#include "model/failures/cluster_state.h"

/* The value of --voters: "1,2,3", or "separate". */
int stated_voters_add(struct cluster_state *s, const char *text, struct err *e);
/* The value of --min-isr. */
int stated_min_isr_add(struct cluster_state *s, const char *text, struct err *e);

#endif
