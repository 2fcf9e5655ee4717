#include "model/kafka/java_keys.h"

#include "base/mem.h"

#include <inttypes.h>

enum { BLOCK = 4, SHIFT = 24 };
static const uint32_t FACTOR = UINT32_C(0x5bd1e995), SEED = UINT32_C(0x9747b28c);

uint32_t java_hash(const void *bytes, size_t len)
{
	const uint8_t *at = bytes;
	uint32_t h = SEED ^ (uint32_t)len, rest = 0;

	for (; len >= BLOCK; len -= BLOCK, at += BLOCK) {
		uint32_t k = (uint32_t)at[0] | (uint32_t)at[1] << 8 |
			     (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;

		k *= FACTOR;
		k ^= k >> SHIFT;
		h = h * FACTOR ^ k * FACTOR;
	}
	for (size_t i = 0; i < len; i++)
		rest |= (uint32_t)at[i] << 8 * i;
	if (len > 0)
		h = (h ^ rest) * FACTOR;
	h = (h ^ h >> 13) * FACTOR;
	return h ^ h >> 15;
}

int32_t java_partition(int64_t seq, int64_t keys, int partitions)
{
	char key[24];
	int len = snprintf(key, sizeof(key), "%" PRId64, seq % keys);

	return (int32_t)((java_hash(key, (size_t)len) & INT32_MAX) %
			 (uint32_t)partitions);
}

bool java_keys_include(int64_t keys, int partitions, int32_t partition)
{
	for (int64_t key = 0; key < keys; key++)
		if (java_partition(key, keys, partitions) == partition)
			return true;
	return false;
}

int64_t java_fewest_keys(int partitions)
{
	bool *has_key = xcalloc((size_t)partitions, sizeof(*has_key));
	int64_t keys = 0;

	for (int missing = partitions; missing > 0; keys++) {
		int32_t p = java_partition(keys, INT64_MAX, partitions);

		missing -= !has_key[p];
		has_key[p] = true;
	}
	free(has_key);
	return keys;
}
