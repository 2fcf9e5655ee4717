/*
 * tap.h - one tcpdump beside one broker, from its start to its end. Private to capture/.
 *
 * One thread takes the output from Docker and writes it to a pipe; another reads the pipe with
 * libpcap and feeds the sink. Owner: the thread that started it.
 */
#ifndef CAPTURE_TAP_H
#define CAPTURE_TAP_H

#include "application/capture/capture.h"
#include "application/capture/peers.h"

/* What all taps of a run share. */
struct tap_context {
	struct capture_job job;
	pthread_mutex_t sink_lock;
	struct peers peers;
	_Atomic int64_t end_ns; /* of the capture; NEVER: not yet */
};

void tap_context_report(struct tap_context *x, const struct traffic_period *p);

struct tap;

/* Returns when it captures. *out_in_time: the broker did not listen before. `on_failure` is set
 * when the tap ends by itself. */
struct tap *tap_start(struct tap_context *x, const struct node *node, bool *out_in_time,
		      atomic_bool *on_failure, struct err *e);

/* Asks Docker for a service that the filter takes for a node. From then on, the time of this tap is
 * also reported as not captured. */
void tap_look_for_hidden(struct tap *t);
/* Lets it end, when the packets until now are read. Does not wait. */
void tap_end(struct tap *t);
/* If it has ended by itself: up to when its packets were read. Otherwise NEVER. */
int64_t tap_failure_ns(const struct tap *t);
/* Waits for its end, at which it has reported its period. Takes NULL. */
void tap_free(struct tap *t);

#endif
