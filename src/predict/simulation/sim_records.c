/* sim_records.c - which acknowledged records may be lost, or written twice. In doubt they may. */
#include "base/mem.h"
#include "predict/simulation/simulation.h"

#include <string.h>

void sim_damage(struct simulation *s, int node, const char *log)
{
	for (int i = 0; i < s->n_partitions; i++) {
		struct sim_partition *p = &s->partitions[i];
		char *name = log ? xasprintf("%s/%d", p->topic, (int)p->number) : NULL;

		if (!log || strcmp(name, log) == 0)
			p->damaged |= sim_all_replicas(p) & node_bit(node);
		p->lost_records |= p->damaged == sim_all_replicas(p);
		free(name);
	}
}

/* Its heartbeats are missing or late. Whether its session ends may depend on milliseconds. */
static bool sim_may_be_fenced(const struct simulation *s, int node)
{
	const struct sim_node *n = &s->nodes[node];

	return n->process != PROCESS_RUNNING || n->too_slow_ns != NEVER ||
	       (s->controller != NO_INDEX && !sim_linked(s, node, s->controller));
}

void sim_note_losses(struct simulation *s, struct sim_partition *p)
{
	if (p->leader == NO_INDEX)
		return;
	if (p->n_replicas > 1 && sim_may_be_fenced(s, p->leader)) {
		p->lost_uncopied = true;
		/* RULE_UNCLEAN_LEADER */
		p->lost_records |= p->may_be_unclean && p->isr == node_bit(p->leader);
	}
	if (s->nodes[p->leader].process != PROCESS_RUNNING || !s->nodes[p->leader].serves)
		return;
	/* RULE_UNCOPIED_RECORDS: a former leader drops what the new one does not have. */
	p->lost_uncopied |= p->written_to != NO_INDEX && p->written_to != p->leader;
	p->written_to = p->leader;
	/* RULE_DAMAGED_LOGS: other replicas drop what a damaged leader does not have. */
	if (p->damaged & node_bit(p->leader)) {
		p->lost_records = true;
		p->damaged = 0;
	}
}

/* Without idempotence, a producer sends again what got no response, or an error. */
void sim_note_repeats(const struct simulation *s, struct sim_workload *w)
{
	if (w->plan->idempotent || w->plan->acks == ACKS_NONE)
		return;
	for (size_t i = 0; i < w->n_targets && !w->may_repeat; i++)
		w->may_repeat = s->partitions[w->targets[i].at].moved_ns != NEVER ||
				w->targets[i].obstacle != RULE_NONE;
}

bool sim_may_lose(const struct simulation *s, const struct sim_workload *w)
{
	if (w->operation != OPERATION_PRODUCE)
		return false;
	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_partition *p = &s->partitions[w->targets[i].at];

		if (p->lost_records || (p->lost_uncopied && w->plan->acks != ACKS_ALL))
			return true;
	}
	return false;
}
