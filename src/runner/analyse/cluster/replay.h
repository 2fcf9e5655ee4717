/*
 * replay.h - replays the timeline of a run: applies its events to a view of the cluster, instant by instant.
 *
 * Events of one instant are applied together, because the responses of one round of queries are one state. Then
 * each part of the analysis below gets the view and these events.
 * Threads: one. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_REPLAY_H
#define ANALYSE_CLUSTER_REPLAY_H

#include "runner/analyse/cluster/assigned.h"
#include "runner/analyse/cluster/node_uptime.h"
#include "runner/analyse/common/observations.h"

/* Whose metadata the view shows. If nothing in here has changed, the partitions have not either. */
struct shown {
	const struct node_view *by;
	uint64_t changes;
	bool stale; /* no broker responds any more */
};

struct replay {
	struct findings *f;
	/* one per workload that sends records or requests */
	const struct records *records;
	struct view view;
	/* which nodes are up, by the view and the actions */
	struct node_uptime node_uptime;
	/* which member has which partition, as reported by the clients */
	struct assigned assigned;
	struct observations seen;
	int64_t now_ns, last_ns;    /* of this instant and the one before; NEVER: none */
	const struct event *events; /* of this instant */
	size_t n_events;
	struct shown shown; /* as of the last instant that was examined */
};

/* The active controller over time (controllers.c). */
struct controllers;
struct controllers *controllers_new(void);
/* Before the events of an instant are applied: claims may have expired since the last one. */
void controllers_before(struct controllers *c, const struct replay *r);
void controllers_after(struct controllers *c, const struct replay *r);
/* Takes `c`; the view is at the timeline's end. */
void controllers_finish(struct controllers *c, const struct replay *r);

/* Follows whether the quorum is seen without a leader, in r->seen (observed_quorum.c). */
void observe_quorum(struct replay *r);

/* Stale controllers: those that considered themselves active after another one took over (stale.c). */
struct stales;
struct stales *stales_new(const struct replay *r);
void stales_after(struct stales *s, const struct replay *r);
/* Takes `s`. */
void stales_finish(struct stales *s, const struct replay *r);

/* The state of each node over time (node_states.c). */
struct node_states;
struct node_states *node_states_new(const struct replay *r);
void node_states_after(struct node_states *n, const struct replay *r);
void node_states_finish(struct node_states *n); /* takes `n` */

/* Makes findings.topics, with the number of partitions that each came to have. */
void topics_init(struct findings *f);

/* Replication per topic, one step per change (topics.c). topics_after() and leaders_after() are
 * called only if the partitions have changed. */
void topics_after(const struct replay *r);

/* The leader of each partition, one step per change (leaders.c). */
struct leaders;
struct leaders *leaders_new(const struct replay *r);
void leaders_after(struct leaders *l, const struct replay *r);
void leaders_finish(struct leaders *l); /* takes `l` */

/* Outages of the partitions of all topics (partition_watch.c). `changed`: something has; `news`: they have. */
struct outage_watch;
struct outage_watch *outage_watch_new(const struct replay *r);
void outage_watch_after(struct outage_watch *w, const struct replay *r, bool changed,
			bool news);
void outage_watch_finish(struct outage_watch *w); /* takes `w` */

/* Changes of voters, topics, replicas and log starts (change_watch.c), and those in the logs (logged_changes.c). */
struct change_watch;
struct change_watch *change_watch_new(const struct replay *r);
void change_watch_after(struct change_watch *w, const struct replay *r);
void change_watch_finish(struct change_watch *w); /* takes `w` */
void find_logged_changes(struct findings *f);
/* Not Kafka's own topics, nor those that requests create and delete. */
bool changes_cover_topic(const struct plan *plan, const char *topic);
/* A partition has one such change, which grows. NULL: its log begins where it did before the first phase. */
struct cluster_change *changes_move_log_start(struct findings *f, const char *topic,
					      int32_t partition, int64_t offset,
					      int64_t at_ns);

#endif
