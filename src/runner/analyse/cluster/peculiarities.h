/*
 * peculiarities.h - what is peculiar about the way in which the cluster was built, with the fix. No verdict depends on it.
 *
 * A pure function of the findings; logs are read again only where these give a reason.
 * Owner: the caller; peculiarities_release(). Threads: any. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_PECULIARITIES_H
#define ANALYSE_CLUSTER_PECULIARITIES_H

#include "runner/analyse/findings/findings.h"

enum peculiarity_kind {
	PECULIAR_SIGTERM,
	PECULIAR_ROLE,
	PECULIAR_VOLUME,
	PECULIAR_LOOKUP
};
const char *peculiarity_name(enum peculiarity_kind kind);

struct peculiarity {
	enum peculiarity_kind kind;
	struct ids nodes;
	/* When it first affected the run; NEVER: it was not seen to. */
	int64_t at_ns;
	/* Sentences without a full stop. The fix begins with a verb in lower case. */
	struct message text, evidence, fix;
	/* The value of `--set` that makes the fix; or NULL. */
	char *set;
};
void peculiarity_release(struct peculiarity *p);

/* Its text, then its evidence. */
struct message peculiarity_told(const struct peculiarity *p);

/* By setting_on_wrong_role(). Without nodes and messages: the setting is in its place. */
struct peculiarity peculiarity_of_setting(const struct run *run, enum setting_id id);

struct peculiarities {
	struct peculiarity *at;
	size_t len;
};
struct peculiarities peculiarities_find(const struct findings *f);
void peculiarities_release(struct peculiarities *all);

#endif
