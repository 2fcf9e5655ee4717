/*
 * copies.h - which record of a copying workload belongs to which receipt.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_RECORDS_COPIES_H
#define ANALYSE_RECORDS_COPIES_H

#include "runner/analyse/findings/findings.h"

/* The number of the copy of its first receipt; the others follow in turn. */
uint32_t copier_first_copy(const struct run *run, size_t copier);

#endif
