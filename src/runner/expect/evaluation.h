/*
 * evaluation.h - what the files of expect/ that evaluate expectations share.
 *
 * An evaluator adds measured values, each with its error bar and its limit. The worst one
 * decides and is shown. A caveat is a reason why a value proves nothing (docs/reference/pass.md).
 * Owner: verdicts_make(); texts of a measured value are taken. Threads: one. Fails: never.
 */
#ifndef EXPECT_EVALUATION_H
#define EXPECT_EVALUATION_H

#include "base/codes.h"
#include "base/field.h"
#include "base/strbuf.h"
#include "base/truth.h"
#include "runner/expect/verdict.h"

/* One expectation being judged. */
struct evaluation {
	const struct findings *f;
	const struct plan *plan;
	const struct expect_plan *x;
	bool strict;
	/* A wait that has timed out is no caveat. */
	bool ignores_waits;
	/* Set by the evaluator; as in expect_result. */
	bool is_idle, is_accepted;
	int64_t from_ns, to_ns; /* the phase, or the measurement */

	/* the worst reading so far */
	bool any;
	enum verdict verdict;
	bool close;
	double excess;
	struct message observed, brief;
	double value, bar, limit;
	bool at_most;
	struct caveat *caveat; /* inconclusive: why; else NULL */
	/* as expect_result.output */
	const char *output;
};

/* Of the expectation's phase, or of all phases. */
struct evaluation evaluation_of(const struct findings *f, const struct expect_plan *x,
				bool strict);
/* For one whose result is not kept. */
void evaluation_release(struct evaluation *j);

/* Why a value is inconclusive, with its code. Owner: the receiver. */
struct caveat {
	enum code code;
	struct message text;
};
struct caveat *caveat_new(enum code code, struct message text); /* takes `text` */
void caveat_free(struct caveat *d);                             /* takes NULL */

struct state_needs;
struct measured_value {
	double value, bar, limit;
	/* It may miss the limit by this much. */
	double tolerance;
	bool at_most;            /* the limit's direction */
	struct message observed; /* taken */
	struct caveat *caveat;   /* taken; NULL: none */
	/* for evaluation_since(); NULL: a busy machine explains nothing */
	const struct state_needs *needs;
	/* as expect_result.brief; taken */
	struct message brief;
};
void evaluation_add(struct evaluation *j, const struct measured_value *r);
/* Would it be added as a failure, or as a pass? Neither if it has a caveat. */
bool measured_value_fails(const struct measured_value *r);
bool measured_value_passes(const struct measured_value *r);

/* The expectation is inconclusive. Takes the caveat. */
void evaluation_add_caveat(struct evaluation *j, struct caveat *d);

/* A parameter of the expectation. */
bool evaluation_has(const struct evaluation *j, const char *name);
int64_t evaluation_num(const struct evaluation *j, const char *name);

/* Why nothing that was measured in this scope counts, or NULL: the phase did not begin, was cut
 * off, an action in it or before it failed. Caller frees. */
struct caveat *evaluation_scope_caveat(const struct evaluation *j);
/* The same for what the last look at the user's topics and groups can still find. */
struct caveat *evaluation_user_data_caveat(const struct evaluation *j);

/* The first action of this phase without a confirmed effect, or NULL. Caller frees. */
struct caveat *evaluation_actions_caveat(const struct evaluation *j, size_t phase);

/* Its `until` timed out; else NULL. Caller frees. */
struct caveat *evaluation_until_caveat(const struct findings *f, size_t phase);

/* Adds a count for "at_least" and "at_most". What was counted is certain; `more`, why there may be more, only matters
 * where that could change the result. Takes the caveat. */
void evaluation_add_count(struct evaluation *j, uint64_t n, struct message observed,
			  struct caveat *more);

/* `sentence` with the limits of a count, and the workload if one is named. */
struct message evaluation_count_expected(const struct evaluation *j,
					 enum msg_id sentence);

/* A workload with `records` writes to a topic of the producers that are meant: why their offsets prove nothing; or NULL. */
struct caveat *evaluation_unrecorded_offsets_caveat(const struct evaluation *j);

/* One workload that an expectation is about. */
struct target {
	size_t workload;
	const struct workload_plan *plan;
	const struct workload_finding *finding;
	const struct scheduled_load *scheduled_load; /* within the scope */
};

/* The workloads meant by "operation" and "workload": how many; the first `cap` go to `out`. Those that
 * are not measurable are left out, unless named. */
size_t evaluation_targets(const struct evaluation *j, struct target *out, size_t cap);
enum { TARGETS = 256 };

/* The partition that is meant, or ANY_PARTITION. */
int32_t evaluation_partition(const struct evaluation *j);

/* What was due and served within the scope, of one partition or all of them. */
struct share evaluation_share(const struct evaluation *j, const struct target *t);

/* Mean time between two records due in one partition; INT64_MAX: there was none. */
int64_t evaluation_spacing_ns(const struct evaluation *j, const struct target *t);

/* Why a workload's numbers do not count: not measurable, nothing due, a generator that lagged.
 * Caller frees. */
struct caveat *evaluation_target_caveat(const struct evaluation *j,
					const struct target *t);

/* A client that failed for good sends no record that could be late or rejected: why a limit that holds proves
 * nothing, or NULL. Caller frees. */
struct caveat *evaluation_dead_client_caveat(const struct evaluation *j,
					     const struct target *t);

/* Unavailability needs enough demand to be seen: a doubt, or NULL. `most_ns`: the widest spacing
 * of records that will do. */
struct caveat *evaluation_sparse_load(const struct evaluation *j, const struct target *t,
				      int64_t most_ns);
/* Demand at least this dense is dense enough for any claim. */
#define DENSE_NS NS_PER_S

/* "+10.31 s", from the first phase's begin. */
struct message evaluation_when(const struct evaluation *j, int64_t at_ns);

/* " (produce)", " (checkout)", " (checkout, payments/3)": what the expectation names. */
struct message evaluation_subject(const struct evaluation *j);

/* "at least 2, at most 5", in `value` of the expectation's "at_least" and "at_most", as far as they are given. */
struct message evaluation_limits(const struct evaluation *j,
				 struct message (*value)(int64_t n));
struct message evaluation_count(int64_t n);

/* Something that should be so from `within` after the last action on to the phase's end, or, where
 * there is no `within`, at its end. */
struct deadline {
	bool given;            /* there is a `within` */
	int64_t base_ns;       /* last action's effect, or the phase's begin */
	int64_t unsure_ns;     /* the base, where an engine's clock stamped it */
	struct message caveat; /* why it proves nothing; none: it does */
	int64_t within_ns;
};
struct deadline evaluation_deadline(const struct evaluation *j);
/* Does a state meet the deadline that holds from then on? */
bool evaluation_is_in_time(const struct evaluation *j, int64_t since_ns);

/* What it takes to reach a state, which tells whether a busy machine can explain a delay (busy.h). */
struct state_needs {
	/* Kafka waits this long for a node that is gone without notice. */
	enum setting_id timer;
	/* With so many nodes of this role down, the state still comes by itself. Role 0: it need not come. */
	unsigned role;
	int64_t may_be_down;
};

/* From when a state has been as expected up to the end of the scope. NEVER: it is not so at the end. */
struct held_since {
	int64_t certain_ns;
	/* if it was so whenever it is unknown */
	int64_t possible_ns;
};
#define HELD_NEVER ((struct held_since){NEVER, NEVER})
/* To be called for each change, in the order of time. */
void held_since_add(struct held_since *h, int64_t at_ns, enum truth is_so);

/*
 * Adds the reading, which is inconclusive if the unknown times decide it.
 * Of `seen` its texts (taken) and its bar count: how late it may have been seen, in ns.
 */
void evaluation_since(struct evaluation *j, struct held_since since,
		      const struct measured_value *seen);

/* The expected state of a topic, and the text for the observed one. */
struct steps_rule {
	bool (*so)(const struct evaluation *j, const struct isr_step *s);
	struct message (*words)(const struct isr_step *s);
	/* The running replicas with which the state comes by itself, of so many; 0: it need not come. */
	int64_t (*replicas_needed)(const struct evaluation *j, int replication);
};
/* Evaluates the topic of the expectation; returns the text of the expected state, completed from `wanted`. */
struct message evaluation_steps(struct evaluation *j, const struct steps_rule *rule,
				struct message wanted);

bool isr_is_as_expected(const struct evaluation *j, const struct isr_step *s);
bool leaders_are_as_expected(const struct evaluation *j, const struct isr_step *s);
/* Does `partitions` count this one? */
bool partitions_count_one(const struct evaluation *j, const char *topic,
			  int32_t partition);

/* The observer queries every 100 ms, and waits for the response. */
#define SEEN_WITHIN_NS (200 * NS_PER_MS)

/* Why a controller that was not seen proves nothing, or NULL. */
struct caveat *evaluation_controller_caveat(const struct evaluation *j);

/* Nodes of these roles (enum role) that are stopped, paused or cut off at an instant of the measurement. */
int64_t evaluation_nodes_down(const struct evaluation *j, unsigned roles, int64_t at_ns);
#define ANY_ROLE (ROLE_BROKER | ROLE_CONTROLLER)

/* An observer's gap that could hide what is judged here, as a doubt, or NULL. */
struct caveat *evaluation_gap_caveat(const struct evaluation *j);
/* The same for one anywhere in the scope that could hide an outage over the limit. */
struct caveat *evaluation_long_gap_caveat(const struct evaluation *j, int64_t limit_ns);

/* Has `lag` the key `at: end`? */
bool lag_is_at_end(const struct evaluation *j);
/* `lag` with a `group`. */
void evaluate_group_lag(struct evaluation *j, struct message *expected);

/* For an evaluator of the canary's records: those that stayed behind on removed brokers leave it nothing to judge. */
void evaluation_leave_out_stranded(struct evaluation *j);

static inline bool phase_was_completed(const struct phase_finding *p)
{
	return p->ended && p->ended_by != PHASE_END_INTERRUPTED;
}

#endif
