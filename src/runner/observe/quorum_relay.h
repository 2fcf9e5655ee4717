/*
 * quorum_relay.h - what the answers of a broker say about controllers that cannot be asked themselves.
 *
 * A broker forwards DescribeQuorum to the active controller. The relay turns these answers into the events that the
 * controllers' own listeners would give. A missing answer proves nothing about them: they become silent, never refused.
 * Owner: the observer; quorum_relay_release(). Threads: one. Fails: never.
 */
#ifndef OBSERVE_QUORUM_RELAY_H
#define OBSERVE_QUORUM_RELAY_H

#include "runner/observe/probe.h"

struct quorum_relay {
	const struct topology *topology;
	probe_fn *publish;
	void *arg;

	/* As last published. */
	struct ids responding;
	int32_t leader, epoch;
	/* of the last answer; 0: there was none */
	int64_t answered_ns;
};

/* For the probe: takes its events. `relay` is a struct quorum_relay. */
probe_fn quorum_relay_take;
/* After a time without answers, only those voters still count as responding that do so as `brokers`, and did not lead. */
void quorum_relay_expire(struct quorum_relay *r, const struct ids *brokers,
			 int64_t now_ns);
void quorum_relay_release(struct quorum_relay *r);

#endif
