/*
 * application.h - each client of the user's application: how long it stood still, whether it came
 * back, and what is wrong with it. Rules: docs/reference/check.md.
 *
 * It joins the capture, the ids of requests, the offsets of groups and the exits. A problem is
 * named only if they show it; all else is listed as not seen.
 * The steps of application/analyse/ fill these structs; this file has the questions that the runner asks of them.
 * Pure. Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_APPLICATION_H
#define ANALYSE_SUBJECTS_APPLICATION_H

#include "base/truth.h"
#include "model/run/connector.h"
#include "runner/analyse/subjects/captured_clients.h"
#include "runner/analyse/subjects/comeback.h"

/* With its name in results.json, and the anomaly that it is; NONE: it fails no expectation. */
#define PROBLEM_KINDS(X)                                    \
	X(CRASH, "crash", NO_RECOVERY)                      \
	X(EXIT, "exit", NO_RECOVERY)                        \
	X(NEVER_BACK, "never-back", NO_RECOVERY)            \
	X(NO_FAILOVER, "no-failover", NO_RECOVERY)          \
	X(ONE_BOOTSTRAP, "one-bootstrap", NO_RECOVERY)      \
	X(UNCHECKED_SEND, "unchecked-send", LOST)           \
	X(ACKS, "acks-1", LOST)                             \
	X(REPLICAS, "lost-with-acks-all", LOST)             \
	X(RETRIES, "no-idempotence", DUPLICATED)            \
	X(RESENT, "sent-again", DUPLICATED)                 \
	X(EARLY_COMMIT, "early-commit", LOST)               \
	X(SKIPPED, "skipped-after-error", LOST)             \
	X(UNCHECKED_WRITE, "unchecked-write", LOST)         \
	X(WIPED, "emptied-store", LOST)                     \
	X(COPIES, "identical-copies", NONE)                 \
	X(DUAL_WRITE, "dual-write", DUAL_WRITE)             \
	X(OUT_OF_ORDER, "out-of-order", OUT_OF_ORDER)       \
	X(NOT_IDEMPOTENT, "not-idempotent", NOT_IDEMPOTENT) \
	X(IGNORES_SIGTERM, "ignores-sigterm", NONE)         \
	X(LOW_COMMIT, "commit-too-low", NONE)               \
	X(POISON, "poison", NONE)                           \
	X(REPROCESSED, "processed-twice", DUPLICATED)

enum problem_kind {
#define PROBLEM_ENUM(id, name, anomaly) PROBLEM_##id,
	PROBLEM_KINDS(PROBLEM_ENUM)
#undef PROBLEM_ENUM
};
const char *problem_kind_name(enum problem_kind kind);
enum anomaly problem_anomaly(enum problem_kind kind);

struct connector_span {
	struct span when;
	struct connector_status status;
};

struct connector_finding {
	/* borrowed from its first span */
	const char *name;
	/* By time, without gaps; the last one has no end. */
	struct connector_span *spans;
	size_t n_spans;
};

struct client_problem {
	enum problem_kind kind;
	/* A warning: its settings allow it but it did not happen, a later stage of the ids has undone it, or it is allowed. */
	bool is_risk;
	/* The results that were doubled are in no topic, so transactions do not cover them; or nothing ties a crash to Kafka. */
	bool is_outside_kafka;
	/* The run shows that it waits for its sends, has a topic of dead letters, or readers that skip repetitions. */
	bool has_usual_fix;
	/* Its kind names a cause, but the run has no sign of that (problem_signs.h). */
	bool is_unexplained;
	/* Of a client that did not come back: its process still logged errors at the end. */
	bool keeps_failing;
	/* The error that is quoted leaves the client unusable, so no retry can succeed. */
	bool has_fatal_error;
	/* records or ids; 0: it is not about them */
	uint64_t count;
	/* how many of them a deployment has caused */
	uint64_t in_deployment;
	/* Of a client that did not come back: in which time; empty: in its longest standstill. */
	struct span absence;
	/* one of them */
	struct record_ref example;
	struct message text;
	/* The error that its process has newly logged at that time; or none. */
	struct message log_line;
	/* The observation that shows its cause: its name, or NULL; and its sentence, or none. */
	const char *sign;
	struct message seen;
	/* The ids that show it, and the stage that lacks or repeats them; NULL: it is known otherwise. */
	const struct arrival_finding *ids;
	size_t stage;
	/* of a connector; or NULL */
	const struct connector_span *failure;
	/* On a path with branches: the stage that has the damage; else none. */
	struct message place;
};

/* Is it more than a warning, and such an anomaly? */
bool problem_fails(const struct client_problem *p, enum anomaly anomaly);

enum framework {
	FRAMEWORK_UNKNOWN,
	FRAMEWORK_SPRING,
	FRAMEWORK_QUARKUS,
	FRAMEWORK_NESTJS
};

struct application_client {
	struct message name;
	/* NULL: only an exit, a group or ids tell of it */
	const struct captured_client *seen;
	/* What it runs in: another service, or else NO_NODE; a program of the plan, or else NULL. */
	int32_t service;
	const char *program;
	enum framework framework;
	/* The connector whose task it is, if a worker has reported that; else NULL. */
	const struct connector_finding *connector;
	/* It did not come back while that was unassigned. */
	bool lacked_worker;
	/* its longest standstill, without the time that kchaos kept it down; empty: none */
	struct span still;
	enum comeback comeback;
	/* why that is unknown */
	struct message doubt;
	/* It failed, and the doubt is that the replacement of Kafka may be the cause. */
	bool is_excused;
	/* A reader in its process has stopped at the poison record. */
	bool is_poisoned;
	/* The run shows whether it knows more than one broker. */
	bool is_bootstrap_tried;
	/* A broker that it used stayed down until it worked again. */
	bool is_failover_tried;
	/* With acks=0: the lost ids beyond the records that the capture saw it send in vain. */
	uint64_t lost_unseen;
	struct record_ref unseen_example;
	size_t unseen_stage;
	/* The records that it has lost beyond one for each lost request. */
	uint64_t lost_further_copies;
	struct client_problem *problems;
	size_t n_problems;
};

enum bug_state { BUG_FOUND, BUG_NOT_FOUND, BUG_NOT_TRIED };

struct checklist_item {
	enum problem_kind kind;
	enum bug_state state;
	struct message name;
	/* Why it was not tried for some client, or the option that would try it; none: it was for all. */
	struct message hint;
	/* Those clients, if it was tried for others. */
	struct message *untried_clients;
	size_t n_untried_clients;
};

enum acceptance_state {
	ACCEPTANCE_FOUND,
	ACCEPTANCE_NOT_FOUND,
	ACCEPTANCE_NOT_TRIED,
	ACCEPTANCE_NO_CLIENT
};

/* What became of an item of `accept`. Its texts are the plan's. */
struct acceptance {
	struct accepted_finding of;
	enum acceptance_state state;
};

struct application {
	struct acceptance *acceptances;
	size_t n_acceptances;
	/* The ids that no problem explains, summed over the stages. */
	uint64_t untraced_lost, untraced_duplicated;
	/* an id of a stage that has such */
	struct record_ref untraced_loss, untraced_duplicate;
	/* the known bugs; empty in a run without faults */
	struct checklist_item *checklist;
	size_t n_checklist;
	/* Requests were accepted while nothing reached Kafka, and the run does not show what a crash does to them. */
	struct message buffered;
	struct application_client *clients;
	size_t n_clients;
	struct connector_finding *connectors;
	size_t n_connectors;
	/* what the run could not show */
	struct message *unseen;
	size_t n_unseen;
};

static inline uint64_t application_untraced(const struct application *a,
					    enum damage_kind kind)
{
	return kind == DAMAGE_LOST ? a->untraced_lost : a->untraced_duplicated;
}

/* Has a client a problem that makes an expectation of this kind fail? */
bool application_explains(const struct findings *f, const struct expect_plan *x);

static inline struct span problem_absence(const struct application_client *c,
					  const struct client_problem *p)
{
	return span_ns(p->absence) ? p->absence : c->still;
}

bool client_has_problem(const struct application_client *c, enum problem_kind kind);
/* It runs on this machine, in a program that is not known. */
bool client_lacks_program(const struct application_client *c);
/* May it run in the program of this name? Where the system does not tell the programs of this machine apart, each one fits. */
bool client_may_run_in(const struct application_client *c, const char *program);

#endif
