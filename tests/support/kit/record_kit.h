/*
 * record_kit.h - a run directory of its own for a test: made, filled, opened, removed.
 */
#ifndef TESTS_RECORD_KIT_H
#define TESTS_RECORD_KIT_H

#include "runner/record/reader.h"
#include "runner/record/writer.h"

struct kit {
	char *dir;
	struct record *record;
};

/* A run header with every member of plan and topology set; release it. Nodes kafka1 to kafka3 with
 * ids 1 to 3, workloads "checkout", "audit-log" and "watchman", phases "steady" and "hurt". */
struct run_header kit_header(void);

struct kit kit_new(void); /* header written, record open */
struct stream *kit_stream(struct kit *k, const char *name);
void kit_put(struct kit *k, const char *name, const void *bytes,
	     size_t n); /* a file as it is */
void kit_put_text(struct kit *k, const char *name, const char *text);
void kit_close(struct kit *k);                       /* the record */
void kit_open(const struct kit *k, struct run *run); /* must succeed */

/* Waits until the record has an event that matches. `out`: a copy of it, or NULL. */
typedef bool kit_match_fn(const struct event *ev, const void *arg);
bool kit_wait_event(struct kit *k, kit_match_fn *matches, const void *arg,
		    struct event *out);
/* Waits until engine.jsonl has the event `word` of the node. `out`: a copy of it, or NULL. */
bool kit_wait_engine(struct kit *k, int32_t node, const char *word, struct event *out);
void kit_remove(struct kit *k); /* its folder goes with the program: scratch.h */

#endif
