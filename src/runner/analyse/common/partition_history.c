#include "runner/analyse/common/partition_history.h"

#include "base/mem.h"

struct partition_history partition_history_of(const struct findings *f, size_t topic,
					      int32_t partition)
{
	const struct plan *plan = &f->run->header.plan;

	if (topic >= plan->n_topics || !f->topics[topic].partitions || partition < 0 ||
	    partition >= f->topics[topic].n_partitions)
		return (struct partition_history){0};
	return f->topics[topic].partitions[partition];
}

const struct partition_step *partition_step_at(struct partition_history h, int64_t at_ns)
{
	size_t i = h.len;

	while (i > 0 && h.steps[i - 1].at_ns > at_ns)
		i--;
	return i ? &h.steps[i - 1] : NULL;
}

const struct partition_step *partition_step_before(struct partition_history h,
						   const struct partition_step *s)
{
	size_t i = (size_t)(s - h.steps);

	while (i > 0 && h.steps[i - 1].leader < 0)
		i--;
	return i > 0 && s->leader >= 0 && h.steps[i - 1].leader != s->leader
		       ? &h.steps[i - 1]
		       : NULL;
}

/* An unclean election leaves the new leader alone in the ISR, and makes no other one eligible. A
 * replica whose return to the ISR was not seen in time has others beside it. A reassignment ends in one step. */
bool partition_election_is_unclean(struct partition_history h,
				   const struct partition_step *s)
{
	const struct partition_step *former = partition_step_before(h, s);

	if (!former || !ids_has(&former->replicas, s->leader) ||
	    !ids_has(&s->replicas, former->leader) || ids_has(&s->isr, former->leader) ||
	    ids_has(&s->elr, former->leader))
		return false;
	for (; former < s; former++)
		if (ids_has(&former->isr, s->leader) || ids_has(&former->elr, s->leader))
			return false;
	return true;
}

bool partition_election_is_preferred(struct partition_history h,
				     const struct partition_step *s)
{
	const struct partition_step *former = partition_step_before(h, s);

	return former && former + 1 == s && s->replicas.len &&
	       s->replicas.id[0] == s->leader && ids_has(&s->isr, former->leader) &&
	       ids_same(&s->replicas, &former->replicas);
}

/* A broker with older metadata is asked when the others stop responding. */
static bool partition_step_is_new(const struct partition_history *h,
				  const struct partition_view *p)
{
	const struct partition_step *last = h->len ? &h->steps[h->len - 1] : NULL;

	if (!last || p->epoch != last->epoch)
		return !last || p->epoch > last->epoch;
	return p->leader != last->leader || !ids_same(&p->isr, &last->isr) ||
	       !ids_same(&p->elr, &last->elr) || !ids_same(&p->replicas, &last->replicas);
}

static void partition_history_append(struct partition_history *h,
				     const struct partition_view *p, int64_t now_ns)
{
	struct partition_step step = {
		.at_ns = now_ns, .leader = p->leader, .epoch = p->epoch};

	if (!partition_step_is_new(h, p))
		return;
	ids_copy(&step.replicas, &p->replicas);
	ids_copy(&step.isr, &p->isr);
	ids_copy(&step.elr, &p->elr);
	*GROW(h->steps, h->len) = step;
}

void partition_histories_update(struct findings *f, const struct view *v, int64_t now_ns)
{
	const struct plan *plan = &f->run->header.plan;
	size_t n, t = 0;
	const struct partition_view **all = view_partitions(v, &n);

	for (size_t i = 0; i < n; i++) {
		/* Those of one topic follow each other. */
		if (i == 0 || strcmp(all[i]->topic, all[i - 1]->topic) != 0)
			t = plan_topic_index(plan, all[i]->topic);
		if (t == plan->n_topics || all[i]->partition < 0 ||
		    all[i]->partition >= f->topics[t].n_partitions)
			continue;
		if (!f->topics[t].partitions)
			f->topics[t].partitions = xcalloc(
				(size_t)f->topics[t].n_partitions,
				sizeof(*f->topics[t].partitions));
		partition_history_append(&f->topics[t].partitions[all[i]->partition],
					 all[i], now_ns);
	}
	free((void *)all);
}

static void partition_history_release(struct partition_history h)
{
	for (size_t i = 0; i < h.len; i++) {
		ids_release(&h.steps[i].replicas);
		ids_release(&h.steps[i].isr);
		ids_release(&h.steps[i].elr);
	}
	free(h.steps);
}

void partition_histories_release(struct findings *f)
{
	for (size_t t = 0; f->topics && t < f->run->header.plan.n_topics; t++) {
		for (int32_t p = 0; p < f->topics[t].n_partitions; p++)
			partition_history_release(partition_history_of(f, t, p));
		free(f->topics[t].partitions);
	}
}
