/* sieve.h - searches one line for the words of a long table, most of which it lacks. It reads the line only once. */
#ifndef BASE_SIEVE_H
#define BASE_SIEVE_H

#include <stdint.h>

struct sieve {
	const char *text;  /* borrowed */
	uint64_t seen[64]; /* a bit for the hash of each four bytes in a row */
};

void sieve_init(struct sieve *s, const char *text);

/* Whether strstr() finds the words in the text. */
bool sieve_has(const struct sieve *s, const char *words);

#endif
