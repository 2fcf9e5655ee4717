/*
 * id_order.c - requests that are in a topic behind a later request with the same key.
 *
 * "Later" means that it was sent after the response. Only the first record of an id counts, so a repetition changes no order.
 */
#include "application/analyse/ids/id_lookup.h"

#include "base/mem.h"

/* An id in one topic. Kafka keeps the order of those that have had one key in all topics up to it. */
struct ranked_id {
	uint32_t keys[STAGES_MAX], rank;
	const struct scheduled_record *r;
};

static int ranked_ids_compare(const void *left, const void *right)
{
	const struct ranked_id *a = left, *b = right;
	int by_keys = memcmp(a->keys, b->keys, sizeof(a->keys));

	return by_keys ? by_keys : (a->rank > b->rank) - (a->rank < b->rank);
}

/* False: it shares its key with no other id in one of these topics. */
static bool ranked_id_fill(struct ranked_id *id, const struct id_lookup *t,
			   const struct scheduled_record *r, size_t stage)
{
	*id = (struct ranked_id){.rank = t->ranks[r->seq][stage].rank, .r = r};
	for (int i = (int)stage; i != FROM_REQUEST;
	     i = stage_parent(t->plan, (size_t)i)) {
		id->keys[i] = t->ranks[r->seq][i].key;
		if (t->plan->arrives[i].kind == STAGE_TOPIC && !id->keys[i])
			return false;
	}
	return true;
}

bool stage_is_written_by_kchaos(const struct workload_plan *w, size_t stage)
{
	return w->ask == OPERATION_RECORD && stage_parent(w, stage) == FROM_REQUEST;
}

/* `behind`: by sequence number, the stages at which it is out of order, as bits. */
static void lookup_note_overtaken(struct id_lookup *t, size_t stage,
				  const struct scheduled_record *r,
				  const struct scheduled_record *by, unsigned *behind)
{
	struct arrival_stage_finding *s = &t->out->stages[stage];

	behind[r->seq] |= 1U << stage;
	for (int i = stage_parent(t->plan, stage); i != FROM_REQUEST;
	     i = stage_parent(t->plan, (size_t)i))
		if (behind[r->seq] & 1U << i)
			return;
	if (!s->out_of_order++ || r->seq < s->overtaken_seq) {
		s->overtaken_seq = r->seq;
		s->overtaking_seq = by->seq;
	}
	t->out->out_of_order++;
	damaged_add(t->damaged, t->f,
		    (struct damaged_records){ANOMALY_OUT_OF_ORDER,
					     t->out->workload,
					     1,
					     {r->sent_ns, r->sent_ns},
					     record_ref_of(t->out->workload, r->seq)});
}

static void lookup_order_at(struct id_lookup *t, size_t stage, unsigned *behind)
{
	struct arrival_stage_finding *s = &t->out->stages[stage];
	struct ranked_id *all = xcalloc(t->requests->len + 1, sizeof(*all));
	const struct scheduled_record *latest = NULL;
	size_t n = 0;

	for (size_t i = 0; i < t->requests->len; i++)
		if (t->requests->items[i].outcome == OUTCOME_ACKED &&
		    ranked_id_fill(&all[n], t, &t->requests->items[i], stage))
			n++;
	qsort(all, n, sizeof(*all), ranked_ids_compare);
	for (size_t i = 0; i < n; i++) {
		const struct scheduled_record *r = all[i].r;

		if (!latest ||
		    memcmp(all[i].keys, all[i - 1].keys, sizeof(all->keys)) != 0)
			latest = r;
		s->is_order_judged |= latest->sent_ns > r->done_ns ||
				      r->sent_ns > latest->done_ns;
		if (latest->sent_ns > r->done_ns)
			lookup_note_overtaken(t, stage, r, latest, behind);
		latest = r->sent_ns > latest->sent_ns ? r : latest;
	}
	t->out->is_order_judged |= s->is_order_judged;
	free(all);
}

void lookup_order(struct id_lookup *t)
{
	unsigned *behind = xcalloc(t->requests->n_seqs + 1, sizeof(*behind));

	for (size_t i = 0; t->ranks && i < t->plan->n_arrives; i++)
		if (t->plan->arrives[i].kind == STAGE_TOPIC && t->is_read[i] &&
		    !t->is_compacted[i] && !stage_is_written_by_kchaos(t->plan, i))
			lookup_order_at(t, i, behind);
	free(behind);
}

enum msg_id arrival_order_obstacle(const struct findings *f,
				   const struct arrival_finding *a)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[a->workload];

	if (a->is_order_judged)
		return MSG_COUNT;
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC &&
		    !stage_is_written_by_kchaos(w, i))
			return w->keys ? MSG_TRY_SAME_KEY : MSG_TRY_KEYS;
	return MSG_TRY_OWN_TOPIC;
}
