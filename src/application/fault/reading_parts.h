/*
 * reading_parts.h - the services and programs that commit offsets, each with its partitions. Private to fault/.
 *
 * Those that share a group are one part. So are all programs, where the system does not tell them apart.
 * Owner: the caller; reading_parts_release(). Threads: the action's. Fails: as application_find_parts().
 */
#ifndef FAULT_READING_PARTS_H
#define FAULT_READING_PARTS_H

#include "application/fault/application_parts.h"
#include "runner/admin/offset_client.h"

struct read_partition {
	struct group_partition of;
	/* by reading_part_note_commits() */
	int64_t committed;
};

struct reading_part {
	struct application_parts parts;
	/* that of its first service or program */
	const char *name;
	struct text_list groups, topics_written;
	struct read_partition *partitions;
	size_t n_partitions;
	/* It commits in Kafka's transactions, or is Kafka Streams. */
	bool is_transactional;
	/* since when hang_kill.c has it paused; NEVER: it has not */
	int64_t paused_ns;
};

struct reading_parts {
	struct action_ctx *ctx;
	struct reading_part *at;
	size_t len;
	/* NULL: no request was needed yet */
	struct offset_client *offsets;
	/* It owns the names of the partitions. */
	struct view view;
};

/* For action_row.fits: can they be found in a run of this plan? */
int reading_parts_fit(const struct plan *plan, const struct action_plan *a,
		      struct err *e);
/* Fails if there is none. */
int reading_parts_find(struct action_ctx *ctx, const struct action_plan *a,
		       struct reading_parts *out, struct err *e);
void reading_parts_release(struct reading_parts *all);

/* The caller releases both. The records of other writers to the topics of `ask: record` have no ids, so the loss of the one that a
 * reader has in hand would not be seen. */
[[nodiscard]] struct application_parts reading_parts_together(
	const struct reading_parts *all);
[[nodiscard]] struct application_parts reading_parts_other_writers(
	const struct reading_parts *all, const struct action_plan *a);

/* Does `to` read a topic that `from` writes? */
bool reading_part_feeds(const struct reading_part *from, const struct reading_part *to);

/* Asks the coordinators. False: one did not answer. */
bool reading_part_note_commits(struct reading_parts *all, struct reading_part *p);
/* The records by which its commits are ahead of the noted ones now, and with `out_behind` (or NULL) those by which they are behind. */
int64_t reading_part_progress(struct reading_parts *all, const struct reading_part *p,
			      int64_t *out_behind);
/* 1: its commits are at least these records ahead of the noted ones; 0: not until then. */
[[nodiscard]] int reading_part_await_commit(struct reading_parts *all,
					    const struct reading_part *p, int64_t records,
					    int64_t until_ns, struct err *e);
/* Sets its commits back to this number of records before the pause of the requests; with 0, to the noted ones. False: Kafka has refused one. */
bool reading_part_set_back(struct reading_parts *all, const struct reading_part *p,
			   int64_t records);

/* By the observer: the records behind its noted commits, and whether each group has members and does not rebalance. */
int64_t reading_part_backlog(const struct reading_parts *all,
			     const struct reading_part *p);
bool reading_part_has_joined(const struct reading_parts *all,
			     const struct reading_part *p);

#endif
