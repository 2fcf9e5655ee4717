/*
 * workloads.h - what kchaos' own workloads met: their load, their outages and the reasons.
 */
#ifndef ANALYSE_FINDINGS_WORKLOADS_H
#define ANALYSE_FINDINGS_WORKLOADS_H

#include "base/hist.h"
#include "model/kafka/operation.h"
#include "model/messages/message.h"
#include "model/plan/plan.h"
#include "runner/analyse/findings/outage.h"
#include "runner/analyse/findings/reason.h"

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

enum { OUTAGE_STAGES = 4 };

/* A part of an outage with one reason. */
struct outage_stage {
	enum reason reason;
	/* Without a controller: the obstacle that only a controller could remove. Else, or without one: `reason`. */
	enum reason obstacle;
	/* The node that was in the way; -1: none. */
	int32_t node;
	/* There was no controller, but a majority of the voters was there to elect one. */
	bool is_election;
	int64_t ns;
};

/* The reasons of an outage, by the observer's data and the errors. */
struct outage_reason {
	enum reason reason; /* the one with the largest share */
	enum reason first;  /* the one that it began with */
	int first_action;   /* what it began with: index in findings.actions; -1: none */
	int64_t ns[REASON_COUNT]; /* together outage_end_ns() - outage_start_ns() */
	struct message *evidence; /* of the first reason first */
	size_t n_evidence;
	/* In order of time, without those that explain little. One has the main reason. None: it is the only one. */
	struct outage_stage stages[OUTAGE_STAGES];
	size_t n_stages;
};

/* An outage of one partition: from the last success before it to the first one after it. */
struct window {
	struct outage outage;
	enum operation operation;
	size_t workload;
	int32_t partition;
	bool unstarted; /* no success before it: from_ns is the start of the measurement */
	bool widened; /* kchaos itself was delayed at its start or end: the error bars include it */
	/* It may have ended this much before outage.to_earliest_ns: a request waited in vain, and no other was sent. */
	int64_t hidden_ns;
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
	/* a sentence; none: the observed outage is as expected */
	struct message difference;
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
	/* Of a phase before the first fault: not served, but their outcome was still open when it began. */
	uint64_t hit_by_action;
	/* when the first of them was due */
	int64_t first_hit_ns;
	/* unknown records without a row, found by a gap in the sequence numbers */
	uint64_t missing;
	uint64_t stale; /* outdated responses (metadata) */
	/* minimum payload of served and late records; 0: the size varies */
	uint64_t bytes_served;
	int64_t longest_ns; /* longest outage of a single partition within the phase */
	int64_t longest_bar_ns; /* its error bar: the true value differs by at most this */
	int32_t longest_partition; /* -1: no outage */
	int64_t any_ns; /* time in which at least one partition was unavailable */
	int64_t all_ns; /* time in which all partitions with load were unavailable */
	struct hist *latency; /* from due time to response, of served and late records */
	/* consumers: from a record's due time at its producer to its first receipt, by that due
	 * time; else NULL */
	struct hist *end_to_end;
	int64_t worst_lag_ns; /* schedule lag: sent - due, less the wait for a full queue */
	/* consumers: repeated receipts of a record, by the time of the receipt */
	uint64_t redelivered;
	uint64_t rebalances; /* consumers: assignments of the member that got the most */
	uint64_t saturated;  /* sent later than late_after, or refused by a full queue */
	uint64_t held_by_queue; /* of these: the client had reported its queue as full */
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

/* A workload that sends a fixed number of records as fast as possible (model/run/ledger.h). */
struct perf_finding {
	/* first record handed to the client, last response; NEVER: it did not begin */
	int64_t from_ns, to_ns;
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
	/* from due time to response, of records due in the bucket; -1: no response */
	int64_t p50_ns, p99_ns, max_ns;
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
	/* A record gets its row with its outcome, so a killed run lacks those that still waited. In this time, the workload
	 * was neither idle nor free of outages, as far as anybody knows. Empty: all is recorded. */
	struct span unrecorded;
	int64_t steady_p99_ns; /* p99 latency before the first fault; -1: unknown */
	/* consumers: acknowledged records that it had not come to when the run ended */
	uint64_t unread;
	/* and all that it was to receive and did not */
	uint64_t never_received;
	/* consumers: how often a member went back in a partition without a reason; and where it is unknown whether it had one */
	uint64_t nonmonotonic_polls, maybe_nonmonotonic_polls;
	bool has_received;
	bool late_after_too_small; /* less than 3 x steady p99: outages may be noise */
	bool measurable;           /* false: acks=0 proves nothing */
};

static inline bool workload_lacks_outcomes(const struct workload_finding *w,
					   struct span within)
{
	return span_ns(span_within(w->unrecorded, within)) > 0;
}

#endif
