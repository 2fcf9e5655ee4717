/* fixes_timeouts.c - the fixes that shorten a timeout: which value to try, and what the rules give for it. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "model/failures/rules.h"

#include <inttypes.h>

/* A wait has error bars, and the rules are about an idle machine. */
#define LEAST_OF_RULE 0.7

/* A value that does not shorten the wait to this share of it is not worth its price. */
#define WORTH_THE_PRICE 0.8

/* A wait that is less than this share of an outage does not decide it. */
#define SHARE_THAT_DECIDES 0.25

enum { VALUES_MOST = 5 };

#define AT(member) offsetof(struct failover_settings, member)

/* clang-format off */
static const struct timeout_row {
	enum rule_id rule;
	/* SETTING_COUNT: a property of the client. */
	enum setting_id setting;
	size_t at;
	/* Values that are in use, in ms, descending; 0 ends them. */
	int values[VALUES_MOST + 1];
	/* The wait also counts if something else ended it before the timeout. */
	bool may_end_early;
	/* Heartbeats must be sent this often within the timeout; 0: there are none. */
	int heartbeats;
	const char *heartbeat;
	size_t heartbeat_at;
} timeout_rows[] = {
	[TIMEOUT_BROKER_SESSION] = {RULE_BROKER_FENCED, SETTING_SESSION_TIMEOUT, AT(session_ns),
		{18000, 9000, 6000, 4000, 3000}, false, 4, "broker.heartbeat.interval.ms", AT(heartbeat_ns)},
	[TIMEOUT_CONTROLLER_ELECTION] = {RULE_CONTROLLER_FAILS, SETTING_QUORUM_FETCH_TIMEOUT, AT(quorum_fetch_ns),
		{2000, 1000}, false, 0, NULL, 0},
	[TIMEOUT_REPLICA_LAG] = {RULE_REPLICA_LAGS, SETTING_REPLICA_LAG, AT(replica_lag_ns),
		{30000, 10000, 5000, 3000}, false, 0, NULL, 0},
	/* Brokers refuse less than group.min.session.timeout.ms, which is 6000 by default. */
	[TIMEOUT_MEMBER_SESSION] = {RULE_MEMBER_KILLED, SETTING_COUNT, AT(group_session_ns),
		{10000, 6000}, false, 3, "heartbeat.interval.ms", AT(group_heartbeat_ns)},
	[TIMEOUT_TRANSACTION] = {RULE_TRANSACTION_EXPIRES, SETTING_COUNT, AT(transaction_ns),
		{30000, 10000, 5000}, true, 0, NULL, 0},
};
/* clang-format on */

/* A wait with its row, and the settings that were in effect. */
struct timeout_case {
	const struct timed_wait *wait;
	const struct fix_row *fix;
	const struct timeout_row *row;
	struct failover_settings settings;
	/* What is left of the outage without the wait. */
	int64_t rest_ns;
	bool takes_least;
};

static int64_t timeout_get_ns(const struct failover_settings *s, size_t at)
{
	int64_t ns;

	memcpy(&ns, (const char *)s + at, sizeof(ns));
	return ns;
}

static struct failover_settings timeout_with(const struct timeout_case *c, int ms)
{
	struct failover_settings s = c->settings;
	int64_t ns = ms * NS_PER_MS;
	int64_t heartbeat_ns = c->row->heartbeats ? ms / c->row->heartbeats * NS_PER_MS
						  : 0;

	memcpy((char *)&s + c->row->at, &ns, sizeof(ns));
	if (heartbeat_ns && timeout_get_ns(&s, c->row->heartbeat_at) > heartbeat_ns)
		memcpy((char *)&s + c->row->heartbeat_at, &heartbeat_ns, sizeof(ns));
	return s;
}

static struct delay timeout_delay(const struct timeout_case *c, int ms)
{
	struct failover_settings s = timeout_with(c, ms);

	return rule_delay(c->row->rule, &s);
}

static bool timeout_helps(const struct timeout_case *c, int ms)
{
	const struct workload_plan *w = c->wait->workload;
	struct delay d = timeout_delay(c, ms);

	/* The producer's own transactions must fit in. */
	if (w && 2 * w->commit_every_ns > ms * NS_PER_MS)
		return false;
	return ms * NS_PER_MS < timeout_get_ns(&c->settings, c->row->at) &&
	       (double)(d.least_ns + d.most_ns) / 2 <=
		       WORTH_THE_PRICE *
			       (double)(c->wait->span.to_ns - c->wait->span.from_ns);
}

static bool timeout_meets_limit(const struct timeout_case *c, int ms)
{
	return c->rest_ns + timeout_delay(c, ms).most_ns <= c->wait->limit_ns;
}

/* The largest value with which the limit holds, else the largest one that halves the timeout, else
 * the smallest one. 0: none helps. */
static int timeout_choose_ms(const struct timeout_case *c)
{
	int64_t half_ns = timeout_get_ns(&c->settings, c->row->at) / 2;
	int other = 0;

	for (const int *ms = c->row->values; *ms; ms++) {
		if (!timeout_helps(c, *ms))
			continue;
		if (timeout_meets_limit(c, *ms))
			return *ms;
		if (!other || c->takes_least || other * NS_PER_MS > half_ns)
			other = *ms;
	}
	return other;
}

static char *timeout_text(const struct failover_settings *s, size_t at)
{
	return xasprintf("%" PRId64, timeout_get_ns(s, at) / NS_PER_MS);
}

static struct message timeout_effect(const struct timeout_case *c, int ms)
{
	struct delay d = timeout_delay(c, ms);
	struct message effect = MESSAGE_OF(
		c->fix->words,
		MESSAGE(ADVICE_ABOUT, message_units("%.2g", ns_to_s(d.least_ns)),
			message_units("%.2g s", ns_to_s(d.most_ns)),
			message_duration(c->wait->span.to_ns - c->wait->span.from_ns)));

	if (c->wait->limit_ns < 0 || timeout_meets_limit(c, ms))
		return effect;
	return MESSAGE(ADVICE_NOT_ENOUGH, effect, message_duration(c->wait->limit_ns));
}

static void timeout_advise(struct advice_search *s, const struct timeout_case *c, int ms)
{
	const struct timeout_row *row = c->row;
	struct failover_settings with = timeout_with(c, ms);
	struct delay d = timeout_delay(c, ms);
	struct next_step step = fix_row_step(
		c->fix, c->fix->change.scope,
		c->wait->workload ? c->wait->workload->name : NULL,
		(struct advised_setting){c->fix->change.setting,
					 timeout_text(&c->settings, row->at),
					 timeout_text(&with, row->at)});

	if (row->heartbeats && timeout_get_ns(&with, row->heartbeat_at) !=
				       timeout_get_ns(&c->settings, row->heartbeat_at))
		step.changes[step.n_changes++] = (struct advised_setting){
			row->heartbeat, timeout_text(&c->settings, row->heartbeat_at),
			timeout_text(&with, row->heartbeat_at)};
	step.least_ns = d.least_ns;
	step.most_ns = d.most_ns;
	step.cost = MESSAGE_OF(c->fix->cost, message_units("%d s", ms / 1000));
	advise_change(s, step, timeout_effect(c, ms));
}

/* False: the value of the setting is unknown. */
static bool timeout_find_settings(const struct advice_search *s, struct timeout_case *c)
{
	c->settings = failover_settings_at(&s->f->run->settings, c->wait->span.from_ns);
	if (c->wait->workload)
		failover_settings_set_workload(&c->settings, c->wait->workload);
	return c->row->setting == SETTING_COUNT ||
	       !(c->settings.assumed & 1U << c->row->setting);
}

static bool give_timeout(const struct fix_row *fix, const struct fix_case *of)
{
	struct advice_search *s = of->search;
	const struct timed_wait *wait = of->wait;
	struct timeout_case c = {.wait = wait,
				 .fix = fix,
				 .row = &timeout_rows[wait->timeout],
				 .takes_least = s->takes_least};
	int64_t waited_ns = wait->span.to_ns - wait->span.from_ns;
	struct delay rule;
	int ms;

	if (wait->span.to_ns <= s->scope.from_ns ||
	    wait->span.from_ns >= s->scope.to_ns ||
	    (double)waited_ns < SHARE_THAT_DECIDES * (double)wait->outage_ns ||
	    !timeout_find_settings(s, &c))
		return false;
	rule = rule_delay(c.row->rule, &c.settings);
	if (!c.row->may_end_early &&
	    (double)waited_ns < LEAST_OF_RULE * (double)rule.least_ns)
		return false;
	c.rest_ns = wait->outage_ns -
		    (waited_ns < rule.most_ns ? waited_ns : rule.most_ns);
	if (c.rest_ns < 0)
		c.rest_ns = 0;
	ms = timeout_choose_ms(&c);
	if (!ms)
		return false;
	rule = timeout_delay(&c, ms);
	s->gain_ns += waited_ns - (rule.least_ns + rule.most_ns) / 2;
	timeout_advise(s, &c, ms);
	return true;
}

/* clang-format off */
static const struct fix_row timeout_fix_rows[] = {
	{"broker-session", FIX_WAIT, TIMEOUT_BROKER_SESSION, RANK_SHARES, SAYS(EFFECT_FENCED), COSTS(PRICE_FENCED),
		.change = {OF_NODES("broker.session.timeout.ms")}, .give = give_timeout,
		.terms = "no leader|dead node in the ISR|coordinator gone|broker exited|outage",
		.applies = "a broker crashed, froze or was cut off from the controller"},
	{"controller-election", FIX_WAIT, TIMEOUT_CONTROLLER_ELECTION, RANK_SHARES, SAYS(EFFECT_ELECTED), COSTS(PRICE_ELECTED),
		.change = {OF_NODES("controller.quorum.fetch.timeout.ms")}, .give = give_timeout,
		.terms = "no quorum|quorum",
		.applies = "the active controller failed and a majority of the voters is left"},
	{"replica-lag", FIX_WAIT, TIMEOUT_REPLICA_LAG, RANK_SHARES, SAYS(EFFECT_OUT_OF_SYNC), COSTS(PRICE_OUT_OF_SYNC),
		.change = {OF_NODES("replica.lag.time.max.ms")}, .give = give_timeout,
		.terms = "follower cut off|leader cut off|slowed by the fault|outage",
		.applies = "a replica stops copying, but its broker still reaches the controller"},
	{"member-session", FIX_WAIT, TIMEOUT_MEMBER_SESSION, RANK_SHARES, SAYS(EFFECT_REBALANCED), COSTS(PRICE_REBALANCED),
		.change = {OF_CLIENT("session.timeout.ms")}, .give = give_timeout,
		.terms = "rebalance",
		.applies = "a member of the consumer group was killed"},
	{"transaction-timeout", FIX_WAIT, TIMEOUT_TRANSACTION, RANK_SHARES, SAYS(EFFECT_ABORTED), COSTS(PRICE_ABORTED),
		.change = {OF_CLIENT("transaction.timeout.ms")}, .give = give_timeout,
		.terms = "open transaction",
		.applies = "a producer hangs or dies within a transaction"},
};
/* clang-format on */
FIX_SECTION(TIMEOUT_FIXES, timeout_fix_rows)

void advise_timeout(struct advice_search *s, const struct timed_wait *wait)
{
	(void)advise((struct fix_case){s, FIX_WAIT, (int)wait->timeout, .wait = wait});
}

void advise_sole_timeout(struct advice_search *s, const struct timed_wait *wait)
{
	struct advice_search t = {.f = s->f,
				  .plan = s->plan,
				  .x = s->x,
				  .scope = s->scope,
				  .takes_least = wait->limit_ns >= 0};

	advise_timeout(&t, wait);
	if (t.found.len && wait->limit_ns >= 0 &&
	    wait->outage_ns - t.gain_ns > wait->limit_ns)
		advise_hint(s,
			    MESSAGE(HINT_TIMEOUT_TOO_LITTLE, t.found.at->changes->setting,
				    message_duration(wait->limit_ns),
				    message_duration(wait->outage_ns - t.gain_ns)));
	else if (t.found.len)
		next_steps_add(&s->found, t.found.at[--t.found.len]);
	next_steps_release(&t.found);
}
