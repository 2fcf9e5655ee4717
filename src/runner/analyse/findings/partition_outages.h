/*
 * partition_outages.h - when the partitions of all topics were offline or refused writes with
 * acks=all, whether or not a workload used them. By the brokers' metadata and the nodes' states.
 *
 * Owner: the findings. Threads: one, then const. Fails: never.
 */
#ifndef ANALYSE_FINDINGS_PARTITION_OUTAGES_H
#define ANALYSE_FINDINGS_PARTITION_OUTAGES_H

#include "base/ids.h"
#include "base/lists.h"
#include "model/messages/message.h"

/* Several can apply at once: an offline partition is in all of them. */
enum partition_state {
	/* It has no leader, or its leader is down. */
	PARTITION_OFFLINE,
	/* Or its ISR is below the minimum, or has a node that is down. */
	PARTITION_REFUSING,
	/* The same, or it cannot be ruled out: a node is cut off, or a minimum unknown. */
	PARTITION_MAYBE_OFFLINE,
	PARTITION_MAYBE_REFUSING,
	PARTITION_STATES,
};

/* One partition in one state, within the measurement. */
struct partition_outage {
	char *topic;
	int32_t partition;
	enum partition_state state;
	int64_t from_ns, to_ns;
	/* It is longer than a failover, or the controller had acted and it stayed, or it had not
	 * ended with the last phase. */
	bool is_lasting;
	/* For some of the time the metadata showed it: no leader, or too small an ISR. Else only a replica had failed. */
	bool was_in_metadata;
};

struct partition_outages {
	/* by topic, partition, state and time */
	struct partition_outage *at;
	size_t len;
	/* when a broker first reported partitions; NEVER: none did */
	int64_t observed_from_ns;
};

/* Some outages, summed up. */
struct partition_sum {
	size_t partitions;
	struct text_list topics;
	int64_t from_ns, to_ns, longest_ns;
};

/* In the order of `struct partition_outages`; `before`: the one that was added last, or NULL. Only
 * the time from `from_ns` to `to_ns` counts. The caller releases `topics`. */
void partition_sum_add(struct partition_sum *s, const struct partition_outage *o,
		       const struct partition_outage *before, int64_t from_ns,
		       int64_t to_ns);

/* The partitions with a lasting outage in `state`, unless most of it was one in `worse`. The caller releases the topics. */
struct partition_sum lasting_partition_sum(const struct partition_outages *all,
					   enum partition_state state,
					   enum partition_state worse);

/* The brokers and a client see the same outage at slightly different times: is the client's about as long, or longer? */
bool client_outage_covers(int64_t client_ns, int64_t cluster_ns);

/* "5 partitions offline for up to 21.0 s from +10.02 s (orders)"; `begin_ns`: of the measurement. */
struct message partition_sum_text(const struct partition_sum *s,
				  enum partition_state state, int64_t begin_ns);
/* "offline" */
struct message partition_state_text(enum partition_state state);

bool partition_outages_share_partition(const struct partition_outage *a,
				       const struct partition_outage *b);

void partition_outages_release(struct partition_outages *all);

#endif
