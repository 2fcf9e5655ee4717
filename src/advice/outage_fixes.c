/* outage_fixes.c - the fix for an outage, as a table of reason, condition and fix. changes.c has the settings that make each fix. */
#include "advice/evidence.h"

#include "analyse/common/partition_history.h"
#include "analyse/common/roles.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/run/coordinator.h"
#include "predict/failover_settings.h"

#include <inttypes.h>

struct fix_case {
	struct advice_search *search;
	const struct findings *f;
	const struct window *w;
	const struct workload_plan *client;
};

/* ---- conditions ---- */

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

static bool if_offset_was_missing(const struct fix_case *c)
{
	return c->w->why.ns[REASON_NO_OFFSET] > 0;
}

static bool if_member_per_partition(const struct fix_case *c)
{
	const struct topic_plan *topic = plan_topic(c->search->plan, c->client->topic);

	return c->client->group && topic && c->client->members >= topic->partitions;
}

/* A broker answers one request of a connection after the other, so that small batches queue up behind a slow one. */
static bool if_small_batches(const struct fix_case *c)
{
	const struct workload_plan *w = c->client;

	return w->kind == WORKLOAD_PRODUCE && params_get(&w->config, "linger.ms") &&
	       workload_linger_ns(w, "5") < 5 * NS_PER_MS &&
	       w->rate_mps >= INT64_C(100) * 1000;
}

/* librdkafka asks for the new coordinator of transactions only after its next attempt at the old one. */
static bool if_coordinator_backoff(const struct fix_case *c)
{
	return workload_is_transactional(c->client) &&
	       c->w->why.ns[REASON_COORDINATOR_GONE] &&
	       workload_first_backoff_ns(c->client) <= NS_PER_S &&
	       workload_longest_backoff_ns(c->client) > NS_PER_S;
}

static bool if_one_transaction_replica(const struct fix_case *c)
{
	return workload_is_transactional(c->client) &&
	       topic_replicas_at(c->f, TRANSACTIONS_TOPIC, c->w->outage.from_ns) == 1;
}

static bool if_only_transactions_refuse(const struct fix_case *c)
{
	return workload_is_transactional(c->client) &&
	       topic_refuses_in(c->f, TRANSACTIONS_TOPIC, c->w) &&
	       !topic_refuses_in(c->f, c->client->topic, c->w);
}

static bool group_has_offset_replicas(const struct fix_case *c, size_t n)
{
	return c->client->group &&
	       topic_replicas_at(c->f, OFFSETS_TOPIC, c->w->outage.from_ns) == n;
}

static bool if_offsets_not_creatable(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 0) &&
	       offsets_topic_lacks_brokers(c->f, c->w->outage.from_ns);
}

static bool if_one_offset_replica(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 1);
}

static bool if_two_offset_replicas_refuse(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 2) &&
	       topic_refuses_in(c->f, OFFSETS_TOPIC, c->w);
}

static bool if_node_was_killed(const struct fix_case *c)
{
	return c->w->outage.action >= 0 &&
	       c->f->actions[c->w->outage.action].traits & ACTION_KILLS;
}

static bool if_client_link_was_hit(const struct fix_case *c)
{
	return c->w->outage.action >= 0 &&
	       c->f->actions[c->w->outage.action].effect.flags & EFFECT_ON_CLIENTS &&
	       !c->f->actions[c->w->outage.action].others.len;
}

static bool if_waits_for_replicas(const struct fix_case *c)
{
	return c->client->kind != WORKLOAD_PRODUCE || c->client->acks == ACKS_ALL;
}

static bool if_new_protocol(const struct fix_case *c)
{
	return workload_has_new_group_protocol(c->client);
}

static bool if_cooperative(const struct fix_case *c)
{
	return assignor_is_cooperative(c->client);
}

/* ---- fixes that need more than the name of the client; false: there is none ---- */

static bool fix_by_error(const struct fix_case *c)
{
	return advise_client(c->search, c->client,
			     remedy_by_error(c->client, c->w->errors[0].code));
}

static bool fix_fencing(const struct fix_case *c)
{
	return advise_client(c->search, c->client, remedy_for_fencing(c->f, c->client));
}

static bool fix_rebalance(const struct fix_case *c)
{
	return advise_client(c->search, c->client, remedy_for_rebalance(c->f, c->w));
}

static bool fix_throttling(const struct fix_case *c)
{
	return advise_client(c->search, c->client, remedy_for_throttling(c->client));
}

static bool fix_own_setting(const struct fix_case *c)
{
	enum reason r = c->w->why.reason;

	return advise_by_settings(c->search, c->client,
				  r == REASON_CLIENT_ARTEFACT ? SYMPTOM_RECOVERY
							      : SYMPTOM_SLOW,
				  c->w->why.ns[r]);
}

static bool fix_first_group(const struct fix_case *c)
{
	return advise_client(
		c->search, c->client,
		MESSAGE(REMEDY_FIRST_GROUP, c->client->group,
			offsets_topic_lacks_brokers(c->f, c->w->outage.from_ns)));
}

static bool fix_offset_replicas(const struct fix_case *c)
{
	return advise_client(c->search, c->client,
			     remedy_of(MSG_REMEDY_OFFSETS_REPLICAS, c->client->group));
}

/* That of the client; for requests to an application, the one that was offline for most of the outage. */
static const char *fix_leaderless_topic(const struct fix_case *c)
{
	const char *topic = c->client->topic;
	int64_t longest_ns = 0;

	for (size_t i = 0; operation_is_of_application(c->w->operation) &&
			   i < c->f->partition_outages.len;
	     i++) {
		const struct partition_outage *o = &c->f->partition_outages.at[i];
		int64_t ns = span_ns(span_within((struct span){o->from_ns, o->to_ns},
						 outage_sure(&c->w->outage)));

		if (o->state == PARTITION_OFFLINE && ns > longest_ns &&
		    !str_starts(o->topic, "__")) {
			topic = o->topic;
			longest_ns = ns;
		}
	}
	return topic;
}

/* An unclean election needs another replica. */
static bool fix_no_leader(const struct fix_case *c)
{
	const char *topic = fix_leaderless_topic(c);

	if (topic && topic_replicas_at(c->f, topic, c->w->outage.from_ns) == 1)
		advise_replicas(c->search, ADVICE_REPLICAS_TO_SERVE, topic);
	else
		advise_on_no_leader(c->search, topic);
	return true;
}

/* Room for all that was due during the outage, rounded up to thousands. */
static bool fix_queue(const struct fix_case *c)
{
	static const char setting[] = "queue.buffering.max.messages";
	const char *has = params_text(&c->client->config, setting, "");
	double due = ns_to_s(span_ns(outage_possible(&c->w->outage))) *
		     (double)c->client->rate_mps / 1000;
	uint64_t more = ((uint64_t)(due / 1000) + 1) * 1000;
	struct next_step step = NEXT_STEP_IN_WORDS;
	int64_t now;

	if (str_to_int(has, &now) && now > 0)
		step = next_step_of_change(
			ADVICE_OF_WORKLOAD, c->client->name,
			(struct advised_setting){
				setting, xstrdup(has),
				xasprintf("%" PRIu64, (uint64_t)now + more)});
	advise_step(c->search, step, MESSAGE(REMEDY_QUEUE_FULL, c->client->name, more));
	return true;
}

/* A dedicated broker was stopped after the controllers. */
static bool fix_stop_order(const struct fix_case *c)
{
	for (size_t i = 0; c->w->why.ns[REASON_NO_QUORUM] && i < c->f->n_actions; i++) {
		const struct action_finding *a = &c->f->actions[i];
		const struct node *n = stop_lacked_controller(c->f, a)
					       ? topology_by_id(
							 &c->f->run->header.topology,
							 a->killed.id[0])
					       : NULL;

		if (n && n->roles == ROLE_BROKER &&
		    span_ns(span_within(a->in_effect, outage_possible(&c->w->outage))))
			return advise_client(c->search, NULL,
					     remedy_of(MSG_REMEDY_STOP_ORDER, n->name));
	}
	return false;
}

#define REASON_ANY       REASON_COUNT
#define SAYS(id)         MSG_##id, false, NULL
#define NAMES_CLIENT(id) MSG_##id, true, NULL
#define FINDS(function)  MSG_COUNT, false, function

/* The first row that applies counts. */
/* clang-format off */
static const struct fix_row {
	enum fix_stage stage;
	enum reason reason;
	/* NULL: always */
	bool (*holds)(const struct fix_case *c);
	enum msg_id fix;
	bool names_client;
	bool (*find)(const struct fix_case *c);
} fix_rows[] = {
	{FIX_DECIDES, REASON_ANY,              if_offset_was_missing,         NAMES_CLIENT(REMEDY_NO_OFFSET)},
	{FIX_DECIDES, REASON_STARTED_AT_END,   NULL,                          NAMES_CLIENT(NEXT_SKIP_RESET)},
	{FIX_DECIDES, REASON_REFUSED,          NULL,                          FINDS(fix_by_error)},
	{FIX_DECIDES, REASON_SLOW_CONSUMER,    if_member_per_partition,       NAMES_CLIENT(REMEDY_MORE_PARTITIONS)},
	{FIX_DECIDES, REASON_SLOW_CONSUMER,    NULL,                          NAMES_CLIENT(REMEDY_SLOW_CONSUMER)},
	{FIX_DECIDES, REASON_FENCED,           NULL,                          FINDS(fix_fencing)},
	{FIX_DECIDES, REASON_REBALANCE,        NULL,                          FINDS(fix_rebalance)},
	{FIX_DECIDES, REASON_BACKLOG,          NULL,                          FINDS(fix_own_setting)},
	{FIX_DECIDES, REASON_SLOWED,           NULL,                          FINDS(fix_own_setting)},
	{FIX_DECIDES, REASON_SLOWED,           if_small_batches,              NAMES_CLIENT(REMEDY_LINGER)},
	{FIX_DECIDES, REASON_CLIENT_ARTEFACT,  NULL,                          FINDS(fix_own_setting)},
	{FIX_DECIDES, REASON_CLIENT_ARTEFACT,  if_coordinator_backoff,        NAMES_CLIENT(REMEDY_COORDINATOR_BACKOFF)},
	{FIX_DECIDES, REASON_COORDINATOR_GONE, if_one_transaction_replica,    NAMES_CLIENT(REMEDY_TRANSACTION_REPLICAS)},
	{FIX_DECIDES, REASON_COORDINATOR_GONE, if_offsets_not_creatable,      FINDS(fix_first_group)},
	{FIX_DECIDES, REASON_COORDINATOR_GONE, if_one_offset_replica,         FINDS(fix_offset_replicas)},
	{FIX_DECIDES, REASON_BELOW_MIN_ISR,    if_only_transactions_refuse,   NAMES_CLIENT(REMEDY_TRANSACTION_ISR)},
	{FIX_DECIDES, REASON_BELOW_MIN_ISR,    if_two_offset_replicas_refuse, FINDS(fix_offset_replicas)},
	{FIX_DECIDES, REASON_THROTTLED,        NULL,                          FINDS(fix_throttling)},
	{FIX_DECIDES, REASON_QUEUE_FULL,       NULL,                          FINDS(fix_queue)},
	{FIX_DECIDES, REASON_FOLLOWER_READ,    NULL,                          NAMES_CLIENT(REMEDY_FOLLOWER_READ)},
	{FIX_DECIDES, REASON_BOOTSTRAP_DOWN,   NULL,                          NAMES_CLIENT(REMEDY_BOOTSTRAP)},
	{FIX_DECIDES, REASON_REPLICA_BACKOFF,  NULL,                          NAMES_CLIENT(REMEDY_BACKOFF)},
	{FIX_DECIDES, REASON_UNREACHABLE,      NULL,                          NAMES_CLIENT(REMEDY_UNREACHABLE)},
	{FIX_DECIDES, REASON_ANY,              NULL,                          FINDS(fix_stop_order)},
	{FIX_USUAL,   REASON_NO_LEADER,        NULL,                          FINDS(fix_no_leader)},
	{FIX_USUAL,   REASON_NO_QUORUM,        NULL,                          SAYS(USUAL_NO_QUORUM)},
	{FIX_USUAL,   REASON_BROKER_EXITED,    NULL,                          SAYS(USUAL_BROKER_EXITED)},
	{FIX_USUAL,   REASON_FAILED_LOG_DIR,   NULL,                          SAYS(USUAL_FAILED_LOG_DIR)},
	{FIX_USUAL,   REASON_OPEN_TRANSACTION, NULL,                          SAYS(USUAL_OPEN_TRANSACTION)},
	{FIX_USUAL,   REASON_SLOWED,           if_client_link_was_hit,        NAMES_CLIENT(USUAL_CLIENT_LINK)},
	{FIX_USUAL,   REASON_SLOWED,           if_waits_for_replicas,         SAYS(USUAL_SLOWED)},
	{FIX_USUAL,   REASON_FOLLOWER_CUT_OFF, NULL,                          SAYS(USUAL_SLOWED)},
	{FIX_USUAL,   REASON_LEADER_CUT_OFF,   NULL,                          SAYS(USUAL_SLOWED)},
	{FIX_USUAL,   REASON_DEAD_IN_ISR,      if_node_was_killed,            SAYS(USUAL_DEAD_IN_ISR)},
	{FIX_USUAL,   REASON_REBALANCE,        if_new_protocol,               NAMES_CLIENT(USUAL_BROKER_HANDOVER)},
	{FIX_USUAL,   REASON_REBALANCE,        if_cooperative,                NAMES_CLIENT(USUAL_HANDOVER)},
	{FIX_USUAL,   REASON_REBALANCE,        NULL,                          NAMES_CLIENT(USUAL_REBALANCE)},
};
/* clang-format on */

static bool fix_row_advise(const struct fix_row *row, const struct fix_case *c)
{
	if (row->find)
		return row->find(c);
	return advise_client(c->search, c->client,
			     row->names_client ? remedy_of(row->fix, c->client->name)
					       : message_make(row->fix, NULL));
}

bool advise_on_cause(struct advice_search *s, const struct window *w,
		     enum fix_stage stage)
{
	const struct fix_case c = {s, s->f, w, &s->plan->workloads[w->workload]};

	for (size_t i = 0; i < ARRAY_LEN(fix_rows); i++) {
		const struct fix_row *row = &fix_rows[i];

		if (row->stage == stage &&
		    (row->reason == REASON_ANY || row->reason == w->why.reason) &&
		    (!row->holds || row->holds(&c)) && fix_row_advise(row, &c))
			return true;
	}
	return false;
}

bool reason_has_fix_row(enum reason r)
{
	for (size_t i = 0; i < ARRAY_LEN(fix_rows); i++)
		if (fix_rows[i].reason == r)
			return true;
	return false;
}
