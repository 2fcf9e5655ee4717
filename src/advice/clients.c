/* clients.c - next steps that lie in a client: its own settings, the errors that it got, and how its group changes. */
#include "advice/evidence.h"

#include "analyse/workloads/commits.h"
#include "analyse/workloads/group.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/kafka_error.h"

/* The likelier ones first. */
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

enum client_symptom symptom_of_error(int code)
{
	return strcmp(kafka_error_name(code), "_MSG_TIMED_OUT") == 0 ? SYMPTOM_TIMES_OUT
								     : SYMPTOM_REJECTS;
}

bool advise_by_settings(struct advice_search *s, const struct workload_plan *w,
			enum client_symptom symptom, int64_t lasted_ns)
{
	for (size_t i = 0; i < ARRAY_LEN(harmful_settings); i++) {
		const char *name = harmful_settings[i].name,
			   *text = params_text(&w->config, name, "");
		int64_t value, usual = harmful_settings[i].usual;
		bool is_above = harmful_settings[i].harms_above;
		struct next_step step;

		if (harmful_settings[i].symptom != symptom || !str_to_int(text, &value) ||
		    (is_above ? value <= usual : value > usual / 2))
			continue;
		/* A wait must be a good part of the time, and a timeout must have run out. */
		if (str_ends(name, ".ms") &&
		    (is_above ? value < lasted_ns / NS_PER_MS / 3
			      : !value || value > lasted_ns / NS_PER_MS))
			continue;
		step = next_step_of_change(
			ADVICE_OF_WORKLOAD, w->name,
			(struct advised_setting){name, xstrdup(text),
						 xasprintf("%lld", (long long)usual)});
		step.text = MESSAGE(ADVICE_BECAUSE, next_step_spell_change(s, &step),
				    message_make(harmful_settings[i].why, NULL));
		next_steps_add(&s->found, step);
		return true;
	}
	return false;
}

static const struct {
	int code;
	enum msg_id remedy;
} error_remedies[] = {
	{10, MSG_REMEDY_TOO_LARGE}, {18, MSG_REMEDY_SEGMENT},   {29, MSG_REMEDY_ACL},
	{30, MSG_REMEDY_ACL},       {31, MSG_REMEDY_ACL},       {53, MSG_REMEDY_ACL},
	{32, MSG_REMEDY_TIMESTAMP}, {87, MSG_REMEDY_NEEDS_KEY},
};

struct message remedy_by_error(const struct workload_plan *w, int code)
{
	for (size_t i = 0; i < ARRAY_LEN(error_remedies); i++)
		if (error_remedies[i].code == code)
			return remedy_of(error_remedies[i].remedy, w->name);
	return MESSAGE_NONE;
}

struct message hint_by_error(const struct workload_plan *w,
			     const struct error_share *error)
{
	const struct kafka_error *row = kafka_error_find(error->code);
	const char *settings = kafka_error_settings(error->code);

	return settings ? MESSAGE(HINT_ERROR_SETTINGS, w->name,
				  kafka_error_name(error->code),
				  message_pair(row->meaning, row->russian), settings)
			: MESSAGE_NONE;
}

struct message remedy_for_fencing(const struct findings *f, const struct workload_plan *w)
{
	FOR_EACH_CHANGE (c, &f->changes)
		if (c->kind == CHANGE_TRANSACTION_TIMEOUT)
			return remedy_of(MSG_REMEDY_LONGER_TRANSACTIONS, w->name);
	return remedy_of(MSG_REMEDY_OWN_ID, w->name);
}

static bool member_event_is_in(const struct findings *f, const struct workload_plan *w,
			       enum fact_id id, struct span s)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= s.to_ns; i++)
		if (t->at[i].at_ns >= s.from_ns - SAME_CHANGE_NS && t->at[i].name &&
		    fact_id(&t->at[i].fact) == id && strcmp(t->at[i].name, w->name) == 0)
			return true;
	return false;
}

/* "cooperative-sticky", or the name of Java's class. */
bool assignor_is_cooperative(const struct workload_plan *w)
{
	return strstr(params_text(&w->config, "partition.assignment.strategy", ""),
		      "ooperative");
}

/* librdkafka goes on sending heartbeats for a member that does not poll, so the group waits for it. */
static struct message remedy_for_idle_member(const struct findings *f,
					     const struct workload_plan *w, struct span s)
{
	const struct timeline *t = &f->run->timeline;
	int64_t idle = 0;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= s.to_ns; i++) {
		enum fact_id id = fact_id(&t->at[i].fact);

		if (!t->at[i].name || strcmp(t->at[i].name, w->name) != 0)
			continue;
		idle += id == FACT_PAUSED;
		idle -= id == FACT_RESUMED && t->at[i].at_ns < s.from_ns;
	}
	return idle > 0 && !w->is_java ? remedy_of(MSG_REMEDY_IDLE_MEMBER, w->name)
				       : MESSAGE_NONE;
}

/* A member asks for a rebalance when a topic gets partitions, or with client.rack when the racks of its replicas change. */
static struct message remedy_for_new_metadata(const struct findings *f,
					      const struct workload_plan *w,
					      struct span s)
{
	const struct cluster_change *grown = changes_find(&f->changes, CHANGE_PARTITIONS,
							  w->topic, -1);

	FOR_EACH_CHANGE (c, &f->changes) {
		if (c->kind != CHANGE_REBALANCE || !w->group ||
		    strcmp(c->name, w->group) != 0 ||
		    c->at_ns < s.from_ns - SAME_CHANGE_NS || c->at_ns > s.to_ns)
			continue;
		if (grown && grown->at_ns <= c->at_ns + SAME_CHANGE_NS)
			return MESSAGE_NONE;
		if (params_get(&w->config, "client.rack"))
			return remedy_of(MSG_REMEDY_RACK_REBALANCE, w->name);
	}
	return MESSAGE_NONE;
}

/* By what the group waited for. A dead member is a matter of its timeout (outages.c). */
struct message remedy_for_rebalance(const struct findings *f, const struct window *x)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[x->workload];
	const struct topic_plan *topic = plan_topic(&f->run->header.plan, w->topic);
	struct span s = outage_possible(&x->outage);
	bool is_static = params_get(&w->config, "group.instance.id") != NULL;
	struct message remedy;

	if (topic && x->partition >= topic->partitions && x->unstarted)
		return remedy_of(MSG_REMEDY_FIND_PARTITIONS, w->name);
	if (member_event_is_in(f, w, FACT_KILLED, s) ||
	    workload_has_new_group_protocol(w))
		return MESSAGE_NONE;
	if (member_event_is_in(f, w, FACT_STOPPED, s) && (is_static || w->members == 1))
		return remedy_of(is_static ? MSG_REMEDY_STATIC_STAYS
					   : MSG_REMEDY_INITIAL_DELAY,
				 w->name);
	remedy = remedy_for_idle_member(f, w, s);
	return remedy.en ? remedy : remedy_for_new_metadata(f, w, s);
}

static bool advise_by_load(struct advice_search *s, const struct workload_plan *w,
			   const struct scheduled_load *d)
{
	if (d->rejected + d->unknown == 0)
		return advise_by_settings(s, w, SYMPTOM_SLOW,
					  d->late ? w->late_after_ns : 0);
	return advise_by_settings(s, w,
				  w->kind == WORKLOAD_PRODUCE
					  ? symptom_of_error(d->errors[0].code)
					  : SYMPTOM_SLOW,
				  ns_max(d->longest_ns, w->late_after_ns));
}

void advise_on_own_settings(struct advice_search *s)
{
	for (size_t i = 0; i < s->plan->n_workloads; i++) {
		const struct workload_plan *w = &s->plan->workloads[i];
		const struct scheduled_load *d = advice_load(s, i);

		/* A longer timeout saves records, but shortens no outage. */
		if (!advice_is_about(s, i) ||
		    (d->errors[0].count && expect_counts(s->x) != ANOMALY_REJECTED &&
		     (d->longest_ns || !expect_is(s->x, EXPECT_OF_SHARE))))
			continue;
		if (!advise_client(s, w, remedy_by_error(w, d->errors[0].code)) &&
		    !advise_by_load(s, w, d))
			advise_hint(s, hint_by_error(w, d->errors));
	}
}

/* It had committed, and was away for the shortest offsets.retention.minutes at least. */
static bool offsets_have_expired(const struct advice_search *s,
				 const struct workload_plan *w,
				 const struct client_loss *l)
{
	int64_t every_ms = 0;

	if (!workload_commits_by_hand(w) &&
	    !str_to_int(params_text(&w->config, "auto.commit.interval.ms", "5000"),
			&every_ms))
		return false;
	return l->has_read_all_again && l->unread_ns >= 60 * NS_PER_S &&
	       (l->at_ns - s->f->begin_ns) / NS_PER_MS > every_ms;
}

/* A graceful shutdown commits, unless the consumer never does, or cannot reach its coordinator. */
static struct message remedy_for_redelivery(const struct advice_search *s,
					    const struct workload_plan *w,
					    const struct client_loss *l)
{
	if (!workload_commits_by_hand(w) &&
	    strcmp(params_text(&w->config, "enable.auto.commit", ""), "false") == 0)
		return remedy_of(MSG_REMEDY_NEVER_COMMITS, w->name);
	if (offsets_have_expired(s, w, l))
		return remedy_of(MSG_REMEDY_OFFSETS_EXPIRED, w->name);
	if (workload_commits_by_hand(w))
		return remedy_of(strcmp(l->how, "killed") == 0
					 ? MSG_REMEDY_KILLED_BEFORE_COMMIT
					 : MSG_REMEDY_COMMIT_BY_HAND,
				 w->name);
	if (strcmp(l->how, "stopped") == 0)
		return remedy_of(MSG_REMEDY_AFTER_REBALANCE, w->name);
	return MESSAGE(REMEDY_UNCOMMITTED, w->name,
		       message_at(l->at_ns - s->f->begin_ns));
}

static struct message remedy_for_member(const struct advice_search *s,
					const struct workload_plan *w,
					const struct client_loss *l)
{
	if (l->at_ns >= s->scope.to_ns || expect_is(s->x, EXPECT_OF_COMMITS))
		return MESSAGE_NONE;
	if (expect_counts(s->x) == ANOMALY_REDELIVERED)
		return l->again ? remedy_for_redelivery(s, w, l) : MESSAGE_NONE;
	if (strcmp(l->how, "paused") == 0)
		return MESSAGE_NONE;
	return remedy_of(params_get(&w->config, "group.instance.id")
				 ? MSG_REMEDY_LONGER_SESSION
				 : MSG_REMEDY_STATIC_MEMBERS,
			 w->name);
}

static void advise_on_commits(struct advice_search *s, size_t workload)
{
	static const char *const of_rebalance[] = {
		"REBALANCE_IN_PROGRESS", "ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID",
		"STALE_MEMBER_EPOCH", "_ASSIGNMENT_LOST"};
	const struct workload_plan *w = &s->plan->workloads[workload];
	struct failed_commits c = failed_commits_find(s->f, workload, s->scope);
	bool is_cause = expect_is(s->x, EXPECT_OF_COMMITS) ||
			(expect_counts(s->x) == ANOMALY_REDELIVERED && c.has_redelivered);

	if (!c.count || !is_cause)
		return;
	for (size_t i = 0; i < ARRAY_LEN(of_rebalance); i++)
		if (strcmp(kafka_error_name(c.error.code), of_rebalance[i]) == 0 &&
		    advise_client(s, w,
				  remedy_of(assignor_is_cooperative(w)
						    ? MSG_REMEDY_COMMIT_COOPERATIVE
						    : MSG_REMEDY_COMMIT_IN_REBALANCE,
					    w->name)))
			return;
	advise_hint(s, hint_by_error(w, &c.error));
}

static void advise_on_lost_members(struct advice_search *s, size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	struct client_losses losses = client_losses_find(s->f, workload);

	for (size_t i = 0; i < losses.len && !s->found.len; i++)
		(void)advise_client(s, w, remedy_for_member(s, w, &losses.at[i]));
	client_losses_free(&losses);
}

static void advise_on_group(struct advice_search *s, size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	bool was_silent = false;

	for (size_t i = 0; i < s->plan->n_workloads; i++)
		if (workloads_read_together(w, &s->plan->workloads[i]))
			advise_on_lost_members(s, i);
	FOR_EACH_CHANGE (c, &s->f->changes)
		was_silent |= c->cause == CHANGE_BY_SESSION_TIMEOUT &&
			      strcmp(c->name, w->group) == 0;
	if (!s->found.len && was_silent)
		(void)advise_client(s, w, remedy_of(MSG_REMEDY_LONGER_SESSION, w->name));
	if (!s->found.len)
		advise_in_words(s, remedy_for_new_metadata(s->f, w, s->scope));
	if (!s->found.len)
		advise_on_commits(s, workload);
	if (!s->found.len && advice_load(s, workload)->rebalances &&
	    expect_counts(s->x) == ANOMALY_REDELIVERED)
		advise_in_words(s, remedy_of(workload_commits_by_hand(w)
						     ? MSG_REMEDY_COMMIT_BY_HAND
						     : MSG_REMEDY_AFTER_REBALANCE,
					     w->name));
}

void advise_on_groups(struct advice_search *s)
{
	bool wants_more = params_get(&s->x->params, "at_least") != NULL;

	if (!wants_more)
		advise_on_signals(s);
	for (size_t i = 0; i < s->plan->n_workloads && !s->found.len; i++) {
		const struct workload_plan *w = &s->plan->workloads[i];

		if (w->kind != WORKLOAD_CONSUME || !w->group || !advice_suspects(s, i))
			continue;
		if (!wants_more)
			advise_on_group(s, i);
		else if (expect_is(s->x, EXPECT_OF_REBALANCES))
			advise_in_words(s, remedy_for_idle_member(s->f, w, s->scope));
	}
}

void advise_on_throughput(struct advice_search *s)
{
	advise_on_signals(s);
	if (!s->found.len)
		advise_on_own_settings(s);
}
