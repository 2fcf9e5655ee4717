/*
 * readback_rows.h - checks that settle/ has all records that the verification counted.
 *
 * A power failure or an interrupted copy can cut these files off. The missing rows would look like lost records.
 * Owner: the run. Threads: one. Fails: never.
 */
#ifndef RECORD_READBACK_ROWS_H
#define RECORD_READBACK_ROWS_H

#include "runner/record/reader.h"

/* Marks the SETTLED events of each topic that lacks rows as incomplete. */
void run_check_readback_rows(struct run *run);

#endif
