/*
 * rules.h - what a failure does to a KRaft cluster and its clients, as a table: when, under which condition, with which
 * effect, how long afterwards, and where it is known from.
 *
 * Simulation (simulation.h) and what-if analysis (what_if.h) get their durations from here, and name rules as
 * the reasons of what they predict. docs/reference/prediction-rules.md has the table; a unit test compares them.
 * Threads: const. Fails: never.
 */
#ifndef MODEL_FAILURES_RULES_H
#define MODEL_FAILURES_RULES_H

#include "base/strbuf.h"
#include "model/failures/failover_settings.h"

/* A duration that differs from case to case, within these limits. */
struct delay {
	int64_t least_ns, most_ns;
};

/* How well a rule is known. */
enum rule_support {
	RULE_SEEN_ONCE = 1, /* one run; the mechanism is likely */
	RULE_SEEN,          /* Kafka's source and one run, or several runs */
	RULE_KNOWN,         /* Kafka's source and several runs */
};

enum rule_id {
	/* quorum */
	RULE_MAJORITY,
	RULE_CONTROLLER_FAILS,
	RULE_CONTROLLER_STOPS,
	RULE_CONTROLLER_STAYS,
	RULE_MAJORITY_RETURNS,
	RULE_SESSIONS_RESTART,
	/* brokers */
	RULE_BROKER_FENCED,
	RULE_BROKER_STOPS,
	RULE_STOP_TAKES,
	RULE_STOP_HANGS,
	RULE_VOTER_STARTS,
	RULE_BROKER_STARTS,
	RULE_OLD_SESSION,
	RULE_NEW_DISK,
	RULE_DISK_FULL,
	/* partitions */
	RULE_NEXT_LEADER,
	RULE_ELIGIBLE_REPLICAS,
	RULE_UNCLEAN_LEADER,
	RULE_REPLICA_LAGS,
	RULE_REPLICA_RETURNS,
	RULE_REPLICA_RETRIES,
	RULE_UNCOPIED_RECORDS,
	RULE_DAMAGED_LOGS,
	RULE_OLD_CONTROLLER,
	RULE_LEADERS_BALANCED,
	/* which requests are served */
	RULE_NO_LEADER,
	RULE_BELOW_MIN_ISR,
	RULE_SILENT_REPLICA,
	RULE_READ_BELOW_MIN_ISR,
	RULE_READ_AWAITS_REPLICA,
	RULE_SHARED_CONNECTION,
	RULE_NO_CONTROLLER,
	RULE_BROKER_DOWN,
	RULE_NO_COORDINATOR,
	RULE_REQUEST_REPEATED,
	RULE_RECORD_BEHIND,
	/* groups and transactions */
	RULE_MEMBER_KILLED,
	RULE_MEMBER_STOPS,
	RULE_MEMBER_JOINS,
	RULE_STATIC_MEMBER,
	RULE_READER_AWAY,
	RULE_NO_MEMBER,
	RULE_SESSION_EXPIRES,
	RULE_COMMIT_WAITS,
	RULE_WHOLE_TRANSACTION,
	RULE_OPEN_TRANSACTION,
	RULE_TRANSACTION_EXPIRES,
	/* network */
	RULE_STALE_LEADER,
	RULE_LONE_LEADER,
	RULE_CONGESTED_LINK,
	RULE_CONNECTIONS_RETRY,
	RULE_RETURNING_REPLICA,
	/* clients */
	RULE_PRODUCER_MOVES,
	RULE_CONSUMER_MOVES,
	RULE_CLIENT_BACKS_OFF,
	RULE_NO_BOOTSTRAP,
	RULE_FROZEN_LEADER,
	RULE_JAVA_PRODUCER_MOVES,
	RULE_JAVA_TIMES_OUT,
	RULE_JAVA_CONSUMER_WAITS,
	RULE_JAVA_CONSUMER_MOVES,
	RULE_COUNT,
	RULE_NONE = RULE_COUNT
};

/* How long the effect takes: what follows from settings, else what the machine needs; 0 to 0: at once, or as `effect`
 * says. */
struct rule_time {
	struct delay (*follows)(const struct failover_settings *s); /* or NULL */
	int least_ms, most_ms; /* the longest one grows with the load of the machine */
};

struct rule {
	const char *name;
	struct rule_time after;
	const char *source; /* a class of Kafka or librdkafka, or what it was seen in */
	enum rule_support support;
	const char *when;
	const char *condition; /* "": always */
	const char *effect;
};
extern const struct rule rules[RULE_COUNT];

/* "If a producer writes with acks=all and a replica in the ISR does not fetch, the write waits ..." */
void rule_sentence(enum rule_id id, struct strbuf *out);

/* {0, 0} for a rule without a delay. */
struct delay rule_delay(enum rule_id id, const struct failover_settings *s);

/* How long acks=all waits for nodes that crash: until their sessions have ended. */
struct delay rule_crash_delay(const struct failover_settings *s,
			      bool has_active_controller);
/* The longest time that still counts as a failover. */
int64_t rule_failover_limit_ns(const struct failover_settings *s);
/* The longest wait for a cluster and its clients to settle: a failover, and then a request that times out. */
int64_t rule_settling_limit_ns(const struct failover_settings *s);

/* The first replica of each kind that may lead, as an index of the caller; negative: there is none. */
struct leader_candidates {
	int in_sync, eligible, last_leader, any;
};
struct elected_leader {
	/* negative: none */
	int node;
	bool is_unclean;
};
/* RULE_NEXT_LEADER, RULE_ELIGIBLE_REPLICAS and RULE_UNCLEAN_LEADER: whom the controller elects. */
struct elected_leader rule_elect(struct leader_candidates c, bool may_be_unclean);

/* "8 to 11 s", "0.1 to 0.5 s", "10 s" */
void rule_delay_text(struct delay d, struct strbuf *out);

/* The tables of rules and of Kafka's versions in Markdown, for docs/reference/prediction-rules.md. */
void rules_markdown(struct strbuf *out);

#endif
