/*
 * image_steps.h - the engine's report of a pull, a build or a load. Private to docker/.
 *
 * Owner: the caller; steps_release(). Threads: one. Fails: steps_outcome(), with the error that the report has.
 */
#ifndef DOCKER_IMAGE_STEPS_H
#define DOCKER_IMAGE_STEPS_H

#include "docker/call.h"
#include "docker/images.h"

/* A sequence of objects; one of them may have the error. */
struct steps {
	struct json_split split;
	pull_progress_fn *fn; /* or NULL */
	void *arg;
	char *failure;    /* the error in the report, or NULL */
	char output[160]; /* the last line that a command of a build wrote */
};

void steps_init(struct steps *s, pull_progress_fn *fn, void *arg);
void steps_release(struct steps *s);
bool steps_feed(void *arg, const char *bytes, size_t n);
int steps_outcome(const struct steps *s, const struct call *c, int rc, struct err *e);

/* images.c: runs a call whose response is such a report, and releases it. */
int image_follow_call(struct engine *en, struct call *c, const struct image_pull *of,
		      struct err *e);

#endif
