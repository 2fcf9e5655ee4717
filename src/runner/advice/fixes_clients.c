/* fixes_clients.c - the fixes that lie in a client of kchaos: its settings, the errors that it got, and how its group changes. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/workloads/commits.h"

#include <inttypes.h>

/* A client that was throttled for less than this share of the time has other troubles. */
#define THROTTLED_SHARE 0.05

/* ---- settings of the scenario that differ from the usual value in the harmful direction ---- */

static const struct {
	enum client_symptom symptom;
	enum msg_id why;
	const char *name;
	int64_t usual;
	bool harms_above;
} harmful_settings[] = {
	{SYMPTOM_SLOW, MSG_WHY_PREFETCH, "queued.max.messages.kbytes", 65536, false},
	{SYMPTOM_SLOW, MSG_WHY_PREFETCH, "queued.min.messages", 100000, false},
	{SYMPTOM_SLOW, MSG_WHY_FETCH_WAITS, "fetch.min.bytes", 1, true},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_FETCH, "max.partition.fetch.bytes", 1048576, false},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_FETCH, "fetch.message.max.bytes", 1048576, false},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_FETCH, "fetch.max.bytes", 52428800, false},
	{SYMPTOM_SLOW, MSG_WHY_LINGERS, "linger.ms", 5, true},
	{SYMPTOM_SLOW, MSG_WHY_LINGERS, "queue.buffering.max.ms", 5, true},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_BATCH, "batch.num.messages", 10000, false},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_BATCH, "batch.size", 1000000, false},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_BATCH, "max.in.flight.requests.per.connection", 5,
	 false},
	{SYMPTOM_SLOW, MSG_WHY_SMALL_BATCH, "max.in.flight", 5, false},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "reconnect.backoff.ms", 100, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "reconnect.backoff.max.ms", 10000, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "retry.backoff.ms", 100, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "retry.backoff.max.ms", 1000, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "fetch.error.backoff.ms", 500, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "fetch.wait.max.ms", 500, true},
	{SYMPTOM_RECOVERY, MSG_WHY_BACKS_OFF, "topic.metadata.refresh.fast.interval.ms",
	 100, true},
	{SYMPTOM_REJECTS, MSG_WHY_GIVES_UP, "retries", 2147483647, false},
	{SYMPTOM_REJECTS, MSG_WHY_GIVES_UP, "message.send.max.retries", 2147483647,
	 false},
	{SYMPTOM_TIMES_OUT, MSG_WHY_GIVES_UP, "message.timeout.ms", 300000, false},
	{SYMPTOM_TIMES_OUT, MSG_WHY_GIVES_UP, "delivery.timeout.ms", 300000, false},
};

static bool give_usual_settings(const struct fix_row *row, const struct fix_case *c)
{
	int64_t lasted_ms = span_ns(c->when) / NS_PER_MS;
	bool is_given = false;

	for (size_t i = 0; i < ARRAY_LEN(harmful_settings); i++) {
		const char *name = harmful_settings[i].name,
			   *text = params_text(&c->client->config, name, "");
		int64_t value, usual = harmful_settings[i].usual;
		bool is_above = harmful_settings[i].harms_above;
		struct next_step step;

		if ((int)harmful_settings[i].symptom != c->cause ||
		    !str_to_int(text, &value) ||
		    (is_above ? value <= usual : value > usual / 2))
			continue;
		/* A wait must be a good part of the time, and a timeout must have run out. */
		if (str_ends(name, ".ms") &&
		    (is_above ? value < lasted_ms / 3 : !value || value > lasted_ms))
			continue;
		step = fix_row_step(
			row, ADVICE_OF_WORKLOAD, c->name,
			(struct advised_setting){name, xstrdup(text),
						 xasprintf("%lld", (long long)usual)});
		step.text = MESSAGE(ADVICE_BECAUSE,
				    next_step_spell_change(c->search, &step),
				    message_make(harmful_settings[i].why, NULL));
		next_steps_add(&c->search->found, step);
		is_given = true;
	}
	return is_given;
}

/* ---- conditions on a client ---- */

/* "cooperative-sticky", or the name of Java's class. */
bool if_cooperative(const struct fix_case *c)
{
	return strstr(
		params_text(&c->client->config, "partition.assignment.strategy", ""),
		"ooperative");
}

bool if_static(const struct fix_case *c)
{
	return params_get(&c->client->config, "group.instance.id") != NULL;
}

static bool if_commits_by_hand(const struct fix_case *c)
{
	return workload_commits_by_hand(c->client);
}

static bool if_never_commits(const struct fix_case *c)
{
	return !if_commits_by_hand(c) &&
	       str_is(params_text(&c->client->config, "enable.auto.commit", ""), "false");
}

static struct span case_time(const struct fix_case *c)
{
	return c->outage ? outage_possible(&c->outage->outage) : c->when;
}

/* librdkafka goes on sending heartbeats for a member that does not poll, so the group waits for it. */
bool if_member_is_idle(const struct fix_case *c)
{
	const struct timeline *t = &case_findings(c)->run->timeline;
	struct span s = case_time(c);
	int64_t idle = 0;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= s.to_ns; i++) {
		enum fact_id id = fact_id(&t->at[i].fact);

		if (!t->at[i].name || strcmp(t->at[i].name, c->client->name) != 0)
			continue;
		idle += id == FACT_PAUSED;
		idle -= id == FACT_RESUMED && t->at[i].at_ns < s.from_ns;
	}
	return idle > 0 && !workload_is_java(c->client);
}

/* A member asks for a rebalance when a topic gets partitions, or with client.rack when the racks of its replicas change. */
bool if_racks_changed(const struct fix_case *c)
{
	const struct workload_plan *w = c->client;
	const struct cluster_change *grown = changes_find(
		&case_findings(c)->changes, CHANGE_PARTITIONS, w->topic, -1);
	struct span s = case_time(c);

	FOR_EACH_CHANGE (x, &case_findings(c)->changes)
		if (x->kind == CHANGE_REBALANCE && w->group &&
		    strcmp(x->name, w->group) == 0 &&
		    x->at_ns >= s.from_ns - SAME_CHANGE_NS && x->at_ns <= s.to_ns)
			return params_get(&w->config, "client.rack") &&
			       !(grown && grown->at_ns <= x->at_ns + SAME_CHANGE_NS);
	return false;
}

/* ---- on a member that was lost, and on its group ---- */

static bool if_member_was_killed(const struct fix_case *c)
{
	return str_is(c->member->how, "killed");
}

static bool if_member_stopped(const struct fix_case *c)
{
	return str_is(c->member->how, "stopped");
}

static bool if_member_was_paused(const struct fix_case *c)
{
	return str_is(c->member->how, "paused");
}

static bool if_redelivery_counts(const struct fix_case *c)
{
	return c->cause == ANOMALY_REDELIVERED;
}

/* It had committed, and was away for the shortest offsets.retention.minutes at least. */
static bool if_offsets_expired(const struct fix_case *c)
{
	int64_t every_ms = 0;

	if (!if_commits_by_hand(c) &&
	    !str_to_int(
		    params_text(&c->client->config, "auto.commit.interval.ms", "5000"),
		    &every_ms))
		return false;
	return c->member->has_read_all_again && c->member->unread_ns >= 60 * NS_PER_S &&
	       (c->member->at_ns - case_findings(c)->begin_ns) / NS_PER_MS > every_ms;
}

static bool if_session_ran_out(const struct fix_case *c)
{
	FOR_EACH_CHANGE (x, &case_findings(c)->changes)
		if (x->cause == CHANGE_BY_SESSION_TIMEOUT &&
		    strcmp(x->name, c->client->group) == 0)
			return true;
	return false;
}

static bool if_commit_met_rebalance(const struct fix_case *c)
{
	static const char *const of_rebalance[] = {
		"REBALANCE_IN_PROGRESS", "ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID",
		"STALE_MEMBER_EPOCH", "_ASSIGNMENT_LOST"};
	struct error_share error = advice_commit_error(c->search, c->workload);

	for (size_t i = 0; error.count && i < ARRAY_LEN(of_rebalance); i++)
		if (strcmp(kafka_error_name(error.code), of_rebalance[i]) == 0)
			return true;
	return false;
}

static bool if_group_rebalanced(const struct fix_case *c)
{
	return advice_load(c->search, c->workload)->rebalances > 0;
}

/* ---- on what a client has reported ---- */

static bool if_often_throttled(const struct fix_case *c)
{
	struct spans throttled = observations_spans(c->seen, SEEN_THROTTLING,
						    c->workload);
	int64_t ns = spans_covered(throttled.at, throttled.len, c->when);

	free(throttled.at);
	return (double)ns > THROTTLED_SHARE * (double)span_ns(c->when);
}

static bool if_poll_was_overdue(const struct fix_case *c)
{
	FOR_EACH_OBSERVATION (x, c->seen, SEEN_POLL_OVERDUE)
		if (x->workload == c->workload && x->from_ns >= c->when.from_ns)
			return true;
	return false;
}

static bool if_mostly_late(const struct fix_case *c)
{
	const struct scheduled_load *d = advice_load(c->search, c->workload);

	return expect_is(c->search->x, EXPECT_OF_LATENCY) && 2 * d->late > d->due;
}

/* At the end of the scope. */
static bool if_reads_follower(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);

	FOR_EACH_OBSERVATION (x, c->seen, SEEN_SOURCE) {
		const struct partition_step *then;

		if (x->workload != c->workload ||
		    !observation_holds(x, c->when.to_ns - 1))
			continue;
		then = partition_step_at(
			partition_history_of(f, f->workloads[c->workload].topic,
					     x->number),
			c->when.to_ns);
		if (then && then->leader >= 0 && then->leader != x->node)
			return true;
	}
	return false;
}

static bool if_links_were_full(const struct fix_case *c)
{
	return advice_saturation(c->search).brokers > 0;
}

/* ---- words and values ---- */

static struct message say_saturated(const struct fix_case *c)
{
	struct saturation s = advice_saturation(c->search);

	return MESSAGE(REMEDY_SATURATED, s.brokers, message_bytes(s.needed),
		       message_bytes(s.limit));
}

static struct message say_uncommitted(const struct fix_case *c)
{
	return MESSAGE(REMEDY_UNCOMMITTED, c->name,
		       message_at(c->member->at_ns - case_findings(c)->begin_ns));
}

static struct message say_dead_member(const struct fix_case *c)
{
	return MESSAGE(REMEDY_DEAD_MEMBER, c->name, message_duration(span_ns(c->when)));
}

static struct message say_fail_sooner(const struct fix_case *c)
{
	return MESSAGE(REMEDY_FAIL_SOONER, c->name,
		       workload_is_java(c->client) ? "delivery.timeout.ms"
						   : "message.timeout.ms",
		       message_duration(span_ns(c->when)));
}

char *value_own_name(const struct fix_case *c)
{
	return xstrdup(c->client->name);
}

/* Java's client refuses a timeout below request.timeout.ms. */
static char *value_below_limit(const struct fix_case *c)
{
	return workload_is_java(c->client)
		       ? NULL
		       : xasprintf("%lld",
				   (long long)(span_ns(c->when) / NS_PER_MS - 100));
}

static char *value_fitting_batch(const struct fix_case *c)
{
	const struct topic_plan *topic = plan_topic(c->search->plan, c->topic);
	int64_t limit;

	if (!topic ||
	    !str_to_int(params_text(&topic->config, "max.message.bytes", ""), &limit) ||
	    c->client->value_bytes >= limit || limit < 8)
		return NULL;
	return xasprintf("%" PRId64, limit / 8 * 7);
}

static char *value_range(const struct fix_case *c)
{
	return xstrdup(workload_is_java(c->client)
			       ? "org.apache.kafka.clients.consumer.RangeAssignor"
			       : "range");
}

static bool if_error_is_of_acls(const struct fix_case *c)
{
	return str_ends(kafka_error_name(c->cause), "_AUTHORIZATION_FAILED");
}

enum {
	ERROR_TOO_LARGE = 10,
	ERROR_ABOVE_SEGMENT = 18,
	ERROR_TIMESTAMP = 32,
	ERROR_INVALID_RECORD = 87
};

#define LONGER_SESSION                                                             \
	SAYS(REMEDY_LONGER_SESSION), COSTS(COST_LONGER_SESSION),                   \
		.change = {OF_CLIENT("session.timeout.ms"), CHANGE_UP_TO, "45000", \
			   .usual = "45000"}

/* clang-format off */
static const struct fix_row client_fix_rows[] = {
	{"usual-setting", FIX_SYMPTOM, ANY_CAUSE, RANK_DECIDES, .give = give_usual_settings},
	{"fail-sooner", FIX_SYMPTOM, SYMPTOM_PATIENT, RANK_USUAL, .say = say_fail_sooner, COSTS(COST_FAIL_SOONER),
		.change = {OF_CLIENT("message.timeout.ms"), CHANGE_DOWN_TO, NULL, value_below_limit}},
	{"dead-member", FIX_SYMPTOM, SYMPTOM_DEAD_MEMBER, RANK_USUAL, .say = say_dead_member,
		.change = {OF_CLIENT("group.instance.id"), CHANGE_TO, NULL, value_own_name}},

	{"smaller-batches", FIX_ERROR, ERROR_TOO_LARGE, RANK_DECIDES, SAYS(REMEDY_TOO_LARGE),
		.change = {OF_CLIENT("batch.size"), CHANGE_DOWN_TO, NULL, value_fitting_batch}},
	{"batch-below-segment", FIX_ERROR, ERROR_ABOVE_SEGMENT, RANK_DECIDES, SAYS(REMEDY_SEGMENT)},
	{"grant-acl", FIX_ERROR, ANY_CAUSE, RANK_DECIDES, {if_error_is_of_acls}, SAYS(REMEDY_ACL)},
	{"allow-timestamps", FIX_ERROR, ERROR_TIMESTAMP, RANK_DECIDES, SAYS(REMEDY_TIMESTAMP)},
	{"give-keys", FIX_ERROR, ERROR_INVALID_RECORD, RANK_DECIDES, SAYS(REMEDY_NEEDS_KEY)},

	{"quota-for-load", FIX_SIGNAL, ANY_CAUSE, RANK_SHARES, {if_often_throttled}, .say = say_throttled},
	{"poll-interval", FIX_SIGNAL, ANY_CAUSE, RANK_SHARES, {if_poll_was_overdue}, SAYS(REMEDY_POLL_OVERDUE), COSTS(COST_POLL_OVERDUE),
		.change = {OF_CLIENT("max.poll.interval.ms"), CHANGE_UP_TO, "300000", .usual = "300000"}},
	{"follower-wait", FIX_SIGNAL, ANY_CAUSE, RANK_SHARES, {if_mostly_late, if_reads_follower}, SAYS(REMEDY_FOLLOWER_LATE),
		.change = {OF_NODES("replica.fetch.wait.max.ms"), CHANGE_DOWN_TO, "100"}},
	{"more-bandwidth", FIX_SIGNAL, ANY_CAUSE, RANK_SHARES, {if_links_were_full}, .say = say_saturated},

	{"commit-at-all", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_PRECEDES, {if_never_commits}, SAYS(REMEDY_NEVER_COMMITS), COSTS(COST_AUTO_COMMIT),
		.change = {OF_CLIENT("enable.auto.commit"), CHANGE_TO, "true"}},
	{"keep-offsets", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_DECIDES, {if_offsets_expired}, SAYS(REMEDY_OFFSETS_EXPIRED),
		.change = {OF_NODES("offsets.retention.minutes"), CHANGE_UP_TO, "10080"}},
	{"killed-before-commit", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_USUAL, {if_commits_by_hand, if_member_was_killed},
		SAYS(REMEDY_KILLED_BEFORE_COMMIT)},
	{"commit-missed", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_USUAL, {if_commits_by_hand}, {if_member_was_killed}, SAYS(REMEDY_COMMIT_BY_HAND)},
	{"stopped-before-commit", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_USUAL, {if_member_stopped}, {if_commits_by_hand},
		SAYS(REMEDY_AFTER_REBALANCE)},
	{"uncommitted", FIX_MEMBER, ANOMALY_REDELIVERED, RANK_USUAL, .unless = {if_commits_by_hand, if_member_stopped}, .say = say_uncommitted},
	{"static-session", FIX_MEMBER, ANY_CAUSE, RANK_USUAL, {if_static}, {if_redelivery_counts, if_member_was_paused}, LONGER_SESSION},
	{"static-members", FIX_MEMBER, ANY_CAUSE, RANK_USUAL, .unless = {if_redelivery_counts, if_member_was_paused, if_static},
		SAYS(REMEDY_STATIC_MEMBERS), COSTS(COST_STATIC_MEMBERS),
		.change = {OF_CLIENT("group.instance.id"), CHANGE_TO, NULL, value_own_name}},

	{"longer-session", FIX_GROUP, ANY_CAUSE, RANK_PRECEDES, {if_session_ran_out}, LONGER_SESSION},
	{"rack-rebalances", FIX_GROUP, ANY_CAUSE, RANK_DECIDES, {if_racks_changed}, SAYS(REMEDY_RACK_REBALANCE)},
	{"eager-assignor", FIX_GROUP, ANY_CAUSE, RANK_SHARES, {if_commit_met_rebalance, if_cooperative}, SAYS(REMEDY_COMMIT_COOPERATIVE),
		.change = {OF_CLIENT("partition.assignment.strategy"), CHANGE_TO, NULL, value_range}},
	{"commit-in-rebalance", FIX_GROUP, ANY_CAUSE, RANK_SHARES, {if_commit_met_rebalance}, {if_cooperative}, SAYS(REMEDY_COMMIT_IN_REBALANCE)},
	{"rebalance-by-hand", FIX_GROUP, ANOMALY_REDELIVERED, RANK_USUAL, {if_group_rebalanced, if_commits_by_hand}, SAYS(REMEDY_COMMIT_BY_HAND)},
	{"commit-interval", FIX_GROUP, ANOMALY_REDELIVERED, RANK_USUAL, {if_group_rebalanced}, {if_commits_by_hand}, SAYS(REMEDY_AFTER_REBALANCE)},
	{"idle-member", FIX_CALM_GROUP, ANY_CAUSE, RANK_DECIDES, {if_member_is_idle}, SAYS(REMEDY_IDLE_MEMBER)},
};
/* clang-format on */
FIX_SECTION(CLIENT_FIXES, client_fix_rows)
