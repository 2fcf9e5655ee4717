/*
 * delivery_outcomes.h - the outcomes of the records of a workload without a schedule.
 *
 * Each record between the oldest one without a response and the newest one takes two bytes. The outcomes of
 * older records are in the file, as ranges of equal outcomes. So memory depends on the number of outstanding
 * records, not on the total number. A record has exactly one outcome: the first one reported.
 *
 * Owner and thread: one producer thread. Fails: never. If delivery_outcomes_has_room() is false, the oldest
 * record is so far behind that the newest one must wait.
 */
#ifndef LOAD_DRIVERS_DELIVERY_OUTCOMES_H
#define LOAD_DRIVERS_DELIVERY_OUTCOMES_H

#include "model/run/ledger.h"
#include "runner/record/writer.h"

enum {
	/* records between the oldest without a response and the newest */
	DELIVERY_OUTCOMES_MAX = 1 << 20,
	DELIVERY_OUTCOME_KINDS = 1 << 12, /* pairs of outcome and error */
};

struct delivery_outcome {
	int16_t error;
	uint8_t outcome;
};

struct delivery_outcomes {
	struct stream *rows;
	/* by seq % DELIVERY_OUTCOMES_MAX: 0 no outcome yet, else the number of its kind + 1 */
	uint16_t *at;
	struct delivery_outcome *kinds; /* in the order of their first occurrence */
	size_t n_kinds;
	uint32_t low, next;      /* oldest without an outcome; the next to be sent */
	struct perf_outcome run; /* the current range; count 0: none */
};

void delivery_outcomes_init(struct delivery_outcomes *f, struct stream *rows,
			    uint32_t first);
void delivery_outcomes_release(struct delivery_outcomes *f);

static inline bool delivery_outcomes_has_room(const struct delivery_outcomes *f)
{
	return f->next - f->low < DELIVERY_OUTCOMES_MAX;
}

static inline uint32_t delivery_outcomes_add(struct delivery_outcomes *f)
{
	f->at[f->next % DELIVERY_OUTCOMES_MAX] = 0;
	return f->next++;
}

/* False: this record has its outcome already, or was not sent. */
bool delivery_outcomes_set(struct delivery_outcomes *f, uint32_t seq,
			   enum outcome outcome, int error);

/* Gives all records without an outcome this one. Returns their number. */
uint32_t delivery_outcomes_abandon(struct delivery_outcomes *f, int error);

/* Writes the outcomes of all records before the oldest one without a response. */
void delivery_outcomes_write(struct delivery_outcomes *f);

#endif
