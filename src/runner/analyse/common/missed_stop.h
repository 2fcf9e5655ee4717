/*
 * missed_stop.h - a stop whose SIGTERM did not reach Kafka.
 *
 * Reads the log of a node, but only of one that the action had to kill. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_MISSED_STOP_H
#define ANALYSE_COMMON_MISSED_STOP_H

#include "runner/analyse/findings/findings.h"

/* When the node was killed instead. NEVER: it was not, Kafka got the signal, or the log cannot tell. */
int64_t stop_missed_kafka_ns(const struct findings *f, const struct action_finding *a,
			     int32_t node);

/* On any of its nodes. */
bool stop_missed_kafka(const struct findings *f, const struct action_finding *a);

#endif
