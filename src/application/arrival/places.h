/*
 * places.h - readers of places that the plan does not name: all other topics, and the tables that have ids.
 *
 * Owner: places_release(). Threads: one at a time. Fails: never; a place keeps the error of its last reading.
 */
#ifndef ARRIVAL_PLACES_H
#define ARRIVAL_PLACES_H

#include "application/arrival/stage_reader.h"
#include "model/run/ledger.h"

struct sent_request {
	int64_t sent_ns, done_ns;
	bool is_accepted;
};

/* The requests of one workload so far, by sequence number. */
struct sent_requests {
	struct id_series series;
	struct sent_request *at;
	size_t len;
	struct assigned_ids assigned;
	/* Learned while topics are read; NULL: none are needed. */
	struct id_aliases *aliases;
};

void sent_requests_release(struct sent_requests *s);

struct place {
	struct stage_plan plan;
	struct stage_reader reader;
	struct err failure;
};

/* Returns the number of ids in it. */
uint64_t place_read(struct place *p);
/* Each counts once. */
size_t place_count_ids(const struct place *p);

struct places {
	/* borrowed */
	const struct stage_context *context;
	const struct sent_requests *requests;
	struct place *at[TOPICS_BESIDE_MAX];
	size_t len;
};

/* Copies the plan. Does nothing if it is there already, or there is no room. */
void places_add(struct places *all, const struct stage_plan *plan);
/* Those that have got records, but are neither a framework's nor a stage of `except` (or NULL). */
void places_add_topics(struct places *all, const struct watched *w,
		       const struct workload_plan *except);
int places_add_tables(struct places *all, const char *service, struct err *e);
/* The further ones that new ids pass through, as an outbox with a fast relay. Ids that a server assigns are not known so early. */
void places_add_passed_tables(struct places *all, const char *service);
/* The further ones that have aliases of ids. */
void places_add_aliased_tables(struct places *all, const char *service);
/* Returns the number of ids in all of them. */
uint64_t places_read(struct places *all);
void places_release(struct places *all);

#endif
