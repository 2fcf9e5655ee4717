/*
 * probers.h - all probers of one workload: one for each broker, one for the cluster, or as many as
 * an application needs, so that no request waits for another one.
 *
 * Owner: struct load; zeroed is empty; probers_join(). Threads: the main thread. Fails:
 * probers_start().
 */
#ifndef LOAD_DRIVERS_PROBERS_H
#define LOAD_DRIVERS_PROBERS_H

#include "load/drivers/prober.h"

struct probers {
	struct prober **at;
	size_t len;
	atomic_uint_fast32_t next_seq;
};

/* `s` must not move from here on. */
int probers_start(struct probers *s, struct control *control, size_t workload,
		  struct err *e);

/* Number of targets that have not answered a request yet; *out: a prober that waits for one. */
int probers_cold(const struct probers *s, const struct prober **out);
bool probers_are_done(const struct probers *s);
int64_t probers_given_up(const struct probers *s);
size_t probers_counters(const struct probers *s, const struct live_counters **out,
			size_t cap);
void probers_join(struct probers *s);

#endif
