#include "runner/analyse/records/losses.h"

#include "base/mem.h"
#include "base/spill.h"
#include "model/plan/action.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/partition_history.h"

/* The observer sees a change at most this much later than a client. */
#define OBSERVED_WITHIN_NS (2 * NS_PER_S)

/* Lost records that follow each other in one partition. */
struct lost_series {
	const struct findings *f;
	struct partition_history history;
	struct loss loss;
	/* The cause was observed by then: a later record survived. INT64_MAX: none did. */
	int64_t until_ns;
	/* those with RECORD_KEY_RETURNED */
	uint64_t returned;
};

const char *loss_cause_name(enum loss_cause c)
{
	static const char *const names[] = {[LOSS_UNEXPLAINED] = "unknown",
					    [LOSS_DAMAGED_LOG] = "damaged log",
					    [LOSS_UNCLEAN_ELECTION] = "unclean election",
					    [LOSS_NOT_COPIED] = "not copied",
					    [LOSS_TOPIC_DELETED] = "topic deleted",
					    [LOSS_TOMBSTONE_MISSED] = "tombstone missed"};

	return names[c];
}

/* ---- a damaged log ---- */

static bool action_damages_logs(const struct action_finding *a)
{
	return !a->failed && a->effective_ns != NEVER && a->requested_ns != NEVER &&
	       a->traits & ACTION_DAMAGES_LOGS;
}

/* The node that leads in the next epoch, or that stays the leader; -1: none. */
static int32_t loss_next_leader(struct partition_history h,
				const struct partition_step *from)
{
	for (const struct partition_step *s = from; s < h.steps + h.len; s++)
		if (s->leader >= 0 && s->epoch != from->epoch)
			return s->leader;
	return from->leader;
}

static bool loss_find_damage(struct lost_series *s, size_t action)
{
	const struct action_finding *a = &s->f->actions[action];
	const struct partition_step *then;
	int32_t next;

	if (!action_damages_logs(a) || a->effective_ns < s->loss.damage.from_ns ||
	    a->requested_ns > s->until_ns)
		return false;
	then = partition_step_at(s->history, a->requested_ns);
	next = then ? loss_next_leader(s->history, then) : -1;
	/* A replica that was out of sync under another leader has copied its log since. */
	if (next < 0 || !ids_has(&a->nodes, next) ||
	    (then->leader >= 0 && !ids_has(&then->isr, next)))
		return false;
	s->loss.cause = LOSS_DAMAGED_LOG;
	s->loss.cause_ns = a->effective_ns;
	s->loss.old_leader = then->leader;
	s->loss.new_leader = next;
	s->loss.damage.action = (int)action;
	return true;
}

/* ---- another leader ---- */

/* The end of the time in which the node was not up around `at_ns`; NEVER: it was up. */
static int64_t loss_node_back_ns(const struct findings *f, int32_t node, int64_t at_ns)
{
	size_t index = topology_index(&f->run->header.topology, node);
	int64_t back_ns = NEVER;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->node == index && s->state != NODE_UP &&
		    s->to_ns >= at_ns - OBSERVED_WITHIN_NS &&
		    (s->from_ns <= at_ns || s->from_ns == back_ns))
			back_ns = s->to_ns;
	}
	return back_ns;
}

static int64_t loss_alone_since_ns(struct partition_history h,
				   const struct partition_step *s)
{
	int64_t since_ns = NEVER;

	for (size_t i = (size_t)(s - h.steps) + 1;
	     i > 0 && h.steps[i - 1].isr.len == 1 && h.steps[i - 1].leader == s->leader;
	     i--)
		since_ns = h.steps[i - 1].at_ns;
	return since_ns;
}

static void loss_set_election(struct lost_series *s, const struct partition_step *step,
			      enum loss_cause cause)
{
	const struct partition_step *former = partition_step_before(s->history, step);

	s->loss.cause = cause;
	s->loss.cause_ns = step->at_ns;
	s->loss.old_leader = former->leader;
	s->loss.new_leader = step->leader;
	if (loss_node_back_ns(s->f, former->leader, former[1].at_ns) != NEVER)
		s->loss.damage.action = fault_behind_downtime(
			s->f, former->leader, former[1].at_ns, HOWEVER_LONG);
	s->loss.alone_since_ns = loss_alone_since_ns(s->history, former);
}

/* A former leader acknowledges records until it learns of its successor, at most until it is back. */
static bool loss_follows_change(const struct lost_series *s,
				const struct partition_step *step)
{
	const struct partition_step *former = partition_step_before(s->history, step);
	int64_t back_ns = former ? loss_node_back_ns(s->f, former->leader, step->at_ns)
				 : NEVER;
	int64_t end_ns = back_ns != NEVER && back_ns > step->at_ns ? back_ns
								   : step->at_ns;

	return former && s->loss.damage.from_ns <= end_ns + OBSERVED_WITHIN_NS;
}

/* The read-back has seen the log of the last leader. */
static void loss_find_missed_tombstones(struct lost_series *s)
{
	struct partition_history h = s->history;

	if (s->loss.cause != LOSS_UNEXPLAINED || s->returned < s->loss.damage.records)
		return;
	for (size_t i = 1; i < h.len; i++) {
		int32_t leader = h.steps[h.len - 1].leader;

		if (h.steps[i].at_ns < s->loss.damage.to_ns ||
		    ids_has(&h.steps[i - 1].isr, leader) ||
		    !ids_has(&h.steps[i].isr, leader))
			continue;
		s->loss.cause = LOSS_TOMBSTONE_MISSED;
		s->loss.cause_ns = h.steps[i].at_ns;
		s->loss.new_leader = leader;
		return;
	}
}

static void loss_find_cause(struct lost_series *s)
{
	const struct workload_plan *w =
		&s->f->run->header.plan.workloads[s->loss.workload];
	const struct cluster_change *deleted = changes_find(
		&s->f->changes, CHANGE_TOPIC_DELETED, w->topic, -1);
	const struct partition_step *change = NULL;

	if (deleted && deleted->at_ns >= s->loss.damage.from_ns) {
		s->loss.cause = LOSS_TOPIC_DELETED;
		s->loss.cause_ns = deleted->at_ns;
		return;
	}
	for (size_t i = 0; i < s->f->n_actions; i++)
		if (loss_find_damage(s, i))
			return;
	for (size_t i = 0; i < s->history.len && s->history.steps[i].at_ns <= s->until_ns;
	     i++) {
		const struct partition_step *step = &s->history.steps[i];

		if (step->at_ns >= s->loss.damage.from_ns &&
		    partition_election_is_unclean(s->history, step)) {
			loss_set_election(s, step, LOSS_UNCLEAN_ELECTION);
			return;
		}
		/* The first one after the records, else the last one before them. */
		if (loss_follows_change(s, step) &&
		    (!change || change->at_ns < s->loss.damage.from_ns))
			change = step;
	}
	if (change && w->acks == ACKS_LEADER)
		loss_set_election(s, change, LOSS_NOT_COPIED);
}

struct loss_risk partition_loss_risk(const struct findings *f, size_t topic,
				     int32_t partition)
{
	const struct cluster_change *deleted = changes_find(
		&f->changes, CHANGE_TOPIC_DELETED, f->run->header.plan.topics[topic].name,
		-1);
	struct partition_history h = partition_history_of(f, topic, partition);
	struct loss_risk r = {deleted ? deleted->at_ns : INT64_MIN, INT64_MIN};

	for (size_t i = 0; i < f->n_actions; i++)
		if (action_damages_logs(&f->actions[i]))
			r.of_all_ns = ns_max(r.of_all_ns, f->actions[i].effective_ns);
	for (size_t i = 0; i < h.len; i++) {
		if (partition_election_is_unclean(h, &h.steps[i]))
			r.of_all_ns = ns_max(r.of_all_ns, h.steps[i].at_ns);
		if (partition_step_before(h, &h.steps[i]))
			r.of_leader_ns = h.steps[i].at_ns + OBSERVED_WITHIN_NS;
	}
	r.of_leader_ns = ns_max(r.of_leader_ns, r.of_all_ns);
	return r;
}

/* ---- the list ---- */

static bool losses_are_one(const struct loss *a, const struct loss *b)
{
	if (a->workload != b->workload || a->cause != b->cause ||
	    a->damage.action != b->damage.action)
		return false;
	if (a->cause == LOSS_TOMBSTONE_MISSED)
		return a->new_leader == b->new_leader;
	if (a->cause != LOSS_UNEXPLAINED && a->damage.action >= 0)
		return true;
	return a->damage.from_ns <= b->damage.to_ns + OBSERVED_WITHIN_NS &&
	       b->damage.from_ns <= a->damage.to_ns + OBSERVED_WITHIN_NS;
}

static void losses_add(struct findings *f, const struct loss *l, int32_t partition)
{
	struct loss *to = NULL;

	for (size_t i = 0; i < f->n_losses && !to; i++)
		to = losses_are_one(&f->losses[i], l) ? &f->losses[i] : NULL;
	if (to) {
		damage_add(&to->damage, &l->damage);
	} else {
		to = GROW(f->losses, f->n_losses);
		*to = *l;
	}
	ids_add_once(&to->partitions, partition);
}

static struct lost_series lost_series_new(const struct findings *f, size_t workload,
					  int32_t partition)
{
	return (struct lost_series){
		.f = f,
		.history = partition_history_of(f, f->workloads[workload].topic,
						partition),
		.loss = {.workload = workload,
			 .damage = {DAMAGE_LOST, 0, INT64_MAX, INT64_MIN, -1},
			 .cause_ns = NEVER,
			 .old_leader = NO_NODE,
			 .new_leader = NO_NODE,
			 .alone_since_ns = NEVER},
		.until_ns = INT64_MAX};
}

static void lost_series_end(struct findings *f, struct lost_series *s, int32_t partition)
{
	if (s->loss.damage.records == 0)
		return;
	loss_find_cause(s);
	loss_find_missed_tombstones(s);
	losses_add(f, &s->loss, partition);
	*s = lost_series_new(f, s->loss.workload, partition);
}

/* Returns the number of lost records. */
static uint64_t losses_of_partition(struct findings *f, size_t workload,
				    const struct records *r, size_t partition)
{
	struct lost_series s = lost_series_new(f, workload, (int32_t)partition);
	uint64_t n = 0;

	for (size_t i = r->first[partition]; i < r->first[partition + 1];
	     i++, spill_step()) {
		const struct scheduled_record *it = &r->items[i];

		if (it->flags & RECORD_LOST) {
			n++;
			s.loss.damage.records++;
			s.returned += (it->flags & RECORD_KEY_RETURNED) != 0;
			if (it->done_ns < s.loss.damage.from_ns)
				s.loss.damage.from_ns = it->done_ns;
			if (it->done_ns > s.loss.damage.to_ns)
				s.loss.damage.to_ns = it->done_ns;
		} else if (s.loss.damage.records && it->outcome == OUTCOME_ACKED &&
			   !(it->flags & (RECORD_REMOVED | RECORD_DOUBTFUL))) {
			/* Clients may write to the old and to the new leader at the same time. */
			s.until_ns = OBSERVED_WITHIN_NS +
				     (it->done_ns > s.loss.damage.to_ns
					      ? it->done_ns
					      : s.loss.damage.to_ns);
			lost_series_end(f, &s, (int32_t)partition);
		}
	}
	lost_series_end(f, &s, (int32_t)partition);
	return n;
}

/* The times of its records are not recorded, and the partitions only of the first lost ones. */
static void losses_of_perf(struct findings *f, const struct reconciliation *r, uint64_t n)
{
	const struct perf_finding *perf = f->workloads[r->workload].perf;
	int32_t partition = r->first_lost[0].partition;
	struct lost_series s = lost_series_new(f, r->workload, partition);

	s.loss.damage.records = n;
	s.loss.damage.from_ns = perf->from_ns == NEVER ? f->begin_ns : perf->from_ns;
	s.loss.damage.to_ns = perf->from_ns == NEVER ? f->end_ns : perf->to_ns;
	lost_series_end(f, &s, partition);
}

void find_losses(struct findings *f, const struct records *records)
{
	for (size_t i = 0; i < f->n_reconciliations; i++) {
		const struct reconciliation *r = &f->reconciliations[i];
		uint64_t n = 0;

		for (size_t p = 0; r->tally.lost && p < records[r->workload].n_partitions;
		     p++)
			n += losses_of_partition(f, r->workload, &records[r->workload],
						 p);
		if (n < r->tally.lost && f->workloads[r->workload].perf)
			losses_of_perf(f, r, r->tally.lost - n);
	}
}

void losses_release(struct findings *f)
{
	for (size_t i = 0; i < f->n_losses; i++)
		ids_release(&f->losses[i].partitions);
	free(f->losses);
}
