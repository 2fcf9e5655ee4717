/*
 * wait_replay.h - what is known of each group and topic while their offsets are replayed. Private to analyse/.
 *
 * Owner: find_waits(). Threads: one. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_WAIT_REPLAY_H
#define ANALYSE_PROGRAMS_WAIT_REPLAY_H

#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/programs/unassigned.h"

struct subject_replay {
	struct watch_finding found;
	/* INT64_MAX: it is observed */
	int64_t unseen_since_ns;
	bool was_observed;
	/* groups: as their positions */
	struct position_wait *positions;
	size_t n_positions;
	/* groups: when it first had a member; NEVER: it had none */
	int64_t joined_ns;
	/* groups: when a commit first moved; only if one has */
	int64_t first_moved_ns;
	/* topics: when records came, by the ends of the spans */
	struct span *writes;
	size_t n_writes;
	struct first_records first_records;
};

struct wait_replay {
	const struct findings *f;
	int64_t end_ns;
	/* of MARK_RESUMED; NEVER: none */
	int64_t resumed_ns;
	struct watched *now;
	/* at the end, which alone tells a commit that is too low from a slow reader */
	struct watched *last;
	/* when the producers had been stopped; NULL: not yet */
	struct watched *written;
	/* just before the poison records; NULL: not yet */
	struct watched *unpoisoned;
	struct subject_replay *subjects;
	size_t len;
};

struct subject_replay *replay_find_subject(const struct wait_replay *r, const char *name,
					   bool is_group);
/* Valid until the next call with a new name. */
struct subject_replay *replay_subject(struct wait_replay *r, const char *name,
				      bool is_group, int64_t at_ns);
void subject_add_wait(const struct wait_replay *r, struct watch_finding *w,
		      struct span begin, struct span end, bool is_open);
void subject_add_usual(const struct wait_replay *r, struct watch_finding *w,
		       struct span wait);
void subject_add_unseen(const struct wait_replay *r, struct watch_finding *w,
			struct span s);

#endif
