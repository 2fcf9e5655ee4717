/*
 * host_nodes.h - the nodes and other services on one Docker daemon: the state of their containers, from
 * events and by inspecting them, and their logs.
 *
 * Owner: host_watch.c; host_nodes_release(). Nodes are borrowed. Threads: that of the watch; host_nodes_has()
 * any, after all were added.
 * Fails: if the daemon does not respond.
 */
#ifndef OBSERVE_HOST_NODES_H
#define OBSERVE_HOST_NODES_H

#include "base/clock.h"
#include "docker/streams.h"
#include "model/cluster/topology.h"
#include "runner/observe/controller_log.h"
#include "runner/record/service_log.h"
#include "runner/record/writer.h"

/* Where the log of a container is written to (logs/NODE.log), also after restarts of the container or of Docker. */
struct node_log {
	const char *container; /* borrowed */
	const struct clock *clock;
	/* converts the daemon's time to run time */
	int64_t (*place)(void *arg, int64_t wall_ns);
	void *arg;
	struct stream *to;
	int64_t last_wall_ns; /* lines up to this time are written already, or not needed */
	int stream;           /* 0: not followed now */
	bool was_asked;
	int64_t retry_ns;
	struct log_style style;
	/* Of a service that is no node; NULL: all lines are written. Owned by the host_nodes. */
	struct service_log *service;
};

/* Receives the events of a node: `word` ("die") and `detail` ("": none) are borrowed for the call. */
typedef void host_nodes_fn(void *arg, const struct node *n, const char *word,
			   int64_t wall_ns, int exit_code, const char *detail);

struct watched_node;

struct host_nodes {
	host_nodes_fn *publish;
	void *arg;
	struct watched_node *at;
	size_t len;
};

void host_nodes_release(struct host_nodes *h);

/* `log` (copied): where its log is written and how it is read. NULL: not read. */
void host_nodes_add(struct host_nodes *h, const struct node *node,
		    const struct node_log *log /* or NULL */);
bool host_nodes_has(const struct host_nodes *h, int32_t node);

/* Handles an event of the daemon: passes it on if it is about one of the nodes. */
void host_nodes_event(struct host_nodes *h, const struct engine_event *ev);

/* True if the containers of all nodes were removed; stopped ones still exist. False if there are no nodes. */
bool host_nodes_are_removed(const struct host_nodes *h);

/* Reads the ids of the containers, because network events have nothing else. To be called before the event
 * stream is opened. */
int host_nodes_learn(struct host_nodes *h, struct engine *en, struct err *e);

/* Inspects every container, and reports changes without an event. `now_wall_ns`: time for changes without a
 * timestamp. */
int host_nodes_inspect(struct host_nodes *h, struct engine *en, int64_t now_wall_ns,
		       struct err *e);

/* The nodes' logs: sets their start (in the daemon's time); regular work; gives up the open streams. */
void host_nodes_logs_since(struct host_nodes *h, int64_t wall_ns);
void host_nodes_logs_turn(struct host_nodes *h, struct streams *s);
void host_nodes_logs_break(struct host_nodes *h, struct streams *s);

/* Writes logs/NODE.controller.log for controllers that keep these lines in a file. The span is in the daemon's
 * time. `*out_missing`: controllers have written Kafka's log, but none has such lines anywhere. */
int host_nodes_copy_controller_logs(struct host_nodes *h, struct engine *en,
				    struct record *r, int64_t from_wall_ns,
				    int64_t to_wall_ns, bool *out_missing, struct err *e);

#endif
