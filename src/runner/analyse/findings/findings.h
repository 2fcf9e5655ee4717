/*
 * findings.h - the findings of a run, computed from its run directory: the input of verdict and reports.
 *
 * A pure function of the run directory (no clock, no network): the same directory gives the same
 * findings, byte for byte in results.json. Definitions: docs/reference/measurement-rules.md. Instants are ns since
 * run start; lengths are ns. Owner: the caller of findings_make(); const afterwards.
 */
#ifndef ANALYSE_FINDINGS_FINDINGS_H
#define ANALYSE_FINDINGS_FINDINGS_H

#include "model/plan/expectation.h"
#include "runner/analyse/design/design.h"
#include "runner/analyse/findings/actions.h"
#include "runner/analyse/findings/changes.h"
#include "runner/analyse/findings/cluster.h"
#include "runner/analyse/findings/damaged.h"
#include "runner/analyse/findings/partition_outages.h"
#include "runner/analyse/findings/records.h"
#include "runner/analyse/findings/workloads.h"
#include "runner/record/reader.h"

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

struct findings {
	const struct run *run; /* borrowed */
	/* see findings_make_without(); NULL: none */
	const struct judge_rule *rule_left_out;
	/* the measurement: first phase's begin, last one's end */
	int64_t begin_ns, end_ns;
	struct phase_finding *phases; /* as the plan's */
	struct action_finding *actions;
	size_t n_actions;
	/* When the first fault was requested: see action_kind_begins_fault(). NO_FAULT: never, so each instant is before it. */
	int64_t first_fault_ns;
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
	/* Docker's event of the first start by which a node has lost a fault, and that fault (lapsed_fault.h); NULL: none. */
	const struct event *lapse;
	const struct action_finding *lapsed_fault;
	struct program_finding *programs; /* as the plan's (programs.h) */
	/* the user's groups and topics (stalls.h) */
	struct watch_finding *watches;
	size_t n_watches;
	struct controller_span *controllers; /* covering begin..end */
	size_t n_controllers;
	size_t controller_changes;                  /* to another node or epoch */
	struct stale_controller *stale_controllers; /* by their end */
	size_t n_stale_controllers;
	/* Former controllers that a fault hid from kchaos, with the longest time that they can have been stale. */
	struct stale_controller *hidden_controllers;
	size_t n_hidden_controllers;
	/* what was observed, if the run ended because its load was not served; else NULL */
	const char *overloaded;
	int64_t overloaded_ns;   /* when that was found */
	struct spans user_waits; /* with --step: between two phases, by time */
	struct spans pauses;     /* of the requests, by kchaos; by time */
	bool observed; /* the observer has recorded something, so missing events have a meaning */
	struct topic_finding *topics; /* as the plan's */
	/* of all topics of the cluster */
	struct partition_outages partition_outages;
	struct cluster_changes changes;
	struct cluster_design design;
	/* analyse/subjects/application.h; NULL: the run had no capture */
	struct application *application;
	/* of an external cluster (model/run/health.h); NULL: the run has not recorded it */
	struct health *health;
	/* the topics and groups of others (analyse/subjects/data_entries.h); NULL: the run has not followed them */
	struct user_data *user_data;
	/* predict/check/forecast_check.h; NULL: the run was not compared with a forecast */
	struct forecast_check *forecast;
	/* what was checked, and what was not (analyse/coverage/coverage.h) */
	struct coverage *coverage;
	/* no load ran and no fault was injected (model/plan/survival.h) */
	bool cluster_too_small;
	/* one per producing workload, plan order */
	struct reconciliation *reconciliations;
	size_t n_reconciliations;
	/* One for each workload with `arrives`, in the order of the plan (arrivals.h). */
	struct arrival_finding *arrivals;
	size_t n_arrivals;
	/* The lost records by their cause (losses.h). */
	struct loss *losses;
	size_t n_losses;
	struct damaged_list damaged;
	/* Records that a consumer will never receive, by consumer and cause. */
	struct skipped_records *skips;
	size_t n_skips;
	/* one per transactional workload, plan order */
	struct transactions_finding *transactions;
	size_t n_transactions;
	/* The run did not reach the end of its verification: it was killed or interrupted, or it gave up. A count of 0 may then
	 * mean that it was not counted. */
	bool ended_early;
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
	/* of the hosts' Docker daemons, in the order of their first measurement */
	struct clock_finding *clocks;
	size_t n_clocks;
	struct log_pattern_row *log_patterns; /* by the time of their first line */
	size_t n_log_patterns;
	struct message *notes; /* what limits the meaning of the numbers */
	size_t n_notes;
};

#define NO_FAULT INT64_MAX

static inline bool findings_have_fault(const struct findings *f)
{
	return f->first_fault_ns != NO_FAULT;
}

/* The phase that an instant falls into, or n_phases. */
static inline size_t findings_phase_at(const struct findings *f, int64_t at_ns)
{
	size_t n = f->run->header.plan.n_phases;

	for (size_t i = 0; i < n; i++)
		if (f->phases[i].begun && at_ns >= f->phases[i].begin_ns &&
		    at_ns < f->phases[i].end_ns)
			return i;
	return n;
}

/* Did an action with this trait take effect? */
bool findings_have_action(const struct findings *f, unsigned trait);
/* How long the run waited for traffic in vain, if it ended there without a fault; else 0. */
int64_t findings_idle_ns(const struct findings *f);
/* When the poison record was written; NEVER: the last fault is another one. */
int64_t findings_poison_ns(const struct findings *f);

/* The time of a RUN event; NEVER: there is none. */
int64_t run_mark_ns(const struct findings *f, const char *text);

/* The pause of the requests that explains a silence from then on; NULL: none does. */
const struct span *findings_pause_at(const struct findings *f, int64_t at_ns);
/* An end of the application then is a result of the replay, and changes no other count. */
bool findings_replay_at(const struct findings *f, int64_t at_ns);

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

/* The longest time within [from, to) that one of these controllers was stale; *out: this controller; NULL: none. */
int64_t stale_longest_ns(const struct stale_controller *all, size_t n, int64_t from_ns,
			 int64_t to_ns, const struct stale_controller **out);

static inline bool partitions_were_observed(const struct findings *f)
{
	return f->partition_outages.observed_from_ns != NEVER && f->end_ns > f->begin_ns;
}

/* The part of `s` in which the run waited for the user. */
static inline int64_t findings_user_wait_ns(const struct findings *f, struct span s)
{
	return spans_covered(f->user_waits.at, f->user_waits.len, s);
}

#endif
