#include "runner/analyse/cluster/prerequisites.h"

#include "base/mem.h"
#include "model/kafka/partition_service.h"
#include "model/run/coordinator.h"

struct prerequisites prerequisites_of_coordinator(const char *topic, const char *name)
{
	return (struct prerequisites){.topic = topic,
				      .partition = coordinator_hash(name),
				      .by_hash = true,
				      .node = NO_NODE,
				      .all_replicas = true};
}

static struct prerequisites needs_of_partition(const struct topic_plan *t,
					       int32_t partition, bool all_replicas)
{
	return (struct prerequisites){.topic = t->name,
				      .partition = partition,
				      .node = NO_NODE,
				      .all_replicas = all_replicas};
}

static struct prerequisites needs_of_group(const struct workload_plan *p)
{
	SCOPED(text_free) char *group = workload_resource_name(p);

	return prerequisites_of_coordinator(OFFSETS_TOPIC, group);
}

struct prerequisites prerequisites_of_window(const struct findings *f,
					     const struct window *w)
{
	const struct run_header *h = &f->run->header;
	const struct workload_plan *p = &h->plan.workloads[w->workload];
	const struct topic_plan *t = plan_topic(&h->plan, p->topic);
	struct prerequisites n = {.node = NO_NODE};

	if (w->operation == OPERATION_GROUP)
		return needs_of_group(p);
	n.controller = w->operation == OPERATION_DESCRIBE ||
		       w->operation == OPERATION_ADMIN;
	if (operation_targets(w->operation) == TARGETS_NODES && w->partition >= 0 &&
	    (size_t)w->partition < h->topology.len)
		n.node = h->topology.nodes[w->partition].id;
	if (operation_targets(w->operation) == TARGETS_PARTITIONS && t)
		return needs_of_partition(t, w->partition,
					  p->kind != WORKLOAD_PRODUCE ||
						  p->acks == ACKS_ALL);
	return n;
}

bool prerequisites_are_empty(const struct prerequisites *n)
{
	return !n->topic && n->node == NO_NODE && !n->controller;
}

const struct partition_view *prerequisites_partition(const struct prerequisites *n,
						     const struct view *v)
{
	int32_t of;

	if (!n->topic)
		return NULL;
	if (!n->by_hash)
		return view_partition(v, n->topic, n->partition);
	of = view_topic_partitions(v, n->topic);
	return of ? view_partition(v, n->topic, n->partition % of) : NULL;
}

enum isr_size partition_isr_size(const struct run *run, const struct partition_view *p,
				 int64_t at_ns, int *out_min)
{
	struct setting_value min = topic_min_isr_at(&run->settings, p->topic,
						    p->replicas.len, at_ns);

	*out_min = (int)min.value;
	if (min.source)
		return isr_is_below_minimum((int64_t)p->isr.len, min.value)
			       ? ISR_TOO_SMALL
			       : ISR_ENOUGH;
	return p->isr.len < p->replicas.len ? ISR_MAYBE_TOO_SMALL : ISR_ENOUGH;
}
