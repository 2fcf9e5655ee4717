/*
 * own_data_copy.h - a container that has a place of the user at /from, read-only, and the run's volume at /to. Private
 * to the files of own_data.h.
 *
 * Owner: the caller, who frees `lower`. Threads: that of the start. Fails: with the cause, and without advice.
 */
#ifndef CLUSTER_OWN_DATA_COPY_H
#define CLUSTER_OWN_DATA_COPY_H

#include "runner/cluster/own_data.h"

/* Exit codes of the copy. */
enum {
	COPY_TOO_LARGE = 70,
	COPY_NEEDS_ITS_DISK = 71,
	COPY_WAS_FILE = 72,
	COPY_WANTS_LAYER = 73,
	COPY_LACKS_TOOLS = 127,
};

#define NEEDS_ITS_DISK "MySQL can open it only on a disk that ignores letter case"

/* What a volume calls the copy of a single file. */
#define COPIED_FILE "file"

struct data_copy {
	struct startup *startup;
	struct engine *engine;
	struct data_place *place;
	const char *owner;
	/* instead of the copy, or NULL */
	const char *script;
	/* the volume at /to instead, or NULL */
	const char *layered;
	/* A large folder is not copied then, and `lower` gets its path on the Docker daemon's machine. */
	bool may_layer;
	char *lower;
};

int data_copy_run(struct data_copy *c, int *out_code, struct err *e);

/* own_data_layer.c: gives the place an overlay of the original instead of a copy. False: it has to be copied. */
bool data_copy_layer(struct data_copy *c);

#endif
