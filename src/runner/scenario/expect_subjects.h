/*
 * expect_subjects.h - does the scenario have what an expectation is about: its operation, workload, partition, topic or group?
 *
 * Private to expects.c. Threads: one. Fails: with an error in the diagnostics of the build.
 */
#ifndef SCENARIO_EXPECT_SUBJECTS_H
#define SCENARIO_EXPECT_SUBJECTS_H

#include "base/field.h"
#include "model/plan/expectation.h"
#include "runner/scenario/build.h"

/* One expectation being read. */
struct expect_parser {
	struct build *b;
	const struct expect_row *row;
	const struct ynode *key;
	const struct ynode *value; /* a mapping, or the shorthand's scalar, or NULL */
	struct params p;
};

/* Points at the value of the key `name`. Returns false. */
bool expect_report_error(const struct expect_parser *r, const char *name, const char *fmt,
			 ...) PRINTF_LIKE(3, 4);

/* It also sets the operation that follows from a workload. */
bool expect_check_subjects(struct expect_parser *r);

#endif
