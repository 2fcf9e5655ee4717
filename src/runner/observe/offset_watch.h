/*
 * offset_watch.h - asks the brokers for the offsets of the user's groups and topics four times a second, and records
 * each change (watched.jsonl). It reads no records, joins no group and creates nothing.
 *
 * Each broker has a thread and a connection, so one that does not respond delays no other. It is asked about the
 * partitions that it leads and the groups that it coordinates, according to the observer, whose view gets the events.
 * A second thread asks it about share groups, if it has any, because that answer waits for other brokers.
 *
 * Owner: the run; offset_watch_stop() frees. All arguments are borrowed until then. Threads: the main one.
 * Fails: only to start.
 */
#ifndef OBSERVE_OFFSET_WATCH_H
#define OBSERVE_OFFSET_WATCH_H

#include "model/plan/plan.h"
#include "runner/observe/observer.h"

#define OFFSET_WATCH_EVERY_NS (250 * NS_PER_MS)

struct offset_watch;

struct offset_watch *offset_watch_start(const struct plan *plan, const struct topology *t,
					const struct clock *clock, struct record *record,
					struct observer *observer, struct err *e);
void offset_watch_stop(struct offset_watch *w); /* takes NULL */

#endif
