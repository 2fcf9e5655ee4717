/*
 * captured_run.h - the files of a capture while they are analysed, and the steps of
 * find_captured_clients() in their order.
 *
 * Owner: find_captured_clients(). Threads: one. Fails: never; notes and rows that refer to nothing
 * are skipped, and make the capture incomplete.
 */
#ifndef ANALYSE_CAPTURE_CAPTURED_RUN_H
#define ANALYSE_CAPTURE_CAPTURED_RUN_H

#include "analyse/capture/captured_clients.h"
#include "analyse/common/observations.h"
#include "record/captured_files.h"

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
	/* NULL: it is left out */
	struct captured_client *client;
};

struct captured_run {
	const struct findings *f;
	struct capture_findings *out;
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
/* Takes `why`. `open`: the counts that it makes uncertain. */
void captured_add_unobserved(struct captured_run *run, struct captured_client *c,
			     unsigned open, struct message why);

/* captured_identity.c: out->clients with their names and libraries, and the client of each connection. */
void captured_find_clients(struct captured_run *run);
/* captured_pauses.c */
void captured_find_pauses(struct captured_run *run);
/* captured_records.c */
void captured_check_records(struct captured_run *run);

#endif
