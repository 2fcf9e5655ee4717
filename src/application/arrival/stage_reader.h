/*
 * stage_reader.h - counts the ids of one workload at one stage of its `arrives`: in a topic or table, in the response of a URL,
 * in a log, or in the output of a command. Nothing of what is read is kept but these counts.
 *
 * Owner: the caller; stage_reader_release(). Threads: one at a time. Fails: stage_read(), which may be called again.
 */
#ifndef ARRIVAL_STAGE_READER_H
#define ARRIVAL_STAGE_READER_H

#include "base/clock.h"
#include "model/plan/id_aliases.h"
#include "model/plan/request_id.h"
#include "model/run/watched.h"
#include "runner/cluster/cluster.h"

/* What all stages need. Borrowed. */
struct stage_context {
	struct cluster *cluster;
	const struct topology *topology;
	const struct clock *clock;
	const atomic_bool *cancel;
	/* The groups and topics as they are now, or NULL; the caller frees them. NULL: nothing is watched. */
	struct watched *(*copy_watched)(void *arg);
	void *arg;
	bool watches_all_topics;
	/* The run and its directory, for logs. */
	struct record *record;
	const char *dir;
	/* plan_longest_ns() */
	int64_t longest_run_ns;
};

/* The last record of a topic that has an id. */
struct id_position {
	int32_t partition;
	int64_t offset, timestamp_ms;
};

/* The first record of a topic that has an id. */
struct id_rank {
	/* A digest of its key and partition; 0: it has no key. */
	uint64_t key;
	/* It grows with the offset. */
	int64_t ordinal;
};

struct stage_reader {
	const struct stage_context *context;
	const struct stage_plan *plan;
	/* by sequence number */
	uint32_t *counts;
	size_t n_seqs;
	/* records of a topic, rows of a table, else bytes */
	int64_t read;
	/* of a topic, by sequence number */
	struct id_position *positions;
	struct id_rank *ranks;
	/* of a table, by sequence number: see row_marks_failure() */
	bool *is_marked_failed;
	/* of a table: a reading has shown that its rows vanish by design */
	bool is_transient;
	/* of a table: its server has deleted keys, and does not tell which */
	bool may_be_deleted;
	/* of a log: why it may lack lines that were printed; NULL: it has all */
	const char *log_doubt;
	/* Records or rows with the same bytes as the one before them with that id. */
	uint64_t identical_copies;
	/* of a topic: records with an id for which header_marks_dead_letter() holds */
	int64_t dead_letters;
	/* Set by the caller; NULL: none. */
	const struct assigned_ids *assigned;
	/* The same. A topic adds to them, and a stage with `has_aliases` looks for them. */
	struct id_aliases *aliases;
	/* A table without a name stands for all of its service. Those with an id: database, tab and name. */
	struct text_list tables;
	/* Set by the caller: `tables` are those in which ids stay only briefly, also ids from `n_seqs` on. */
	bool seeks_passing;

	/* Only for stage_reader.c and stage_log.c. */
	struct id_series series;
	struct id_search search;
	struct topic_scan *topic;
	/* by sequence number: the last record that had the id, from 1 */
	int64_t *last_record;
	/* of that record, and of the current one */
	uint64_t *last_digest, digest;
	struct id_position position;
	uint64_t key;
	/* Ids that were counted, the last of them, and all that were seen. */
	uint64_t n_counted, n_seen;
	uint32_t last_seq;
	struct strbuf line;
	bool row_is_failed, is_dead_letter;
	char *table;
};

/* The reader must not be moved afterwards. Ids from `n_seqs` on are ignored. */
void stage_reader_init(struct stage_reader *r, const struct stage_context *context,
		       const struct stage_plan *plan, const struct id_series *series,
		       size_t n_seqs);
void stage_reader_release(struct stage_reader *r);

/* Brings the counts up to date. After a failure, a URL or a command has none. */
int stage_read(struct stage_reader *r, int64_t timeout_ns, struct err *e);

/* For stage_log.c, and from it. */
void stage_search_text(struct stage_reader *r, const void *bytes, size_t n);
void stage_read_log(struct stage_reader *r);

/* Why the ids that it lacks are not proven to be lost; NULL: they are. */
const char *stage_transience(const struct stage_reader *r);
/* Were records of its topic deleted before they were read? */
bool stage_is_trimmed(const struct stage_reader *r);
/* The number of offsets that were read of its topic, with or without a record. */
int64_t stage_offsets_read(const struct stage_reader *r);

/* The group that reads its topic and has not committed this id; NULL: none. */
const struct watched_group *stage_awaits_group(const struct stage_reader *r,
					       const struct watched *w, size_t seq);

/* Keeps the writers of a table waiting for TABLE_HOLD_NS, and adds their addresses. Returns when that ended; NEVER: it failed. */
int64_t stage_hold_table(const struct stage_reader *r, struct text_list *out_writers);
/* Adds the lines of `writes` (stores/script.h). False: the service has no tables that can be read. */
bool service_list_writes(const struct stage_context *c, const char *service,
			 struct text_list *out);

/* Ends early if the work is cancelled. */
void stage_pause(const struct stage_context *c, int64_t ns);

#endif
