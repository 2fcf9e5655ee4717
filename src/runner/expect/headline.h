/*
 * headline.h - failed expectations in the user's terms, in order of damage.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef EXPECT_HEADLINE_H
#define EXPECT_HEADLINE_H

#include "runner/expect/verdict.h"

/* Of a kind of expectation; the lower, the worse. */
size_t failure_rank(const char *kind);
/* The same of the expectation that counts it. */
size_t anomaly_rank(enum anomaly anomaly);

/* "checkout unavailable for 13.50 s in 'one node down' (limit 8 s)" */
struct message failure_sentence(const struct findings *f, const struct expect_result *j);

bool failure_is_worse(const struct expect_result *a, const struct expect_result *b);

/* Rounded down to three decimals, as in the tables: 100 % means all. */
[[nodiscard]] double share_percent(double ppm);

/* The value that failed, as that sentence writes it: "13.50 s ± 20 ms", "24"; "not met" if it is no number. */
struct message failure_value(const struct expect_result *j);
bool failure_is_time(const struct expect_result *j);

/* Of a run that failed: its worst failure, and the number of the others. */
struct message headline_of_failures(const struct verdicts *v, const struct findings *f);
/* Does that sentence state this failure? */
bool headline_states(const struct verdicts *v, const struct expect_result *j);

/* `what`, and the phase of the expectation if it has one. */
struct message message_in_scope(const struct findings *f, struct message what,
				const struct expect_plan *x);

#endif
