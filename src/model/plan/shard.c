#include "model/plan/shard.h"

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
