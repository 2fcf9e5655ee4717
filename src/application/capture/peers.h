/*
 * peers.h - who has an address from which a broker gets a connection.
 *
 * Owner: the capture. Threads: any; Docker is asked without a lock. Fails: never.
 */
#ifndef CAPTURE_PEERS_H
#define CAPTURE_PEERS_H

#include <pthread.h>

#include "application/capture/traffic.h"
#include "runner/cluster/sidecar.h"

struct peers {
	pthread_mutex_t lock;
	/* An address keeps its owner until another one has it: containers end before their last
	 * packets are read. */
	struct pair_list owners;
	/* of services; never removed, because connections borrow them */
	struct text_list names;
	int64_t read_ns;
};

void peers_init(struct peers *p);
void peers_release(struct peers *p);

void peers_update(struct peers *p, const struct project_addresses *a, int64_t now_ns);
/* Should Docker be asked before a connection that this address opened at `at_ns` is identified? */
bool peers_are_outdated(struct peers *p, const char *address, int64_t at_ns);
/* Sets origin and service. false: the peer is a node. */
bool peers_identify(struct peers *p, struct traffic_connection *c);
/* A service that has one of these addresses, valid until peers_release(); or NULL. */
const char *peers_service_among(struct peers *p, const struct text_list *addresses);

#endif
