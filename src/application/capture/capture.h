/*
 * capture.h - captures the traffic between the brokers and their clients, and feeds it to a sink.
 *
 * Each broker has a thread that starts tcpdump beside it (tap.h) whenever it runs: a container that
 * starts again has a new network. Whatever goes wrong, the run goes on: the sink learns of the
 * periods in which a broker ran without capture, and a warning says why.
 * Owner and threads: the main thread of the run.
 */
#ifndef CAPTURE_CAPTURE_H
#define CAPTURE_CAPTURE_H

#include "application/capture/traffic.h"
#include "base/clock.h"

struct cluster;

/* What it points to is borrowed until capture_stop(). */
struct capture_job {
	struct cluster *cluster;
	const struct clock *clock;
	struct traffic_sink sink;
	/* Converts a time of a node's host to run time. Called by any thread. */
	int64_t (*time_from_wall)(void *arg, int32_t node, int64_t wall_ns);
	void *arg;
};

struct capture;

/* Provides the helper image, which may take long; so it is best called before the brokers start. */
struct capture *capture_new(const struct capture_job *job);

/* From now on follows the brokers that run (`all`: the others, too). Returns when each of those
 * that run is captured, or cannot be. */
void capture_attach(struct capture *c, bool all);

/* Returns when the sink has got all packets until now, and frees `c`. Takes NULL. */
void capture_stop(struct capture *c);

#endif
