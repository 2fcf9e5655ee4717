/* outage_words.c - what an outage did to a workload, and why, in the words of a write-up. */
#include "runner/report/document/answers.h"

#include "runner/analyse/common/partition_history.h"
#include "runner/analyse/workloads/spans.h"
#include "runner/report/sections/outage_story.h"

/* The ISR in the middle of the outage, if it is the reason. None: it does not show it. */
static struct message reason_below_min_isr(struct writer *w, const struct window *x)
{
	size_t topic = w->f->workloads[x->workload].topic;
	int64_t at_ns = x->outage.from_latest_ns / 2 + x->outage.to_earliest_ns / 2;
	const struct partition_step *s =
		x->operation != OPERATION_PRODUCE
			? NULL
			: partition_step_at(
				  partition_history_of(w->f, topic, x->partition), at_ns);
	struct setting_value least;

	if (!s)
		return MESSAGE_NONE;
	least = topic_min_isr_at(&w->f->run->settings, w->plan->topics[topic].name,
				 s->replicas.len, at_ns);
	if (!least.source || (int64_t)s->isr.len >= least.value)
		return MESSAGE_NONE;
	return MESSAGE(R_BELOW_MIN_ISR, s->isr.len, least.value);
}

/* The sentence is about all partitions of the workload, of which some may have kept their leader. MSG_COUNT: the
 * meaning of the reason fits. */
static enum msg_id stage_words_of_failover(const struct findings *f,
					   const struct window *x,
					   const struct outage_stage *s)
{
	struct hit_partitions hit = partitions_hit_with(f, x);
	bool is_mixed = hit.leaderless && hit.waiting;

	if (is_mixed && s->reason != REASON_NO_QUORUM && s == &x->why.stages[1] &&
	    s[-1].obstacle != s[-1].reason && !s[-1].is_election)
		return MSG_PLAIN_NOT_NOTICED;
	if (s->reason != REASON_NO_QUORUM)
		return is_mixed ? MSG_PLAIN_FAILOVER : MSG_COUNT;
	if (s->is_election)
		return MSG_PLAIN_ELECTION;
	if (operation_targets(x->operation) != TARGETS_PARTITIONS ||
	    s->obstacle == REASON_NO_QUORUM)
		return MSG_R_NO_CONTROLLER;
	if (is_mixed)
		return MSG_PLAIN_STUCK_BOTH;
	return s->obstacle == REASON_DEAD_IN_ISR ? MSG_PLAIN_STUCK_IN_ISR : MSG_COUNT;
}

static enum msg_id stage_words(const struct findings *f, const struct window *x,
			       const struct outage_stage *s)
{
	enum reason r = s->reason;

	if (r == REASON_NO_QUORUM || r == REASON_NO_LEADER || r == REASON_DEAD_IN_ISR)
		return stage_words_of_failover(f, x, s);
	if (r == REASON_NODE_DOWN)
		return s->node == NO_NODE ? MSG_PLAIN_BROKERS_DOWN
					  : MSG_PLAIN_BROKER_DOWN;
	if (r == REASON_REBALANCE)
		return MSG_R_REBALANCE;
	if (r == REASON_COORDINATOR_GONE)
		return MSG_R_NO_COORDINATOR;
	return r == REASON_CLIENT_ARTEFACT ? MSG_R_CLIENT_SLOW : MSG_COUNT;
}

/* The meaning of its reason, in other words where that is too wide or has a term which the document has not explained. */
static struct message stage_in_plain_words(struct writer *w, const struct window *x,
					   const struct outage_stage *s)
{
	struct message isr = s->reason == REASON_BELOW_MIN_ISR
				     ? reason_below_min_isr(w, x)
				     : MESSAGE_NONE;
	enum msg_id id = stage_words(w->f, x, s);

	if (isr.en)
		return isr;
	return id == MSG_COUNT ? message_text(reason_meaning_in(s->reason, w->lang))
			       : message_make(id, NULL);
}

/* An outage that the application's own container explains has no stages. */
static struct message main_reason_in_plain_words(struct writer *w, const struct window *x)
{
	return x->why.reason == REASON_NODE_DOWN
		       ? MESSAGE_PLAIN(PLAIN_CONTAINER_DOWN)
		       : message_text(reason_meaning_in(x->why.reason, w->lang));
}

struct message outage_in_plain_words(struct writer *w, const struct window *x)
{
	struct message all = MESSAGE_NONE, last = MESSAGE_EMPTY;
	enum msg_id joint = MSG_R_FIRST_THEN;

	for (size_t i = 0; i < x->why.n_stages; i++) {
		const struct outage_stage *s = &x->why.stages[i];
		struct message words;

		if (i && s != window_main_stage(x) &&
		    4 * s->ns < outage_length_ns(&x->outage))
			continue;
		words = stage_in_plain_words(w, x, s);
		if (!all.en) {
			all = words;
		} else if (strcmp(words.en, last.en) != 0) {
			all = MESSAGE_OF(joint, all, words);
			joint = MSG_PLAIN_THEN;
		}
		last = words;
	}
	return all.en ? all : main_reason_in_plain_words(w, x);
}

enum msg_id outage_effect(const struct window *x, bool is_partial)
{
	if (x->why.reason == REASON_SLOWED || x->why.reason == REASON_ANSWERS_LATE ||
	    (x->why.reason == REASON_BUSY_MACHINE && !x->unserved))
		return MSG_R_NOT_IN_TIME;
	if (x->operation == OPERATION_PRODUCE)
		return is_partial ? MSG_R_SOME_WRITES : MSG_R_NO_WRITES;
	if (operation_targets(x->operation) == TARGETS_PARTITIONS)
		return is_partial ? MSG_R_SOME_READS : MSG_R_NO_READS;
	return MSG_R_NO_ANSWERS;
}
