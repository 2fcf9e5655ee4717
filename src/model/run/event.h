/*
 * event.h - an event: something that happened or was observed, with its time.
 *
 * The files *.jsonl of the run directory are lists of events, and a timeline is all of them sorted
 * by time. Events are never changed or removed. Periods, such as "node 2 was down", are computed
 * from them (view.h). Times are ns since the start of the run, negative before it.
 *
 * Owner: an event owns its texts and lists; event_release(). An event that is only written may
 * contain borrowed ones, and is then not released.
 */
#ifndef MODEL_RUN_EVENT_H
#define MODEL_RUN_EVENT_H

#include "base/base.h"
#include "base/ids.h"
#include "model/run/effect.h"
#include "model/run/fact.h"

enum { NO_NODE = -1, NO_PHASE = -1 };

/* How often each leader is asked for the start of its logs. */
#define LOG_START_EVERY_NS NS_PER_S

/* clang-format off */
#define EVENT_KINDS(X) \
	/* the run itself: events.jsonl */ \
	X(RUN, "run") /* text: "start", "ready", "loaded", "healed", "settled", "end" */ \
	X(PHASE, "phase") /* phase, begin, text: why it ended ("time", "until", "timeout", ...) */ \
	X(ACTION, "action") /* phase, action, step, ids, effect, text: evidence or error, code: of the error */ \
	X(WORKLOAD, "workload") /* name, member, text: "start", "warm", "stop", "fatal: ..." */ \
	X(PROGRAM, "program") /* name, exit_code: a program of the user ended by itself */ \
	X(RESPONSE, "response") /* name, node, late_ns: the node responded late to a producer */ \
	X(SIGNAL, "signal") /* name, member, signal; node, partition and late_ns as SIGNALS says */ \
	X(INSTRUMENT, "instrument") /* each second: late_ns, cpu_ns, rss_kib, contended_ns */ \
	X(CPU, "cpu") /* every 2 s, totals so far: cpu_ns of the run; used_ns, idle_ns, contended_ns of the machine; thread_wait_ns */ \
	X(CHECK, "check") /* an expectation `command`: action: its index, late_ns, exit_code, text: output, name: error */ \
	X(SETTLED, "settled") /* topic, partition, begin..: a partition that was read back; up: all that its log still has was read */ \
	X(ARRIVAL, "arrival") /* name, member: workload and stage, topic: of one beside the path; read, complete, text: why not, offset: the time of an earlier reading in its place; up: drained, after late_ns; end_offset: number of offsets that were read; foreign: growth of `read` in the second half of the quiet time; dead_letters */ \
	X(REPLICA, "replica") /* node, topic, partition, leader.., up: equal to the other replicas */ \
	X(NOTE, "note") /* text */ \
	/* the observer: observer.jsonl */ \
	X(REACH, "reach") /* node, side, up, text: why not */ \
	X(CLAIM, "claim") /* node, up: reports to lead the quorum; epoch, offset: high watermark, voters; of a dynamic quorum text: their directory ids, ids: those whose node has another one now; others: voters that have not caught up; complete: it is idle, and a majority has fetched since the last report */ \
	X(BELIEF, "belief") /* node, leader, epoch: the leader according to a controller */ \
	X(PARTITION, "partition") /* node: the broker that reports it; topic, partition, leader, epoch, replicas, isr, elr */ \
	X(TOPIC, "topic") /* node: the broker that reports it; topic, name: its id, partition: their number, 0 if it was deleted */ \
	X(LOG_START, "log_start") /* node: the leader; topic, partition, offset: the first one that the log still has */ \
	X(REGISTERED, "registered") /* node: the broker that reports it; ids: unfenced brokers, fenced: the others */ \
	X(METADATA, "metadata") /* node, offset: of its metadata image */ \
	X(GAP, "gap") /* late_ns: time in which the observer sent no queries */ \
	/* groups and topics of the user: watched.jsonl */ \
	X(OFFSETS, "offsets") /* topic, offsets: new ends, or with name: new commits of this group; unsure_ns: since they were last unchanged, up: they may be from before an outage */ \
	X(GROUP, "group") /* name, node: its coordinator, text: its state, member: their number, clients */ \
	X(WATCHED, "watched") /* name of a group, or topic; up: the brokers can be asked about it */ \
	/* the health of an external cluster: health.jsonl */ \
	X(HEALTH, "health") /* name: a symptom of health.h, topic, ids: all that have it now, text: the error; unsure_ns: since the look before; up: of the first look */ \
	/* what became of the user's topics and groups: user-data.jsonl */ \
	X(USER_DATA, "user_data") /* an entry of user_data.h. name: its kind; topic, clients: the group, ids: partitions, read: records, late_ns, code: its sign, text */ \
	/* Docker: engine.jsonl */ \
	X(ENGINE, "engine") /* node, name: Docker's word ("die", "pause"), exit_code, text */ \
	X(HOST, "host") /* name: of the host, "" if there is only one daemon; up: it responds, text: why not, ids: its nodes */ \
	X(CLOCK, "clock") /* name: as HOST, offset: its clock minus that of the run, unsure_ns: largest error */
/* clang-format on */

enum event_kind {
#define EVENT_ENUM(id, name) EVENT_##id,
	EVENT_KINDS(EVENT_ENUM)
#undef EVENT_ENUM
		EVENT_COUNT
};
const char *event_name(enum event_kind k);
bool event_kind_from(const char *name, enum event_kind *out);

/* UNDONE: the fault was reverted at the end of its duration. */
#define STEPS(X)                  \
	X(REQUESTED, "requested") \
	X(EFFECTIVE, "effective") \
	X(DONE, "done")           \
	X(FAILED, "failed")       \
	X(UNDONE, "undone")

enum step {
#define STEP_ENUM(id, name) STEP_##id,
	STEPS(STEP_ENUM)
#undef STEP_ENUM
};

/* What a client has reported about itself. */
/* clang-format off */
#define SIGNALS(X) \
	X(QUEUE_FULL, "queue_full") \
	X(QUEUE_FREE, "queue_free") \
	X(THROTTLED, "throttled") /* by `node`, for the next late_ns */ \
	X(READS_FROM, "reads_from") /* it now gets `partition` from `node` */ \
	X(NO_OFFSET, "no_offset") /* it has stopped reading `partition`, whose offset may not be reset */ \
	X(POLL_OVERDUE, "poll_overdue") /* it has left its group after max.poll.interval.ms */
/* clang-format on */

enum client_signal {
#define SIGNAL_ENUM(id, name) SIGNAL_##id,
	SIGNALS(SIGNAL_ENUM)
#undef SIGNAL_ENUM
};

/* A throttling that ends less than this after the last recorded one is left out. */
#define SIGNAL_BAR_NS (200 * NS_PER_MS)

/* The two kinds of listeners of a node. */
enum side { SIDE_BROKER, SIDE_CONTROLLER };

struct voter_lag {
	int32_t id;
	int64_t log_end_offset; /* -1: unknown */
};

struct partition_offset {
	int32_t partition;
	int64_t offset;
};

struct file_length {
	char *file; /* path in the run directory */
	int64_t length;
	char *crc32c; /* in 8 hexadecimal digits; NULL: an earlier version wrote the run */
};

/* One struct for all kinds. Each uses the members that its row in EVENT_KINDS names; the others
 * are 0. */
struct event {
	int64_t at_ns;
	/* of an event that was read from a run: the number of those read before it */
	size_t order;
	enum event_kind kind;
	int32_t node; /* NO_NODE: none */
	int phase;    /* index in the plan; NO_PHASE */
	int action;   /* index in the phase; -1: none */
	/* REACH, CLAIM, HOST; PHASE: it begins; REPLICA: it is equal to the others */
	bool up;
	/* SETTLED, REPLICA: all records were read */
	bool complete;
	enum step step;
	enum side side;
	enum client_signal signal;
	/* ACTION: which one of a `repeat` or `storm` it is (plan_listed_action()); 0: none */
	int listed;
	/* ACTION: kind; WORKLOAD, RESPONSE: name of the workload; ENGINE: Docker's name of the event; HOST, CLOCK: the
	 * host */
	char *name;
	char *text;
	/* failed ACTION: code of the message, "K607"; may be unknown to this version */
	char *code;
	struct ids ids;    /* ACTION, HOST: nodes; REGISTERED: unfenced */
	struct ids fenced; /* REGISTERED */
	/* requested ACTION: the nodes that `from` selected */
	struct ids others;
	struct effect effect; /* ACTION */
	struct fact fact;     /* RUN, PHASE, WORKLOAD, NOTE, REACH */

	/* RUN "end": see record/lengths.h */
	struct file_length *files;
	size_t n_files;

	char *topic; /* PARTITION, SETTLED, REPLICA */
	int32_t partition;
	/* -1: none; REPLICA: the node whose log it was compared with, -1: its own is the
	 * reference */
	int32_t leader;
	int32_t epoch;
	struct ids replicas, isr, elr;

	struct voter_lag *voters; /* CLAIM */
	size_t n_voters;
	/* CLAIM: high watermark; METADATA: offset of the metadata image; REPLICA: first
	 * difference, -1: none; CLOCK: ns */
	int64_t offset;
	/* ENGINE, CLOCK: largest error of the time or offset; 0: the clock of kchaos was used */
	int64_t unsure_ns;

	struct partition_offset *offsets; /* OFFSETS */
	size_t n_offsets;
	/* GROUP: a line "CLIENT-ID@HOST" for each member */
	char *clients;

	int member;    /* WORKLOAD, GROUP */
	int exit_code; /* ENGINE, CHECK, PROGRAM */
	/* INSTRUMENT: greatest delay of a timer of kchaos; GAP: its length; RESPONSE: time since the request */
	int64_t late_ns;
	int64_t cpu_ns;  /* INSTRUMENT: CPU time of kchaos so far */
	int64_t rss_kib; /* INSTRUMENT: memory of kchaos */
	/* INSTRUMENT: time so far in which a program waited for a CPU; 0: unknown */
	int64_t contended_ns;
	/* CPU: time so far in which the CPUs of the machine were in use, and idle */
	int64_t used_ns, idle_ns;
	/* CPU: the longest that one thread of the run has waited for a CPU since the last sample; 0: unknown */
	int64_t thread_wait_ns;
	/* ARRIVAL: records with an id that a framework has marked as dead letters */
	int64_t dead_letters;

	/* SETTLED, REPLICA: offsets of the partition, and number of records read */
	int64_t begin_offset, end_offset, high_watermark, read, foreign;
};

/* Initial value of an event; the default of some members is not 0. */
#define EVENT(kind_id, at)                                               \
	{                                                                \
		.kind = EVENT_##kind_id, .at_ns = (at), .node = NO_NODE, \
		.phase = NO_PHASE, .action = -1                          \
	}

/* Takes the fact, and sets the text to its sentence. */
void event_set_fact(struct event *ev, struct fact fact);
void event_release(struct event *ev);
void event_copy(struct event *to,
		/* copies texts and lists, too; `to` is overwritten */
		const struct event *from);

struct timeline {
	/* sorted by at_ns; events with equal times are in the order in which they were added */
	struct event *at;
	size_t len;
};

void timeline_release(struct timeline *t);
/* returns a zeroed event at the end; call timeline_sort() afterwards */
struct event *timeline_add(struct timeline *t);
void timeline_sort(struct timeline *t);

/* Why a phase ended. */
enum phase_end {
	/* its duration was over */
	PHASE_END_TIME,
	PHASE_END_UNTIL,   /* its condition was met */
	PHASE_END_TIMEOUT, /* its condition was not met in time */
	PHASE_END_INTERRUPTED,
	/* It is optional, and was not possible. */
	PHASE_END_LEFT_OUT,
	PHASE_END_OTHER,
};
enum phase_end phase_end_from(const struct fact *why);

/* True if a node stopped responding without refusing connections: it may be paused or
 * disconnected. */
bool event_is_timeout(const struct event *ev);

/* The text of a RUN event: the run waits for the user (--step) until the next phase begins. */
#define MARK_USER_WAIT "waiting for the user"

#endif
