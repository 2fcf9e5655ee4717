/*
 * schedule.h - the faults that a hunt can inject, a schedule of them, and what a run of it has shown.
 *
 * Search and shrinking know a cluster only through `struct hunt_ops`. Rules: docs/reference/hunt.md.
 * Owner: the caller; all but `struct hunt_space` is plain data. Threads: one. Fails: never.
 */
#ifndef HUNT_SCHEDULE_H
#define HUNT_SCHEDULE_H

#include "base/clock.h"
#include "runner/analyse/findings/span.h"

enum {
	AIMS_MAX = 112,
	AIM_LENGTHS_MAX = 8,
	EPISODE_FAULTS_MAX = 3,
	EPISODES_MAX = 24,
	/* Further workloads stay in every schedule. */
	WORKLOAD_BITS = 64,
};

enum aim_flag {
	/* The process ends, or is frozen. */
	AIM_ENDS = 1 << 0,
	AIM_FREEZES = 1 << 1,
	/* kchaos gets no answers from the node, although its process lives. */
	AIM_SILENCES = 1 << 2,
	/* It cannot follow a fault that ends or freezes processes. */
	AIM_NEEDS_RUNNING = 1 << 3,
	/* It cannot follow any other aim of its episode. */
	AIM_OPENS = 1 << 4,
	/* The node loses what it has not flushed. Kafka survives that only while the other replicas do not crash. */
	AIM_LOSES_CACHE = 1 << 5,
	/* No broker is left to name a leader or coordinator, so only AIM_HITS_CLIENT can follow. */
	AIM_LEAVES_NO_BROKER = 1 << 6,
	AIM_HITS_CLIENT = 1 << 7,
	/* It lasts, and has no `for`. */
	AIM_NEEDS_HEAL = 1 << 8,
	/* Its role exists only while there is a quorum. */
	AIM_NEEDS_QUORUM = 1 << 9,
	/* It is known to cause damage that the scenario forbids. */
	AIM_IS_LIKELY = 1 << 10,
	/* Its effect depends on the moment within a transaction, which kchaos does not choose. */
	AIM_RACES_COMMIT = 1 << 11,
};

/* An action on a role, such as the kill of a leader. */
struct hunt_aim {
	/* For the report: "leader of orders/0" and "killed". */
	char *target;
	const char *what;
	/* YAML: "kill" and "node: leader of orders/0". Without `keys`, `action` is the whole item, and gets no `for`. */
	char *action, *keys;
	/* An item that takes another role off the node before the aim opens an episode; or NULL. */
	char *separation;
	unsigned flags;
	/* The most voters and brokers that it takes out of the cluster, wherever its role is. */
	size_t voters_away, brokers_away;
	/* The brokers among which its role can move, such as the replicas of a partition. 0: it is no role of a broker. */
	size_t holders;
	/* Aims that differ only in their topic or workload have the same `kind`. Both are below AIMS_MAX. */
	size_t role, kind;
	/* The workload that it needs, as a bit; or 0. */
	uint64_t workloads;
	/* The aim that must have lasted for its first length; -1: none. */
	int after;
	/* The first one is tried first. */
	int64_t lengths_ns[AIM_LENGTHS_MAX];
	size_t n_lengths;
};

struct hunt_space {
	struct hunt_aim aims[AIMS_MAX];
	size_t len;
	/* The workloads that shrinking may drop, as bits by their place in the file. */
	uint64_t droppable;
	/* The quorum survives without so many voters. */
	size_t spare_voters;
	/* How long nodes and clients may take to recover. */
	int64_t recovery_ns;
};
void hunt_space_release(struct hunt_space *space);

struct hunt_fault {
	size_t aim;
	/* `wait_ns`: after the previous fault of its episode began */
	int64_t wait_ns, for_ns;
};

/* Faults that overlap; afterwards the cluster recovers. */
struct hunt_episode {
	struct hunt_fault faults[EPISODE_FAULTS_MAX];
	size_t len;
};

/* The kind of an expectation, and its workload if it names one: "lost checkout". Empty: none. */
struct hunt_failure {
	char name[160];
};
/* Nodes or clients did not come back. */
#define FAILURE_RECOVERY "recovery"
bool hunt_failure_is_recovery(const struct hunt_failure *failure);

struct hunt_schedule {
	struct hunt_episode episodes[EPISODES_MAX];
	size_t len;
	/* workloads, as bits */
	uint64_t dropped;
	/* The only one that is looked for; none: any. */
	struct hunt_failure failure;
	/* Its run does not take over the cluster of an earlier one. */
	bool needs_fresh_cluster;
};

/* From its first fault to the end of its last one. */
int64_t episode_length_ns(const struct hunt_episode *e);
/* With an estimate of the recovery. */
int64_t episode_cost_ns(const struct hunt_space *space, const struct hunt_episode *e);
int64_t schedule_cost_ns(const struct hunt_space *space, const struct hunt_schedule *s);
/* enum aim_flag of all its faults */
unsigned episode_flags(const struct hunt_space *space, const struct hunt_episode *e);
size_t schedule_count_faults(const struct hunt_schedule *s);

enum hunt_result {
	HUNT_UNDECIDED,
	HUNT_HELD,
	HUNT_FAILED,
	/* No further run is possible, as after Ctrl-C. */
	HUNT_STOPPED,
};

struct hunt_outcome {
	enum hunt_result result;
	/* in which most of the damage began; -1: unknown */
	int episode;
	/* the number of its run */
	size_t run;
	struct hunt_failure failure;
	/* the workloads that the damage is about, as bits */
	uint64_t involved;
	/* All faults of the episode took effect. */
	bool was_injected[EPISODES_MAX];
	/* It did not begin, because one of its faults is not possible here. */
	bool was_left_out[EPISODES_MAX];
	/* The last episodes: the run ended before them, because a recovery had timed out. */
	size_t not_reached;
};

struct hunt_ops {
	/* Runs `n` schedules at once, at most `jobs`, and fills as many outcomes. `purpose` is for the progress line. */
	void (*run)(void *arg, const struct hunt_schedule *s, size_t n,
		    const char *purpose, struct hunt_outcome *out);
	int64_t (*now)(void *arg);
	void *arg;
	/* what a run without faults takes */
	int64_t frame_ns;
	size_t jobs;
};

#endif
