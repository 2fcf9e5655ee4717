#include "application/analyse/capture/captured_run.h"

#include "base/mem.h"

struct seen_connection *captured_connection(struct captured_run *run, int64_t number)
{
	if (number >= 1 && (uint64_t)number <= run->n_connections)
		return &run->connections[number - 1];
	run->is_incomplete = true;
	return NULL;
}

const char *captured_topic(struct captured_run *run, int64_t number)
{
	if (number >= 1 && (uint64_t)number <= run->n_topics)
		return run->out->topics.items[run->topics[number - 1]];
	run->is_incomplete = true;
	return NULL;
}

int optional_texts_compare(const char *a, const char *b)
{
	return a && b ? strcmp(a, b) : (a != NULL) - (b != NULL);
}

bool fault_corrupts_packets(const struct captured_run *run,
			    const struct observation *fault)
{
	return run->f->actions[fault->action].traits & ACTION_CORRUPTS_PACKETS;
}

static void captured_set_doubt(struct message *doubt, const struct captured_client *c,
			       const struct message *why)
{
	if (doubt->en)
		return;
	*doubt = c->name;
	message_append(doubt, ": ", *why);
}

void captured_add_unobserved(struct captured_run *run, struct captured_client *c,
			     unsigned open, struct message why)
{
	c->is_lost_open = c->is_lost_open || open & OPEN_LOST;
	c->is_duplicated_open = c->is_duplicated_open || open & OPEN_DUPLICATED;
	if (open & OPEN_LOST && !c->is_unjudged)
		captured_set_doubt(&run->out->lost_doubt, c, &why);
	if (open & OPEN_DUPLICATED && !c->is_unjudged)
		captured_set_doubt(&run->out->duplicated_doubt, c, &why);
	for (size_t i = 0; i < c->n_unobserved; i++)
		if (c->unobserved[i].id == why.id)
			return;
	*GROW(c->unobserved, c->n_unobserved) = why;
}
