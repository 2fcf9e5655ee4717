#include "application/capture/record_hash.h"
#include "unit.h"

static const struct hash_secret counting = {0x0706050403020100, 0x0f0e0d0c0b0a0908};

/* From the reference vectors of SipHash-2-4: key and message are 00 01 02 ... */
TEST(it_is_siphash)
{
	ck_assert_uint_eq(keyed_hash(counting, NULL, 0), 0x726fdb47dd0e0e31);
	ck_assert_uint_eq(
		keyed_hash(counting, "\0\1\2\3\4\5\6\7\10\11\12\13\14\15\16", 15),
		0xa129ca6149be45e5);
}

TEST(key_value_and_secret_each_count)
{
	uint64_t hash = record_hash(counting, "ab", 2, "c", 1);

	ck_assert_uint_ne(hash, record_hash(counting, "a", 1, "bc", 2));
	ck_assert_uint_ne(hash, record_hash(counting, "ax", 2, "c", 1));
	ck_assert_uint_ne(hash, record_hash((struct hash_secret){1, counting.high}, "ab",
					    2, "c", 1));
}
