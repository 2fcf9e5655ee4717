/*
 * readback_bitmap.h - which records of workloads without a schedule were read back, and whether more than
 * once: two bits for each record.
 *
 * One bit says that the record was found, the other that it was found again. The number of duplicates, and of
 * records out of order, is counted per producer and partition. Memory grows with the highest sequence number
 * found.
 *
 * Owner and thread: the read-back. Fails: never. For a sequence number that the workload cannot have,
 * readback_bitmap_add() returns false, and the record gets a row like those of other workloads.
 */
#ifndef LOAD_READBACK_BITMAP_H
#define LOAD_READBACK_BITMAP_H

#include "model/plan/plan.h"
#include "runner/record/writer.h"

struct readback_bitmap;

struct readback_bitmap *readback_bitmap_new(const struct plan *plan);
void readback_bitmap_free(struct readback_bitmap *c); /* takes NULL */

/* A record of workload `producer` was read from `partition`. False: it does not belong to a workload without
 * a schedule. */
bool readback_bitmap_add(struct readback_bitmap *c, uint16_t producer, int32_t partition,
			 uint32_t seq);

/* Writes the results of all workloads. */
void readback_bitmap_write(const struct readback_bitmap *c, struct stream *runs,
			   struct stream *order);

#endif
