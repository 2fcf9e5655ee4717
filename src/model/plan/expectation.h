/*
 * expectation.h - the description of each expectation: its keys, its traits, and the function that evaluates it.
 *
 * A row stands in the file of its expectation in expect/, which registers it before main(). Other code asks for
 * traits, never for the name. Values arrive in expect_plan.params as canonical numbers (ns, ppm, thousandths per second).
 * Threads: const from then on. Fails: never.
 */
#ifndef MODEL_PLAN_EXPECTATION_H
#define MODEL_PLAN_EXPECTATION_H

#include "model/plan/anomaly.h"
#include "model/plan/plan.h"

enum {
	EXPECT_IN_PHASE = 1 << 0,
	EXPECT_IN_RUN = 1 << 1,
	EXPECT_ANYWHERE = EXPECT_IN_PHASE | EXPECT_IN_RUN,
};
#define EXPECT_LIMITS "at_least|at_most"

enum expect_trait {
	/* It requires that the load is served in time, so a machine that is too slow fails it. */
	EXPECT_OF_SERVICE = 1 << 0,
	/* A higher value is better: its usual limit is `at_least`. */
	EXPECT_WANTS_MORE = 1 << 1,
	/* It needs the times at which records were due, which a workload with `records` lacks. */
	EXPECT_NEEDS_SCHEDULE = 1 << 2,
	/* Its evaluator decides what a failed action or an unfinished phase means for it. */
	EXPECT_OWN_SCOPE = 1 << 3,
	/* No slowness explains its failure. */
	EXPECT_ANY_LOAD = 1 << 4,
	/* The time in which `--step` waits for the user would change its value. */
	EXPECT_COUNTS_WAITING = 1 << 5,
	/* The run executes its key `run`, and records the result. */
	EXPECT_RUNS_COMMAND = 1 << 6,

	/* Whose records it is about. USERS_RECORDS: also ids, and the records of captured clients. */
	EXPECT_OF_CONSUMERS = 1 << 7,
	EXPECT_OF_TRANSACTIONS = 1 << 8,
	EXPECT_OF_USERS_RECORDS = 1 << 9,

	/* What it measures of workloads. Reports then show that figure, and advice aims at it. */
	EXPECT_OF_SHARE = 1 << 10,
	EXPECT_OF_OUTAGE = 1 << 11,
	EXPECT_OF_LATENCY = 1 << 12,
	EXPECT_OF_RATE = 1 << 13,
	EXPECT_OF_LAG = 1 << 14,
	EXPECT_OF_REBALANCES = 1 << 15,
	EXPECT_OF_COMMITS = 1 << 16,
	/* The same for a topic or group of the user. */
	EXPECT_OF_STALL = 1 << 17,

	/* What it measures of the cluster. */
	EXPECT_OF_QUORUM = 1 << 18,
	EXPECT_OF_SPLIT_BRAIN = 1 << 19,
	EXPECT_OF_EXITS = 1 << 20,
	EXPECT_OF_ISR_SIZE = 1 << 21,
	EXPECT_OF_ISR_CHANGES = 1 << 22,
	EXPECT_OF_LEADERS = 1 << 23,
	/* These need all topics of the cluster, not only those of the scenario. */
	EXPECT_OF_ALL_PARTITIONS = 1 << 24,
	EXPECT_OF_DESIGN = 1 << 25,
	EXPECT_OF_HEALTH = 1 << 26,

	/* The run executes its key `run` whenever the application has drained, and records each result. */
	EXPECT_IS_INVARIANT = 1 << 27,
	/* It judges the findings of the review of the Compose file. */
	EXPECT_OF_REVIEW = 1 << 28,
};

/* What a failure means for the user, worst first. A weak design explains the outages below it. */
enum harm {
	HARM_LOSS,
	HARM_DESIGN,
	HARM_INTEGRITY,
	HARM_NO_RECOVERY,
	HARM_CRASH,
	HARM_RECORDS,
	HARM_OUTAGE,
	HARM_ERRORS,
	HARM_CLUSTER_STATE,
	HARM_SLOW,
	HARM_CHURN,
	HARM_COUNT,
};

/* How a failure states the limit. BOUND_STATE: in the words of the expectation. BOUND_NONE: not at all. */
enum bound_form { BOUND_STATE, BOUND_NONE, BOUND_COUNT, BOUND_TIME, BOUND_SHARE };

/* If such a part exceeds an upper limit, so does the whole. The failure then stands, although a later action has failed. */
enum expect_parts { PARTS_NONE, PARTS_BY_PHASE, PARTS_BY_TIME };

/* Where the fix for a failure is searched (advice/advice.c). */
enum fix_search {
	SEARCH_NOWHERE,
	SEARCH_OUTAGES,
	SEARCH_DELAYS,
	SEARCH_THROUGHPUT,
	SEARCH_GROUPS,
	SEARCH_STALLS,
	SEARCH_QUORUM,
	SEARCH_ELECTIONS,
	SEARCH_CONTROLLERS,
	SEARCH_REPLICAS,
	SEARCH_LEADERS,
	SEARCH_ISR_CHURN,
	SEARCH_LOSSES,
	SEARCH_RETRIES,
	SEARCH_SKIPS,
	SEARCH_DESIGN,
	SEARCH_HEALTH,
	SEARCH_COMMAND,
	SEARCH_EXITS,
	SEARCH_COUNT,
};

struct evaluation;
struct field;
struct message;

struct expect_row {
	const char *name;
	/* Help and manual list the expectations by this number. Among equal harms, the lower one leads the verdict. */
	int order;
	/* enum expect_trait */
	unsigned traits;
	enum anomaly counts;
	enum harm harm;
	enum bound_form bound;
	unsigned scope;
	const char *help;
	const struct field *fields;
	const char *shorthand; /* the field that `- lost: 0` fills; NULL: takes none */
	const char *one_of;    /* exactly one of these must be there; NULL: free */
	const char *some_of;   /* at least one of these; NULL: free */
	const char *example;   /* one that is valid, for the reference */
	/* The keys, with spaces, whose limit one long outage exceeds; NULL: none. */
	const char *outage_limits;
	enum expect_parts parts;
	enum fix_search advice;
	/* Adds its values to the evaluation (expect/evaluation.h), and sets `expected`. */
	void (*evaluate)(struct evaluation *j, struct message *expected);
};

#define EXPECT_REGISTER(row)                                          \
	__attribute__((constructor)) static void row##_register(void) \
	{                                                             \
		expect_row_register(&(row));                          \
	}
void expect_row_register(const struct expect_row *row);

size_t expect_row_count(void);
const struct expect_row *expect_row_at(size_t i);
/* NULL: none, as for a run that a later version recorded. */
const struct expect_row *expect_row_find(const char *name);
/* NULL: no expectation counts it. */
const struct expect_row *expect_row_counting(enum anomaly anomaly);

/* Has it one of these traits? An unknown expectation has none, and counts nothing. */
bool expect_name_is(const char *name, unsigned traits);
bool expect_is(const struct expect_plan *x, unsigned traits);
enum anomaly expect_counts(const struct expect_plan *x);

/* The first expectation of the plan with one of these traits, or NULL. */
const struct expect_plan *plan_expectation(const struct plan *p, unsigned traits);
bool plan_counts(const struct plan *p, enum anomaly anomaly);

#endif
