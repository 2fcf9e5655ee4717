/*
 * arrival_kit.h - an application's topics on a mock cluster, and its tables in service "db", on a fake clock.
 *
 * A list of ids has a character for each row or record: '0' + its sequence number, or '.' for one without an id.
 * Owner: fixture. Threads: the test's. Fails: the test.
 */
#ifndef TESTS_ARRIVAL_KIT_H
#define TESTS_ARRIVAL_KIT_H

#include "application/arrival/places.h"
#include "load_kit.h"

struct arrival_table {
	const char *name;
	/* A list for each reading, with spaces between them; the last one stays. '-' marks the next row as failed, and '!'
	 * makes the reading fail. '*' says that rows expire. */
	const char *ids;
	bool refuses_hold, has_no_lock;
	/* The server has deleted rows of it. */
	bool shrinks;
	int readings, holds;
};

struct arrival_kit {
	struct bench bench;
	struct stage_context context;
	struct workload_plan *plan;
	struct sent_requests sent;
	struct watched *watched;
	struct arrival_table tables[STAGES_MAX];
	size_t n_tables;
	atomic_bool cancel;
	/* Each sleep takes `step_ns`, at first a second. */
	int64_t now_ns, step_ns;
	struct strbuf warnings;
};
extern struct arrival_kit arrival;

void arrival_kit_open(void);
void arrival_kit_close(void);

/* A character for each request: 'a' if it was accepted. */
void arrival_send(const char *outcomes);
/* Borrows the texts. */
struct arrival_table *arrival_rows(const char *name, const char *ids);
/* Only tells the watch of a topic with this end. */
void arrival_watch(const char *topic, int64_t end);
/* Creates and watches it; it has one partition. */
void arrival_topic(const char *name, const char *ids, int64_t timestamp_ms);
/* So many records without an id that the earlier ones are deleted. */
void arrival_trim(const char *topic);
/* Group "g" with one member, which has committed this offset. */
struct watched_group *arrival_group(const char *topic, int64_t offset);
/* Adds a stage to the plan. */
struct stage_plan *arrival_stage(enum stage_kind kind, const char *target);

#endif
