/*
 * evidence.h - the searches for what made an expectation fail. Each describes what it finds as a case for the table of fixes (fixes.h).
 *
 * Owner: next_steps_of(). Threads: one. Fails: never.
 */
#ifndef ADVICE_EVIDENCE_H
#define ADVICE_EVIDENCE_H

#include "runner/advice/advice.h"
#include "runner/analyse/common/partition_history.h"
#include "runner/expect/culprits.h"

/* What follows from one change of the cluster is observed within this time. */
#define SAME_CHANGE_NS NS_PER_S

/* Of a run with many partitions, the longest outages are examined. */
enum { OUTAGES_EXAMINED = 64 };

/* The search for the next steps after one expectation. */
struct advice_search {
	const struct findings *f;
	const struct plan *plan;
	/* NULL: it is for a problem of the application. */
	const struct expect_plan *x;
	/* Its phase, or the measurement. */
	struct span scope;
	/* By workload: it met the expectation, which others failed. NULL: none did. */
	bool *has_passed;
	struct next_steps found;
	/* Timeouts get their smallest value, where none meets the limit alone. */
	bool takes_least;
	/* The most that the advised timeouts can take off the outage. */
	int64_t gain_ns;
};

/* ---- steps.c. All take the values, steps and messages that they get. ---- */

struct next_step next_step_of_change(enum advice_scope scope, const char *of,
				     struct advised_setting change);
void next_step_release(struct next_step *step);
/* "run with `--set topic/orders:min.insync.replicas=2` (now 3)". Fills `sets`. */
struct message next_step_spell_change(const struct advice_search *s,
				      struct next_step *step);
/* "CHANGE. Then EFFECT. Cost: COST"; `effect` may be none. */
void advise_change(struct advice_search *s, struct next_step step, struct message effect);
/* "TEXT. Cost: COST. To try it, CHANGE" */
void advise_step(struct advice_search *s, struct next_step step, struct message text);
void advise_hint(struct advice_search *s, struct message text);

/* As in Kafka's configuration. Caller frees. */
char *advice_setting_text(enum setting_id id, int64_t value);

/* ---- advice.c ---- */

/* 309 for Kafka 3.9; 0: the cluster has the newest one, or does not say. */
int advice_older_kafka(const struct findings *f);
/* Is the expectation about this workload, which may have made it fail? */
bool advice_suspects(const struct advice_search *s, size_t workload);
/* A latency from end to end is also about the producers. */
bool advice_is_about(const struct advice_search *s, size_t workload);
/* Of a workload, in the scope of the expectation. */
const struct scheduled_load *advice_load(const struct advice_search *s, size_t workload);

/* ---- fixes_timeouts.c ---- */

enum timeout_id {
	TIMEOUT_BROKER_SESSION,
	TIMEOUT_CONTROLLER_ELECTION,
	TIMEOUT_REPLICA_LAG,
	TIMEOUT_MEMBER_SESSION,
	TIMEOUT_TRANSACTION,
};

/* A wait that a timeout ends. */
struct timed_wait {
	enum timeout_id timeout;
	/* Whose timeout it is; NULL: that of the nodes. */
	const struct workload_plan *workload;
	/* As observed. */
	struct span span;
	/* The outage that it is a part of, and its limit; -1: there is no limit. */
	int64_t outage_ns, limit_ns;
};

/* Adds the step if the wait was as long as the timeout makes it, and a shorter one would help. */
void advise_timeout(struct advice_search *s, const struct timed_wait *wait);
/* The same for the only wait of an outage. If no value can meet the limit, the step says so. */
void advise_sole_timeout(struct advice_search *s, const struct timed_wait *wait);

/* ---- outages.c ---- */

void advise_on_outages(struct advice_search *s);
void advise_on_quorum(struct advice_search *s);
/* When a broker was first reported as fenced within `within`; NEVER: it was not. */
int64_t advice_fenced_ns(const struct findings *f, int32_t node, struct span within);
/* The sessions of all brokers start again when another controller becomes active. */
struct span advice_session(const struct findings *f, struct span wait);

/* ---- clients.c ---- */

enum client_symptom {
	SYMPTOM_SLOW,
	SYMPTOM_RECOVERY,
	SYMPTOM_REJECTS,
	SYMPTOM_TIMES_OUT,
	/* Its records were late because it kept trying. */
	SYMPTOM_PATIENT,
	/* No usual session timeout would meet the limit. */
	SYMPTOM_DEAD_MEMBER,
};
/* Of a producer whose records have failed with this error. */
enum client_symptom symptom_of_error(int code);
/* False: the scenario sets nothing that has this symptom, for such a time. */
bool advise_by_settings(struct advice_search *s, const struct workload_plan *w,
			enum client_symptom symptom, int64_t lasted_ns);
struct message hint_by_error(const struct workload_plan *w,
			     const struct error_share *error);
/* That of the failed commits of a workload, if they have made the expectation fail; else its `count` is 0. */
struct error_share advice_commit_error(const struct advice_search *s, size_t workload);
/* By what the clients have reported. */
void advise_on_signals(struct advice_search *s);
void advise_on_own_settings(struct advice_search *s);
void advise_on_groups(struct advice_search *s);
void advise_on_throughput(struct advice_search *s);

/* ---- saturation.c ---- */

/* The load of the scenario, in bytes a second for each running broker, above the limit of a `rate` on all of them. */
struct saturation {
	/* 0: there is no such limit */
	size_t brokers;
	int64_t needed, limit;
};
struct saturation advice_saturation(const struct advice_search *s);

/* ---- records.c ---- */

void advise_on_skips(struct advice_search *s);
void advise_on_losses(struct advice_search *s);
void advise_on_retries(struct advice_search *s);
void advise_on_ids(struct advice_search *s);
void advise_on_stalls(struct advice_search *s);

/* ---- cluster.c ---- */

enum node_condition advice_node_state(const struct findings *f, int32_t id,
				      int64_t at_ns);
bool node_condition_is_down(enum node_condition state);
/* The nodes of this role that are down at the end of the scope. */
size_t advice_nodes_down(const struct advice_search *s, unsigned role);
void advise_on_health(struct advice_search *s);
/* True: the damage to the user's topics and groups is all that has failed it. */
bool advise_on_user_data(struct advice_search *s, const struct expect_result *j);
void advise_on_exits(struct advice_search *s);
void advise_on_replica_states(struct advice_search *s);
/* For an expectation about leaders, elections, the quorum or changes of the ISR. */
void advise_on_cluster(struct advice_search *s);
void advise_on_leaders(struct advice_search *s);

#endif
