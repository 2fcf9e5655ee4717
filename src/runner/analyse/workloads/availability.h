/*
 * availability.h - what a workload went through: served, late, nothing to read, a broker silent,
 * partly or wholly unavailable, and from when to when. Every report takes it from here: timelines
 * draw availability_periods(), and what is said of a phase is availability_within().
 *
 * A workload that asks each broker (metadata, describe) has an outage only while no broker
 * answers it. Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_WORKLOADS_AVAILABILITY_H
#define ANALYSE_WORKLOADS_AVAILABILITY_H

#include "runner/analyse/findings/findings.h"

enum availability {
	/* Nothing was scheduled for some seconds. */
	AVAILABILITY_IDLE,
	/* The same of a consumer that has records to read at other times: none was acknowledged. */
	AVAILABILITY_NOTHING_TO_READ,
	AVAILABILITY_SERVED,
	/* Records were sent as fast as possible, so none could be late. */
	AVAILABILITY_UNSCHEDULED,
	/* At least half was served late. */
	AVAILABILITY_LATE,
	/* Some brokers did not answer, while others did. */
	AVAILABILITY_BROKER_SILENT,
	/* Some partitions were unavailable, while others were not. */
	AVAILABILITY_PARTLY,
	AVAILABILITY_NONE,
	/* acks=0, or the outcomes were not recorded */
	AVAILABILITY_NOT_MEASURED,
	AVAILABILITY_COUNT
};

struct period {
	int64_t from_ns, to_ns;
	enum availability state;
	/* An outage that the end of the measurement cut off. */
	bool is_open;
};

/* The measurement without gaps, by time; neighbours differ. Caller frees *out. */
size_t availability_periods(const struct findings *f, size_t workload,
			    struct period **out);

/* Did a partition or a broker fail to serve? */
bool availability_is_reduced(enum availability state);

/* Was the workload unavailable, in some or all of its partitions? */
bool availability_is_out(enum availability state);

/* "served", "nothing to read", "partly unavailable" */
enum msg_id availability_name(enum availability state);

/* A workload within a phase, or within any other part of the measurement. */
struct availability_sum {
	/*
	 * In one word, the first that applies: unavailable or partly so, for however short a time;
	 * idle, or nothing to read, for more than half of the time; else the state of most of the
	 * time. NOT_MEASURED also for a part without a length, or with room for an outage that was not recorded.
	 */
	enum availability state;
	/* The time in each state. An outage that begins too shortly before the end to make anything
	 * late there belongs to what follows, and counts as served here. */
	int64_t ns[AVAILABILITY_COUNT];
};

struct availability_sum availability_within(const struct findings *f, size_t workload,
					    struct span within);
struct availability_sum availability_in_phase(const struct findings *f, size_t workload,
					      size_t phase);

/* The longest of each kind within a part of the run; time outside does not count. */
struct setbacks {
	/* Of one partition; for requests to each broker: of all brokers at once. */
	struct longest outage;
	/* The start and the end of that outage, also where they are outside. */
	struct span extent;
	/* Of one broker while others answered, and the time in it in which none did. */
	struct longest silence;
	int64_t all_silent_ns;
	/* Whole, also where it is outside; empty: a consumer always had something to read. */
	struct span nothing_to_read;
};

/* Keeps in *out, which is zeroed at first, what is longer than what it has. */
void setbacks_add(struct setbacks *out, const struct findings *f, size_t workload,
		  struct span within);
struct setbacks setbacks_of_run(const struct findings *f, size_t workload);

/* An outage as every report gives it. Time outside the measurement does not count, as in the verdict. */
struct longest window_length(const struct findings *f, const struct window *w);
bool window_lasts_to_the_end(const struct findings *f, const struct window *w);

/*
 * The outage of which `part` lies in `within`. If several partitions were out for about all of that time, it is the
 * longest of theirs, which is the one that the story tells. `partition`: the only one that counts, or ANY_PARTITION.
 */
struct longest outage_whole(const struct findings *f, const struct longest *part,
			    struct span within, int32_t partition);
/* The same of `s->outage`. */
struct longest setbacks_whole(const struct findings *f, const struct setbacks *s,
			      struct span within);
/* "8.83 s ± 20 ms of 8.91 s in all"; only the first length if both read the same. */
struct message message_outage_part(const struct longest *part,
				   const struct longest *whole);

/* The same reason, and the same action caused them. */
bool windows_share_reason(const struct window *a, const struct window *b);

/* The action that it began with, if its main reason is from a later one; else NULL. */
const struct action_finding *window_earlier_cause(const struct findings *f,
						  const struct window *w);

/* Is it the silence of one broker while others answered, at least for a part of it? */
bool window_is_silent_broker(const struct findings *f, const struct window *w);

/* The time in it, and in `within`, in which the whole workload was unavailable. */
int64_t window_total_ns(const struct findings *f, const struct window *w,
			struct span within);

#endif
