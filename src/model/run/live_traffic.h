/*
 * live_traffic.h - what the capture has seen of the user's clients so far, for waits and actions.
 *
 * Owner: the caller; live_traffic_release(). Threads: one at a time. Fails: never.
 */
#ifndef MODEL_RUN_LIVE_TRAFFIC_H
#define MODEL_RUN_LIVE_TRAFFIC_H

#include "base/lists.h"

/* A client during the run: connections with the same origin and client id. */
struct live_client {
	/* NULL: not a service */
	char *service;
	/* the program of the plan that it runs in; NULL: none, or not known yet. When a second program
	 * turns out to have the same client id, the members below start anew. */
	char *program;
	char *client_id;
	/* of the last acknowledgement or write with acks=0, and of the last fetch without an error; NEVER: none */
	int64_t acknowledged_ns, fetched_ns;
	/* when a broker last sent it records; NEVER: none did */
	int64_t received_ns;
	/* with an acknowledged write, or one with acks=0 */
	struct text_list topics_written;
	/* that it has joined, or committed for */
	struct text_list groups;
	bool is_transactional;
	/* It has written with acks=0 or 1. */
	bool has_weak_acks;
	/* of its last transaction; NULL: none has ended */
	char *transactional_id;
};

struct live_broker {
	int32_t node;
	uint64_t acknowledged_records;
	/* of the last heartbeat or commit that it has answered without an error; NEVER: none */
	int64_t coordinated_ns;
};

struct live_traffic {
	/* in the order of their first write, fetch or join, which never changes */
	struct live_client *clients;
	size_t n_clients;
	/* Different client ids so far, also of clients that have only connected. */
	size_t n_client_ids;
	struct live_broker *brokers;
	size_t n_brokers;
};

void live_traffic_release(struct live_traffic *t);

#endif
