#include "base/mac_connections.h"
#include "unit.h"

/* The offsets are those of struct xtcpcb64 in xnu-11417. */
enum { HEAD = 24, ROW = 472 };
static uint8_t table[HEAD + 3 * ROW + HEAD];

static void put(uint8_t *at, uint32_t word)
{
	memcpy(at, &word, sizeof(word));
}

static uint8_t *row(size_t i, uint32_t state)
{
	uint8_t *at = table + HEAD + i * ROW;

	put(at, ROW);
	memcpy(at + 20, (uint8_t[]){0x23, 0x84, 0xc0, 0x01}, 4);
	put(at + 292, state);
	return at;
}

static void begin(void)
{
	uint8_t *first;

	memset(table, 0, sizeof(table));
	put(table, HEAD);
	first = row(0, 4);
	first[96] = 1;
	memcpy(first + 112, (uint8_t[]){127, 0, 0, 1}, 4);
	put(first + 328, UINT32_MAX - 9);
	put(first + 308, 91);
	put(first + 332, 5000);
	put(first + 336, 5701);
	(void)row(1, 1);
	row(2, 4)[96] = 2;
	put(table + sizeof(table) - HEAD, HEAD);
}

SUITE(.setup = begin);

TEST(established_connections_have_their_totals)
{
	size_t len;
	struct os_connection *all = mac_connections_read(table, sizeof(table), &len);

	ck_assert_uint_eq(len, 2);
	ck_assert_uint_eq(all[0].sent, 100);
	ck_assert_uint_eq(all[0].received, 700);
	ck_assert_uint_eq(all[0].peer_port, 9092);
	ck_assert(all[0].is_to_loopback && !all[1].is_to_loopback);
	free(all);
}

TEST(a_cut_table_or_another_layout_gives_no_false_row)
{
	size_t len;

	for (size_t bytes = 0; bytes < HEAD + ROW; bytes++)
		ck_assert_ptr_null(mac_connections_read(table, bytes, &len));
	put(table + HEAD, 3 * ROW);
	ck_assert_ptr_null(mac_connections_read(table, sizeof(table), &len));
	put(table, 0);
	ck_assert_ptr_null(mac_connections_read(table, sizeof(table), &len));
}
