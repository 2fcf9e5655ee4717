/* reviewer.h - what the rules of the review share; private to review/. */
#ifndef REVIEW_REVIEWER_H
#define REVIEW_REVIEWER_H

#include "base/mem.h"
#include "compose/nodes/node_set.h"
#include "model/run/effective_settings.h"
#include "runner/review/review.h"

struct reviewer {
	const struct compose *compose;
	const struct plan *plan;
	struct node_set set;
	struct effective_settings settings;
	/* Nobody expects a single node to survive its own loss, unless the scenario says so. */
	bool wants_redundancy;
	struct review *out;
	struct diags *diags;
};

/* NOLINTBEGIN(bugprone-macro-parentheses): n is declared */
#define FOR_EACH_NODE(n, r)                               \
	for (const struct kafka_node *n = (r)->set.nodes; \
	     n < (r)->set.nodes + (r)->set.len; n++)
/* NOLINTEND(bugprone-macro-parentheses) */

struct draft_finding {
	enum review_rule rule;
	enum review_level level;
	const struct ynode *at;
	/* the line that `at` does not agree with; or nullptr */
	const struct ynode *other;
	/* taken */
	char *fix;
};

/* The format gives the mistake and its consequence. Nodes that share a line, or all lack it, share the finding. */
void review_report(struct reviewer *r, struct draft_finding draft, const char *fmt, ...)
	PRINTF_LIKE(3, 4);
[[nodiscard]] bool review_has_finding_at(const struct reviewer *r,
					 const struct ynode *at);

/* The caller calls file_line_release(). */
[[nodiscard]] struct file_line file_line_of(const struct ynode *at);

/* The name of a setting as the node's image reads it: "KAFKA_CFG_LOG_DIRS". Caller frees. */
[[nodiscard]] char *node_spell_name(const struct kafka_node *n, const char *key);
/* The same with a value: "write KAFKA_CFG_LOG_DIRS: /data". Caller frees. */
[[nodiscard]] char *node_spell_fix(const struct kafka_node *n, const char *key,
				   const char *fmt, ...) PRINTF_LIKE(3, 4);

/* The value in effect, where `fallback` is Kafka's default. nullptr: the files do not show it. */
[[nodiscard]] const char *node_known_text(const struct kafka_node *n, const char *key,
					  const char *fallback);
/* The same for a number. False: unknown. */
[[nodiscard]] bool node_known_number(const struct kafka_node *n, const char *key,
				     int64_t fallback, int64_t *out);
/* Where the setting is written; nullptr: nowhere. */
[[nodiscard]] const struct ynode *node_written_at(const struct kafka_node *n,
						  const char *key);
/* " by default" if it is written nowhere, else "". */
[[nodiscard]] const char *node_by_default(const struct kafka_node *n, const char *key);
/* The value of a key of its service, or else the service. */
[[nodiscard]] const struct ynode *node_key_place(const struct kafka_node *n,
						 const char *key);

/* The groups of rules, each in its file. */
void review_availability(struct reviewer *r);
void review_durability(struct reviewer *r);
void review_listeners(struct reviewer *r);
void review_addresses(struct reviewer *r);
void review_storage(struct reviewer *r);
void review_container(struct reviewer *r);
void review_timeouts(struct reviewer *r);
void review_names(struct reviewer *r);
void review_differences(struct reviewer *r);

/* Do the files show where it listens and what it advertises? */
[[nodiscard]] bool node_shows_listeners(const struct kafka_node *n);
/* Is this name or address one by which other containers find the service? */
[[nodiscard]] bool service_is_found_as(const struct service *s, const char *host);

#endif
