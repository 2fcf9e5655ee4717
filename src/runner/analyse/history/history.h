/*
 * history.h - what a run has recorded of one record, request or transaction, in the order of time.
 *
 * It states observations and judges nothing, so findings_make_outline() is enough for it. Rules: docs/reference/proof.md.
 * Pure. Owner: the caller; history_release(). Threads: any. Fails: never.
 */
#ifndef ANALYSE_HISTORY_HISTORY_H
#define ANALYSE_HISTORY_HISTORY_H

#include "runner/analyse/common/record_names.h"

/* The time of what the verification has seen. */
#define HISTORY_AT_END INT64_MAX

/* With its name in JSON. */
#define HISTORY_KINDS(X)                \
	X(SENT, "sent")                 \
	X(ACKNOWLEDGED, "acknowledged") \
	X(REJECTED, "rejected")         \
	X(UNANSWERED, "unanswered")     \
	X(TRANSACTION, "transaction")   \
	X(READ, "read")                 \
	X(UNREAD, "unread")             \
	X(COMMITTED, "committed")       \
	X(FOUND, "found")               \
	X(MISSING, "missing")           \
	X(UNVERIFIED, "unverified")     \
	X(FAULT, "fault")               \
	X(LEADER, "leader")             \
	X(EXIT, "exit")                 \
	X(LOG, "log")                   \
	X(NOTE, "note")

enum history_kind {
#define HISTORY_ENUM(id, name) HISTORY_##id,
	HISTORY_KINDS(HISTORY_ENUM)
#undef HISTORY_ENUM
};
const char *history_kind_name(enum history_kind kind);

struct history_step {
	/* NEVER: not recorded */
	int64_t at_ns;
	enum history_kind kind;
	/* A fault has its action instead, which reports have the words for. */
	struct message text;
	const struct action_finding *action;
};

struct history {
	struct record_ref ref;
	/* as record_name() */
	char *name;
	struct message title;
	/* none: the run has no such record */
	struct history_step *steps;
	size_t len;
	/* From its sending to its response; NEVER: not recorded. */
	struct span under_way;
};

/* Reads the ledgers and the logs once. Of captured records, only examples and the one that was asked for are known. */
struct history history_make(const struct findings *f, struct record_ref ref);
void history_release(struct history *h);

/* What the query of findings_make_outline() names. Caller frees `at`. */
struct record_refs records_asked_for(const struct findings *f,
				     const struct record_query *q);

#endif
