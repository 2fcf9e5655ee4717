/*
 * slots.h - reusable buffers with the values of records, for workloads without a schedule.
 *
 * Each slot holds a value made by value.h. A record takes a slot, its stamp is written over the start of the
 * value, and the slot is returned when the response arrives. The client sends from the slot without copying.
 * The number of slots limits the outstanding records, as buffer.memory does in Kafka's own client.
 *
 * Owner: the producer; must outlive its client. Thread: the producer's. Fails: never.
 */
#ifndef LOAD_DRIVERS_SLOTS_H
#define LOAD_DRIVERS_SLOTS_H

#include "runner/load/drivers/value.h"

struct slots {
	char *bytes;
	size_t size;  /* of each */
	char **spare; /* last in, first out, because these are still in the CPU cache */
	size_t n_spare, n;
};

/* `maker`: of a workload whose values have a size. */
void slots_init(struct slots *s, struct value_maker *maker, const struct stamp *like);
void slots_release(struct slots *s);

/* Takes a value and sets its stamp. NULL: all slots are in use. */
char *slots_take(struct slots *s, const struct stamp *stamp);

static inline void slots_give(struct slots *s, char *value)
{
	s->spare[s->n_spare++] = value;
}

#endif
