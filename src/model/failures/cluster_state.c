#include "model/failures/cluster_state.h"

#include "base/mem.h"

#include <string.h>

void cluster_state_init(struct cluster_state *s)
{
	*s = (struct cluster_state){
		.now = {.leader = -1, .epoch = -1, .high_watermark = -1, .phase = -1},
		.settings = failover_settings_of(KAFKA_4_1)};
}

void cluster_state_release(struct cluster_state *s)
{
	description_release(&s->now);
	for (size_t i = 0; i < s->evidence.n_observers; i++)
		ids_release(&s->evidence.observers[i].nodes);
	free(s->evidence.observers);
	for (size_t i = 0; i < MISSING_KINDS; i++) {
		free(s->evidence.why[i].cause);
		free(s->evidence.why[i].remedy);
	}
	strbuf_release(&s->assumed);
	*s = (struct cluster_state){0};
}

void cluster_state_explain(struct cluster_state *s, enum missing_kind kind,
			   const char *cause, const char *remedy)
{
	struct missing_reason *why = &s->evidence.why[kind];

	if (!why->cause)
		*why = (struct missing_reason){xstrdup(cause), xstrdup_or_null(remedy)};
}

void cluster_state_assume(struct cluster_state *s, const char *fmt, ...)
{
	va_list ap;

	if (s->assumed.len)
		strbuf_addstr(&s->assumed, "; ");
	va_start(ap, fmt);
	strbuf_vaddf(&s->assumed, fmt, ap);
	va_end(ap);
}

int observer_replicas_compare(const void *x, const void *y)
{
	const struct observer_replicas *a = x, *b = y;
	int order = strcmp(a->topic, b->topic);

	return order ? order
		     : (a->partition > b->partition) - (a->partition < b->partition);
}
