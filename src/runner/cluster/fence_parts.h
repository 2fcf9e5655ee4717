/* fence_parts.h - the state of a fence; private to fence.c and fence_judge.c. */
#ifndef CLUSTER_FENCE_PARTS_H
#define CLUSTER_FENCE_PARTS_H

#include "base/clock.h"
#include "base/strbuf.h"
#include "compose/nodes/outside.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/fence.h"
#include "runner/cluster/fence_case.h"
#include "runner/cluster/sidecar.h"

struct fence_held {
	struct fence_connection connection;
	int64_t decided_ns; /* NEVER: not yet */
};

struct fence {
	struct docker_cluster *cluster;
	const struct plan *plan;
	struct clock clock;
	char table[32];
	bool has_tried;
	struct sidecar *sidecar; /* NULL: it does not stand */
	pthread_t thread;
	atomic_bool must_end, is_closed, is_judging, has_seen_outside;
	_Atomic int64_t downloaded_ns; /* when much was last received */

	/* Set before it closes. */
	struct outside_list named;
	_Atomic int64_t closed_wall_ns;

	/* Of the thread, and before it runs. */
	struct strbuf line, errors;
	bool is_listed;
	int64_t received_bytes;
	struct fence_held *held;
	size_t n_held;
	/* as ADDRESS:PORT */
	struct text_list used_at_start, refused;
	/* The names of all looks, because a server may have other addresses at each. Also of fence_allow_named(). */
	struct fence_look resolved;

	pthread_mutex_t lock; /* of the rest */
	struct ids programs;
	struct err failure;
};

/* fence_judge.c; each takes some tenths of a second. */

/* Decides about the connection. Fails if the run must end. */
int fence_judge(struct fence *f, const struct fence_connection *c, struct err *e);
/* Lets pass the servers that the user allows, so that their first connection does not wait. */
int fence_allow_named(struct fence *f, struct err *e);
/* Takes the command. */
int fence_send(struct fence *f, char *command, struct err *e);

#endif
