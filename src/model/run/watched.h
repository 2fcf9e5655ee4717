/*
 * watched.h - the user's groups and topics as the brokers have reported them so far.
 *
 * Computed from the events OFFSETS, GROUP and WATCHED, so selectors, conditions and the analysis
 * agree. A view has one (view.h). Functions that only read take NULL, which is "nothing seen yet".
 *
 * Owner: the caller; watched_free(). Threads: one at a time. Fails: never.
 */
#ifndef MODEL_RUN_WATCHED_H
#define MODEL_RUN_WATCHED_H

#include "base/strbuf.h"
#include "model/plan/plan.h"
#include "model/run/event.h"

/* Beyond these numbers, nothing is watched. */
enum { WATCHED_GROUPS_MAX = 100, WATCHED_PARTITIONS_MAX = 2000 };

/* In an OFFSETS event of a group: a member was given the partition. */
enum { OFFSET_ASSIGNED = -1 };

/* In a GROUP event, the state of a share group begins with this. Its offsets are the end minus its lag, or a little
 * less, so an OFFSETS event may tell of progress with the same offset. */
#define SHARE_STATE_PREFIX "share: "

/* As a name in conditions and expectations: each group or topic. */
#define WATCHED_ALL "all"
#define WATCHED_ANY "any"

/* Records in the current and in the previous period of some seconds, and in the whole run. */
struct recent_count {
	int64_t period, current, previous, total;
	/* when `total` last grew */
	int64_t last_ns;
};

struct watched_partition {
	/* the high watermark; -1: not reported yet */
	int64_t end;
	struct recent_count written;
};

struct watched_topic {
	char *name;
	struct watched_partition *partitions;
	size_t n_partitions;
	/* the number of records since it was first seen */
	int64_t written;
	/* the groups with a position in it: indices in watched.groups */
	size_t *readers;
	size_t n_readers;
};

/* A group in one partition. */
struct group_position {
	/* index in watched.topics */
	size_t topic;
	int32_t partition;
	/* Its committed offset. Without one: the end when the partition was assigned. -1: unknown. */
	int64_t offset;
	/* It was assigned, or its commit has moved. Other offsets are left from earlier times. */
	bool is_read;
	bool is_committed;
	/* since when its commit is at the end of the partition; NEVER: it is not */
	int64_t level_ns;
	/* It has stayed there for a while, so no end of a transaction keeps it one offset behind. */
	bool reaches_end;
};

struct watched_group {
	char *name;
	int members;
	bool is_rebalancing;
	struct group_position *positions;
	size_t n_positions;
	struct recent_count committed;
	/* How many of its commits were seen at the end of their partition, and one offset before it. */
	int64_t level_commits, short_commits;
	/* It commits the offset of its last record instead of the next one, so that record is no lag. No event sets it. */
	bool commits_too_low;
};

struct watched {
	struct watched_topic *topics;
	size_t n_topics;
	struct watched_group *groups;
	size_t n_groups;
	/* Then the last offset of a partition may be the end of a transaction, which nobody commits. */
	bool has_transactions;
};

/* Creates *w with the first event that is about it. Topics, groups and positions keep their index. */
void watched_apply(struct watched **w, const struct event *ev);
struct watched *watched_copy(const struct watched *w);
void watched_free(struct watched *w);

/* NULL: not seen. */
const struct watched_topic *watched_topic(const struct watched *w, const char *name);
const struct watched_group *watched_group(const struct watched *w, const char *name);

/* Others in an event are ignored. */
bool watched_offset_is_valid(const struct partition_offset *o);
/* n_positions: it has none there. */
size_t watched_position_index(const struct watched_group *g, size_t topic,
			      int32_t partition);
/* Has it a committed offset in a partition that it reads? */
bool watched_group_commits(const struct watched_group *g);

/* -1: unknown */
int64_t watched_end(const struct watched *w, size_t topic, int32_t partition);

/* The records that `g` has not committed of those that its partitions had in `then`, which is `w`
 * or an earlier copy of it. */
int64_t watched_lag(const struct watched_group *g, const struct watched *then);
int64_t watched_position_lag(const struct watched_group *g,
			     const struct group_position *p, const struct watched *then);
/* Sets `commits_too_low` of the groups that show it now: they rest one offset before each end, and never got further. */
void watched_find_low_commits(struct watched *w, int64_t now_ns);

/* With the most records in the last seconds, else in the run. NULL: no record was written, or no
 * group has a member or has committed. */
const struct watched_topic *watched_busiest_topic(const struct watched *w, int64_t now_ns,
						  int32_t *out_partition);
const struct watched_group *watched_busiest_group(const struct watched *w,
						  int64_t now_ns);

/* Any client can choose the name of a group: without characters that act on a terminal. Caller frees. */
char *watched_shown_name(const char *name);

/* The conditions `traffic` and `caught_up`, for a wait that began with the state `then`. Appends
 * what is missing to `seen` (or NULL). */
bool watched_holds(const char *kind, const char *want, const struct watched *then,
		   const struct watched *now, struct strbuf *seen);

/* Copies from before the first phase, before the first fault, the start of a wait, and now. */
struct watched_course {
	const struct watched *start, *fault, *then, *now;
};
/* One that worked before the first fault and has not gone on during the wait, as watched_shown_name(); NULL: none. */
char *watched_idle_topic(const struct watched_course *c);
char *watched_idle_group(const struct watched_course *c);

/* ---- what a plan watches ---- */

bool plan_watches(const struct plan *p);
/* Does the phase wait for traffic before the first fault? If none comes, the run ends there. */
bool plan_needs_traffic(const struct plan *p, int phase);
/* Is it the group of a workload of kchaos? */
bool plan_owns_group(const struct plan *p, const char *name);
/* A topic that the run creates is the user's if no workload of kchaos writes to it. */
bool plan_produces_to(const struct plan *p, const char *name);
/* Is it under `watch`, or does the scenario name it elsewhere? */
bool plan_names_watched(const struct plan *p, const char *name, bool is_group);
bool plan_watches_topic(const struct plan *p, const char *name);
bool plan_watches_group(const struct plan *p, const char *name);
void plan_add_watched(struct plan *p, const char *name, bool is_group);

/* The records of a topic; 0 if it is not known. */
int64_t watched_written(const struct watched *w, const char *topic);

#endif
