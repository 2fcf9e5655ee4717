/*
 * captured_run.h - the files of a capture while they are analysed, and the steps of
 * find_captured_clients() in their order.
 *
 * Owner: find_captured_clients(). Threads: one. Fails: never; notes and rows that refer to nothing
 * are skipped, and make the capture incomplete.
 */
#ifndef ANALYSE_CAPTURE_CAPTURED_RUN_H
#define ANALYSE_CAPTURE_CAPTURED_RUN_H

#include "application/analyse/steps.h"
#include "runner/analyse/common/observations.h"
#include "runner/record/captured_files.h"

struct seen_connection {
	/* its notes; library NULL: it has not named one */
	const struct capture_note *opened, *library;
	/* NULL: unknown */
	const char *client_id;
	int64_t closed_ns, last_request_ns;
	enum connection_end ended_by;
	/* of its first request of each kind; -1: it had none */
	int64_t api_versions, metadata, produce, fetch;
	bool is_left_out, is_unread;
	/* left out, because it has come through the forwarder of a replaced broker */
	bool is_forwarded;
	/* one that it has written or read, and one that it is a member of; 0, NULL: none */
	int64_t topic;
	const char *group;
	bool commits_in_transactions;
	/* NULL: none, or unknown. `is_matched`: it is not inferred from other connections. */
	const char *program;
	bool is_matched;
	/* It has done no work, and several programs have its client id: it is in no client. */
	bool is_stray;
	/* INT64_MAX: its process is not known to have ended */
	int64_t process_end_ns;
	/* NULL: it is left out */
	struct captured_client *client;
};

struct captured_run {
	const struct findings *f;
	struct capture_findings *out;
	/* NULL: nothing */
	const struct record_query *asked;
	struct captured_files files;
	struct observations faults;
	/* by their number - 1 */
	struct seen_connection *connections;
	size_t n_connections;
	/* For each topic number - 1, its index in out->topics: a topic may have two numbers. */
	size_t *topics;
	size_t n_topics;
	bool is_incomplete;
};

/* NULL: there is none with this number, and the capture is incomplete. */
struct seen_connection *captured_connection(struct captured_run *run, int64_t number);
/* Its name in out->topics, which can be compared by its address; NULL as above. */
const char *captured_topic(struct captured_run *run, int64_t number);

/* Corrupted packets are captured as they are, so nothing of such a time can be trusted. */
bool fault_corrupts_packets(const struct captured_run *run,
			    const struct observation *fault);

enum open_count { OPEN_LOST = 1, OPEN_DUPLICATED = 2 };
/* `open`: the counts that it makes uncertain. */
void captured_add_unobserved(struct captured_run *run, struct captured_client *c,
			     unsigned open, struct message why);

/* NULL comes first. */
int optional_texts_compare(const char *a, const char *b);

/* captured_processes.c: `program` and `process_end_ns` of each connection. */
void captured_find_processes(struct captured_run *run);
/* captured_identity.c: out->clients with their names and libraries, and the client of each connection. */
void captured_find_clients(struct captured_run *run);
/* captured_pauses.c */
void captured_find_pauses(struct captured_run *run);
/* captured_records.c */
void captured_check_records(struct captured_run *run);

#endif
