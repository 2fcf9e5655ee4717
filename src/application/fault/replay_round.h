/*
 * replay_round.h - one round of `replay`: readers are killed, set back, started, and awaited. Private to fault/.
 *
 * Owner: the caller; replay_release(). Threads: the action's. Fails: as chain.h.
 */
#ifndef FAULT_REPLAY_ROUND_H
#define FAULT_REPLAY_ROUND_H

#include "application/fault/reading_parts.h"
#include "application/fault/store_contents.h"

enum replay_outcome {
	/* It takes no part in this round. */
	REPLAY_LEFT_ALONE,
	REPLAY_UNDER_WAY,
	REPLAY_CAUGHT_UP,
	/* Kafka has refused to set its offsets. */
	REPLAY_REFUSED,
	/* It did not commit the records again, as when it keeps its offsets elsewhere. */
	REPLAY_NOT_COMMITTED,
	REPLAY_ENDED,
};

struct replayed_reader {
	enum replay_outcome outcome;
	/* that it got again, and has not committed again yet */
	int64_t records, behind;
	/* when it was started, and when it last showed progress as a member; NEVER: it is none */
	int64_t started_ns, moved_ns;
};

struct replay_state {
	struct chain chain;
	struct reading_parts readers;
	/* as `readers`, in the last round */
	struct replayed_reader *states;
	/* after the last round */
	struct store_contents contents;
	/* A store was read before the first round, and could not be read after one. */
	bool has_lost_store;
};

struct round_result {
	struct content_changes changes;
	int64_t lasted_ns;
	/* the new records in the topics that are read; and in those of them that no reader writes, which a replay cannot have caused */
	int64_t records, foreign_records;
};

/*
 * Of the readers whose outcome the caller has set to REPLAY_UNDER_WAY. Each partition is set back by `records`. The round lasts
 * at least `least_ns`. Afterwards every reader runs, and has the offsets that it had before.
 */
int replay_round(struct replay_state *r, int64_t records, int64_t least_ns,
		 struct round_result *out, struct err *e);

#endif
