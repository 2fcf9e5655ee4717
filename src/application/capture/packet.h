/*
 * packet.h - reads tcpdump's output with libpcap, and the TCP segment in each of its packets.
 *
 * Only the link layers of the device "any" are known: they say in which direction a packet went.
 * Threads: any. Owner: a segment borrows the bytes of its packet.
 */
#ifndef CAPTURE_PACKET_H
#define CAPTURE_PACKET_H

#include "base/err.h"

enum packet_link { PACKET_LINK_SLL, PACKET_LINK_SLL2 };

enum { SEGMENT_FIN = 0x01, SEGMENT_SYN = 0x02, SEGMENT_RST = 0x04, SEGMENT_ACK = 0x10 };

/* A connection, the same in both directions. IPv4 addresses are mapped: ::ffff:10.0.0.1. */
struct segment_ends {
	uint8_t peer[16], own[16];
	uint16_t peer_port, own_port;
};

struct segment {
	struct segment_ends ends;
	bool is_outgoing;
	uint8_t flags;
	uint32_t seq, ack;
	const uint8_t *bytes;
	size_t len;
};

enum packet_kind {
	PACKET_SEGMENT,
	PACKET_UNRELATED, /* not TCP, or for another machine: a bridge floods such packets */
	PACKET_UNREADABLE, /* cut, or a fragment */
};

enum packet_kind packet_parse(enum packet_link link, const uint8_t *bytes, size_t n,
			      struct segment *out);

/* "10.0.0.1" or "fd00::1", as Docker writes them. */
void segment_peer_text(const struct segment_ends *ends, char *out, size_t cap);

/* `s` NULL: the packet is unreadable. */
typedef void segment_fn(void *arg, const struct segment *s, int64_t wall_ns);

/* Reads to the end of `file`, and closes it. -1: it is no such output, or ends within a packet. */
int packets_read(FILE *file, segment_fn *fn, void *arg, struct err *e);

#endif
