/*
 * view.h - the state of the cluster as reported so far: by each node itself, and which of these views counts.
 *
 * A view is computed from events (view_apply), so the live display, the selectors and the analysis
 * of a finished run use the same state and the same rules (docs/reference/measurement-rules.md). It sends no requests
 * itself.
 *
 * Invariants:
 * - What the nodes have reported changes only in view_apply(). The same events give the same view, during a run and after it.
 * - `now_ns` never goes back.
 * - Each node's answers are kept apart, because nodes can disagree. Which of them counts is decided when the view is read.
 * - A partition is replaced, never changed, so copies share it (partition_view.h).
 * - In a live view an answer is fresh only if it was requested after `acted_ns`. Who needs yes, no or unknown asks
 *   view_answers.h, not the members here.
 *
 * Owner: one thread; readers in other threads get a copy under the owner's lock (observe/observer.h).
 */
#ifndef MODEL_RUN_VIEW_H
#define MODEL_RUN_VIEW_H

#include "model/cluster/topology.h"
#include "model/run/partition_view.h"

enum process_state { PROCESS_UNKNOWN, PROCESS_RUNNING, PROCESS_PAUSED, PROCESS_EXITED };
/* "gone", "running", "paused", "stopped" */
const char *process_state_name(enum process_state s);

struct node_view {
	int32_t id;
	unsigned roles;
	/* as Docker reports it; unknown while its daemon does not respond */
	enum process_state process;
	enum process_state last_process; /* the last state that Docker reported */
	bool host_is_unresponsive;       /* its Docker daemon does not respond */
	bool answers[2];                 /* it responds; index: enum side */
	int64_t answers_since[2];
	/* the listener is closed, as when the node starts */
	bool refuses[2];
	/* A live view: when the queries began whose answers it has. */
	int64_t asked_ns[2];
	/* A live view: kchaos has no way to the listener. */
	bool is_hidden[2];
	/* By what the owner of the view knows of the faults: it takes no part in the cluster; it cannot reach the claimant. */
	bool is_known_down, is_cut_from_claimant;
	bool claims; /* it reports to be the leader of the quorum */
	int32_t claim_epoch;
	int64_t claim_since_ns, claim_reported_ns;
	int64_t high_watermark;
	/* The last report which shows that a majority follows it, and a time after which they did. */
	int64_t followed_ns, followed_after_ns;
	struct ids voters_behind;
	struct voter_lag *voters;
	size_t n_voters;
	int32_t reported_leader; /* -1: none */
	int32_t reported_epoch;
	int64_t metadata_offset; /* -1: unknown */
	int64_t highest_metadata_offset, metadata_moved_ns;
	/* It was away, and has not reported an offset since. */
	bool awaits_metadata;
	struct ids unfenced, fenced; /* brokers according to this broker's metadata */
	struct partition_views partitions;
};

struct view {
	/* What it has about controllers came through a broker (observe/quorum_relay.h). */
	bool is_quorum_relayed;
	int64_t now_ns;          /* time of the last event applied */
	struct node_view *nodes; /* in the order of the topology */
	size_t len;
	/* As the leader of a dynamic quorum last reported them; else all controllers. */
	struct ids voters;
	size_t n_voters;
	/* Voters whose node has another directory id now. They count for the majority, and cannot vote. */
	struct ids lost_voters;
	int32_t claimant; /* the node that claimed the highest epoch so far; -1: none yet */
	int32_t claimant_epoch;
	bool has_claimant_left;  /* it has denied its claim since, or has ended */
	int32_t former_claimant; /* the last other node before that; -1: none */
	/* the user's groups and topics (model/run/watched.h); NULL: none was seen yet */
	struct watched *watched;
	/* An observer keeps it current. Then answers count only if they were requested after the last action. */
	bool is_live;
	/* When the last action took effect, and the last one that may have cut nodes from each other. */
	int64_t acted_ns, cut_ns;
};

void view_init(struct view *v, const struct topology *t);
/* A broker has joined. It comes after the nodes of the topology. */
void view_add_node(struct view *v, const struct node *n);
void view_release(struct view *v);
/* `to` is overwritten. Another thread may use it. */
void view_copy(struct view *to, const struct view *from);
void view_apply(struct view *v, const struct event *ev);

struct node_view *view_node(const struct view *v, int32_t id); /* or NULL */

/* Is it among the voters, lost ones included? */
bool view_is_voter(const struct view *v, int32_t id);

/* Were the answers of this listener requested after the last action? */
bool view_is_fresh(const struct view *v, const struct node_view *n, enum side side);

/*
 * The broker with the most recent metadata: the highest metadata offset of all brokers that
 * respond. -1: none responds.
 */
int32_t view_freshest(const struct view *v);

/* The broker whose partitions the next functions return: view_freshest(), or while no broker
 * responds, the last one. NULL: no broker has reported partitions. */
const struct node_view *view_reference_broker(const struct view *v);

/* A partition according to view_reference_broker(). NULL: unknown. */
const struct partition_view *view_partition(const struct view *v, const char *topic,
					    int32_t partition);

/* All partitions according to view_reference_broker(). The caller frees the array. */
const struct partition_view **view_partitions(const struct view *v, size_t *out_len);

/* How many partitions the topic has according to view_reference_broker(). */
int view_topic_partitions(const struct view *v, const char *topic);

struct isr_count {
	size_t in_sync; /* in-sync replicas of all partitions */
	size_t down;    /* those of them whose broker is down, unknown to Kafka */
	size_t replicas;
	size_t leaderless;
	size_t under_replicated; /* partitions with ISR smaller than replicas */
};
void isr_count_add(struct isr_count *c, const struct partition_view *p);
/* Counts the partitions of a topic. NULL: of all topics. */
struct isr_count view_isr(const struct view *v, const char *topic);

/* The number of partitions that a broker leads. */
size_t view_leads(const struct view *v, int32_t broker);

/* The lag of a voter behind the log end of the active controller, in records. -1: unknown. */
int64_t view_voter_lag(const struct view *v, int32_t controller, int32_t voter);

#endif
