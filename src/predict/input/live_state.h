/*
 * live_state.h - reads the state of a running cluster from its brokers, with requests that change
 * nothing.
 *
 * One server is asked for the quorum, the nodes and the topics. Then each broker is asked at its
 * advertised address: whether it responds, and for what only a broker itself reports.
 *
 * Owner: the caller; cluster_state_release(). Threads: any; each call has its own connections.
 * Fails: -1 if no server responds, or does not report the topics. What else is missing is in the
 * evidence.
 */
#ifndef PREDICT_INPUT_LIVE_STATE_H
#define PREDICT_INPUT_LIVE_STATE_H

#include "base/err.h"
#include "model/failures/cluster_state.h"
#include "model/kafka/client_config.h"

/* "kafka1:9092,kafka2:9092"; `client` may be empty. Takes a few times `timeout_ms` at most. */
int live_state_read(struct cluster_state *out, const char *servers,
		    const struct client_config *client, int64_t timeout_ms,
		    struct err *e);

/* Sets the evidence and the settings for `s->now` of a Compose project, which all nodes were asked
 * for. */
void live_state_of_project(struct cluster_state *s, const struct topology *t);

#endif
