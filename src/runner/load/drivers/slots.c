#include "runner/load/drivers/slots.h"

#include "base/mem.h"
#include "model/plan/perf_queue.h"

/* number of slots that are loaded into the CPU cache before they are used */
enum { AHEAD = 4 };

void slots_init(struct slots *s, struct value_maker *maker, const struct stamp *like)
{
	size_t size = (size_t)maker->plan->value_bytes;

	*s = (struct slots){.size = size, .n = perf_queue_records(maker->plan)};
	s->bytes = xcalloc(s->n, size);
	s->spare = xcalloc(s->n, sizeof(*s->spare));
	for (size_t i = s->n; i-- > 0;) {
		struct value_facts f = {.stamp = *like};
		const struct strbuf *value;

		f.stamp.seq = (uint32_t)i;
		value = value_make(maker, &f);
		memcpy(s->bytes + i * size, value->buf, size);
		slots_give(s, s->bytes + i * size);
	}
}

void slots_release(struct slots *s)
{
	free(s->bytes);
	free(s->spare);
	*s = (struct slots){0};
}

char *slots_take(struct slots *s, const struct stamp *stamp)
{
	char head[STAMP_MAX];
	char *value;
	size_t n;

	if (s->n_spare == 0)
		return NULL;
	value = s->spare[--s->n_spare];
	if (s->n_spare >=
	    AHEAD) /* this slot was used long ago, so it is not in the CPU cache */
		__builtin_prefetch(s->spare[s->n_spare - AHEAD], 1);
	n = stamp_write(head, stamp);
	memcpy(value, head, n); /* without the NUL */
	return value;
}
