/*
 * term.h - everything a user can name, as rows: actions, selectors, expectations, operations, reasons, errors, keys of a
 * scenario, outcomes, verdicts, exit codes, units, our own messages.
 *
 * Taken from the tables that parsing and judging use, so that no explanation can drift from what is done; words
 * that have no table elsewhere have one here (guide_words.c). Commands and options are rows of cli/.
 * Owner: the caller of terms_all(); the texts are const. Threads: any. Fails: never.
 */
#ifndef HELP_TERM_H
#define HELP_TERM_H

#include "base/field.h"

#define TERM_KINDS(X)                                                                    \
	X(CONCEPT, "term", "a concept of Kafka, or a word of the results")               \
	X(ACTION, "action", "an action of a phase, under `do:`")                         \
	X(SELECTOR, "selector", "selects nodes when an action runs")                     \
	X(EXPECTATION, "expectation",                                                    \
	  "a condition that decides the verdict, under `expect:`")                       \
	X(SECTION, "section", "a mapping of the scenario file, with its keys")           \
	X(OPERATION, "operation", "what a client does, measured separately")             \
	X(ANSWER, "answer", "what answers a question of the scenario, under `answer:`")  \
	X(SETTING, "setting", "a setting of Kafka or of its clients")                    \
	X(REASON, "reason", "the cause of an outage")                                    \
	X(OUTCOME, "outcome", "the result for a record")                                 \
	X(STATE, "state", "the state of a node")                                         \
	X(VERDICT, "verdict", "the result of an expectation or of a run")                \
	X(EXIT_CODE, "exit code", "the exit code of kchaos")                             \
	X(GENERATOR, "generator", "the content of the records of a workload")            \
	X(UNIT, "unit", "the notation of values")                                        \
	X(ERROR, "error", "an error of Kafka, or of its client (with an underscore)")    \
	X(EXCEPTION, "exception", "an error that arises in a client for Java or Python") \
	X(MESSAGE, "message", "the code of a message of kchaos")

enum term_kind {
#define TERM_KIND_ENUM(id, name, help) TERM_##id,
	TERM_KINDS(TERM_KIND_ENUM)
#undef TERM_KIND_ENUM
		TERM_KINDS_COUNT
};
const char *term_kind_name(enum term_kind k);
const char *term_kind_help(enum term_kind k);

struct term {
	const char *name; /* first member: str_nearest() walks these */
	enum term_kind kind;
	const char *usage; /* how it is written; NULL: as `name` */
	const char *help;
	const struct field *fields; /* its keys; NULL: none */
	/* of the kind's own table (a reason: its evidence in words); NULL: guide_words.c */
	const void *row;
	/* other names, and words that its text explains, separated by '|'; or NULL */
	const char *aliases;
};

struct terms {
	struct term *at; /* kind by kind, in the tables' order */
	size_t len;
};

/* Everything there is. The caller releases it. */
void terms_all(struct terms *t);
void terms_release(struct terms *t);

/* Is it what the user means by `name`? Case, '-', '_' and blanks make no difference. */
bool term_is(const struct term *t, const char *name);

/* The same for names that are separated by '|'; NULL: none. */
bool term_names_have(const char *names, const char *name);

struct glossary_row {
	const char *name;
	const char *aliases;
	const char *help;
};
/* glossary_*.c and client_errors.c; each ends with name NULL */
extern const struct glossary_row kafka_concepts[], result_concepts[], setting_concepts[],
	client_exceptions[];

/* client_errors.c: the name without a package ("kafka.errors.") or librdkafka's prefix. */
const char *client_error_bare_name(const char *name);
/* The error that Java's client, kafka-python or confluent-kafka calls so; or NULL. */
const struct kafka_error *client_error_find(const char *name);

/* A row of guide_words.c. */
struct guide_word {
	enum term_kind kind;
	const char *name;
	const char *usage;
	const char *help;
};
extern const struct guide_word guide_words[]; /* ends with name NULL */

/* errors.c: what an error takes down, and what heals it; never NULL. */
const char *error_hits(int code);
const char *error_heals(int code);

#endif
