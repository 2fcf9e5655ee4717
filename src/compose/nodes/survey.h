/*
 * survey.h - what each service of a Compose file is to Kafka, and which servers form a cluster.
 *
 * It is made once for a file, takes what it can understand, and reports nothing.
 * Owner: the caller; survey_release(). The tree is borrowed. Threads: one, then const.
 */
#ifndef NODES_SURVEY_H
#define NODES_SURVEY_H

#include "compose/nodes/old_kafka.h"

struct surveyed {
	const struct service *service;
	char *text;               /* see mentions.h */
	enum old_kind kind;       /* OLD_NONE also if it is not started */
	struct old_broker server; /* of a broker or a controller; else zeroed */
	/* The first server of its cluster, or of its ensemble of ZooKeeper; else itself. */
	const struct surveyed *group;
};

struct survey {
	struct service *services; /* all of the file, in its order */
	struct surveyed *at;      /* likewise */
	size_t len;
};

/* NOLINTBEGIN(bugprone-macro-parentheses): it is declared */
#define survey_foreach(it, survey)                     \
	for (const struct surveyed *it = (survey)->at; \
	     (it) && (it) < (survey)->at + (survey)->len; (it)++)
/* NOLINTEND(bugprone-macro-parentheses) */

/* `named`: services that the user calls Kafka, with commas; or NULL. */
void survey_read(struct compose *c, const struct ynode *services, const char *named,
		 struct survey *out);
void survey_release(struct survey *s);

bool surveyed_is_broker(const struct surveyed *it);
/* Does a list of hosts among the server's settings, such as "zookeeper.connect", name the service? */
bool server_names(const struct old_broker *b, const char *key, const struct service *s);

size_t survey_count_brokers(const struct survey *s);

#endif
