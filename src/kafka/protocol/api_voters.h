/*
 * api_voters.h - changes of a dynamic quorum (KIP-853): AddRaftVoter v0, RemoveRaftVoter v0.
 *
 * The leader responds when the change is committed, and with REQUEST_TIMED_OUT while it cannot make it.
 * Owner, threads, failures: response.h.
 */
#ifndef KAFKA_PROTOCOL_API_VOTERS_H
#define KAFKA_PROTOCOL_API_VOTERS_H

#include "kafka/protocol/api_cluster.h"
#include "kafka/protocol/api_topics.h"

/* Where the other controllers reach a voter. */
struct voter_listener {
	char *name, *host;
	uint16_t port;
};

void add_voter_request(struct strbuf *body, const struct quorum_replica *observer,
		       const struct voter_listener *at, int32_t timeout_ms);
extern const struct response add_voter_response; /* struct change_result */

void remove_voter_request(struct strbuf *body, const struct quorum_replica *voter);
extern const struct response remove_voter_response; /* struct change_result */

#endif
