/*
 * engines.h - the Docker daemons of a cluster: one, or one for each of its hosts; and their connections. Private to
 * cluster/.
 *
 * A struct engine belongs to one thread at a time: each call takes one from the pool and puts it back. An engine that was
 * given up (pool_give_up()) is not waited for: calls in progress end, and each new one begins with a request that has 2 s
 * for its response.
 * Owner: the caller; engines_release(). Threads: any, once it is set up; pool_give_up() one. Fails: as engine_open(), with
 * the host's name in front if there are hosts.
 */
#ifndef CLUSTER_ENGINES_H
#define CLUSTER_ENGINES_H

#include <pthread.h>

#include "docker/docker.h"
#include "model/cluster/hosts.h"

struct engine_pool {
	pthread_mutex_t lock;
	struct engine_where where;
	struct engine **idle;
	size_t len;
	atomic_bool given_up; /* until a request has a response */
	bool was_given_up;    /* as reported last */
};

/* `host` as in DOCKER_HOST; NULL: from the environment. Opens nothing yet. */
int pool_init(struct engine_pool *p, const char *host /* or NULL */, struct err *e);
void pool_release(struct engine_pool *p);

/* `cancel` may be NULL. NULL: no connection. */
struct engine *pool_take(struct engine_pool *p, const atomic_bool *cancel, struct err *e);
/* Opens a new connection, within a few seconds: for callers that can do without it. */
void pool_put(struct engine_pool *p, struct engine *en); /* NULL is fine */

/* For the thread that watches it: it has not responded for long; or, false, it responds again. A repeated report changes
 * nothing. */
void pool_give_up(struct engine_pool *p, bool is);

struct engines {
	struct engine_pool *pools; /* as the hosts; one without hosts */
	size_t len;
	struct hosts hosts; /* a copy; none: there is but one engine */
};

/* `engine` as in DOCKER_HOST (NULL: from the environment) counts only without hosts. Opens nothing. */
int engines_init(struct engines *s, const char *engine, const struct hosts *hosts,
		 struct err *e);
void engines_release(struct engines *s);

/* Of a node's or service's host. */
struct engine_pool *engines_pool(struct engines *s, int32_t host);

/* A connection to one of them, not cancellable. With hosts, it fails after a few seconds. */
struct engine *engines_take(struct engines *s, size_t i, struct err *e);

/* "engine of host 'a': ..." in front of an error; nothing when there are no hosts. Returns -1. */
int engines_wrap_error(const struct engines *s, size_t i, struct err *e);

/* Connects to all of them at the same time. `missing`, an array of as many texts, gets the error of each that does not
 * respond within 5 s, and NULL for the others. Without `missing`, they have 20 s, and the first error is the failure. */
int engines_greet(struct engines *s, char **missing /* or NULL */, struct err *e);

/* Does it respond? Over a new connection: one that was kept may have outlived its engine. */
bool engines_answer(struct engines *s, int32_t host);

#endif
