/* fixes_records.c - the fixes after records were lost, repeated or skipped. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/subjects/subject.h"

static bool if_acks_all(const struct fix_case *c)
{
	return c->client->acks == ACKS_ALL;
}

static bool if_leader_was_alone(const struct fix_case *c)
{
	return c->loss->alone_since_ns != NEVER;
}

static bool case_topic_has(const struct fix_case *c, enum setting_id id, int64_t value)
{
	return topic_setting_at(&case_findings(c)->run->settings, c->topic, id,
				c->when.to_ns)
		       .value == value;
}

static bool if_min_isr_is_one(const struct fix_case *c)
{
	return case_topic_has(c, SETTING_MIN_ISR, 1);
}

static bool if_unclean_is_allowed(const struct fix_case *c)
{
	return case_topic_has(c, SETTING_UNCLEAN_ELECTION, 1);
}

static bool if_logs_were_damaged(const struct fix_case *c)
{
	return findings_have_action(case_findings(c), ACTION_DAMAGES_LOGS);
}

static bool if_topic_went_with_disks(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);

	return if_logs_were_damaged(c) ||
	       changes_topic_went_with_metadata(
		       &f->changes,
		       f->run->header.plan.workloads[c->loss->workload].topic);
}

/* More replicas do not help if all brokers were damaged. */
static bool if_one_node_was_damaged(const struct fix_case *c)
{
	return case_findings(c)->actions[c->loss->damage.action].nodes.len == 1;
}

/* A client sends records again after it got an error or no response, which shows in their latency
 * or in a change of the leader. */
static bool if_retries_were_seen(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);
	const struct workload_plan *w = c->client;
	const struct workload_finding *load = &f->workloads[c->workload];
	const char *retries = params_text(
		&w->config, "retries",
		params_text(&w->config, "message.send.max.retries", ""));
	bool has_other_leader = false;

	if (w->acks == ACKS_NONE || str_is(retries, "0") ||
	    load->topic >= c->search->plan->n_topics)
		return false;
	for (size_t i = 0; i < f->topics[load->topic].n_leaders; i++) {
		const struct leader_step *step = &f->topics[load->topic].leaders[i];

		has_other_leader |= !step->first && step->from != step->node;
	}
	return has_other_leader || load->run.late > 0 ||
	       subject_of_workload(f, c->workload).ledger->duplicated_unanswered > 0;
}

static bool if_idempotent(const struct fix_case *c)
{
	return c->client->idempotent;
}

static bool if_transactional(const struct fix_case *c)
{
	return workload_is_transactional(c->client);
}

static bool if_setting_is_known(const struct fix_case *c)
{
	return c->skip->setting != NULL;
}

static char *value_present_acks(const struct fix_case *c)
{
	return xstrdup(acks_name(c->client->acks));
}

static char *value_present_idempotence(const struct fix_case *c)
{
	return xstrdup(c->client->idempotent ? "true" : "false");
}

static struct message say_skip_deleted(const struct fix_case *c)
{
	return MESSAGE(NEXT_SKIP_DELETED, c->name, "kafka-delete-records.sh");
}

static struct message say_skip_truncation(const struct fix_case *c)
{
	return MESSAGE(NEXT_SKIP_TRUNCATION, c->name, c->skip->setting);
}

static struct message say_skip_retention(const struct fix_case *c)
{
	return MESSAGE(NEXT_SKIP_RETENTION, c->name, c->skip->setting);
}

static struct message say_keep_running(const struct fix_case *c)
{
	return MESSAGE(REMEDY_KEEP_RUNNING, watch_name(c->watch),
		       stall_cause_message(case_findings(c), c->stall));
}

#define TO_ACKS_ALL                                                                     \
	{                                                                               \
		OF_CLIENT("acks"), CHANGE_TO, "all", .find_present = value_present_acks \
	}

/* clang-format off */
static const struct fix_row record_fix_rows[] = {
	{"replicas-to-keep", FIX_LOSS, LOSS_DAMAGED_LOG, RANK_DECIDES, {if_one_replica, if_one_node_was_damaged, if_acks_all},
		SAYS(EFFECT_OTHER_KEEPS), .say_cost = say_cost_of_replicas,
		.change = {OF_TOPIC("replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas, NULL, value_present_replicas},
		.terms = "lost", .applies = "the log of the only replica was damaged"},
	{"separate-disks", FIX_LOSS, LOSS_DAMAGED_LOG, RANK_USUAL, SAYS(REMEDY_DAMAGED_LOG)},
	{"acks", FIX_LOSS, LOSS_NOT_COPIED, RANK_DECIDES, COSTS(PRICE_ACKS), .change = TO_ACKS_ALL,
		.terms = "lost", .applies = "the leader changed before the records were copied"},
	{"raise-min-isr", FIX_LOSS, LOSS_UNCLEAN_ELECTION, RANK_SHARES, {if_acks_all, if_leader_was_alone, if_min_isr_is_one},
		SAYS(EFFECT_TWO_COPIES), COSTS(PRICE_TWO_COPIES), .change = {OF_TOPIC("min.insync.replicas"), CHANGE_UP_TO, "2"},
		.terms = "lost", .applies = "the leader was alone in the ISR"},
	{"clean-elections", FIX_LOSS, LOSS_UNCLEAN_ELECTION, RANK_SHARES, {if_unclean_is_allowed}, SAYS(EFFECT_CLEAN), COSTS(PRICE_CLEAN),
		.change = {OF_TOPIC("unclean.leader.election.enable"), CHANGE_TO, "false"},
		.terms = "lost", .applies = "a replica became the leader that was not in sync"},
	{"keep-tombstones", FIX_LOSS, LOSS_TOMBSTONE_MISSED, RANK_DECIDES, SAYS(NEXT_KEYS_RETURNED)},
	{"keep-disks", FIX_LOSS, LOSS_TOPIC_DELETED, RANK_DECIDES, {if_topic_went_with_disks}, SAYS(REMEDY_KEEP_DISKS)},
	{"forbid-deletion", FIX_LOSS, LOSS_TOPIC_DELETED, RANK_DECIDES, .unless = {if_topic_went_with_disks}, SAYS(NEXT_TOPIC_DELETED)},

	{"idempotence", FIX_REPETITION, ANY_CAUSE, RANK_DECIDES, {if_retries_were_seen}, {if_transactional},
		SAYS(EFFECT_IDEMPOTENT), COSTS(PRICE_IDEMPOTENT), .with = TO_ACKS_ALL,
		.change = {OF_CLIENT("enable.idempotence"), CHANGE_TO, "true", .find_present = value_present_idempotence},
		.terms = "duplicated|reordered", .applies = "the producer sent records again"},
	/* The broker takes a retry in a later epoch for a new record. A transaction is aborted instead. */
	{"new-epoch", FIX_REPETITION, ANOMALY_DUPLICATED, RANK_USUAL, {if_idempotent}, {if_transactional}, SAYS(HINT_NEW_EPOCH), .is_hint = true},

	{"delete-committed", FIX_SKIP, SKIP_DELETED, RANK_DECIDES, .say = say_skip_deleted},
	{"keep-what-was-read", FIX_SKIP, SKIP_TRUNCATION, RANK_DECIDES, {if_setting_is_known}, .say = say_skip_truncation,
		.change = {OF_TOPIC("unclean.leader.election.enable"), CHANGE_TO, "false"},
		.or_else = {OF_TOPIC("min.insync.replicas"), CHANGE_UP_TO, "2"}},
	{"store-after-work", FIX_SKIP, SKIP_UNFINISHED, RANK_DECIDES, {if_setting_is_known}, SAYS(NEXT_SKIP_UNFINISHED), COSTS(COST_SKIP_UNFINISHED),
		.change = {OF_CLIENT("enable.auto.offset.store"), CHANGE_TO, "false"}},
	{"reset-to-oldest", FIX_SKIP, SKIP_RESET, RANK_DECIDES, {if_setting_is_known}, SAYS(NEXT_SKIP_RESET),
		.change = {OF_CLIENT("auto.offset.reset"), CHANGE_TO, "earliest"}},
	{"longer-retention", FIX_SKIP, SKIP_RETENTION, RANK_DECIDES, {if_setting_is_known}, .say = say_skip_retention},
	{"moved-offsets", FIX_SKIP, ANY_CAUSE, RANK_USUAL, SAYS(HINT_SKIP_MOVED), .is_hint = true},

	{"untraced-loss", FIX_IDS, ANOMALY_LOST, RANK_USUAL, SAYS(ARRIVAL_HINT_LOST), .is_hint = true},
	{"ignore-known-ids", FIX_IDS, ANOMALY_DUPLICATED, RANK_USUAL, SAYS(ARRIVAL_NEXT_DUPLICATED)},
	{"keep-running", FIX_STALL, ANY_CAUSE, RANK_DECIDES, .say = say_keep_running},
};
/* clang-format on */
FIX_SECTION(RECORD_FIXES, record_fix_rows)
