/*
 * connect_watch.h - asks the workers of Kafka Connect for the state of their connectors once a second, and records each
 * change (connect.jsonl). It only sends GET, and only to services of the project.
 *
 * Owner: the run; connect_watch_stop() frees. All arguments are borrowed until then.
 * Threads: its own; the functions are for the main one, and take NULL. Fails: only to start.
 */
#ifndef CONNECT_CONNECT_WATCH_H
#define CONNECT_CONNECT_WATCH_H

#include "base/clock.h"
#include "model/run/connector.h"
#include "runner/record/writer.h"

struct connect_watch;

/* Leaves *out NULL if the project has no such worker. */
int connect_watch_start(const struct plan *plan, const struct topology *t,
			const struct clock *clock, struct record *record,
			struct connect_watch **out, struct err *e);
void connect_watch_stop(struct connect_watch *w);

/* Has this worker ever responded, also with a refusal? */
bool connect_watch_has_reached(struct connect_watch *w, const struct node *worker);

/* Appends "connector NAME" for the first one that passes the test, with the cause of a failure. False: there is none. */
typedef bool connector_test(const struct connector_status *s, int64_t now_ns);
bool connect_watch_find(struct connect_watch *w, connector_test *is, struct strbuf *out);

#endif
