/* captured_partitions.c - a writer that goes on with some partitions only: its pauses do not show that. */
#include "application/analyse/capture/captured_sends.h"
#include "base/mem.h"

/* Sticky partitioners stay long at one partition, so what counts is how often a client came back to it. A partition that
 * is chosen at random is left out for so many of its usual intervals once in 20 000 times. */
enum { VISITS_LEAST = 10, INTERVALS_MISSED = 10, PARTITIONS_MOST = 4096 };
#define LEFT_OUT_LEAST_NS (10 * NS_PER_S)

struct partition_use {
	uint64_t visits;
	int64_t first_ns, last_ns;
};

/* The acknowledged writes of one client to one topic. */
struct topic_use {
	const char *topic;
	struct partition_use *partitions;
	size_t len;
	int32_t last_partition;
	int64_t last_ns;
};

struct topic_uses {
	struct topic_use *at;
	size_t len;
};

static void topic_uses_add(struct topic_uses *all, const struct sent_batch *b)
{
	struct topic_use *t = NULL;
	struct partition_use *p;

	for (size_t i = 0; i < all->len && !t; i++)
		t = all->at[i].topic == b->topic ? &all->at[i] : NULL;
	if (!t) {
		t = GROW(all->at, all->len);
		*t = (struct topic_use){.topic = b->topic, .last_partition = -1};
	}
	while (t->len <= (size_t)b->row.partition)
		*GROW(t->partitions, t->len) = (struct partition_use){0};
	p = &t->partitions[b->row.partition];
	if (!p->visits)
		p->first_ns = b->row.sent_ns;
	p->visits += t->last_partition != b->row.partition;
	p->last_ns = t->last_ns = b->row.sent_ns;
	t->last_partition = b->row.partition;
}

/* What was left well before the first fault is not its effect. */
static void topic_use_find_left(const struct findings *f, const struct topic_use *t,
				struct left_partition *out)
{
	for (size_t i = 0; i < t->len && !out->topic; i++) {
		const struct partition_use *p = &t->partitions[i];
		int64_t usual_ns, least_ns;

		if (p->visits < VISITS_LEAST)
			continue;
		usual_ns = (p->last_ns - p->first_ns) / (int64_t)(p->visits - 1);
		least_ns = ns_max(LEFT_OUT_LEAST_NS, INTERVALS_MISSED * usual_ns);
		if (t->last_ns - p->last_ns > least_ns &&
		    p->last_ns > f->first_fault_ns - least_ns)
			*out = (struct left_partition){t->topic, (int32_t)i, p->last_ns};
	}
}

void sends_find_left_partitions(const struct sends *sends, struct captured_run *run)
{
	struct capture_findings *out = run->out;
	struct topic_uses *uses = xcalloc(out->n_clients + 1, sizeof(*uses));

	for (size_t i = 0; findings_have_fault(run->f) && i < sends->n_batches; i++) {
		const struct sent_batch *b = &sends->batches[i];

		if (b->row.outcome == WRITE_ACKNOWLEDGED && b->row.partition >= 0 &&
		    b->row.partition < PARTITIONS_MOST)
			topic_uses_add(&uses[b->connection->client - out->clients], b);
	}
	for (size_t i = 0; i < out->n_clients; i++) {
		for (size_t k = 0; k < uses[i].len; k++) {
			topic_use_find_left(run->f, &uses[i].at[k],
					    &out->clients[i].left_partition);
			free(uses[i].at[k].partitions);
		}
		free(uses[i].at);
	}
	free(uses);
}
