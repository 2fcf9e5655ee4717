/*
 * record_names.h - how users name a record, a request or a transaction: docs/reference/proof.md.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_RECORD_NAMES_H
#define ANALYSE_COMMON_RECORD_NAMES_H

#include "model/plan/request_id.h"
#include "runner/analyse/findings/findings.h"

enum { QUERY_TOPIC_MAX = 256 };

/* One record; or, with REF_NONE, all that had an offset. */
struct record_query {
	struct record_ref ref;
	char topic[QUERY_TOPIC_MAX];
	int64_t partition, offset;
};

/* False: it names nothing of this run. */
bool record_query_parse(const struct run *run, const char *text,
			struct record_query *out);
bool record_query_is_place(const struct record_query *q, const char *topic,
			   int32_t partition, int64_t offset);

/* The id of a request, else "checkout:17", "checkout:t16" or "capture:r17"; NULL for REF_NONE. Caller frees. */
char *record_name(const struct run *run, struct record_ref ref);

struct id_series workload_id_series(const struct run *run, size_t workload);
/* The id that the application gave the request, or NULL. Borrowed from the run. */
const char *request_assigned_id(const struct run *run, struct record_ref ref);

struct record_refs {
	struct record_ref *at;
	size_t len;
};
/* Leaves out REF_NONE and repetitions. */
void record_refs_add(struct record_refs *all, struct record_ref ref);
/* The records of kchaos' producers that had this offset; the one that kept it comes first. Caller frees `at`. */
struct record_refs records_at_place(const struct run *run, const struct record_query *q);

#endif
