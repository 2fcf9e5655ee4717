/*
 * fence_case.h - what is known of a connection that the fence holds, and what becomes of it. Private to cluster/.
 *
 * Pure. Owner: the caller; fence_look_release().
 */
#ifndef CLUSTER_FENCE_CASE_H
#define CLUSTER_FENCE_CASE_H

#include "runner/cluster/fence_rules.h"

/* The owner of a socket shows only to these. */
#define FENCE_LOOK_CAPS "SYS_PTRACE DAC_READ_SEARCH"

/* What a helper sees in the container that the connection comes from. */
struct fence_look {
	/* address and name, as the container resolves it */
	struct text_pair *names;
	size_t n_names;
	/* the other ends of its connections */
	struct text_list peers;
	bool listens;
	/* A package manager has a socket to the connection's port. */
	bool installs;
};

/* `addresses`: as HOST or HOST:PORT. Caller frees. */
char *fence_look_script(int port, const struct text_list *addresses);
void fence_look_read(const char *output, struct fence_look *out);
/* Adds the names that `to` lacks. */
void fence_look_add_names(struct fence_look *to, const struct fence_look *from);
void fence_look_release(struct fence_look *l);

/* The one of `addresses` that fits best, or NULL. */
const char *fence_look_find(const struct fence_look *l, const struct text_list *addresses,
			    const struct fence_connection *c);

struct fence_case {
	/* The container is a guest in the project's network, such as that of kchaos. */
	bool is_of_guest;
	bool is_blocked_by_user, is_allowed_by_user;
	/* a program of the run, or a port that the project publishes */
	bool is_to_run;
	/* It may become the port of a program that is starting. */
	bool awaits_program;
	/* The container neither listens nor has a connection in the project, so it has no test traffic yet. */
	bool is_starting;
	bool installs;
	/* It was started again, and the project has used this server before the first request. */
	bool repeats_start;
	bool was_refused;
	/* It has ended, and only its last packets were held. */
	bool is_over;
	/* No verdict depends on it, as with a tool or an ignored service. */
	bool is_unjudged;
};

enum fence_decision {
	FENCE_PASS,
	FENCE_PASS_INSTALLER,
	FENCE_PASS_START,
	/* It is decided anew if the client goes on trying. */
	FENCE_FORGET,
	FENCE_REFUSE,
	FENCE_END_RUN,
};
enum fence_decision fence_decide(const struct fence_case *c);

#endif
