/* timeouts.c - advice on a timeout: which shorter value to try, and what the rules give for it. */
#include "advice/evidence.h"

#include "base/mem.h"
#include "predict/rules.h"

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
	enum msg_id effect, price;
	/* The wait also counts if something else ended it before the timeout. */
	bool may_end_early;
	/* Heartbeats must be sent this often within the timeout; 0: there are none. */
	int heartbeats;
	const char *heartbeat;
	size_t heartbeat_at;
} timeout_rows[ADVICE_KINDS] = {
	[ADVICE_BROKER_SESSION] = {RULE_BROKER_FENCED, SETTING_SESSION_TIMEOUT, AT(session_ns),
		{18000, 9000, 6000, 4000, 3000}, MSG_EFFECT_FENCED, MSG_PRICE_FENCED,
		false, 4, "broker.heartbeat.interval.ms", AT(heartbeat_ns)},
	[ADVICE_CONTROLLER_ELECTION] = {RULE_CONTROLLER_FAILS, SETTING_QUORUM_FETCH_TIMEOUT, AT(quorum_fetch_ns),
		{2000, 1000}, MSG_EFFECT_ELECTED, MSG_PRICE_ELECTED,
		false, 0, NULL, 0},
	[ADVICE_REPLICA_LAG] = {RULE_REPLICA_LAGS, SETTING_REPLICA_LAG, AT(replica_lag_ns),
		{30000, 10000, 5000, 3000}, MSG_EFFECT_OUT_OF_SYNC, MSG_PRICE_OUT_OF_SYNC,
		false, 0, NULL, 0},
	/* Brokers refuse less than group.min.session.timeout.ms, which is 6000 by default. */
	[ADVICE_MEMBER_SESSION] = {RULE_MEMBER_KILLED, SETTING_COUNT, AT(group_session_ns),
		{10000, 6000}, MSG_EFFECT_REBALANCED, MSG_PRICE_REBALANCED,
		false, 3, "heartbeat.interval.ms", AT(group_heartbeat_ns)},
	[ADVICE_TRANSACTION_TIMEOUT] = {RULE_TRANSACTION_EXPIRES, SETTING_COUNT, AT(transaction_ns),
		{30000, 10000, 5000}, MSG_EFFECT_ABORTED, MSG_PRICE_ABORTED,
		true, 0, NULL, 0},
};
/* clang-format on */

/* A wait with its row, and the settings that were in effect. */
struct timeout_case {
	const struct timed_wait *wait;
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
		c->row->effect,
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
	struct next_step step = next_step_new(
		c->wait->kind, c->wait->workload ? c->wait->workload->name : NULL,
		timeout_text(&c->settings, row->at), timeout_text(&with, row->at));

	if (row->heartbeats && timeout_get_ns(&with, row->heartbeat_at) !=
				       timeout_get_ns(&c->settings, row->heartbeat_at))
		step.changes[step.n_changes++] = (struct advised_setting){
			row->heartbeat, timeout_text(&c->settings, row->heartbeat_at),
			timeout_text(&with, row->heartbeat_at)};
	step.least_ns = d.least_ns;
	step.most_ns = d.most_ns;
	advise_kind(s, step, timeout_effect(c, ms),
		    MESSAGE_OF(row->price, message_units("%d s", ms / 1000)));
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

void advise_timeout(struct advice_search *s, const struct timed_wait *wait)
{
	struct timeout_case c = {.wait = wait,
				 .row = &timeout_rows[wait->kind],
				 .takes_least = s->takes_least};
	int64_t waited_ns = wait->span.to_ns - wait->span.from_ns;
	struct delay rule;
	int ms;

	if (wait->span.to_ns <= s->scope.from_ns ||
	    wait->span.from_ns >= s->scope.to_ns ||
	    (double)waited_ns < SHARE_THAT_DECIDES * (double)wait->outage_ns ||
	    !timeout_find_settings(s, &c))
		return;
	rule = rule_delay(c.row->rule, &c.settings);
	if (!c.row->may_end_early &&
	    (double)waited_ns < LEAST_OF_RULE * (double)rule.least_ns)
		return;
	c.rest_ns = wait->outage_ns -
		    (waited_ns < rule.most_ns ? waited_ns : rule.most_ns);
	if (c.rest_ns < 0)
		c.rest_ns = 0;
	ms = timeout_choose_ms(&c);
	if (!ms)
		return;
	rule = timeout_delay(&c, ms);
	s->gain_ns += waited_ns - (rule.least_ns + rule.most_ns) / 2;
	timeout_advise(s, &c, ms);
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
		advise_hint(s, MESSAGE(HINT_TIMEOUT_TOO_LITTLE,
				       advice_rows[wait->kind].setting,
				       message_duration(wait->limit_ns),
				       message_duration(wait->outage_ns - t.gain_ns)));
	else if (t.found.len)
		next_steps_add(&s->found, t.found.at[--t.found.len]);
	next_steps_release(&t.found);
}
