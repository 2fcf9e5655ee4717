#include "load/drivers/slots.h"

#include "base/mem.h"
#include "base/str.h"

/* number of slots that are loaded into the CPU cache before they are used */
enum { AHEAD = 4 };

enum {
	/* the default of buffer.memory */
	QUEUE_KIB = 32 * 1024,
	/* those of the client: queue.buffering.max.kbytes, queue.buffering.max.messages */
	QUEUE_KIB_MOST = 1024 * 1024,
	QUEUE_RECORDS_MOST = 1000000,
};

/* The value of a limit in `config`, where 0 means none. Not above `most`. */
static int64_t queue_limit(const char *text, int64_t most)
{
	int64_t n;

	return text && str_to_int(text, &n) && n > 0 && n < most ? n : most;
}

size_t slots_count(const struct workload_plan *w)
{
	const char *kib = params_text(&w->config, "queue.buffering.max.kbytes", NULL);
	const char *records = params_text(&w->config, "queue.buffering.max.messages",
					  NULL);
	int64_t bytes = 1024 *
			(kib || records ? queue_limit(kib, QUEUE_KIB_MOST) : QUEUE_KIB);
	int64_t most = queue_limit(records, w->records < QUEUE_RECORDS_MOST
						    ? w->records
						    : QUEUE_RECORDS_MOST);
	int64_t n = bytes / w->value_bytes;

	return (size_t)(n < 1 ? 1 : n < most ? n : most);
}

void slots_init(struct slots *s, struct value_maker *maker, const struct stamp *like)
{
	size_t size = (size_t)maker->plan->value_bytes;

	*s = (struct slots){.size = size, .n = slots_count(maker->plan)};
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
