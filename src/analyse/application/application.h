/*
 * application.h - each client of the user's application: how long it stood still, whether it came
 * back, and what is wrong with it. Rules: docs/check.md.
 *
 * It joins the capture, the ids of requests, the offsets of groups and the exits. A problem is
 * named only if they show it; all else is listed as not seen.
 * Pure. Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_APPLICATION_APPLICATION_H
#define ANALYSE_APPLICATION_APPLICATION_H

#include "analyse/application/comeback.h"
#include "analyse/capture/captured_clients.h"

/* With its name in results.json, and the expectation that it fails. */
#define PROBLEM_KINDS(X)                               \
	X(CRASH, "crash", "recovered")                 \
	X(EXIT, "exit", "recovered")                   \
	X(NEVER_BACK, "never-back", "recovered")       \
	X(ONE_BOOTSTRAP, "one-bootstrap", "recovered") \
	X(UNCHECKED_SEND, "unchecked-send", "lost")    \
	X(ACKS, "acks-1", "lost")                      \
	X(REPLICAS, "lost-with-acks-all", "lost")      \
	X(RETRIES, "no-idempotence", "duplicated")     \
	X(RESENT, "sent-again", "duplicated")          \
	X(EARLY_COMMIT, "early-commit", "lost")        \
	X(REPROCESSED, "processed-twice", "duplicated")

enum problem_kind {
#define PROBLEM_ENUM(id, name, expectation) PROBLEM_##id,
	PROBLEM_KINDS(PROBLEM_ENUM)
#undef PROBLEM_ENUM
};
const char *problem_kind_name(enum problem_kind kind);
const char *problem_expectation(enum problem_kind kind);

struct client_problem {
	enum problem_kind kind;
	/* Its settings allow it, but it did not happen, or a later stage of the ids has undone it. */
	bool is_risk;
	/* records or ids; 0: it is not about them */
	uint64_t count;
	struct message text;
};

struct application_client {
	struct message name;
	/* NULL: only an exit, a group or ids tell of it */
	const struct captured_client *seen;
	/* What it runs in: another service, or else NO_NODE; a program of the plan, or else NULL. */
	int32_t service;
	const char *program;
	/* its longest standstill, without the time that kchaos kept it down; empty: none */
	struct span still;
	enum comeback comeback;
	/* why that is unknown */
	struct message doubt;
	/* It failed, and the doubt is that the replacement of Kafka may be the cause. */
	bool is_excused;
	/* With acks=0: the lost ids beyond the records that the capture saw it send in vain. */
	uint64_t lost_unseen;
	struct client_problem *problems;
	size_t n_problems;
};

struct application {
	struct application_client *clients;
	size_t n_clients;
	/* what the run could not show */
	struct message *unseen;
	size_t n_unseen;
};

/* The last step of findings_make(). Sets f->application if the run had a capture. */
void find_application(struct findings *f);
void application_release(struct findings *f);

/* COMEBACK_UNTESTED if it is no client of the application. */
enum comeback captured_client_comeback(const struct findings *f,
				       const struct captured_client *c);

/* Has a client a problem that makes an expectation of this kind fail? */
bool application_explains(const struct findings *f, const struct expect_plan *x);

/* How long the run waited for traffic in vain, if it ended there without a fault; else 0. */
int64_t findings_idle_ns(const struct findings *f);

/* "+31.20 s in 'a leader dies'": `what`, and the phase of that instant if it has one. Takes `what`. */
struct message message_in_phase(const struct findings *f, struct message what,
				int64_t at_ns);

/* ---- shared by application.c, application_returns.c and application_records.c ---- */

/* The entry of this name without a captured client. Takes `name`. Valid until the next call. */
struct application_client *application_entry(struct application *a, struct message name);
/* Takes `text`. */
struct client_problem *client_add_problem(struct application_client *c,
					  enum problem_kind kind, uint64_t count,
					  struct message text);
/* Takes `what`; a repetition is left out. */
void application_add_unseen(struct application *a, struct message what);

void find_client_returns(const struct findings *f, struct application *a);
void find_record_problems(const struct findings *f, struct application *a);

#endif
