/* fixes_outages.c - the fixes for an outage, by its longest reason. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/failures/failover_settings.h"
#include "model/kafka/quota.h"
#include "model/run/coordinator.h"
#include "runner/analyse/common/missed_stop.h"
#include "runner/analyse/common/roles.h"

#include <inttypes.h>

/* ---- conditions ---- */

static struct span case_outage_span(const struct fix_case *c)
{
	return (struct span){outage_start_ns(&c->outage->outage),
			     outage_end_ns(&c->outage->outage)};
}

static bool case_is_much_of(const struct fix_case *c, enum reason r)
{
	return 4 * c->outage->why.ns[r] >= span_ns(case_outage_span(c));
}

/* 0: unknown. */
static size_t case_topic_replicas(const struct fix_case *c, const char *topic)
{
	return advice_partition_at(case_findings(c), topic, -1, c->outage->outage.from_ns)
		.replicas.len;
}

/* At the start of the outage; NULL: it is not about a partition, or that was not reported. */
static const struct partition_step *case_first_state(const struct fix_case *c)
{
	const struct workload_finding *load =
		&case_findings(c)->workloads[c->outage->workload];

	if (operation_targets(load->operation) != TARGETS_PARTITIONS)
		return NULL;
	return partition_step_at(
		partition_history_of(case_findings(c), load->topic, c->outage->partition),
		case_outage_span(c).from_ns);
}

/* A graceful shutdown would have handed the work over. */
static bool if_stop_was_missed(const struct fix_case *c)
{
	const struct partition_step *then = case_first_state(c);
	const struct findings *f = case_findings(c);
	int action = c->outage->outage.action;

	return (c->cause == REASON_NO_LEADER || c->cause == REASON_DEAD_IN_ISR ||
		c->cause == REASON_COORDINATOR_GONE) &&
	       (!then || then->isr.len > 1) && action >= 0 &&
	       stop_missed_kafka(f, &f->actions[action]);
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
	return c->outage->why.ns[REASON_NO_OFFSET] > 0;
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
	       c->outage->why.ns[REASON_COORDINATOR_GONE] &&
	       workload_first_backoff_ns(c->client) <= NS_PER_S &&
	       workload_longest_backoff_ns(c->client) > NS_PER_S;
}

static bool if_one_transaction_replica(const struct fix_case *c)
{
	return workload_is_transactional(c->client) &&
	       case_topic_replicas(c, TRANSACTIONS_TOPIC) == 1;
}

static bool if_only_transactions_refuse(const struct fix_case *c)
{
	return workload_is_transactional(c->client) &&
	       topic_refuses_in(case_findings(c), TRANSACTIONS_TOPIC, c->outage) &&
	       !topic_refuses_in(case_findings(c), c->client->topic, c->outage);
}

static bool group_has_offset_replicas(const struct fix_case *c, size_t n)
{
	return c->client->group && case_topic_replicas(c, OFFSETS_TOPIC) == n;
}

static bool if_offsets_not_creatable(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 0) &&
	       offsets_topic_lacks_brokers(case_findings(c), c->outage->outage.from_ns);
}

static bool if_one_offset_replica(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 1);
}

static bool if_two_offset_replicas_refuse(const struct fix_case *c)
{
	return group_has_offset_replicas(c, 2) &&
	       topic_refuses_in(case_findings(c), OFFSETS_TOPIC, c->outage);
}

static bool if_node_was_killed(const struct fix_case *c)
{
	return c->outage->outage.action >= 0 &&
	       case_findings(c)->actions[c->outage->outage.action].traits & ACTION_KILLS;
}

static bool if_client_link_was_hit(const struct fix_case *c)
{
	return c->outage->outage.action >= 0 &&
	       case_findings(c)->actions[c->outage->outage.action].effect.flags &
		       EFFECT_ON_CLIENTS &&
	       !case_findings(c)->actions[c->outage->outage.action].others.len;
}

static bool if_waits_for_replicas(const struct fix_case *c)
{
	return c->client->kind != WORKLOAD_PRODUCE || c->client->acks == ACKS_ALL;
}

static bool if_new_protocol(const struct fix_case *c)
{
	return workload_has_new_group_protocol(c->client);
}

static bool if_transaction_timed_out(const struct fix_case *c)
{
	FOR_EACH_CHANGE (change, &case_findings(c)->changes)
		if (change->kind == CHANGE_TRANSACTION_TIMEOUT)
			return true;
	return false;
}

static bool case_has_member_event(const struct fix_case *c, enum fact_id id)
{
	const struct timeline *t = &case_findings(c)->run->timeline;
	struct span s = outage_possible(&c->outage->outage);

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= s.to_ns; i++)
		if (t->at[i].at_ns >= s.from_ns - SAME_CHANGE_NS && t->at[i].name &&
		    fact_id(&t->at[i].fact) == id &&
		    strcmp(t->at[i].name, c->client->name) == 0)
			return true;
	return false;
}

static bool if_partition_was_added(const struct fix_case *c)
{
	const struct topic_plan *topic = plan_topic(c->search->plan, c->client->topic);

	return topic && c->outage->partition >= topic->partitions && c->outage->unstarted;
}

/* A dead member is a matter of its timeout, and with the new protocol the brokers decide. */
static bool if_living_classic_group(const struct fix_case *c)
{
	return !case_has_member_event(c, FACT_KILLED) && !if_new_protocol(c);
}

static bool if_member_was_stopped(const struct fix_case *c)
{
	return case_has_member_event(c, FACT_STOPPED);
}

static bool if_only_member(const struct fix_case *c)
{
	return c->client->members == 1;
}

static bool if_only_replica_was_away(const struct fix_case *c)
{
	const struct partition_step *then = case_first_state(c);

	return then && then->replicas.len == 1 &&
	       (case_is_much_of(c, REASON_NO_LEADER) ||
		case_is_much_of(c, REASON_BROKER_EXITED));
}

static bool if_rejections_count(const struct fix_case *c)
{
	return !c->outage->outage.open && expect_counts(c->search->x) == ANOMALY_REJECTED;
}

/* ---- too few replicas in sync: `state` has the smallest ISR ---- */

static int64_t case_min_isr(const struct fix_case *c)
{
	return topic_setting_at(&case_findings(c)->run->settings, c->topic,
				SETTING_MIN_ISR, c->state->at_ns)
		.value;
}

static size_t case_missing_replicas(const struct fix_case *c)
{
	size_t n = 0;

	for (size_t i = 0; i < c->state->replicas.len; i++)
		n += !ids_has(&c->state->isr, c->state->replicas.id[i]);
	return n;
}

/* The one that several missing replicas share; or NULL. */
static const char *case_missing_rack(const struct fix_case *c)
{
	SCOPED(ids_release) struct ids missing = {0};
	const char *rack;

	for (size_t i = 0; i < c->state->replicas.len; i++)
		if (!ids_has(&c->state->isr, c->state->replicas.id[i]))
			ids_add(&missing, c->state->replicas.id[i]);
	rack = missing.len > 1 ? nodes_rack(case_findings(c), &missing) : NULL;
	return rack;
}

static size_t case_needed_replicas(const struct fix_case *c)
{
	return case_missing_replicas(c) + (size_t)case_min_isr(c);
}

static bool if_isr_was_too_small(const struct fix_case *c)
{
	return c->state && case_is_much_of(c, REASON_BELOW_MIN_ISR) &&
	       case_min_isr(c) > (int64_t)c->state->isr.len;
}

static bool if_rack_was_missing(const struct fix_case *c)
{
	return case_missing_rack(c) != NULL;
}

static bool if_one_may_be_missing(const struct fix_case *c)
{
	return case_missing_replicas(c) > 1 &&
	       (int64_t)c->state->replicas.len > case_min_isr(c);
}

static bool if_brokers_suffice(const struct fix_case *c)
{
	return case_needed_replicas(c) <=
	       topology_brokers(&case_findings(c)->run->header.topology);
}

static struct message say_racks(const struct fix_case *c)
{
	return MESSAGE(REMEDY_RACKS, case_missing_replicas(c), c->state->replicas.len,
		       c->topic, case_missing_rack(c), case_min_isr(c));
}

static struct message say_one_at_a_time(const struct fix_case *c)
{
	return MESSAGE(REMEDY_ONE_AT_A_TIME, case_missing_replicas(c), c->topic);
}

static struct message say_more_replicas(const struct fix_case *c)
{
	return MESSAGE(REMEDY_MORE_REPLICAS, c->topic, case_needed_replicas(c),
		       case_min_isr(c));
}

static struct message say_smaller_isr(const struct fix_case *c)
{
	return MESSAGE(EFFECT_SMALLER_ISR, c->state->isr.len, c->state->replicas.len);
}

static struct message say_fewer_copies(const struct fix_case *c)
{
	return c->state->isr.len == 1 ? MESSAGE_PLAIN(PRICE_ONE_COPY)
				      : MESSAGE(PRICE_FEWER_COPIES, c->state->isr.len);
}

static char *value_needed_replicas(const struct fix_case *c)
{
	return xasprintf("%zu", case_needed_replicas(c));
}

static char *value_smallest_isr(const struct fix_case *c)
{
	return xasprintf("%zu", c->state->isr.len);
}

static char *value_present_min_isr(const struct fix_case *c)
{
	return xasprintf("%d", (int)case_min_isr(c));
}

/* ---- other words and values ---- */

static struct message say_first_group(const struct fix_case *c)
{
	return MESSAGE(
		REMEDY_FIRST_GROUP, c->client->group,
		offsets_topic_lacks_brokers(case_findings(c), c->outage->outage.from_ns));
}

static struct message say_offset_replicas(const struct fix_case *c)
{
	return MESSAGE(REMEDY_OFFSETS_REPLICAS, c->client->group);
}

struct message say_throttled(const struct fix_case *c)
{
	return MESSAGE(REMEDY_THROTTLED, c->name, workload_quota(c->client));
}

/* Room for all that was due during the outage, rounded up to thousands. */
static int64_t case_lacking_room(const struct fix_case *c)
{
	double due = ns_to_s(span_ns(outage_possible(&c->outage->outage))) *
		     (double)c->client->rate_mps / 1000;

	return ((int64_t)(due / 1000) + 1) * 1000;
}

static struct message say_queue(const struct fix_case *c)
{
	return MESSAGE(REMEDY_QUEUE_FULL, c->name, case_lacking_room(c));
}

static char *value_longer_queue(const struct fix_case *c)
{
	int64_t now;

	if (!str_to_int(
		    params_text(&c->client->config, "queue.buffering.max.messages", ""),
		    &now) ||
	    now <= 0 || now > INT32_MAX)
		return NULL;
	return xasprintf("%" PRId64, now + case_lacking_room(c));
}

static char *value_running_brokers(const struct fix_case *c)
{
	size_t n = topology_brokers(&case_findings(c)->run->header.topology) -
		   advice_nodes_down(c->search, ROLE_BROKER);

	return n ? xasprintf("%zu", n) : NULL;
}

static char *value_cooperative(const struct fix_case *c)
{
	return xstrdup(
		workload_is_java(c->client)
			? "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
			: "cooperative-sticky");
}

/* A dedicated broker that was stopped after the controllers; or NULL. */
static const struct node *case_hung_broker(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);

	for (size_t i = 0; c->outage->why.ns[REASON_NO_QUORUM] && i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct node *n = stop_lacked_controller(f, a)
					       ? topology_by_id(&f->run->header.topology,
								a->killed.id[0])
					       : NULL;

		if (n && n->roles == ROLE_BROKER &&
		    span_ns(span_within(a->in_effect,
					outage_possible(&c->outage->outage))))
			return n;
	}
	return NULL;
}

static bool if_shutdown_hung(const struct fix_case *c)
{
	return case_hung_broker(c) != NULL;
}

static struct message say_stop_order(const struct fix_case *c)
{
	return MESSAGE(REMEDY_STOP_ORDER, case_hung_broker(c)->name);
}

/* ---- rows that pass the case on to another subject ---- */

static bool pass_error(UNUSED const struct fix_row *row, const struct fix_case *c)
{
	return advise((struct fix_case){c->search, FIX_ERROR, c->outage->errors[0].code,
					.client = c->client});
}

static bool pass_symptom(const struct fix_row *row, const struct fix_case *c)
{
	if (row->cause == ANY_CAUSE)
		return advise_by_settings(c->search, c->client,
					  symptom_of_error(c->outage->errors[0].code),
					  span_ns(case_outage_span(c)));
	return advise_by_settings(c->search, c->client,
				  c->cause == REASON_CLIENT_ARTEFACT ? SYMPTOM_RECOVERY
								     : SYMPTOM_SLOW,
				  c->outage->why.ns[c->cause]);
}

static bool pass_exit(UNUSED const struct fix_row *row, const struct fix_case *c)
{
	const struct findings *f = case_findings(c);
	struct span s = outage_possible(&c->outage->outage);

	for (const struct exit_finding *x = f->exits; x && x < f->exits + f->n_exits; x++)
		if (x->starting_ns && x->at_ns >= s.from_ns && x->at_ns <= s.to_ns)
			return advise((struct fix_case){
				c->search, FIX_EXIT,
				.name = topology_name(&f->run->header.topology, x->node),
				.exit = x});
	return false;
}

/* The partition of the client; for requests to an application, the one that was offline for most of the outage. */
static bool pass_leaderless(UNUSED const struct fix_row *row, const struct fix_case *c)
{
	const struct findings *f = case_findings(c);
	struct span s = case_outage_span(c);
	struct fix_case offline = {c->search, FIX_LEADERLESS, .topic = c->topic,
				   .when = {s.from_ns, s.from_ns + span_ns(s) / 2}};
	int32_t partition = case_first_state(c) ? c->outage->partition : -1;
	struct partition_step state;
	int64_t longest_ns = 0;

	for (size_t i = 0; operation_is_of_application(c->outage->operation) &&
			   i < f->partition_outages.len;
	     i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];
		int64_t ns = span_ns(span_within((struct span){o->from_ns, o->to_ns}, s));

		if (o->state == PARTITION_OFFLINE && ns > longest_ns &&
		    !str_starts(o->topic, "__")) {
			offline.topic = o->topic;
			partition = o->partition;
			longest_ns = ns;
		}
	}
	if (!offline.topic)
		return false;
	state = advice_partition_at(f, offline.topic, partition, offline.when.to_ns);
	offline.state = &state;
	offline.name = offline.topic;
	return advise(offline);
}

#define OUTAGE(reason) FIX_OUTAGE, REASON_##reason
#define ANY_OUTAGE     FIX_OUTAGE, ANY_CAUSE

/* clang-format off */
static const struct fix_row outage_fix_rows[] = {
	{"exec-kafka", ANY_OUTAGE, RANK_PRECEDES, {if_stop_was_missed}, SAYS(PECULIAR_SIGTERM_FIX)},
	{"reset-offset", ANY_OUTAGE, RANK_PRECEDES, {if_offset_was_missing}, SAYS(REMEDY_NO_OFFSET), COSTS(COST_NO_OFFSET),
		.change = {OF_CLIENT("auto.offset.reset"), CHANGE_TO, "earliest"}},
	{"find-partitions", OUTAGE(REBALANCE), RANK_PRECEDES, {if_partition_was_added}, SAYS(REMEDY_FIND_PARTITIONS),
		.change = {OF_CLIENT("topic.metadata.refresh.interval.ms"), CHANGE_DOWN_TO, "1000"}},
	{NULL, ANY_OUTAGE, RANK_PRECEDES, .give = pass_exit},

	{"start-at-oldest", OUTAGE(STARTED_AT_END), RANK_DECIDES, SAYS(NEXT_SKIP_RESET),
		.change = {OF_CLIENT("auto.offset.reset"), CHANGE_TO, "earliest"}},
	{NULL, OUTAGE(REFUSED), RANK_DECIDES, .give = pass_error},
	{"more-partitions", OUTAGE(SLOW_CONSUMER), RANK_DECIDES, {if_member_per_partition}, SAYS(REMEDY_MORE_PARTITIONS)},
	{"more-members", OUTAGE(SLOW_CONSUMER), RANK_DECIDES, .unless = {if_member_per_partition}, SAYS(REMEDY_SLOW_CONSUMER)},
	{"longer-transactions", OUTAGE(FENCED), RANK_DECIDES, {if_transaction_timed_out},
		SAYS(REMEDY_LONGER_TRANSACTIONS), COSTS(COST_LONGER_TRANSACTIONS),
		.change = {OF_CLIENT("transaction.timeout.ms"), CHANGE_UP_TO, "60000", .usual = "60000"}},
	{"own-transactional-id", OUTAGE(FENCED), RANK_DECIDES, .unless = {if_transaction_timed_out}, SAYS(REMEDY_OWN_ID),
		.change = {OF_CLIENT("transactional.id"), CHANGE_TO, NULL, value_own_name}},
	{"static-member-stays", OUTAGE(REBALANCE), RANK_DECIDES, {if_living_classic_group, if_member_was_stopped, if_static},
		SAYS(REMEDY_STATIC_STAYS), .change = {OF_CLIENT("session.timeout.ms"), CHANGE_DOWN_TO, "6000"}},
	{"initial-delay", OUTAGE(REBALANCE), RANK_DECIDES, {if_living_classic_group, if_member_was_stopped, if_only_member}, {if_static},
		SAYS(REMEDY_INITIAL_DELAY), .change = {OF_NODES("group.initial.rebalance.delay.ms"), CHANGE_TO, "0"}},
	{"keep-polling", OUTAGE(REBALANCE), RANK_DECIDES, {if_living_classic_group, if_member_is_idle}, SAYS(REMEDY_IDLE_MEMBER)},
	{"no-rack", OUTAGE(REBALANCE), RANK_DECIDES, {if_living_classic_group, if_racks_changed}, SAYS(REMEDY_RACK_REBALANCE)},
	{NULL, OUTAGE(BACKLOG), RANK_DECIDES, .give = pass_symptom},
	{NULL, OUTAGE(SLOWED), RANK_DECIDES, .give = pass_symptom},
	{NULL, OUTAGE(CLIENT_ARTEFACT), RANK_DECIDES, .give = pass_symptom},
	{"larger-batches", OUTAGE(SLOWED), RANK_DECIDES, {if_small_batches}, SAYS(REMEDY_LINGER), COSTS(COST_LINGER),
		.change = {OF_CLIENT("linger.ms"), CHANGE_UP_TO, "100"}},
	{"reconnect-sooner", OUTAGE(CLIENT_ARTEFACT), RANK_DECIDES, {if_coordinator_backoff},
		SAYS(REMEDY_COORDINATOR_BACKOFF), COSTS(COST_COORDINATOR_BACKOFF),
		.change = {OF_CLIENT("reconnect.backoff.max.ms"), CHANGE_DOWN_TO, "1000"}},
	{"transaction-replicas", OUTAGE(COORDINATOR_GONE), RANK_DECIDES, {if_one_transaction_replica, if_more_brokers},
		SAYS(REMEDY_TRANSACTION_REPLICAS),
		.change = {OF_NODES("transaction.state.log.replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas}},
	{"first-group", OUTAGE(COORDINATOR_GONE), RANK_DECIDES, {if_offsets_not_creatable}, .say = say_first_group, COSTS(COST_FIRST_GROUP),
		.change = {OF_NODES("offsets.topic.replication.factor"), CHANGE_DOWN_TO, NULL, value_running_brokers}},
	{"offset-replicas", OUTAGE(COORDINATOR_GONE), RANK_DECIDES, {if_one_offset_replica, if_more_brokers}, .say = say_offset_replicas,
		.change = {OF_NODES("offsets.topic.replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas}},
	{"third-offset-replica", OUTAGE(BELOW_MIN_ISR), RANK_DECIDES, {if_two_offset_replicas_refuse}, .say = say_offset_replicas,
		.change = {OF_NODES("offsets.topic.replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas}},
	{"transaction-isr", OUTAGE(BELOW_MIN_ISR), RANK_DECIDES, {if_only_transactions_refuse},
		SAYS(REMEDY_TRANSACTION_ISR), COSTS(COST_TRANSACTION_ISR),
		.change = {OF_NODES("transaction.state.log.replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas},
		.or_else = {OF_NODES("transaction.state.log.min.isr"), CHANGE_DOWN_TO, NULL, value_running_brokers}},
	{"raise-quota", OUTAGE(THROTTLED), RANK_DECIDES, .say = say_throttled},
	{"longer-queue", OUTAGE(QUEUE_FULL), RANK_DECIDES, .say = say_queue, COSTS(COST_QUEUE_FULL),
		.change = {OF_CLIENT("queue.buffering.max.messages"), CHANGE_UP_TO, NULL, value_longer_queue}},
	{"read-from-leaders", OUTAGE(FOLLOWER_READ), RANK_DECIDES, SAYS(REMEDY_FOLLOWER_READ), COSTS(COST_FOLLOWER_READ)},
	{"more-bootstrap-servers", OUTAGE(BOOTSTRAP_DOWN), RANK_DECIDES, SAYS(REMEDY_BOOTSTRAP)},
	{"replica-backoff", OUTAGE(REPLICA_BACKOFF), RANK_DECIDES, SAYS(REMEDY_BACKOFF), COSTS(COST_BACKOFF),
		.change = {OF_NODES("replica.fetch.backoff.ms"), CHANGE_DOWN_TO, "100"}},
	{"move-leaders", OUTAGE(UNREACHABLE), RANK_DECIDES, SAYS(REMEDY_UNREACHABLE)},
	{"stop-order", ANY_OUTAGE, RANK_DECIDES, {if_shutdown_hung}, .say = say_stop_order},

	{NULL, ANY_OUTAGE, RANK_SHARES, {if_only_replica_was_away, if_more_brokers}, .give = pass_leaderless},
	{NULL, ANY_OUTAGE, RANK_SHARES, {if_rejections_count}, .give = pass_symptom},
	{"spread-racks", ANY_OUTAGE, RANK_SHARES, {if_isr_was_too_small, if_rack_was_missing}, .say = say_racks},
	{"one-at-a-time", ANY_OUTAGE, RANK_SHARES, {if_isr_was_too_small, if_one_may_be_missing}, {if_rack_was_missing},
		.say = say_one_at_a_time},
	{"more-replicas", ANY_OUTAGE, RANK_SHARES, {if_isr_was_too_small, if_brokers_suffice}, {if_rack_was_missing},
		.say = say_more_replicas,
		.change = {OF_TOPIC("replication.factor"), CHANGE_UP_TO, NULL, value_needed_replicas, NULL, value_present_replicas}},
	{"lower-min-isr", ANY_OUTAGE, RANK_SHARES, {if_isr_was_too_small}, .say = say_smaller_isr, .say_cost = say_fewer_copies,
		.change = {OF_TOPIC("min.insync.replicas"), CHANGE_DOWN_TO, NULL, value_smallest_isr, NULL, value_present_min_isr},
		.terms = "below min ISR", .applies = "a leader is left"},

	{NULL, OUTAGE(NO_LEADER), RANK_USUAL, .give = pass_leaderless},
	{"keep-majority", OUTAGE(NO_QUORUM), RANK_USUAL, SAYS(USUAL_NO_QUORUM)},
	{"start-broker", OUTAGE(BROKER_EXITED), RANK_USUAL, SAYS(USUAL_BROKER_EXITED)},
	{"replace-disk", OUTAGE(FAILED_LOG_DIR), RANK_USUAL, SAYS(USUAL_FAILED_LOG_DIR)},
	{"commit-sooner", OUTAGE(OPEN_TRANSACTION), RANK_USUAL, SAYS(USUAL_OPEN_TRANSACTION)},
	{"client-link", OUTAGE(SLOWED), RANK_USUAL, {if_client_link_was_hit}, SAYS(USUAL_CLIENT_LINK)},
	{"slow-replica", OUTAGE(SLOWED), RANK_USUAL, {if_waits_for_replicas}, {if_client_link_was_hit}, SAYS(USUAL_SLOWED)},
	{"cut-off-follower", OUTAGE(FOLLOWER_CUT_OFF), RANK_USUAL, SAYS(USUAL_SLOWED)},
	{"cut-off-leader", OUTAGE(LEADER_CUT_OFF), RANK_USUAL, SAYS(USUAL_SLOWED)},
	{"stop-gracefully", OUTAGE(DEAD_IN_ISR), RANK_USUAL, {if_node_was_killed}, SAYS(USUAL_DEAD_IN_ISR)},
	{"broker-heartbeats", OUTAGE(REBALANCE), RANK_USUAL, {if_new_protocol}, SAYS(USUAL_BROKER_HANDOVER)},
	{"member-heartbeats", OUTAGE(REBALANCE), RANK_USUAL, {if_cooperative}, {if_new_protocol}, SAYS(USUAL_HANDOVER),
		.change = {OF_CLIENT("heartbeat.interval.ms"), CHANGE_DOWN_TO, "300"}},
	{"cooperative", OUTAGE(REBALANCE), RANK_USUAL, .unless = {if_cooperative, if_new_protocol}, SAYS(USUAL_REBALANCE),
		.change = {OF_CLIENT("partition.assignment.strategy"), CHANGE_TO, NULL, value_cooperative}},
};
/* clang-format on */
FIX_SECTION(OUTAGE_FIXES, outage_fix_rows)
