/*
 * new_topics.h - creates the topics of a run, and finds out whether the name of a topic or group is
 * taken. All requests go to the brokers, as those of a user's tools do.
 *
 * Owner and thread: the caller's. Fails: CODE_TOPIC_NOT_MADE with the broker's own words,
 * CODE_TOPIC_DIFFERS, or ERR_INTERRUPTED as admin.h says.
 */
#ifndef ADMIN_NEW_TOPICS_H
#define ADMIN_NEW_TOPICS_H

#include "model/plan/plan.h"
#include "runner/cluster/cluster.h"

/* Creates the plan's new topics and waits for their leaders, each step for at most `timeout_ns`. A
 * topic that exists already causes a warning, or with `out_foreign` an error, and *out_foreign is
 * its name. One with another number of partitions is always an error. */
int admin_create_topics(struct cluster *c, const struct plan *plan, int64_t timeout_ns,
			const char **out_foreign /* or NULL */, struct err *e);

/* For a topic of the user that no scenario describes. */
struct topic_plan admin_usual_topic(const struct cluster *c);
/* Creates a topic of the user unless it exists, and returns 1 if it did. */
int admin_ensure_topic(struct cluster *c, const char *name, struct topic_plan like,
		       struct err *e);
/* Lets the brokers create it with their defaults, if they do that, and waits a few seconds for its leaders. */
void admin_auto_create_topic(struct cluster *c, const char *name);

/* Neither creates anything by asking. The answer about a group needs all brokers that are in the
 * cluster's metadata. */
int admin_has_topic(struct cluster *c, const char *name, int64_t timeout_ns, bool *out,
		    struct err *e);
int admin_has_group(struct cluster *c, const char *name, int64_t timeout_ns, bool *out,
		    struct err *e);

/* Has each broker said that it knows no topic, not even an internal one? */
bool admin_lacks_topics(struct cluster *c);
/* Only for a cluster in which kchaos has made them all. Waits until admin_lacks_topics(). */
int admin_delete_all_topics(struct cluster *c, int64_t timeout_ns, struct err *e);

#endif
