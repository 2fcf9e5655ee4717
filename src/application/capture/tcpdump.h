/*
 * tcpdump.h - the script of a capture's sidecar, and what it says on its standard error.
 *
 * Pure. Owner: the caller.
 */
#ifndef CAPTURE_TCPDUMP_H
#define CAPTURE_TCPDUMP_H

#include "base/lists.h"
#include "model/cluster/topology.h"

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

/* The kernel hands packets to tcpdump once a second, and those that it has not handed over when
 * tcpdump ends are lost uncounted. */
enum tcpdump_reading {
	TCPDUMP_READING,
	TCPDUMP_READ_ALL,
	/* Too long after the end, packets from before it still come. */
	TCPDUMP_BEHIND,
};
/* For a capture that has ended at `end_ns`, by the time of the newest packet and of the last output. */
enum tcpdump_reading tcpdump_reading_at(int64_t now_ns, int64_t end_ns, int64_t packet_ns,
					int64_t output_ns);

/* Why the client ports of a broker cannot all be captured. NULL: they can. */
const char *tcpdump_why_not(const struct listens *ports);

#endif
