/*
 * record_hash.h - a keyed hash of a record's key and value (SipHash-2-4; Aumasson and Bernstein, 2012).
 * Without the secret it tells nothing about the content, not even to somebody who can guess it.
 * Pure; any thread.
 */
#ifndef CAPTURE_RECORD_HASH_H
#define CAPTURE_RECORD_HASH_H

#include "base/base.h"

struct hash_secret {
	uint64_t low, high;
};

uint64_t keyed_hash(struct hash_secret secret, const void *bytes, size_t n);

/* A key or value that is null is like an empty one. */
uint64_t record_hash(struct hash_secret secret, const void *key, size_t key_len,
		     const void *value, size_t value_len);

#endif
