/*
 * timeline_rows.h - the rows of a run's timeline: what was in which state from when to when, and
 * in which words. Characters, page, picture and chronology only arrange them.
 *
 * Owner: the caller, timeline_row_release(). Threads: any. Fails: never.
 */
#ifndef REPORT_TIMELINE_TIMELINE_ROWS_H
#define REPORT_TIMELINE_TIMELINE_ROWS_H

#include "runner/analyse/findings/findings.h"

/* In brackets: the value of its bars. */
enum row_kind {
	/* (the phase's number, from 1) */
	ROW_PHASES,
	/* The moments of their requests, without waits (the number of its nodes). */
	ROW_ACTIONS,
	ROW_NODE,
	/* (their number) */
	ROW_NODES_RUNNING,
	/* (the node's id) */
	ROW_CONTROLLER,
	/* Only its gaps, so that they are not mistaken for quiet times. */
	ROW_MONITORING,
	/* Of a topic (the smallest ISR of its partitions). */
	ROW_ISR,
	ROW_WORKLOAD,
	/* A program, group or topic of the user (watch_story.h). */
	ROW_YOURS,
	/* A topic or group of the user that was found damaged after the run. Its one bar spans the run. */
	ROW_DAMAGED,
};

/* Each format has a table of these. Those of a workload are in the order from good to bad. */
enum bar_look {
	LOOK_IDLE,
	/* A process lives; that says nothing about Kafka. */
	LOOK_RUNNING,
	LOOK_FINE,
	/* A phase, an action, a controller: the text says which. */
	LOOK_NAMED,
	LOOK_DEGRADED,
	/* A program prints errors. */
	LOOK_ERRORS,
	LOOK_SILENT,
	LOOK_HIT,
	LOOK_PAUSED,
	LOOK_PARTLY,
	LOOK_STOPPED,
	LOOK_DOWN,
	LOOK_LAST_KNOWN,
	LOOK_HOST_SILENT,
	LOOK_UNKNOWN,
	LOOK_COUNT
};

struct row_bar {
	int64_t from_ns, to_ns;
	enum bar_look look;
	/* Where there is room for one of several bars, the one with the highest rank is shown. */
	int rank;
	/* -1: none */
	int32_t value;
	/* For legends; MSG_COUNT: the bar is no state of a node or a workload. */
	enum msg_id state;
	/* The state with its details: "unavailable 3.80 s", "kafka2 (epoch 5)". */
	struct message text;
};

struct timeline_row {
	enum row_kind kind;
	/* "produce", "smallest ISR", "broker" */
	struct message what;
	/* Of the workload, topic or node; NULL: there is one row of this kind. */
	char *name;
	/* By time, within the measurement; they do not overlap. */
	struct row_bar *bars;
	size_t len;
};

/* Not waits, nor the steps of a short action, which would cover it. */
bool timeline_shows_action(const struct findings *f, size_t action);

size_t timeline_rows_count(const struct findings *f, enum row_kind kind);
struct timeline_row timeline_row_make(const struct findings *f, enum row_kind kind,
				      size_t index);
void timeline_row_release(struct timeline_row *r);

/* "produce checkout", "kafka1". Caller frees. */
char *timeline_row_label(const struct timeline_row *r, enum lang lang);

/* "broker, controller" */
const char *node_roles_text(const struct node *n);

/* The states that some rows have, one for each look, in the order of the looks. */
struct legend {
	struct legend_key {
		enum bar_look look;
		enum msg_id state;
	} key[LOOK_COUNT];
	size_t len;
};

/* Adds the states of all rows of a kind to *l, which is zeroed at first. */
void legend_add(struct legend *l, const struct findings *f, enum row_kind kind);

#endif
