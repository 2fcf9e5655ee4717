/*
 * lengths.h - the lengths and checksums of a complete run's files, as its last event lists them.
 *
 * A power failure or an interrupted copy can cut a file off, or leave zeros in it. It would then look like a run
 * with fewer outages, or with lost records.
 * Threads: no shared state. Fails: lengths_check(), with kind ERR_USAGE.
 */
#ifndef RECORD_LENGTHS_H
#define RECORD_LENGTHS_H

#include "base/err.h"
#include "model/run/event.h"

/* It has the list. Its own entry is about the lines before the list. */
#define EVENTS_FILE "events.jsonl"

struct file_sum {
	size_t bytes, lines;
	uint32_t crc;
};

/* Logs are not: users may remove them. */
bool lengths_lists(const char *file);
void lengths_add(struct event *end, const char *file, struct file_sum sum);

/* Fails if a file in `dir` is not as the event says. Runs of earlier versions have no checksums, or no list. */
int lengths_check(const struct event *end, const char *dir, struct err *e);

#endif
