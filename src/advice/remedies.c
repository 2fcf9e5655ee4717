/* remedies.c - next steps that are not one value of a setting: placement, the order of steps, quotas and queues. */
#include "advice/evidence.h"

#include "analyse/cluster/peculiarities.h"
#include "analyse/common/observations.h"
#include "analyse/common/partition_history.h"
#include "analyse/common/roles.h"
#include "model/kafka/quota.h"
#include "model/run/coordinator.h"
#include "predict/failover_settings.h"

/* A client that was throttled for less than this share of the time has other troubles. */
#define THROTTLED_SHARE 0.05

/* Each takes the name of the workload. */
static const struct {
	enum reason reason;
	enum msg_id remedy;
} remedies[] = {
	{REASON_FOLLOWER_READ, MSG_REMEDY_FOLLOWER_READ},
	{REASON_SLOW_CONSUMER, MSG_REMEDY_SLOW_CONSUMER},
	{REASON_BOOTSTRAP_DOWN, MSG_REMEDY_BOOTSTRAP},
	{REASON_REPLICA_BACKOFF, MSG_REMEDY_BACKOFF},
	{REASON_UNREACHABLE, MSG_REMEDY_UNREACHABLE},
};

/* What usually helps, where the run does not show that it would meet the limit. */
static const struct {
	enum reason reason;
	enum msg_id hint;
} usual_remedies[] = {
	{REASON_NO_QUORUM, MSG_USUAL_NO_QUORUM},
	{REASON_BROKER_EXITED, MSG_USUAL_BROKER_EXITED},
	{REASON_FAILED_LOG_DIR, MSG_USUAL_FAILED_LOG_DIR},
	{REASON_OPEN_TRANSACTION, MSG_USUAL_OPEN_TRANSACTION},
	{REASON_SLOWED, MSG_USUAL_SLOWED},
	{REASON_FOLLOWER_CUT_OFF, MSG_USUAL_SLOWED},
	{REASON_LEADER_CUT_OFF, MSG_USUAL_SLOWED},
	{REASON_DEAD_IN_ISR, MSG_USUAL_DEAD_IN_ISR},
};

struct message remedy_usual(enum reason r)
{
	for (size_t i = 0; i < ARRAY_LEN(usual_remedies); i++)
		if (usual_remedies[i].reason == r)
			return message_make(usual_remedies[i].hint, NULL);
	return MESSAGE_PLAIN(LOOK_AT_OUTAGES);
}

struct message remedy_for_no_leader(const struct advice_search *s, const char *topic)
{
	const struct run *run = s->f->run;
	struct peculiarity p;
	struct message m;

	if (topic && topic_setting_at(&run->settings, topic, SETTING_UNCLEAN_ELECTION,
				      s->scope.to_ns)
			     .value)
		return MESSAGE_PLAIN(USUAL_ALREADY_UNCLEAN);
	p = peculiarity_of_setting(&run->settings, &run->header.topology,
				   SETTING_UNCLEAN_ELECTION, SOURCE_CLUSTER);
	m = p.nodes.len ? message_copy(&p.fix) : MESSAGE_PLAIN(USUAL_NO_LEADER);
	peculiarity_release(&p);
	return m;
}

struct message remedy_of(enum msg_id id, const char *name)
{
	return message_make(id, (struct message[]){message_text(name), MESSAGE_NONE});
}

static struct message remedy_for_throttling(const struct workload_plan *w)
{
	return MESSAGE(REMEDY_THROTTLED, message_text(w->name),
		       message_text(workload_quota(w)));
}

/* All that was due during the outage, rounded up to thousands. */
static struct message remedy_for_queue(const struct workload_plan *plan,
				       const struct window *w)
{
	double records = ns_to_s(span_ns(outage_possible(&w->outage))) *
			 (double)plan->rate_mps / 1000;

	return MESSAGE(REMEDY_QUEUE_FULL, message_text(plan->name),
		       message_number(((uint64_t)(records / 1000) + 1) * 1000));
}

/* None: no dedicated broker was stopped after the controllers. */
static struct message remedy_for_order(const struct findings *f, const struct window *w)
{
	for (size_t i = 0; w->why.ns[REASON_NO_QUORUM] && i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct node *n = stop_lacked_controller(f, a)
					       ? topology_by_id(&f->run->header.topology,
								a->killed.id[0])
					       : NULL;

		if (n && n->roles == ROLE_BROKER &&
		    span_ns(span_within(a->in_effect, outage_possible(&w->outage))))
			return MESSAGE(REMEDY_STOP_ORDER, message_text(n->name));
	}
	return MESSAGE_NONE;
}

/* 0: unknown. */
static size_t topic_replicas_at(const struct findings *f, const char *topic,
				int64_t at_ns)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = t->len; i-- > 0;)
		if (t->at[i].kind == EVENT_PARTITION && t->at[i].at_ns <= at_ns &&
		    t->at[i].topic && strcmp(t->at[i].topic, topic) == 0)
			return t->at[i].replicas.len;
	return 0;
}

/* A broker answers one request of a connection after the other, so that small batches queue up behind a slow one. */
static bool producer_sends_small_batches(const struct workload_plan *w)
{
	return w->kind == WORKLOAD_PRODUCE && params_get(&w->config, "linger.ms") &&
	       workload_linger_ns(w, "5") < 5 * NS_PER_MS &&
	       w->rate_mps >= INT64_C(100) * 1000;
}

static bool topic_refuses_in(const struct findings *f, const char *topic,
			     const struct window *w)
{
	for (size_t i = 0; i < f->partition_outages.len; i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];

		if (o->state == PARTITION_REFUSING && strcmp(o->topic, topic) == 0 &&
		    2 * span_ns(span_within((struct span){o->from_ns, o->to_ns},
					    outage_sure(&w->outage))) >
			    w->why.ns[REASON_BELOW_MIN_ISR])
			return true;
	}
	return false;
}

static struct message remedy_for_transactions(const struct findings *f,
					      const struct workload_plan *plan,
					      const struct window *w)
{
	if (w->why.reason == REASON_COORDINATOR_GONE &&
	    topic_replicas_at(f, TRANSACTIONS_TOPIC, w->outage.from_ns) == 1)
		return remedy_of(MSG_REMEDY_TRANSACTION_REPLICAS, plan->name);
	if (w->why.reason == REASON_BELOW_MIN_ISR &&
	    topic_refuses_in(f, TRANSACTIONS_TOPIC, w) &&
	    !topic_refuses_in(f, plan->topic, w))
		return remedy_of(MSG_REMEDY_TRANSACTION_ISR, plan->name);
	return MESSAGE_NONE;
}

/* librdkafka asks for the new coordinator of transactions only after its next attempt at the old one. */
static bool producer_backs_off_from_coordinator(const struct workload_plan *plan,
						const struct window *w)
{
	return workload_is_transactional(plan) && w->why.ns[REASON_COORDINATOR_GONE] &&
	       workload_first_backoff_ns(plan) <= NS_PER_S &&
	       workload_longest_backoff_ns(plan) > NS_PER_S;
}

static struct message remedy_for_recovery(const struct workload_plan *plan,
					  const struct window *w)
{
	struct message own = remedy_by_settings(plan, SYMPTOM_RECOVERY,
						w->why.ns[REASON_CLIENT_ARTEFACT]);

	return !own.en && producer_backs_off_from_coordinator(plan, w)
		       ? remedy_of(MSG_REMEDY_COORDINATOR_BACKOFF, plan->name)
		       : own;
}

static struct message remedy_in_client(const struct advice_search *s,
				       const struct window *w)
{
	const struct workload_plan *plan = &s->plan->workloads[w->workload];
	enum reason r = w->why.reason;

	if (w->why.ns[REASON_NO_OFFSET])
		return remedy_of(MSG_REMEDY_NO_OFFSET, plan->name);
	if (r == REASON_STARTED_AT_END)
		return MESSAGE(NEXT_SKIP_RESET, message_text(plan->name),
			       message_text("auto.offset.reset"));
	if (r == REASON_REFUSED)
		return remedy_by_error(plan, w->errors[0].code);
	if (r == REASON_SLOW_CONSUMER && plan->group &&
	    plan_topic(s->plan, plan->topic) &&
	    plan->members >= plan_topic(s->plan, plan->topic)->partitions)
		return remedy_of(MSG_REMEDY_MORE_PARTITIONS, plan->name);
	if (r == REASON_FENCED)
		return remedy_for_fencing(s->f, plan);
	if (r == REASON_REBALANCE)
		return remedy_for_rebalance(s->f, w);
	if (r == REASON_BACKLOG || r == REASON_SLOWED)
		return remedy_by_settings(plan, SYMPTOM_SLOW, w->why.ns[r]);
	if (r == REASON_CLIENT_ARTEFACT)
		return remedy_for_recovery(plan, w);
	return workload_is_transactional(plan) ? remedy_for_transactions(s->f, plan, w)
					       : MESSAGE_NONE;
}

static bool offsets_lack_replicas(const struct findings *f, const struct window *w)
{
	size_t replicas = topic_replicas_at(f, OFFSETS_TOPIC, w->outage.from_ns);

	if (w->why.reason == REASON_COORDINATOR_GONE)
		return replicas == 1;
	return w->why.reason == REASON_BELOW_MIN_ISR && replicas == 2 &&
	       topic_refuses_in(f, OFFSETS_TOPIC, w);
}

/* None: the topic of the offsets exists, or can be created. */
static struct message remedy_for_first_group(const struct findings *f,
					     const struct workload_plan *plan,
					     const struct window *w)
{
	uint64_t needed = offsets_topic_lacks_brokers(f, w->outage.from_ns);

	if (!needed || !plan->group || w->why.reason != REASON_COORDINATOR_GONE ||
	    topic_replicas_at(f, OFFSETS_TOPIC, w->outage.from_ns))
		return MESSAGE_NONE;
	return MESSAGE(REMEDY_FIRST_GROUP, message_text(plan->group),
		       message_number(needed));
}

static struct message remedy_for(const struct advice_search *s, const struct window *w)
{
	const struct workload_plan *plan = &s->plan->workloads[w->workload];

	if (w->why.reason == REASON_THROTTLED)
		return remedy_for_throttling(plan);
	if (plan->group && offsets_lack_replicas(s->f, w))
		return MESSAGE(REMEDY_OFFSETS_REPLICAS, message_text(plan->group));
	if (w->why.reason == REASON_SLOWED && producer_sends_small_batches(plan))
		return MESSAGE(REMEDY_LINGER, message_text(plan->name));
	if (w->why.reason == REASON_QUEUE_FULL)
		return remedy_for_queue(plan, w);
	for (size_t i = 0; i < ARRAY_LEN(remedies); i++)
		if (remedies[i].reason == w->why.reason)
			return remedy_of(remedies[i].remedy, plan->name);
	return remedy_for_order(s->f, w);
}

bool advise_on_cause(struct advice_search *s, const struct window *w)
{
	struct message remedy = remedy_in_client(s, w);

	if (!remedy.en)
		remedy = remedy_for_first_group(s->f, &s->plan->workloads[w->workload],
						w);
	if (!remedy.en)
		remedy = remedy_for(s, w);

	if (!remedy.en)
		return false;
	advise_in_words(s, remedy);
	return true;
}

/* At the end of the scope. */
static bool consumer_reads_follower(const struct advice_search *s,
				    const struct observations *seen, size_t workload)
{
	FOR_EACH_OBSERVATION (x, seen, SEEN_SOURCE) {
		const struct partition_step *then;

		if (x->workload != workload || !observation_holds(x, s->scope.to_ns - 1))
			continue;
		then = partition_step_at(
			partition_history_of(s->f, s->f->workloads[workload].topic,
					     x->number),
			s->scope.to_ns);
		if (then && then->leader >= 0 && then->leader != x->node)
			return true;
	}
	return false;
}

static void advise_on_signals_of(struct advice_search *s, const struct observations *seen,
				 size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	struct spans throttled = observations_spans(seen, SEEN_THROTTLING, workload);

	if ((double)spans_covered(throttled.at, throttled.len, s->scope) >
	    THROTTLED_SHARE * (double)span_ns(s->scope))
		advise_in_words(s, remedy_for_throttling(w));
	FOR_EACH_OBSERVATION (x, seen, SEEN_POLL_OVERDUE)
		if (x->workload == workload && x->from_ns >= s->scope.from_ns)
			advise_in_words(
				s, MESSAGE(REMEDY_POLL_OVERDUE, message_text(w->name)));
	if (strcmp(s->x->kind, "latency") == 0 &&
	    2 * advice_load(s, workload)->late > advice_load(s, workload)->due &&
	    consumer_reads_follower(s, seen, workload))
		advise_in_words(s, remedy_of(MSG_REMEDY_FOLLOWER_LATE, w->name));
	free(throttled.at);
}

void advise_on_signals(struct advice_search *s)
{
	struct observations seen = {0};

	observations_find_signals(&seen, s->f->run);
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		if (expectation_is_about(s->f, s->x, i))
			advise_on_signals_of(s, &seen, i);
	observations_release(&seen);
}

void advise_placement(struct advice_search *s, const char *topic,
		      const struct partition_step *step, int64_t min_isr)
{
	struct ids missing = {0};
	const char *rack;
	size_t needed;

	for (size_t i = 0; i < step->replicas.len; i++)
		if (!ids_has(&step->isr, step->replicas.id[i]))
			ids_add(&missing, step->replicas.id[i]);
	rack = missing.len > 1 ? nodes_rack(s->f, &missing) : NULL;
	needed = missing.len + (size_t)min_isr;
	if (rack)
		advise_in_words(s, MESSAGE(REMEDY_RACKS, message_number(missing.len),
					   message_number(step->replicas.len),
					   message_text(topic), message_text(rack),
					   message_number((uint64_t)min_isr)));
	else if (missing.len > 1 && (int64_t)step->replicas.len > min_isr)
		advise_in_words(s,
				MESSAGE(REMEDY_ONE_AT_A_TIME, message_number(missing.len),
					message_text(topic)));
	if (!rack && needed <= topology_brokers(&s->f->run->header.topology))
		advise_in_words(s, MESSAGE(REMEDY_MORE_REPLICAS, message_text(topic),
					   message_number(needed),
					   message_number((uint64_t)min_isr)));
	ids_release(&missing);
}

void advise_on_leaders(struct advice_search *s)
{
	if (strcmp(params_text(&s->x->params, "are", ""), "preferred") == 0)
		advise_in_words(s, MESSAGE_PLAIN(REMEDY_PREFERRED));
	else
		advise_on_replica_states(s);
}

void advise_on_isr_churn(struct advice_search *s)
{
	if (!params_get(&s->x->params, "at_least"))
		advise_in_words(s, MESSAGE_PLAIN(REMEDY_ISR_CHURN));
}
