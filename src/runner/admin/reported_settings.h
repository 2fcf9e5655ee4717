/*
 * reported_settings.h - all settings that a node or a topic has in effect.
 *
 * Owner: the caller; params_release(). Threads: any. Fails: false, if nothing was learnt.
 */
#ifndef ADMIN_REPORTED_SETTINGS_H
#define ADMIN_REPORTED_SETTINGS_H

#include "base/params.h"
#include "runner/cluster/cluster.h"

/* The `num` of each setting. One without a value, such as a secret, is left out. */
enum reported_source {
	REPORTED_STATIC,
	/* set for the topic, or for nodes in the cluster's metadata */
	REPORTED_DYNAMIC,
	/* set nowhere */
	REPORTED_DEFAULT,
};

bool admin_node_settings(struct cluster *c, const struct node *n, struct params *out);
bool admin_topic_settings(struct cluster *c, const char *topic, struct params *out);
/* The broker that answers in plain text at this port of the host; nullptr: none does. */
[[nodiscard]] const struct node *admin_broker_at(const struct topology *t, uint16_t port);
/* From the log of a node, which may leave some out. */
bool logged_node_settings(const char *log, struct params *out);

#endif
