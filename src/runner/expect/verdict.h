/*
 * verdict.h - compares the findings with the expectations: pass, fail or inconclusive, with the values.
 *
 * Pure. Missing data never gives a pass. The result is inconclusive after an action without effect, without
 * load, with an overloaded load generator, an incomplete read-back, or a gap of the observer that is longer
 * than the outage in question.
 */
#ifndef EXPECT_VERDICT_H
#define EXPECT_VERDICT_H

#include "base/codes.h"
#include "runner/analyse/findings/findings.h"
#include "runner/expect/summary.h"

enum verdict { VERDICT_PASS, VERDICT_FAIL, VERDICT_INCONCLUSIVE };
const char *verdict_name(enum verdict v);

struct expect_result {
	const struct expect_plan *expect; /* borrowed from the plan */
	enum verdict verdict;
	bool close; /* within its error bar of the limit */
	/* It had nothing to judge: it fails nothing, but does not count as held. */
	bool is_idle;
	/* Only accepted findings violate it: it passes, but does not count as held either. */
	bool is_accepted;
	/* It stands even if the run has left its course: it has its own scope, or it failed before that. */
	bool needs_no_course;
	struct message expected; /* "longest outage at most 5.00 s (produce)" */
	struct message
		observed;   /* "410 ms ± 20 ms (checkout, payments/3, at +10.31 s)" */
	struct message why; /* inconclusive: the reason; else none */
	enum code code;     /* of that reason; else CODE_NONE */
	/* The last lines of the user's command, if it did not pass; else NULL. Borrowed from the run. */
	const char *output;
	/* Of the value that decided, for headline.h. `brief` is `observed` in fewer words; none: that is short. */
	struct message brief;
	double value, bar, limit;
	bool is_upper_limit;
};

struct verdicts {
	/* fail before inconclusive before pass; inconclusive without results */
	enum verdict overall;
	struct message sentence; /* one sentence of what happened and why this verdict */
	struct expect_result *expect_result; /* as the plan's expectations */
	size_t len;
	/* What the sentence has no room for, and what to do about a run that ended early; or none. */
	struct message remark, fix;
	struct summary summary;
};

/* What makes a run inconclusive on request: a number within its bar of the limit; something that was not checked. */
enum { JUDGE_STRICT = 1, JUDGE_COMPLETE = 2 };
void verdicts_make(struct verdicts *v, const struct findings *f, unsigned rigour);
void verdicts_release(struct verdicts *v);
/* By the results as they are now. */
enum verdict verdicts_overall(const struct verdicts *v, const struct findings *f);

/* Is the run inconclusive because other programs delayed it, and for no other reason? Only such a run is repeated. */
bool verdicts_blame_machine(const struct verdicts *v, const struct findings *f);

/* `survives`, if it has failed; else NULL. */
const struct expect_result *verdicts_design_failure(const struct verdicts *v);

/* Does it only require that the load is served in time? */
bool expect_wants_service(const struct expect_plan *x);

/* Of a phase in which nothing is done to the cluster: an expectation that the load is served which does not
 * hold, or which the machine was too slow to judge. NULL: none. */
const struct expect_result *verdicts_unserved(const struct verdicts *v, int phase);

/* "in 'steady' it expected ..., and observed ...", of what verdicts_unserved() returned. */
struct message message_unserved(const struct findings *f, int phase,
				const struct expect_result *j);

/* Of an expectation about one way of using the cluster: is this workload meant, and which of its parts
 * (ANY_PARTITION: each). */
bool expectation_is_about(const struct findings *f, const struct expect_plan *x,
			  size_t workload);
int32_t expectation_target(const struct findings *f, const struct expect_plan *x);

/* The exit code of kchaos: 0 pass, 1 fail, 4 inconclusive. */
int verdict_exit_code(enum verdict v);

#endif
