/*
 * replacement.h - a cluster that kchaos puts in the place of a Compose file's Kafka: what is asked for, and what
 * was done. nodes/replace.h does it; report/sections/replacement_story.h has the sentences.
 *
 * Owner: the plan, the topology or the header that has it. Zeroed memory: nothing is replaced. Threads: one, then const.
 */
#ifndef MODEL_CLUSTER_REPLACEMENT_H
#define MODEL_CLUSTER_REPLACEMENT_H

#include "base/params.h"

enum { REPLACE_NODES_MAX = 9, REPLACE_USUAL_NODES = 3 };

struct replace_plan {
	int nodes;              /* 0: the file's own Kafka runs */
	int replicas;           /* 0: not given */
	struct params settings; /* of the new nodes; they beat all others */
	/* The services that are the Kafka to test, with commas; NULL: they are recognised. */
	char *kafka;
};

void replace_plan_release(struct replace_plan *p);

/* The replicas that each topic of the project shall have at least. */
int replace_plan_replicas(const struct replace_plan *p);

/* With the meaning of `subject`; `from` and `to` are NULL unless they are named. */
#define REPLACEMENT_KINDS(X)                                                             \
	X(BROKER, "broker")   /* a service, now a bootstrap address; from: its image */  \
	X(REMOVED, "removed") /* a service: ZooKeeper, or a controller */                \
	X(ADDRESS, "address") /* an old one that leads to the new nodes */               \
	X(ADDRESS_LOST, "address_lost") /* one that does not */                          \
	X(PORT_LOST, "port_lost")       /* "service:port" that was not Kafka's */        \
	X(COMMAND_LOST, "command_lost") /* a service whose own script is not run */      \
	X(EXEC_LOST, "exec_lost")       /* a file that calls tools in the old broker */  \
	X(SETTING_KEPT, "setting_kept") /* its name; to */                               \
	X(SETTING_RAISED, "setting_raised") /* its name; from, if it was set; to */      \
	X(SETTING_GIVEN, "setting_given")   /* by the scenario; to */                    \
	X(SETUP, "setup") /* a service that creates topics and ends; it is waited for */ \
	X(TOPIC_CREATED, "topic_created")                                                \
	X(TOPIC_RAISED, "topic_raised")       /* from, to: its replicas */               \
	X(SERVICE_ADAPTED, "service_adapted") /* its image or command was changed */     \
	X(NEEDS_ZOOKEEPER, "needs_zookeeper") /* a service that looks for Kafka in it */ \
	X(ZOOKEEPER_KEPT, "zookeeper_kept")   /* a service; from: one that uses it */    \
	X(OTHER_KAFKA, "other_kafka")   /* a server of another cluster; runs as it is */ \
	X(DEAD_ADDRESS, "dead_address") /* a service; from: what it names in vain */     \
	X(ACLS_LOST, "acls_lost")   /* a service that may be denied without the ACLs */  \
	X(LOGIN_LOST, "login_lost") /* a service; from: a SASL mechanism that is gone */

enum replacement_kind {
#define REPLACEMENT_ENUM(id, name) REPLACED_##id,
	REPLACEMENT_KINDS(REPLACEMENT_ENUM)
#undef REPLACEMENT_ENUM
};
extern const char *const replacement_kind_names[]; /* ends with NULL */

struct replacement_change {
	enum replacement_kind kind;
	char *subject;
	char *from, *to;
};

struct replacement {
	int nodes; /* 0: the file's own Kafka; its topics may still have been raised */
	struct replacement_change *changes;
	size_t n_changes;
};

/* Copies the texts. A second change of one kind and subject is dropped. */
void replacement_add(struct replacement *r, enum replacement_kind kind,
		     const char *subject, const char *from, const char *to);
bool replacement_has(const struct replacement *r, enum replacement_kind kind,
		     const char *subject /* NULL: any */);
/* What a service may lack after this change, as a name: "kafka:8081", "ZooKeeper", "ACL". NULL: it breaks none. */
const char *replacement_change_breaks(const struct replacement_change *c);
/* The first of these for a service; or NULL. */
const char *replacement_breaks(const struct replacement *r,
			       const char *service /* or NULL */);
void replacement_copy(struct replacement *to, const struct replacement *from);
void replacement_release(struct replacement *r);

#endif
