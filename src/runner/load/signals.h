/*
 * signals.h - records what a client reports about itself (SIGNALS of event.h), without repetitions.
 *
 * Owner: the driver; zeroed is empty. Threads: the client's. Fails: never.
 */
#ifndef LOAD_SIGNALS_H
#define LOAD_SIGNALS_H

#include "runner/load/client.h"

struct recorded_signals {
	struct throttling {
		int32_t node;
		int64_t until_ns;
	} * throttlings;
	size_t n_throttlings;
	/* by partition: the broker that it is read from */
	struct ids sources;
};

void signals_note(const struct client *c, enum client_signal signal);
void signals_note_throttling(struct recorded_signals *s, const struct client *c,
			     int32_t node, int64_t for_ns);
void signals_note_source(struct recorded_signals *s, const struct client *c,
			 int32_t partition, int32_t node);
void signals_note_no_offset(const struct client *c, int32_t partition);
void signals_release(struct recorded_signals *s);

#endif
