/*
 * readers.h - those who read the application's topics, and whether ids show what each of them makes of the records.
 *
 * The results of one reader say nothing about another one. Rules: docs/reference/check.md.
 * Pure. Owner: the caller frees `at`; the rest is borrowed from the findings. Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_READERS_H
#define APPLICATION_ANALYSE_CLIENTS_READERS_H

#include "application/analyse/steps.h"

/* A group, or a client that reads without one. */
struct application_reader {
	/* NULL: it has none */
	const char *group;
	/* the client, or a member of the group; NULL: the capture has none */
	const struct captured_client *seen;
	const struct text_list *topics;
	/* One of these had records other than its own retries. */
	bool has_work;
	/* A stage that has its results may be in a database that was made to fail. */
	bool has_store;
	/* For some topic only this log shows it: that it has received the records. NULL: there is no such topic. */
	const char *only_log;
	/* The first such topic for which no stage has its results; NULL: there is none. */
	const char *unfollowed;
	/* A stage behind that topic may have its results, or those of another reader. */
	bool is_confused;
	/* A stage may have its results, or have got the ids without Kafka. */
	bool may_be_bypassed;
};

struct application_readers {
	struct application_reader *at;
	size_t len;
};

/* Without those under `ignore`. After find_arrivals(). */
struct application_readers findings_readers(const struct findings *f);

bool reader_has_client(const struct application_reader *r,
		       const struct captured_client *c);
/* Do the `group` and `by` of a stage allow that this client has put the ids there? */
bool stage_may_be_of(const struct stage_plan *s, const struct captured_client *c);

#endif
