/*
 * socket_owners.h - which program on this machine has made a captured connection.
 *
 * Docker's proxy changes the ports, but not the bytes. So the sockets of this machine are sampled, and a
 * connection belongs to the one that had sent and received exactly as many bytes at that instant. Bytes
 * that are on their way can make another socket look equal, so two samples must agree.
 *
 * Owner: the decoder. Threads: any. Fails: never.
 */
#ifndef CAPTURE_SOCKET_OWNERS_H
#define CAPTURE_SOCKET_OWNERS_H

#include "base/base.h"

#include <pthread.h>

#define SOCKET_SAMPLE_EVERY_NS (200 * NS_PER_MS)
/* Packets are decoded some seconds after their time. */
enum { SOCKET_SAMPLES_KEPT = 64, SOCKET_SAMPLE_MAX = 4096 };

struct owned_socket {
	uint64_t sent, received;
	/* borrowed from the plan; "": another process */
	const char *program;
};

struct socket_sample {
	int64_t at_ns;
	struct owned_socket *sockets;
	size_t len;
};

struct socket_owners {
	pthread_mutex_t lock;
	struct socket_sample ring[SOCKET_SAMPLES_KEPT];
	size_t n_added;
};

/* Of one connection. */
struct owner_search {
	/* by the client, which has had these totals since `since_ns` */
	uint64_t sent, received;
	int64_t since_ns;
	/* by the last sample that matched; NULL: none did */
	const char *candidate;
};

void socket_owners_init(struct socket_owners *o);
void socket_owners_release(struct socket_owners *o);
/* In the order of time. Takes the sockets. */
void socket_owners_add(struct socket_owners *o, struct socket_sample sample);
/* Before the totals change at `at_ns`. Returns the program as in struct owned_socket; NULL: not known yet. */
const char *socket_owners_find(struct socket_owners *o, struct owner_search *s,
			       int64_t at_ns);

#endif
