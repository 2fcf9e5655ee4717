/*
 * shard.h - the part of a series or hunt that one machine makes: `--shard 2/4`.
 *
 * Pure. Owner: plain data. Threads: any.
 */
#ifndef MODEL_PLAN_SHARD_H
#define MODEL_PLAN_SHARD_H

#include "base/lists.h"

#include <stddef.h>

enum { SHARDS_MAX = 100 };

/* `number` is from 1. Zeroed: the whole. */
struct shard {
	size_t number, of;
};

/* False: it is not of that form. A line end may follow. */
bool shard_parse(const char *text, struct shard *out);

/* The parts of the work, from 0, go to the shards in turn. */
static inline bool shard_has(struct shard s, size_t part)
{
	return !s.of || part % s.of + 1 == s.number;
}

/* Adds "2/4" for each shard that is not among these, as the first one counts them. */
void shards_list_missing(const struct shard *present, size_t len, struct text_list *out);

#endif
