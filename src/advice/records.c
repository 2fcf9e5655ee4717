/* records.c - advice after records were lost, duplicated or reordered. */
#include "advice/evidence.h"

#include "analyse/application/subject.h"
#include "analyse/common/partition_history.h"
#include "base/mem.h"

static const char *advice_workload(const struct advice_search *s)
{
	return params_text(&s->x->params, "workload", NULL);
}

static uint64_t advice_count(const struct advice_search *s, const struct subject *of)
{
	const uint64_t counts[ANOMALY_COUNT] = {
		[ANOMALY_LOST] = of->tally.lost,
		[ANOMALY_DUPLICATED] = of->tally.duplicated,
		[ANOMALY_REORDERED] = of->tally.reordered,
		[ANOMALY_INCONSISTENT_OFFSET] = of->tally.overwritten,
		[ANOMALY_VANISHED] = of->tally.vanished};

	return counts[expect_counts(s->x)];
}

/* An expectation also fails if there are fewer than it asks for. */
static bool advice_count_is_too_high(const struct advice_search *s)
{
	struct subject sum = subject_of_producers(s->f, advice_workload(s));

	return advice_count(s, &sum) >
	       (uint64_t)params_num(&s->x->params, "at_most", INT64_MAX);
}

static void advise_value(struct advice_search *s, struct next_step step,
			 enum msg_id effect, enum msg_id price)
{
	advise_kind(s, step,
		    effect == MSG_COUNT ? MESSAGE_NONE : message_make(effect, NULL),
		    message_make(price, NULL));
}

/* ---- lost ---- */

static void advise_on_unclean_election(struct advice_search *s, const struct loss *l)
{
	const struct workload_plan *w = &s->plan->workloads[l->workload];
	const struct effective_settings *settings = &s->f->run->settings;
	struct setting_value min = topic_setting_at(settings, w->topic, SETTING_MIN_ISR,
						    l->damage.to_ns);

	if (w->acks == ACKS_ALL && l->alone_since_ns != NEVER && min.value == 1)
		advise_value(s,
			     next_step_new(ADVICE_RAISE_MIN_ISR, w->topic, xstrdup("1"),
					   xstrdup("2")),
			     MSG_EFFECT_TWO_COPIES, MSG_PRICE_TWO_COPIES);
	if (topic_setting_at(settings, w->topic, SETTING_UNCLEAN_ELECTION, l->cause_ns)
		    .value)
		advise_value(s,
			     next_step_new(ADVICE_CLEAN_ELECTIONS, w->topic,
					   xstrdup("true"), xstrdup("false")),
			     MSG_EFFECT_CLEAN, MSG_PRICE_CLEAN);
}

static void advise_on_loss(struct advice_search *s, const struct loss *l)
{
	const struct workload_plan *w = &s->plan->workloads[l->workload];
	const struct partition_step *then = partition_step_at(
		partition_history_of(s->f, s->f->workloads[l->workload].topic,
				     l->partitions.id[0]),
		l->cause_ns);

	if (l->cause == LOSS_UNCLEAN_ELECTION)
		advise_on_unclean_election(s, l);
	else if (l->cause == LOSS_TOMBSTONE_MISSED)
		advise_in_words(s, MESSAGE(NEXT_KEYS_RETURNED, w->topic));
	else if (l->cause == LOSS_TOPIC_DELETED &&
		 findings_have_action(s->f, ACTION_DAMAGES_LOGS))
		advise_in_words(s, remedy_of(MSG_REMEDY_KEEP_DISKS, w->topic));
	else if (l->cause == LOSS_TOPIC_DELETED)
		advise_in_words(s, MESSAGE(NEXT_TOPIC_DELETED, w->topic));
	else if (l->cause == LOSS_NOT_COPIED)
		advise_value(
			s,
			next_step_new(ADVICE_ACKS, w->name, xstrdup("1"), xstrdup("all")),
			MSG_COUNT, MSG_PRICE_ACKS);
	/* More replicas do not help if all brokers were damaged. */
	else if (l->cause == LOSS_DAMAGED_LOG && then && then->replicas.len == 1 &&
		 s->f->actions[l->damage.action].nodes.len == 1 && w->acks == ACKS_ALL)
		advise_replicas(s, ADVICE_REPLICAS_TO_KEEP, w->topic);
	if (!s->found.len && l->cause == LOSS_DAMAGED_LOG)
		advise_in_words(s, remedy_of(MSG_REMEDY_DAMAGED_LOG, w->topic));
}

void advise_on_losses(struct advice_search *s)
{
	if (!advice_count_is_too_high(s))
		return;
	for (const struct loss *l = NULL; (l = subject_next_loss(s->f, NULL, l));) {
		struct subject of = subject_of_workload(s->f, l->workload);

		if (subject_is_named(s->f, &of, advice_workload(s)))
			advise_on_loss(s, l);
	}
}

/* ---- duplicated, reordered ---- */

/* A client sends records again after it got an error or no response, which shows in their latency
 * or in a change of the leader. */
static bool advice_shows_retries(const struct advice_search *s, const struct subject *of)
{
	const struct workload_plan *w = &s->plan->workloads[of->workload];
	const struct workload_finding *load = &s->f->workloads[of->workload];
	const char *retries = params_text(
		&w->config, "retries",
		params_text(&w->config, "message.send.max.retries", ""));
	bool has_other_leader = false;

	if (w->idempotent || workload_is_transactional(w) || w->acks == ACKS_NONE ||
	    strcmp(retries, "0") == 0 || load->topic >= s->plan->n_topics)
		return false;
	for (size_t i = 0; i < s->f->topics[load->topic].n_leaders; i++) {
		const struct leader_step *step = &s->f->topics[load->topic].leaders[i];

		has_other_leader |= !step->first && step->from != step->node;
	}
	return has_other_leader || load->run.late > 0 ||
	       of->ledger->duplicated_unanswered > 0;
}

/* The broker takes a retry in a later epoch for a new record. A transaction is aborted instead. */
static bool advice_suspects_new_epoch(const struct advice_search *s,
				      const struct workload_plan *w)
{
	return w->idempotent && !workload_is_transactional(w) &&
	       expect_counts(s->x) == ANOMALY_DUPLICATED;
}

void advise_on_retries(struct advice_search *s)
{
	if (!advice_count_is_too_high(s))
		return;
	for (struct subject of = {0}; subject_next_of(s->f, SOURCE_LEDGER, &of);) {
		const struct workload_plan *w = &s->plan->workloads[of.workload];
		struct next_step step;

		if (!subject_is_named(s->f, &of, advice_workload(s)) ||
		    !advice_count(s, &of))
			continue;
		if (advice_suspects_new_epoch(s, w))
			advise_hint(s, remedy_of(MSG_HINT_NEW_EPOCH, w->name));
		if (!advice_shows_retries(s, &of))
			continue;
		step = next_step_new(ADVICE_IDEMPOTENCE, w->name, xstrdup("false"),
				     xstrdup("true"));
		if (w->acks != ACKS_ALL)
			step.changes[step.n_changes++] = (struct advised_setting){
				"acks", xstrdup(acks_name(w->acks)), xstrdup("all")};
		advise_value(s, step, MSG_EFFECT_IDEMPOTENT, MSG_PRICE_IDEMPOTENT);
	}
}

/* ---- skipped ---- */

static struct message skip_remedy(const struct skipped_records *k, const char *consumer)
{
	struct message name = message_text(consumer);

	if (k->cause == SKIP_DELETED)
		return MESSAGE(NEXT_SKIP_DELETED, name, "kafka-delete-records.sh");

	if (k->cause == SKIP_TRUNCATION)
		return MESSAGE(NEXT_SKIP_TRUNCATION, name, k->setting);
	if (k->cause == SKIP_UNFINISHED)
		return MESSAGE(NEXT_SKIP_UNFINISHED, name);
	if (k->cause == SKIP_RESET)
		return MESSAGE(NEXT_SKIP_RESET, name);
	return MESSAGE(NEXT_SKIP_RETENTION, name, k->setting);
}

void advise_on_skips(struct advice_search *s)
{
	for (size_t i = 0; i < s->f->n_skips; i++) {
		const struct skipped_records *k = &s->f->skips[i];
		const struct workload_plan *w = &s->plan->workloads[k->workload];

		if (strcmp(params_text(&s->x->params, "workload", w->name), w->name) != 0)
			continue;
		if ((!k->setting && k->cause != SKIP_DELETED) ||
		    !advise_client(s, w, skip_remedy(k, w->name)))
			advise_hint(s, remedy_of(MSG_HINT_SKIP_MOVED, w->name));
	}
}
