/*
 * poisoned.h - what a poison record did to the readers. If it is the last fault of a run, that is a warning, and the
 * ids behind it are not judged. Rules: docs/reference/fault-rules.md.
 *
 * Pure; after find_watches(). Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_POISONED_H
#define APPLICATION_ANALYSE_CLIENTS_POISONED_H

#include "runner/analyse/programs/stalls.h"

/* Did the group work until the poison record, and leave records uncommitted after it? */
bool group_stops_at_poison(const struct findings *f, const struct watch_finding *g);

/* Requests from this instant on may wait behind the poison record; INT64_MAX: none does. `saved_ns`: when a
 * stage that is gone was last read; INT64_MAX: none is gone. */
int64_t poison_horizon_ns(const struct findings *f, int64_t request_every_ns,
			  int64_t saved_ns);

#endif
