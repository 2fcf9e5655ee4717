/*
 * control.h - data that the main thread and the threads of all workloads share. Private to load/.
 *
 * Owner: struct load. Threads: times and flags are atomics. The main thread sets them, and every
 * thread reads them at least every LOAD_GLANCE_MS. Marks are atomics that only grow, and any thread
 * may raise them. All other members are constant after the first thread was started.
 */
#ifndef LOAD_CONTROL_H
#define LOAD_CONTROL_H

#include "base/clock.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/event.h"
#include "model/run/ledger.h"
#include "model/run/live_counters.h"
#include "runner/record/writer.h"

#include <pthread.h>
#include <stdatomic.h>

/* The longest time that a thread waits for its client before it reads the flags again. */
enum { LOAD_GLANCE_MS = 20 };

/* The time between two attempts to get a first response from a target. */
#define WARM_AGAIN_NS (200 * NS_PER_MS)

/* One number per partition that only grows, e.g. the last acknowledged offset. */
struct marks {
	atomic_int_fast64_t *at;
	int len;
};

void marks_init(struct marks *m, int len);
void marks_release(struct marks *m);
void marks_raise(struct marks *m, int32_t partition, int64_t value);
int64_t marks_get(const struct marks *m, int32_t partition);

/* Live counters on their own cache line, all set to "none yet". Caller frees. */
struct live_counters *live_counters_new(void);

struct control {
	const struct plan *plan;
	const struct topology *topology;
	const struct clock *clock;
	struct record *record;
	uint32_t run_id;

	struct stream *events;
	pthread_mutex_t events_lock;

	/* for each topic of the plan: the offset after the last acknowledged record */
	struct marks *acked;
	struct marks *tool_firsts; /* for each workload, see control_read_stamp() */

	atomic_int_fast64_t begin_ns; /* start of the schedules; NEVER: not yet */
	/* records due from here on are not sent; INT64_MAX: no end */
	atomic_int_fast64_t end_ns;
	atomic_int phase;    /* the phase that began last; NO_PHASE: none yet */
	atomic_bool give_up; /* stop waiting for outstanding responses */
	atomic_bool quit;    /* consumers end; producers and probers give up */
	atomic_bool interrupted;

	/* Requests to applications wait for the set-up. Its values are constant once this is cleared. */
	atomic_bool awaits_setup;
	struct pair_list setup_values;
};

int control_init(struct control *c, struct err *e); /* after the members above were set */
void control_release(struct control *c);

static inline int64_t control_now(const struct control *c)
{
	return clock_now(c->clock);
}

static inline bool control_has_begun(const struct control *c)
{
	return atomic_load(&c->begin_ns) != NEVER;
}

static inline int64_t control_end_ns(const struct control *c)
{
	return atomic_load(&c->end_ns);
}

/* Have the schedules begun, and no end yet? */
static inline bool control_is_scheduling(const struct control *c)
{
	return control_has_begun(c) && control_end_ns(c) == INT64_MAX;
}

static inline bool control_must_give_up(const struct control *c)
{
	return atomic_load(&c->give_up) || atomic_load(&c->quit);
}

static inline bool control_warmup_is_over(const struct control *c)
{
	return control_must_give_up(c) || control_end_ns(c) != INT64_MAX ||
	       control_has_begun(c);
}

/* Sleeps until `at_ns`, but at most for LOAD_GLANCE_MS. */
void control_sleep(const struct control *c, int64_t at_ns);

/* Writes an event. Any thread. */
void control_write(struct control *c, const struct event *ev);

/* Writes a WORKLOAD event that is only for people. Any thread. */
void control_event(struct control *c, const char *workload, int member, const char *fmt,
		   ...) PRINTF_LIKE(4, 5);

/* stamp_read_own() for records of this run. Kafka's producer tool numbers its records from 0 each time it is started.
 * `tool_firsts` has the number of the first one after each start, so that they are counted on. */
bool control_read_stamp(const struct control *c, const void *value, size_t len,
			struct stamp *out);

/* The stream "load/NAME-MEMBER.SUFFIX". */
struct stream *control_rows(struct control *c, const char *workload, int member,
			    const char *suffix, struct err *e);

#endif
