#include "runner/load/signals.h"

#include "base/mem.h"

static void signals_write(const struct client *c, enum client_signal signal, int32_t node,
			  int32_t partition, int64_t for_ns)
{
	struct event ev = EVENT(SIGNAL, control_now(c->control));

	ev.name = c->plan->name;
	ev.member = c->member;
	ev.signal = signal;
	ev.node = node;
	ev.partition = partition;
	ev.late_ns = for_ns;
	control_write(c->control, &ev);
}

void signals_note(const struct client *c, enum client_signal signal)
{
	signals_write(c, signal, NO_NODE, -1, 0);
}

void signals_note_no_offset(const struct client *c, int32_t partition)
{
	signals_write(c, SIGNAL_NO_OFFSET, NO_NODE, partition, 0);
}

void signals_note_throttling(struct recorded_signals *s, const struct client *c,
			     int32_t node, int64_t for_ns)
{
	int64_t until_ns = control_now(c->control) + for_ns;
	size_t i = 0;

	while (i < s->n_throttlings && s->throttlings[i].node != node)
		i++;
	if (i == s->n_throttlings)
		GROW(s->throttlings, s->n_throttlings)->node = node;
	else if (until_ns < s->throttlings[i].until_ns + SIGNAL_BAR_NS)
		return;
	s->throttlings[i].until_ns = until_ns;
	signals_write(c, SIGNAL_THROTTLED, node, -1, for_ns);
}

void signals_note_source(struct recorded_signals *s, const struct client *c,
			 int32_t partition, int32_t node)
{
	if (partition < 0)
		return;
	while (s->sources.len <= (size_t)partition)
		ids_add(&s->sources, NO_NODE);
	if (s->sources.id[partition] != node)
		signals_write(c, SIGNAL_READS_FROM, node, partition, 0);
	s->sources.id[partition] = node;
}

void signals_release(struct recorded_signals *s)
{
	free(s->throttlings);
	ids_release(&s->sources);
	*s = (struct recorded_signals){0};
}
