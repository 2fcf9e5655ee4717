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
};

/* The replicas that each topic of the project shall have at least. */
int replace_plan_replicas(const struct replace_plan *p);

/* With the meaning of `subject`; `from` and `to` are NULL unless they are named. */
#define REPLACEMENT_KINDS(X)                                                             \
	X(BROKER, "broker")   /* a service, now a bootstrap address; from: its image */  \
	X(REMOVED, "removed") /* a service: ZooKeeper, or a controller */                \
	X(ADDRESS, "address") /* an old one that leads to the new nodes */               \
	X(ADDRESS_LOST, "address_lost")     /* one that does not */                      \
	X(PORT_LOST, "port_lost")           /* "service:port" that was not Kafka's */    \
	X(COMMAND_LOST, "command_lost")     /* a service whose own script is not run */  \
	X(SETTING_KEPT, "setting_kept")     /* its name; to */                           \
	X(SETTING_RAISED, "setting_raised") /* its name; from, if it was set; to */      \
	X(SETTING_GIVEN, "setting_given")   /* by the scenario; to */                    \
	X(SETUP, "setup") /* a service that creates topics and ends; it is waited for */ \
	X(TOPIC_CREATED, "topic_created")                                                \
	X(TOPIC_RAISED, "topic_raised")       /* from, to: its replicas */               \
	X(SERVICE_ADAPTED, "service_adapted") /* its image or command was changed */     \
	X(NEEDS_ZOOKEEPER, "needs_zookeeper") /* a service that names the removed one */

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
void replacement_copy(struct replacement *to, const struct replacement *from);
void replacement_release(struct replacement *r);

#endif
