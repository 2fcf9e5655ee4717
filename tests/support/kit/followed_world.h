/*
 * followed_world.h - a cluster in a few variables, whose answers go to health/followed.h once a second.
 *
 * Topic orders has two partitions on brokers 1 and 2. Its writer and group billing run at the rates that a test sets.
 */
#ifndef FOLLOWED_WORLD_H
#define FOLLOWED_WORLD_H

#include "external/health/followed.h"

#include "base/mem.h"

enum { WORLD_PARTITIONS = 2 };

struct world_log {
	int64_t start, end, committed;
	/* what the leader reports below the end; where the epoch before ends; the first record that is not old */
	int64_t stale, epoch_end, horizon;
	int32_t leader, epoch, isr[2];
	size_t n_isr;
	/* records a second; seconds by which its commits are out of phase */
	int rate, delay;
	bool is_stuck;
};

struct world {
	struct followed f;
	struct plan plan;
	struct world_log logs[WORLD_PARTITIONS];
	/* those that exist */
	size_t n_logs;
	struct pair_list settings;
	struct user_data entries;
	int64_t now_ns;
	/* The group commits every so many seconds; 0: never. */
	int commit_every;
	int16_t group_error;
	uint8_t id;
	bool has_members, lacks_epochs, is_hidden;
};

/* Two logs with 1000 records, which the group has read. Nothing runs. */
void world_begin(struct world *w);
void world_end(struct world *w);
void world_run(struct world *w, int seconds);
/* 20 s before the first phase. */
void world_learn(struct world *w);
/* The new leader has the log up to `end`. */
void world_elect(struct world *w, size_t partition, int32_t leader, int64_t end);
/* Looks until all is settled, and makes the entries. Returns their kinds up to the totals: "truncated rare-topic". */
const char *world_close(struct world *w);

#endif
