/*
 * findings.h - the findings of a run, computed from its run directory: the input of verdict and reports.
 *
 * A pure function of the run directory (no clock, no network): the same directory gives the same
 * findings, byte for byte in results.json. Definitions: docs/measuring.md. Instants are ns since
 * run start; lengths are ns. Owner: the caller of findings_make(); const afterwards.
 */
#ifndef ANALYSE_FINDINGS_H
#define ANALYSE_FINDINGS_H

#include "analyse/clocks.h"
#include "analyse/design.h"
#include "analyse/outage.h"
#include "analyse/partition_outages.h"
#include "analyse/reason.h"
#include "analyse/tally.h"
#include "base/err.h"
#include "base/lists.h"
#include "messages/message.h"
#include "model/action.h"
#include "model/hist.h"
#include "model/operation.h"
#include "model/view.h"
#include "record/reader.h"

struct phase_finding {
	int64_t begin_ns;
	int64_t end_ns; /* the run's end when it was cut off */
	bool begun, ended;
	char *why; /* why it ended, as recorded; NULL: it did not */
	enum phase_end ended_by;
	struct isr_count isr_begin, isr_end;
	int32_t controller_begin, controller_end; /* -1: none */
	double contended; /* share of the phase in which some program waited for a CPU; -1: not measured */
};

struct action_finding {
	int phase, action;
	bool is_inner;      /* part of a repetition, a storm, ... of the plan */
	bool is_aimed;      /* its nodes were resolved before it was requested */
	char *kind, *label; /* label NULL: none */
	unsigned traits;    /* enum action_trait */
	struct ids nodes;
	/* As in struct event; runs of earlier versions have neither. */
	struct ids others;
	int listed;
	int64_t requested_ns;
	int64_t first_effective_ns; /* on the first of its nodes; NEVER: not seen */
	int64_t effective_ns;       /* on the last of them */
	int64_t done_ns;            /* NEVER: not reached */
	int64_t undone_ns; /* end of its duration; NEVER: it has none, or it was not reached */
	/* It harms something, from its request until it is reverted or over; NOT_ENDED: it never is. */
	bool is_fault;
	struct span in_effect;
	bool failed;
	char *proof; /* or the error; of several nodes joined by "; " */
	char *code;  /* the error's; NULL: none, or an earlier version recorded it */
};
/* For reports: its proof, or the error with its code: "no effect: ... [K607]". Caller frees. */
char *action_outcome_text(const struct action_finding *a);

enum { WINDOW_ERRORS = 4 };

struct error_share {
	int code; /* librdkafka's / Kafka's */
	uint64_t count;
};

/* What an error of this workload means. */
struct message error_meaning(const struct workload_plan *w, int code);

/*
 * How the time of an outage is divided between cluster and client, by the observer's data. NEVER: unknown.
 * cluster share + client share = outage_end_ns() - outage_start_ns(), when they are known.
 */
struct attribution {
	int64_t fault_ns;  /* effect of the action that explains it, on its first node */
	int64_t fenced_ns; /* no dead node in the ISR any more */
	int64_t leader_ns; /* the partition had a leader that was up */
	int64_t cluster_share_ns; /* from the start until the cluster could serve again */
	int64_t client_share_ns;  /* from then to the first success */
};

/* The reasons of an outage, by the observer's data and the errors. */
struct outage_reason {
	enum reason reason; /* the one with the largest share */
	enum reason first;  /* the one that it began with */
	int64_t first_ns;   /* how long that lasted */
	int first_action;   /* what it began with: index in findings.actions; -1: none */
	int64_t ns[REASON_COUNT]; /* together outage_end_ns() - outage_start_ns() */
	struct message *evidence; /* of the first reason first */
	size_t n_evidence;
};

/* An outage of one partition: from the last success before it to the first one after it. */
struct window {
	struct outage outage;
	enum operation operation;
	size_t workload;
	int32_t partition;
	bool unstarted; /* no success before it: from_ns is the start of the measurement */
	bool widened; /* kchaos itself was delayed at its start or end: the error bars include it */
	uint64_t records, unserved; /* due during the outage; those never served */
	struct error_share errors[WINDOW_ERRORS]; /* most frequent first; 0: unused */
	uint64_t other_errors;
	struct attribution attribution;
	struct outage_reason why;
};

/* The longest outage of one partition in a phase, as the rules of predict/ expect it. */
struct expected_finding {
	int64_t least_ns, most_ns; /* 0: none */
	double to_end;             /* probability that it lasts to the end of the phase */
	const char *rule;          /* that explains most of it; NULL: no outage */
	struct message outage;     /* "8-11 s"; "-" */
	struct message
		difference; /* a sentence; none: the observed outage is as expected */
};

/*
 * A workload within a phase, or within the whole run, each record counted by its due time.
 * due = served + late + rejected + unknown.
 */
struct scheduled_load {
	uint64_t due;               /* records due; for consumers: records acknowledged */
	uint64_t served;            /* within late_after */
	uint64_t late;              /* served, but later */
	uint64_t rejected, unknown; /* consumers: unknown = never received */
	/* Acknowledged or received in this time, whenever they were due. */
	uint64_t answered;
	/* Of a phase before the first action: not served, but their outcome was still open when it began. */
	uint64_t hit_by_action;
	/* when the first of them was due */
	int64_t first_hit_ns;
	uint64_t
		missing; /* unknown records without a row, found by a gap in the sequence numbers */
	uint64_t stale; /* outdated responses (metadata) */
	uint64_t
		bytes_served; /* minimum payload of served and late records; 0: the size varies */
	int64_t longest_ns; /* longest outage of a single partition within the phase */
	int64_t longest_bar_ns; /* its error bar: the true value differs by at most this */
	int32_t longest_partition; /* -1: no outage */
	int64_t any_ns; /* time in which at least one partition was unavailable */
	int64_t all_ns; /* time in which all partitions with load were unavailable */
	struct hist *latency; /* from due time to response, of served and late records */
	/* consumers: from a record's due time at its producer to its first receipt, by that due
	 * time; else NULL */
	struct hist *end_to_end;
	int64_t worst_lag_ns; /* schedule lag: sent - due */
	uint64_t
		redelivered; /* consumers: repeated receipts of a record, by the time of the receipt */
	uint64_t rebalances; /* consumers: assignments of the member that got the most */
	uint64_t saturated;  /* sent later than late_after, or refused by a full queue */
	struct error_share errors[WINDOW_ERRORS]; /* most frequent first; 0: unused */
	/* Set and owned by predict/check; NULL: no rule applies, or this is the whole run. */
	const struct expected_finding *expected;
};

/* One partition within a phase, or within the whole run. */
struct share {
	uint64_t due, served;
	/* as in struct scheduled_load */
	uint64_t hit_by_action;
};

/* A workload that sends a fixed number of records as fast as possible (model/ledger.h). */
struct perf_finding {
	int64_t from_ns,
		to_ns; /* first record handed to the client, last response; NEVER: it did not begin */
	uint64_t sent, acked, rejected, unknown;
	int64_t full_ns; /* time for which its thread waited for room in the client's queue */
	double per_s;      /* acknowledged, from from_ns to to_ns */
	double peak_per_s; /* in the best second; as per_s if the load lasted less than one */
	int64_t peak_ns;      /* start of the best second */
	struct hist *latency; /* from handing over to the response, all records */
	bool all_sent;
	bool generator_bound; /* the queue always had room: kchaos was the bottleneck */
};

/* A workload within one bucket of findings.bucket_ns (rates.c). */
struct rate {
	uint32_t due, served, late, rejected, unknown;
	int64_t p50_ns, p99_ns,
		max_ns; /* from due time to response, of records due in the bucket; -1: no response */
};

struct workload_finding {
	enum operation operation;
	struct rate *rates;            /* findings.n_buckets */
	struct perf_finding *perf;     /* NULL: the workload has a schedule */
	size_t topic;                  /* index in the plan */
	struct scheduled_load run;     /* first phase's begin to last phase's end */
	struct scheduled_load *phases; /* as many as the plan's phases */
	struct share *shares; /* [phase * n_partitions + partition]; last row: the run */
	size_t n_partitions;
	struct window *windows; /* by time, then partition */
	size_t n_windows;
	struct span *any, *all; /* unions and intersections over partitions */
	size_t n_any, n_all;
	int64_t steady_p99_ns;     /* p99 latency before the first action; -1: unknown */
	bool late_after_too_small; /* less than 3 x steady p99: outages may be noise */
	bool measurable;           /* false: acks=0 proves nothing */
};

/* State of a node, by Docker, its responses and the actions; if several apply, the worst one. */
enum node_state {
	NODE_UP,           /* it responds */
	NODE_UNRESPONSIVE, /* its process runs, but does not respond (it starts or hangs) */
	NODE_HIT, /* its process runs, but an action affects it: cut off, about to stop */
	NODE_PAUSED,
	NODE_STOPPED,
	NODE_UNKNOWN, /* neither the node nor its Docker daemon responds */
	NODE_STATES
};
const char *node_state_name(
	enum node_state s); /* "up", "silent", "hit", "paused", "stopped", "unknown" */

struct findings;
bool node_state_seen(const struct findings *f, enum node_state s); /* of any node */

struct node_span {
	int64_t from_ns, to_ns;
	size_t node; /* index in the topology */
	enum node_state state;
	const char *
		by; /* the action that caused the state (text of the timeline); NULL: none */
};

/* The active controller in an interval; node -1: none was active. */
struct controller_span {
	int64_t from_ns, to_ns;
	int32_t node, epoch;
};

/* A controller that considered itself active although another one had a higher epoch (stale.c). */
struct stale_controller {
	int64_t from_ns, to_ns;
	int32_t node, epoch;
	int32_t by, by_epoch; /* the new controller and its epoch */
	bool said_so; /* it reported this when queried; false: it did not respond */
};

/* Replication of a topic from this instant to the next step, by the most recent metadata. */
struct isr_step {
	int64_t at_ns;
	uint16_t min_isr; /* smallest ISR of its partitions */
	uint16_t leaderless;
	uint32_t in_sync, replicas;
	bool stale; /* no broker responded: these are the last known values */
	uint16_t partitions;
	uint16_t preferred; /* partitions led by their first replica */
};

/* A partition got another leader, or another epoch of the same one (leaders.c). */
struct leader_step {
	int64_t at_ns;
	int32_t partition;
	int32_t node; /* -1: none */
	int32_t epoch;
	bool first;     /* no leader was reported before */
	int32_t from;   /* the leader before; -1: none */
	bool preferred; /* the first of its replicas */
};

struct topic_finding {
	struct isr_step *steps; /* first one: the first snapshot */
	size_t n_steps;
	struct leader_step *leaders; /* by time; first ones: the first snapshot */
	size_t n_leaders;
	/* As many as the plan has; NULL: not observed. Read by partition_history_of(). */
	struct partition_history *partitions;
};

enum { LOST_SHOWN = 20 };

struct lost_record {
	uint32_t seq;
	int32_t partition;
	int64_t offset;          /* as reported by the broker */
	int64_t due_ns, done_ns; /* NEVER: not recorded (workload without a schedule) */
};

/*
 * All records of one producer compared with those read back, warm-up included.
 * sent = acked + rejected + unknown. A rejected record that was found is a defect in the cluster, librdkafka or kchaos.
 * With acks=0 nothing was acknowledged: what the client calls a success counts as unknown.
 */
struct reconciliation {
	size_t workload;
	struct tally tally;
	/* the duplicates of records that were under way during `lose-responses`, and the first such fault */
	uint64_t duplicated_unanswered;
	int64_t first_unanswered_ns;
	uint64_t
		reordered; /* records found after one with a higher sequence number in their partition */
	uint64_t
		unaccounted; /* records without a row: a gap in the sequence numbers, or found without a row */
	struct lost_record first_lost[LOST_SHOWN];
	size_t n_first_lost;
};

/* A transaction that is not as it should be. */
struct broken_transaction {
	uint32_t first, next; /* sequence numbers of its records */
	uint8_t outcome; /* as seen by its producer: acked (committed), rejected (aborted), unknown */
	uint64_t records,
		found; /* that should be there, and that are; aborted: that readers saw */
	int64_t begin_ns, done_ns;
};

/*
 * The transactions of one producer compared with what read_committed shows, warm-up included.
 * Whole is also one in doubt of which all records are there, or none.
 */
struct transactions_finding {
	size_t workload;
	uint64_t committed, aborted;
	/* Of the aborted ones. Their records are in no struct reconciliation. */
	uint64_t aborted_on_purpose, records_aborted_on_purpose;
	/* The producer was lost while it waited for the commit. */
	uint64_t in_doubt;
	/* Committed or in doubt, and only a part of the records is there. */
	uint64_t torn;
	/* Records of aborted transactions that the read-back or a consumer with read_committed got. */
	uint64_t aborted_visible;
	/* Transactions with records in partitions that were not read completely. */
	uint64_t unverified;
	/* Producers that were refused: another one has their transactional id, or their transaction timed out. */
	uint64_t fenced;
	/* Offsets behind the last stable one after the run: an open transaction hides them. */
	uint64_t held_back;
	/* From the request to the response; -1: none was committed. */
	int64_t commit_p50_ns, commit_max_ns;
	/* The longest time in which no transaction could be ended, and its start; 0: none above late_after. */
	int64_t blocked_ns, blocked_at_ns;
	/* Of a workload that copies another topic: the records of that topic, as far as it came. */
	bool is_copying;
	uint64_t copied;       /* at least once */
	uint64_t not_copied;   /* though later ones of their partition were */
	uint64_t copied_again; /* copies beyond the first */
	struct broken_transaction first_broken[LOST_SHOWN];
	size_t n_first_broken;
};

/* Each replica compared with the others of its partition: same + differ + unread = len. */
struct replicas_finding {
	const struct event **all; /* EVENT_REPLICA, as recorded; borrowed from the run */
	size_t len;               /* 0: nothing was compared */
	size_t same, differ, unread;
};

/* What a line of a node's log is about, the most telling first. */
enum log_subject {
	LOG_ABOUT_FAILURE,
	LOG_ABOUT_REFUSED_WRITE,
	LOG_ABOUT_QUORUM,
	LOG_ABOUT_CONNECTION,
	LOG_ABOUT_BROKER,
	LOG_ABOUT_GROUP,
	LOG_ABOUT_ROUTINE,
	LOG_SUBJECTS
};

/* A meaning that lines of a node's log had in a phase, explained in plain words (log_patterns.c). */
struct log_pattern_row {
	int phase;
	int32_t node;
	struct message words;
	uint64_t count; /* lines that mean this */
	int64_t first_ns, last_ns;
	enum log_subject subject;
	/* Within its subject, the lowest tells most. */
	unsigned rank;
	/* The first of the lines. */
	char *line;
	/* Of refused writes; else NULL. */
	char *topic;
};

/* A node or another service ended, and no action had stopped it (exits.c). */
struct exit_finding {
	int32_t node;
	/* The name of a program of the user on this machine, borrowed from the run; `node` is NO_NODE then. */
	const char *program;
	int64_t at_ns;
	/* -1: unknown */
	int exit_code;
	bool out_of_memory;
	/* Somebody else sent it a signal through Docker. */
	bool from_outside;
	/* When it was started again, by whomever; NEVER: it stayed down. */
	int64_t started_ns;
	/* The line of its log that most likely has the cause; NULL: the record has no line. */
	char *cause;
	/* The last lines of its log. */
	struct text_list log;
};

struct instrument_finding {
	int64_t worst_late_ns; /* longest delay of the ticker */
	int64_t worst_late_at_ns;
	int64_t observer_gap_ns; /* the longest */
	double cpu_share;        /* CPU time of kchaos, as a share of one core */
	double contended; /* as phase_finding.contended, for the whole measurement */
	int64_t peak_rss_kib;
	/* EVENT_CPU, by time; borrowed from the run */
	const struct event **cpu;
	size_t n_cpu;
};

/* Disk space of a node's partitions, as it reported after the last phase. */
struct disk_finding {
	int32_t node;
	int64_t bytes; /* -1: unknown */
};

struct findings {
	const struct run *run; /* borrowed */
	int64_t begin_ns,
		end_ns; /* the measurement: first phase's begin, last one's end */
	struct phase_finding *phases; /* as the plan's */
	struct action_finding *actions;
	size_t n_actions;
	struct workload_finding *workloads; /* as the plan's */
	int64_t bucket_ns; /* length of a bucket, for the rates of all workloads */
	size_t n_buckets;
	struct node_span *node_spans; /* covering begin..end, node by node, by time */
	size_t n_node_spans;
	/* by time; also those before the first phase and after the last one */
	struct exit_finding *exits;
	size_t n_exits;
	/* The Docker daemon of every node was watched to the end, so no exit is missing. */
	bool exits_observed;
	struct program_finding *programs; /* as the plan's (programs.h) */
	/* the user's groups and topics (stalls.h) */
	struct watch_finding *watches;
	size_t n_watches;
	struct controller_span *controllers; /* covering begin..end */
	size_t n_controllers;
	size_t controller_changes;                  /* to another node or epoch */
	struct stale_controller *stale_controllers; /* by their end */
	size_t n_stale_controllers;
	const char *
		overloaded; /* what was observed, if the run ended because its load was not served; else NULL */
	int64_t overloaded_ns; /* when that was found */
	bool observed; /* the observer has recorded something, so missing events have a meaning */
	struct topic_finding *topics; /* as the plan's */
	/* of all topics of the cluster */
	struct partition_outages partition_outages;
	struct cluster_design design;
	/* analyse/application.h; NULL: the run had no capture */
	struct application *application;
	/* no load ran and no fault was injected (model/survival.h) */
	bool cluster_too_small;
	struct reconciliation
		*reconciliations; /* one per producing workload, plan order */
	size_t n_reconciliations;
	/* One for each workload with `arrives`, in the order of the plan (arrivals.h). */
	struct arrival_finding *arrivals;
	size_t n_arrivals;
	/* The lost records by their cause (losses.h). */
	struct loss *losses;
	size_t n_losses;
	struct transactions_finding
		*transactions; /* one per transactional workload, plan order */
	size_t n_transactions;
	bool settled;     /* the read-back took place and was complete */
	uint64_t foreign; /* records in the topics that kchaos did not write */
	struct replicas_finding replicas;
	/* The user's clients (captured_clients.h); NULL: the run had no capture. */
	struct capture_findings *capture;
	struct instrument_finding instrument;
	struct disk_finding *disks; /* as the last snapshot's nodes */
	size_t n_disks;
	int64_t read_back_ns; /* duration of the read-back; -1: unknown */
	uint64_t read_back;   /* records read */
	struct span *gaps;    /* intervals without observation, in time order */
	size_t n_gaps;
	struct clock_finding *
		clocks; /* of the hosts' Docker daemons, in the order of their first measurement */
	size_t n_clocks;
	struct log_pattern_row *log_patterns; /* by the time of their first line */
	size_t n_log_patterns;
	struct message *notes; /* what limits the meaning of the numbers */
	size_t n_notes;
};

/* -1: a ledger contradicts itself (kind ERR_USAGE); nothing is left to release. */
int findings_make(struct findings *f, const struct run *run, struct err *e);
void findings_release(struct findings *f);

/* The longest outage of a workload within [from, to); time outside does not count. */
struct longest {
	int64_t ns, bar_ns;          /* 0: none */
	const struct window *window; /* NULL: none */
};
enum { ANY_PARTITION = -1 };
struct longest findings_longest(const struct workload_finding *w, int32_t partition,
				int64_t from_ns, int64_t to_ns);

/* The name of what was unavailable: "payments/3", for requests "kafka2" or "any broker". Caller frees. */
char *findings_target_name(const struct findings *f, size_t workload, int32_t part);
struct message findings_target(const struct findings *f, size_t workload, int32_t part);

/* Did kchaos produce records, and not read all of them back? */
bool findings_lack_read_back(const struct findings *f);

/* The transactions of a workload; NULL: it has none. */
const struct transactions_finding *findings_transactions(const struct findings *f,
							 size_t workload);

/* Changes of the active controller that fall into [from, to). */
size_t findings_controller_changes(const struct findings *f, int64_t from_ns,
				   int64_t to_ns);

/* The longest time within [from, to) that a controller was stale; *out: this controller; NULL: none. */
int64_t findings_stale_ns(const struct findings *f, int64_t from_ns, int64_t to_ns,
			  const struct stale_controller **out);

#endif
