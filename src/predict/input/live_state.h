/*
 * live_state.h - reads the state of a running cluster from its brokers, with requests that change nothing.
 *
 * One broker is asked for nodes, topics and quorum, another connection goes to a broker by its advertised address,
 * because only the broker itself reports its timeouts.
 *
 * Owner: the caller; live_state_release(). Threads: any; each call has its own connections.
 * Fails: -1 if no server responds, or does not report the topics. Other data that is missing has defaults, and
 * `assumed` says so.
 */
#ifndef PREDICT_INPUT_LIVE_STATE_H
#define PREDICT_INPUT_LIVE_STATE_H

#include "base/err.h"
#include "model/client_config.h"
#include "model/description.h"
#include "predict/failover_settings.h"

struct live_state {
	struct description now;
	struct failover_settings settings;
	struct strbuf assumed; /* what could not be read, for people; "" if nothing */
};

/* "kafka1:9092,kafka2:9092"; `client` may be empty. Takes a few times `timeout_ms` at most. */
int live_state_read(struct live_state *out, const char *servers,
		    const struct client_config *client, int64_t timeout_ms,
		    struct err *e);
void live_state_release(struct live_state *s);

#endif
