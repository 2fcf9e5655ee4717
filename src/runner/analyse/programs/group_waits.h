/*
 * group_waits.h - the waits of a group, partition by partition. Private to analyse/.
 *
 * Owner: find_waits(). Threads: one. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_GROUP_WAITS_H
#define ANALYSE_PROGRAMS_GROUP_WAITS_H

#include "runner/analyse/programs/wait_replay.h"

/* The groups whose lag the event can change. */
void replay_review_groups(struct wait_replay *r, const struct event *ev,
			  struct span when);
void replay_commits(struct wait_replay *r, const struct event *ev, struct span when);
void replay_log_start(const struct wait_replay *r, const struct event *ev);
void group_add_members(const struct wait_replay *r, struct subject_replay *s,
		       const struct event *ev);
void group_finish(struct wait_replay *r, struct subject_replay *s,
		  const struct watched_group *g);
/* Without the ends of its partitions, its lag is not known. */
void group_add_unseen_topics(const struct wait_replay *r, struct watch_finding *w);

#endif
