/*
 * build.h - the key `build` of a service, and the variables that its Dockerfile sets.
 *
 * Owner: the service; service_build_free(). Threads: one, then const.
 */
#ifndef COMPOSE_BUILD_H
#define COMPOSE_BUILD_H

#include "compose/service.h"

enum { DOCKERFILE_MAX = 1024 * 1024 };

struct service_build {
	char *context; /* an absolute folder, unless `is_remote` */
	bool is_remote;
	char *dockerfile; /* its path; NULL: the Compose file has its text */
	char *text;
	char *target;  /* NULL: the last stage */
	char *network; /* or NULL */
	struct pair_list args;
	char *plugin_key; /* a key that only `docker compose build` obeys; or NULL */
};

void service_build_free(struct service_build *b); /* NULL is fine */

/* Is it to be built from a Dockerfile that is not there, without an `image` to pull instead? */
bool service_lacks_dockerfile(const struct service *s);

/* Appends the text of the Dockerfile. */
int service_build_dockerfile(const struct service_build *b, struct strbuf *out,
			     struct err *e);

/*
 * dockerfile.c: what `ENV` sets in the stage `target` (NULL: the last one) and in those that it is built on. A variable
 * whose value depends on the base image is left out. Returns the base image, or NULL; the caller frees it.
 */
char *dockerfile_env(const char *text, const char *target, const struct pair_list *args,
		     struct pair_list *out);

/* The first thing in it that the classic builder refuses or silently drops, such as "RUN --mount"; or NULL. Caller frees. */
char *dockerfile_buildkit_feature(const char *text, const struct pair_list *args);

#endif
