/*
 * advice.h - the next step after an expectation failed: the setting that decides, its value in
 * the run, what another value would give by the rules of predict/, and the price.
 *
 * Advice is given only if the run shows that the setting decided; otherwise the step is a hint that says where to
 * look. Each kind is applied to a real cluster by tests/live/verdicts/advice.sh.
 * Pure. Owner: the caller, next_steps_release(). Threads: any. Fails: never.
 */
#ifndef ADVICE_ADVICE_H
#define ADVICE_ADVICE_H

#include "runner/analyse/subjects/application.h"
#include "runner/expect/verdict.h"

/* Whose setting it is. */
enum advice_scope { ADVICE_OF_NODES, ADVICE_OF_TOPIC, ADVICE_OF_WORKLOAD };
const char *advice_scope_name(enum advice_scope s);

/* Values are written as in Kafka's configuration. `value` "": the run does not show it. */
struct advised_setting {
	const char *setting;
	char *value, *advised;
};

struct next_step {
	/* The name of its row in the table of fixes; NULL: it has none. `kind`: the same if `kchaos explain` knows it. */
	const char *rule, *kind;
	/* It only says where to look, and is not printed as a fix. */
	bool is_hint;
	/* of its changes */
	enum advice_scope scope;
	/* The topic or the workload, borrowed from the plan; NULL: the nodes, or no advice. */
	const char *of;
	/* The setting that decides, and one that must change with it. */
	struct advised_setting changes[2];
	size_t n_changes;
	/* The values of `--set` that make the change together; none: it cannot be made so. */
	struct text_list sets;
	/* How long the wait would be by the rules; -1: it is not about a time. */
	int64_t least_ns, most_ns;
	/* with its cost */
	struct message text;
	/* none: it has none */
	struct message cost;
};

/* "Fix: ..." or "Hint: ..." */
struct message next_step_labelled(const struct next_step *step);

struct next_steps {
	struct next_step *at;
	size_t len;
};

/* For one expectation; none unless it failed. */
struct next_steps next_steps_of(const struct findings *f, const struct expect_result *j);

/* For a problem of the user's application, in the words of its library. */
struct next_steps next_steps_of_problem(const struct findings *f,
					const struct application_client *c,
					const struct client_problem *p);

/* Takes the step, and drops it if the list has one about the same setting. */
void next_steps_add(struct next_steps *all, struct next_step step);
void next_steps_release(struct next_steps *all);

/* "broker.session.timeout.ms, if ...; replica.lag.time.max.ms, if ...": the settings that belong
 * to a word of `kchaos explain`. NULL: none. Caller frees. */
char *advice_for_term(const char *term);

#endif
