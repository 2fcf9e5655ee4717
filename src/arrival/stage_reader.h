/*
 * stage_reader.h - counts the ids of one workload at one stage of its `arrives`: in a topic, in the response of a URL,
 * or in the standard output of a command. Nothing of what is read is kept but these counts.
 *
 * Owner: the caller; stage_reader_release(). Threads: one at a time. Fails: stage_read(), which may be called again.
 */
#ifndef ARRIVAL_STAGE_READER_H
#define ARRIVAL_STAGE_READER_H

#include "base/clock.h"
#include "cluster/cluster.h"
#include "model/plan/request_id.h"

/* What all stages need. Borrowed. */
struct stage_context {
	struct cluster *cluster;
	const struct topology *topology;
	const struct clock *clock;
	const atomic_bool *cancel;
};

struct stage_reader {
	const struct stage_context *context;
	const struct stage_plan *plan;
	/* by sequence number */
	uint32_t *counts;
	size_t n_seqs;
	/* records of a topic, else bytes */
	int64_t read;

	/* Only for stage_reader.c. */
	struct id_search search;
	struct topic_scan *topic;
	/* by sequence number: the last record that had the id, from 1 */
	int64_t *last_record;
};

/* The reader must not be moved afterwards. Ids from `n_seqs` on are ignored. */
void stage_reader_init(struct stage_reader *r, const struct stage_context *context,
		       const struct stage_plan *plan, const struct id_series *series,
		       size_t n_seqs);
void stage_reader_release(struct stage_reader *r);

/* Brings the counts up to date. After a failure, a URL or a command has none. */
int stage_read(struct stage_reader *r, int64_t timeout_ns, struct err *e);

/* Were records of its topic deleted before they were read? */
bool stage_is_trimmed(const struct stage_reader *r);

#endif
