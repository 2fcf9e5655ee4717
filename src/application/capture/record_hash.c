#include "application/capture/record_hash.h"

#define ROTATED(x, bits) ((x) << (bits) | (x) >> (64 - (bits)))

static inline void sip_rounds(uint64_t v[4], int rounds)
{
	while (rounds-- > 0) {
		v[0] += v[1];
		v[2] += v[3];
		v[1] = ROTATED(v[1], 13) ^ v[0];
		v[3] = ROTATED(v[3], 16) ^ v[2];
		v[0] = ROTATED(v[0], 32) + v[3];
		v[2] += v[1];
		v[1] = ROTATED(v[1], 17) ^ v[2];
		v[3] = ROTATED(v[3], 21) ^ v[0];
		v[2] = ROTATED(v[2], 32);
	}
}

static inline void sip_add_word(uint64_t v[4], uint64_t word)
{
	v[3] ^= word;
	sip_rounds(v, 2);
	v[0] ^= word;
}

uint64_t keyed_hash(struct hash_secret secret, const void *bytes, size_t n)
{
	uint64_t v[4] = {secret.low ^ UINT64_C(0x736f6d6570736575),
			 secret.high ^ UINT64_C(0x646f72616e646f6d),
			 secret.low ^ UINT64_C(0x6c7967656e657261),
			 secret.high ^ UINT64_C(0x7465646279746573)};
	const uint8_t *p = bytes;
	uint64_t word;
	size_t at = 0;

	for (; n - at >= sizeof(word); at += sizeof(word)) {
		memcpy(&word, p + at, sizeof(word));
		sip_add_word(v, __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
					? word
					: __builtin_bswap64(word));
	}
	word = (uint64_t)n << 56;
	for (size_t i = 0; at + i < n; i++)
		word |= (uint64_t)p[at + i] << (8 * i);
	sip_add_word(v, word);
	v[2] ^= 0xff;
	sip_rounds(v, 4);
	return v[0] ^ v[1] ^ v[2] ^ v[3];
}

uint64_t record_hash(struct hash_secret secret, const void *key, size_t key_len,
		     const void *value, size_t value_len)
{
	secret.low = keyed_hash(secret, key, key_len);
	return keyed_hash(secret, value, value_len);
}
