/*
 * hash.h - FNV-1a, for tables and fingerprints. It does not resist manipulation.
 *
 * Its values never change, because seeds and undo journals depend on them. Pure. Threads: any.
 */
#ifndef BASE_HASH_H
#define BASE_HASH_H

#include "base/base.h"

constexpr uint64_t HASH_START = 0xcbf29ce484222325;

[[nodiscard]] static inline uint64_t hash_number(uint64_t hash, uint64_t number)
{
	return (hash ^ number) * 0x100000001b3;
}

[[nodiscard]] static inline uint64_t hash_bytes(uint64_t hash, const void *bytes,
						size_t n)
{
	for (size_t i = 0; i < n; i++)
		hash = hash_number(hash, ((const uint8_t *)bytes)[i]);
	return hash;
}

/* The variant with 32 bits, which the lines of an undo journal have. */
[[nodiscard]] static inline uint32_t hash32(const void *bytes, size_t n)
{
	uint32_t hash = 0x811c9dc5;

	for (size_t i = 0; i < n; i++)
		hash = (hash ^ ((const uint8_t *)bytes)[i]) * 0x01000193;
	return hash;
}

#endif
