/* timeouts.c - timeouts that outlast the clients' patience, or contradict each other. */
#include "runner/review/reviewer.h"

#include <inttypes.h>

struct timeout {
	/* nullptr: a default of the clients */
	const char *key;
	int64_t default_ms;
	/* enum role: the nodes that apply it */
	unsigned role;
};

static struct timeout timeout_of_setting(enum setting_id id)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];

	return (struct timeout){row->key, row->fallback, row->role};
}

/* ---- too long ---- */

static void timeouts_check_failover(struct reviewer *r, const struct kafka_node *n)
{
	/* The limits are the clients' defaults for a request and for the delivery of a record. */
	static const struct {
		enum setting_id id;
		int64_t most_ms;
		const char *consequence;
	} rows[] = {
		{SETTING_SESSION_TIMEOUT, 30'000,
		 "the partitions of a crashed broker have no leader"},
		{SETTING_QUORUM_FETCH_TIMEOUT, 30'000,
		 "a crashed controller has no successor"},
		{SETTING_REPLICA_LAG, 120'000,
		 "a stuck follower blocks writes with acks=all"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const struct timeout t = timeout_of_setting(rows[i].id);
		int64_t ms;

		if (n->roles & t.role && node_known_number(n, t.key, t.default_ms, &ms) &&
		    ms > rows[i].most_ms)
			review_report(r,
				      (struct draft_finding){
					      .rule = REVIEW_SLOW_FAILOVER,
					      .at = kafka_node_place(n, t.key),
					      .fix = node_spell_fix(n, t.key, "%" PRId64,
								    t.default_ms)},
				      "%s is %" PRId64 ", so %s for %" PRId64 " s", t.key,
				      ms, rows[i].consequence, ms / 1000);
	}
}

/* ---- in the wrong order ---- */

struct timeout_pair {
	struct timeout shorter, longer;
	bool may_be_equal;
	enum review_level level;
	const char *consequence;
};

/* A timeout as one node has it. */
struct node_timeout {
	const struct kafka_node *node;
	struct timeout timeout;
	int64_t ms;
};

/* False: the node does not apply it, or the files do not show it. */
static bool node_timeout_read(struct node_timeout *t)
{
	t->ms = t->timeout.default_ms;
	return t->node->roles & t->timeout.role &&
	       (!t->timeout.key ||
		node_known_number(t->node, t->timeout.key, t->ms, &t->ms));
}

static const struct ynode *node_timeout_place(const struct node_timeout *t)
{
	return t->timeout.key && t->ms != t->timeout.default_ms
		       ? node_written_at(t->node, t->timeout.key)
		       : nullptr;
}

/* `wrong` is the one that is not at its default. */
static void timeouts_report_pair(struct reviewer *r, const struct timeout_pair *pair,
				 const struct node_timeout *wrong,
				 const struct node_timeout *other)
{
	const char *key = wrong->timeout.key;
	const struct draft_finding draft = {
		.rule = REVIEW_CONFLICTING_TIMEOUTS,
		.level = pair->level,
		.at = kafka_node_place(wrong->node, key),
		.other = node_timeout_place(other),
		.fix = node_spell_fix(wrong->node, key, "%" PRId64,
				      wrong->timeout.default_ms),
	};

	review_report(r, draft, "%s is %" PRId64 " and %s %" PRId64 ", so %s", key,
		      wrong->ms,
		      other->timeout.key ? other->timeout.key : "the clients' default",
		      other->ms, pair->consequence);
}

/* Timeouts of two roles are compared across all nodes, others within each node. */
static void timeouts_check_pair(struct reviewer *r, const struct timeout_pair *pair,
				const struct kafka_node *n)
{
	struct node_timeout shorter = {n, pair->shorter, 0};

	if (!node_timeout_read(&shorter))
		return;
	FOR_EACH_NODE (peer, r) {
		struct node_timeout longer = {peer, pair->longer, 0};

		if ((peer != n && pair->shorter.role == pair->longer.role) ||
		    !node_timeout_read(&longer) || shorter.ms < longer.ms ||
		    (shorter.ms == longer.ms && pair->may_be_equal))
			continue;
		if (node_timeout_place(&shorter))
			timeouts_report_pair(r, pair, &shorter, &longer);
		else if (node_timeout_place(&longer))
			timeouts_report_pair(r, pair, &longer, &shorter);
	}
}

void review_timeouts(struct reviewer *r)
{
	static const char ends[] = "the node ends at its start";
	static const char refused[] =
		"consumers cannot join a group unless they set session.timeout.ms";
	const struct timeout fetch_wait = {"replica.fetch.wait.max.ms", 500, ROLE_BROKER};
	const struct timeout consumer_session = {nullptr, 45'000, ROLE_BROKER};
	const struct timeout_pair pairs[] = {
		{timeout_of_setting(SETTING_HEARTBEAT_INTERVAL),
		 timeout_of_setting(SETTING_SESSION_TIMEOUT), false, LEVEL_BROKEN,
		 "a healthy broker is fenced between its heartbeats"},
		{fetch_wait, timeout_of_setting(SETTING_REPLICA_LAG), true, LEVEL_FATAL,
		 ends},
		{fetch_wait,
		 {"replica.socket.timeout.ms", 30'000, ROLE_BROKER},
		 true,
		 LEVEL_FATAL,
		 ends},
		{{"group.min.session.timeout.ms", 6'000, ROLE_BROKER},
		 consumer_session,
		 true,
		 LEVEL_RISK,
		 refused},
		{consumer_session,
		 {"group.max.session.timeout.ms", 1'800'000, ROLE_BROKER},
		 true,
		 LEVEL_RISK,
		 refused},
		{{nullptr, 60'000, ROLE_BROKER},
		 {"transaction.max.timeout.ms", 900'000, ROLE_BROKER},
		 true,
		 LEVEL_RISK,
		 "producers cannot begin a transaction unless they set transaction.timeout.ms"},
	};

	FOR_EACH_NODE (n, r) {
		for (size_t i = 0; i < ARRAY_LEN(pairs); i++)
			timeouts_check_pair(r, &pairs[i], n);
		if (r->wants_redundancy)
			timeouts_check_failover(r, n);
	}
}
