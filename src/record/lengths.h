/*
 * lengths.h - how long the files of a complete run are, as its last event lists them.
 *
 * A power failure or an interrupted copy can cut a file off at any line or row. The rest would look like a run
 * with fewer outages, or with lost records.
 * Threads: no shared state. Fails: lengths_check(), with kind ERR_USAGE.
 */
#ifndef RECORD_LENGTHS_H
#define RECORD_LENGTHS_H

#include "base/err.h"
#include "model/run/event.h"

/* Lists a file unless it is a log: users may remove those. */
void lengths_add(struct event *end, const char *file, size_t bytes, size_t lines);

/* Fails if a file in `dir` is shorter than the event says. Runs of earlier versions have no list. */
int lengths_check(const struct event *end, const char *dir, struct err *e);

#endif
