#include "model/plan/shard.h"

#include "base/mem.h"

#include <stdlib.h>
#include <string.h>

bool shard_parse(const char *text, struct shard *out)
{
	char *end;
	unsigned long number = strtoul(text, &end, 10);
	unsigned long of = *end == '/' ? strtoul(end + 1, &end, 10) : 0;

	if (end[strspn(end, "\r\n")] || number < 1 || number > of || of > SHARDS_MAX)
		return false;
	*out = (struct shard){number, of};
	return true;
}

void shards_list_missing(const struct shard *present, size_t len, struct text_list *out)
{
	for (size_t number = 1; number <= present->of; number++) {
		bool is_there = false;

		/* A shard of another division has other parts. */
		for (size_t i = 0; i < len; i++)
			is_there |= !present[i].of || (present[i].of == present->of &&
						       present[i].number == number);
		if (!is_there)
			*GROW(out->items, out->len) = xasprintf("%zu/%zu", number,
								present->of);
	}
}
