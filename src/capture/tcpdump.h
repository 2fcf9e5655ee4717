/*
 * tcpdump.h - the script of a capture's sidecar, and what it says on its standard error.
 *
 * Pure. Owner: the caller.
 */
#ifndef CAPTURE_TCPDUMP_H
#define CAPTURE_TCPDUMP_H

#include "base/lists.h"
#include "model/topology.h"

/* Debian's tcpdump sets its groups at the start, and ends if it may not. */
#define TCPDUMP_CAPS "NET_RAW SETGID"

/* Captures the client ports of a broker, except their traffic with these addresses. Caller frees. */
char *tcpdump_script(const struct listens *ports, const struct text_list *nodes);

struct tcpdump_news {
	bool is_capturing;
	/* It captured before the broker listened, so it has missed nothing. */
	bool was_in_time;
	int64_t dropped; /* -1: not said yet */
};
struct tcpdump_news tcpdump_news_read(const char *said);

#endif
