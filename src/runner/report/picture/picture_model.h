/*
 * picture_model.h - what a picture of the cluster says, without words or places. Private to report/picture/.
 *
 * The cast is the same for all moments of a run. A scene is one moment; its size does not grow with the number of partitions.
 * Owner: the caller, with the functions that release them. The cast borrows from its run or description.
 */
#ifndef REPORT_PICTURE_PICTURE_MODEL_H
#define REPORT_PICTURE_PICTURE_MODEL_H

#include "base/truth.h"
#include "runner/report/timeline/timeline_rows.h"

enum {
	/* With more brokers, each has one sum of all topics. */
	PICTURE_COLUMNS = 5,
	PICTURE_SHELVES = 4,
	/* No shelf shows more partitions one by one. */
	PICTURE_CELLS = 24,
	PICTURE_CHIPS = 2,
};

/* ---- the cast ---- */

struct cast_node {
	int32_t id;
	const char *name;
	bool is_broker;
};

/* A row across the brokers: one topic, or the sum of all topics that have no row. */
struct shelf {
	/* NULL: it is the sum */
	char *topic;
	size_t topics, partitions;
};

enum duty {
	DUTY_DAMAGED,
	DUTY_WRITING,
	DUTY_READING,
	DUTY_PROGRAMS,
	DUTY_WHOLE_CLUSTER,
	DUTIES
};

/* The timeline's row of a topic, group, program or workload. */
struct witness {
	struct timeline_row row;
	/* An outage is not noticed before it has lasted this long. */
	int64_t patience_ns;
};

struct witnesses {
	struct witness *at;
	size_t len;
	/* They are kchaos' clients, which are shown as one. */
	bool are_ours;
};

struct picture_cast {
	struct cast_node *nodes;
	size_t n_nodes, n_brokers;
	struct shelf shelves[PICTURE_SHELVES];
	size_t n_shelves;
	struct witnesses duties[DUTIES];
	/* The cluster may have more topics than those that are counted. */
	bool lacks_topics;
	/* The start of the measurement. NEVER: it is a running cluster. */
	int64_t begin_ns;
};

void cast_of_run(struct picture_cast *c, const struct findings *f);
void cast_of_description(struct picture_cast *c, const struct description *d);
void cast_release(struct picture_cast *c);

/* Adds the partitions of a description that `to` lacks. */
void picture_add_described(struct partition_views *to, const struct description *d);

/* Kafka's internal topics and kchaos' probe topic are only counted. */
bool picture_shows_topic(const char *topic);

size_t cast_chips(const struct witnesses *w);

/* ---- a scene ---- */

enum node_look {
	NODE_LOOKS_UNKNOWN,
	NODE_LOOKS_UP,
	NODE_LOOKS_HIT,
	NODE_LOOKS_SILENT,
	NODE_LOOKS_PAUSED,
	NODE_LOOKS_STOPPED,
	NODE_LOOKS_KILLED,
	NODE_LOOKS
};

enum replica_mark {
	REPLICA_ABSENT,
	REPLICA_LEADS,
	REPLICA_IN_SYNC,
	/* The metadata says so, but the node does not serve. */
	REPLICA_LISTED_AS_LEADER,
	REPLICA_LISTED_IN_SYNC,
	REPLICA_BEHIND,
	/* Its partition has no leader, or its node is down and not in the ISR. */
	REPLICA_OFFLINE,
	REPLICA_MARKS
};

/* What one node has on one shelf. */
struct node_holding {
	uint32_t count[REPLICA_MARKS];
	/* enum replica_mark, by partition; not of a sum */
	uint8_t cells[PICTURE_CELLS];
};

struct scene_node {
	enum node_look look;
	/* It responds as a broker. */
	bool serves;
	bool is_voter;
	struct node_holding holdings[PICTURE_SHELVES];
};

struct scene {
	int64_t at_ns;
	/* as those of the cast */
	struct scene_node *nodes;

	enum truth has_controller;
	/* -1: none, or unknown */
	int32_t controller, epoch;
	/* 0: unknown */
	size_t voters;
	size_t voters_up, voters_unknown;

	/* Of all topics that Kafka reports; 0: none. A node that is down neither leads nor is in sync, whatever Kafka lists. */
	size_t partitions;
	struct isr_count isr;
	/* Why that is only the last known state. MSG_COUNT: it is current. */
	enum msg_id staleness;

	/* The last chip of a duty has the worst state of all remaining witnesses. */
	struct legend_key chips[DUTIES][PICTURE_CHIPS];
};

/* The scenes at these times, which may be in any order, in one pass over the events. */
struct scene *scenes_of_run(const struct picture_cast *c, const struct findings *f,
			    const int64_t *times, size_t n);
struct scene *scene_of_description(const struct picture_cast *c,
				   const struct description *d);
void scenes_free(struct scene *all, size_t n);

bool node_look_is_down(enum node_look look);
bool scenes_look_alike(const struct picture_cast *c, const struct scene *a,
		       const struct scene *b);

#endif
