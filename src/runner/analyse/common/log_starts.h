/*
 * log_starts.h - where the log of a partition began over time. Retention and requests to delete records move it.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_LOG_STARTS_H
#define ANALYSE_COMMON_LOG_STARTS_H

#include "runner/record/reader.h"

/* The first offset that the log had, as last seen until `at_ns`. 0: it was not seen to move. */
int64_t log_start_at(const struct run *run, const char *topic, int32_t partition,
		     int64_t at_ns);

/* When a broker first reported the topic with its last id, if it had another one before; else NEVER. */
int64_t topic_recreated_ns(const struct run *run, const char *topic);

#endif
