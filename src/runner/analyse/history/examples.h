/*
 * examples.h - the record that stands for a finding.
 *
 * Pure. Owner: the findings. Threads: any. Fails: never.
 */
#ifndef ANALYSE_HISTORY_EXAMPLES_H
#define ANALYSE_HISTORY_EXAMPLES_H

#include "runner/analyse/common/record_names.h"
#include "runner/analyse/common/records.h"

/* One of the records that the expectation counts; REF_NONE: there is none. */
struct record_ref expectation_example(const struct findings *f,
				      const struct expect_plan *x);

/* The same for those that no problem of a client explains, as far as the run tells them apart. */
struct record_ref unexplained_example(const struct findings *f,
				      const struct expect_plan *x);

/* The last step of findings_make(): completes f->damaged. */
void find_examples(struct findings *f, const struct records *records);

#endif
