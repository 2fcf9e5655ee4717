#include "base/sieve.h"

#include <string.h>

static unsigned sieve_bit(const char *at)
{
	uint32_t four;

	memcpy(&four, at, sizeof(four));
	return (four * 2654435761U) >> 20;
}

void sieve_init(struct sieve *s, const char *text)
{
	size_t len = strlen(text);

	*s = (struct sieve){.text = text};
	for (size_t i = 0; i + sizeof(uint32_t) <= len; i++) {
		unsigned bit = sieve_bit(text + i);

		s->seen[bit / 64] |= UINT64_C(1) << bit % 64;
	}
}

bool sieve_has(const struct sieve *s, const char *words)
{
	for (const char *at = words; at[0] && at[1] && at[2] && at[3]; at++) {
		unsigned bit = sieve_bit(at);

		if (!(s->seen[bit / 64] >> bit % 64 & 1))
			return false;
	}
	return strstr(s->text, words) != NULL;
}
