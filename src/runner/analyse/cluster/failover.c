#include "runner/analyse/cluster/failover.h"

#include "model/failures/rules.h"
#include "runner/analyse/common/partition_history.h"

static bool node_state_is_down(enum node_condition state)
{
	return state == NODE_STOPPED || state == NODE_PAUSED;
}

enum node_condition node_state_before(const struct findings *f, size_t node,
				      int64_t at_ns)
{
	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->node == node && s->from_ns < at_ns && s->to_ns >= at_ns)
			return s->state;
	}
	return NODE_UNKNOWN;
}

size_t voters_running_before(const struct findings *f, int64_t at_ns)
{
	const struct topology *t = &f->run->header.topology;
	const struct voters_step *q = changes_voters_at(&f->changes, at_ns);
	size_t running = 0;

	for (size_t i = 0; i < t->len; i++)
		running += voters_step_can_vote(q, t->nodes[i].id) &&
			   !node_state_is_down(node_state_before(f, i, at_ns));
	return running;
}

struct span same_nodes_down(const struct findings *f, int64_t at_ns)
{
	struct span same = {f->begin_ns, f->end_ns};

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];
		const int64_t edges[] = {s->from_ns, s->to_ns};

		for (size_t k = 0; node_state_is_down(s->state) && k < ARRAY_LEN(edges);
		     k++)
			if (edges[k] < at_ns)
				same.from_ns = ns_max(same.from_ns, edges[k]);
			else
				same.to_ns = ns_min(same.to_ns, edges[k]);
	}
	return same;
}

static size_t nodes_running_before(const struct findings *f, const struct ids *nodes,
				   int64_t at_ns)
{
	const struct topology *t = &f->run->header.topology;
	size_t running = nodes->len;

	for (size_t i = 0; i < t->len; i++)
		running -= ids_has(nodes, t->nodes[i].id) &&
			   node_state_is_down(node_state_before(f, i, at_ns));
	return running;
}

static bool isr_has_dead_broker(const struct findings *f, int64_t at_ns)
{
	for (size_t topic = 0; topic < f->run->header.plan.n_topics; topic++)
		for (int p = 0; p < f->topics[topic].n_partitions; p++) {
			const struct partition_step *s = partition_step_at(
				partition_history_of(f, topic, p), at_ns);

			if (s && s->leader >= 0 &&
			    nodes_running_before(f, &s->isr, at_ns) < s->isr.len)
				return true;
		}
	return false;
}

static bool majority_runs_before(const struct findings *f, int64_t at_ns)
{
	size_t voters = changes_voters_at(&f->changes, at_ns)->voters.len;

	return !voters || voters_running_before(f, at_ns) >= quorum_majority(voters);
}

static bool election_goes_on(const struct findings *f, int64_t at_ns)
{
	for (size_t i = 0; i < f->n_controllers; i++)
		if (f->controllers[i].to_ns >= at_ns)
			return f->controllers[i].node < 0 &&
			       !f->controllers[i].is_unknown;
	return false;
}

bool failover_goes_on(const struct findings *f, int64_t at_ns)
{
	const struct failover_settings settings = failover_settings_at(&f->run->settings,
								       at_ns);
	const int64_t since_ns = same_nodes_down(f, at_ns).from_ns;

	return f->observed && since_ns > f->begin_ns &&
	       at_ns - since_ns < rule_failover_limit_ns(&settings) &&
	       majority_runs_before(f, at_ns) &&
	       (election_goes_on(f, at_ns) || isr_has_dead_broker(f, at_ns));
}

/* Has each partition a running replica that may lead, and as many running ones as the workload needs? */
static bool replicas_suffice(const struct findings *f, size_t workload, int64_t at_ns)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const size_t topic = f->workloads[workload].topic;

	if (operation_targets(f->workloads[workload].operation) != TARGETS_PARTITIONS)
		return true;
	for (int p = 0; p < f->topics[topic].n_partitions; p++) {
		const struct partition_step *s = partition_step_at(
			partition_history_of(f, topic, p), at_ns);

		if (!s)
			continue;
		if (!nodes_running_before(f, &s->isr, at_ns) &&
		    !nodes_running_before(f, &s->elr, at_ns))
			return false;
		if ((w->kind != WORKLOAD_PRODUCE || w->acks == ACKS_ALL) &&
		    (int64_t)nodes_running_before(f, &s->replicas, at_ns) <
			    topic_min_isr_at(&f->run->settings, w->topic, s->replicas.len,
					     at_ns)
				    .value)
			return false;
	}
	return true;
}

bool failover_holds_up(const struct findings *f, size_t workload, int64_t at_ns)
{
	const int64_t since_ns = same_nodes_down(f, at_ns).from_ns;
	/* A client notices the end of a failover at its next attempt. */
	const int64_t attempt_ns = at_ns -
				   workload_longest_backoff_ns(
					   &f->run->header.plan.workloads[workload]);

	return f->observed && since_ns > f->begin_ns && majority_runs_before(f, at_ns) &&
	       replicas_suffice(f, workload, at_ns) &&
	       (attempt_ns <= since_ns || failover_goes_on(f, attempt_ns) ||
		failover_goes_on(f, at_ns));
}
