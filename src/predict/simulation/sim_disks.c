/* sim_disks.c - what faults of disks do to the simulated cluster. */
#include "model/plan/action_schedule.h"
#include "predict/simulation/simulation.h"

#include <string.h>

/* A file system hands out pages; the last one of a log has room for some more records. */
enum { DISK_PAGE_BYTES = 4096 };
/* What the metadata log grows by in a second without any change. */
enum { METADATA_BYTES = 150 };
/* replica.high.watermark.checkpoint.interval.ms: a broker writes a new file. */
#define CHECKPOINT_NS (5 * NS_PER_S)

/* RULE_DISK_FULL */
void sim_fill_disk(struct simulation *s, const struct action_plan *a, int node)
{
	struct sim_node *n = &s->nodes[node];
	double per_ns = (sim_inflow(s, node) + (double)METADATA_BYTES) / (double)NS_PER_S;
	int64_t full_ns = (int64_t)((double)action_num(a, "leave") / per_ns);
	int64_t most_ns = (int64_t)((double)DISK_PAGE_BYTES / per_ns);

	if (n->is_broker && most_ns > CHECKPOINT_NS)
		most_ns = CHECKPOINT_NS;
	if (n->process != PROCESS_EXITED)
		n->dies_ns = s->now_ns + sim_between(s, full_ns / 2, full_ns) +
			     sim_between(s, 0, most_ns) +
			     sim_short_delay(s, RULE_DISK_FULL);
	sim_revert_later(s, a, SIM_FREE_DISK, node);
}

void sim_free_disk(struct simulation *s, int node)
{
	if (!s->nodes[node].loses_tail)
		s->nodes[node].dies_ns = NEVER;
	sim_start(s, node, false);
}

/* With more free space than the default, the time until the disk is full depends on the load. */
bool sim_covers_fill_disk(const struct action_plan *a, const struct param *p)
{
	const struct action_plan defaults = {.kind = a->kind};

	return strcmp(p->name, "leave") != 0 || p->num <= action_num(&defaults, "leave");
}

/* Sizes of logs are recorded first, of several nodes for 3 s; then they run for the time whose records are lost. */
void sim_cut_power(struct simulation *s, const struct action_plan *a, node_set nodes)
{
	int64_t recording_ms = node_set_count(nodes) > 1 ? 3000 : 1000;
	int64_t takes_ns = recording_ms * NS_PER_MS + action_num(a, "unflushed");

	for (int i = 0; i < s->n_nodes; i++) {
		if (!(nodes & node_bit(i)) || s->nodes[i].process == PROCESS_EXITED)
			continue;
		s->nodes[i].dies_ns = s->now_ns + takes_ns;
		s->nodes[i].loses_tail = true;
		if (schedule_revert_after(a))
			(void)sim_at(s, s->nodes[i].dies_ns + schedule_revert_after(a),
				     SIM_START, i);
	}
}

void sim_corrupt(struct simulation *s, const struct action_plan *a, int node)
{
	const char *log = action_text(a, "what");

	if (strchr(log, '/'))
		sim_damage(s, node, log);
	else
		s->nodes[node].lacks_metadata = true;
}

void sim_wipe_disk(struct simulation *s, UNUSED const struct action_plan *a, int node)
{
	/* Whether it keeps its directory id depends on how the image formats the disk. */
	if (s->topology->quorum == QUORUM_DYNAMIC && s->nodes[node].is_voter)
		sim_give_up(
			s,
			"wipe-disk of a voter in a dynamic quorum, which may lose its vote");
	sim_crash(s, node);
	sim_damage(s, node, NULL);
	s->nodes[node].lacks_metadata = true;
	sim_at(s, s->now_ns + 800 * NS_PER_MS, SIM_START_EMPTY, node);
}
