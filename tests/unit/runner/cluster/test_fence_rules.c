/* The listing of nft. */
#include "runner/cluster/fence_rules.h"

#include "unit.h"

TEST(a_connection_is_read_from_any_line_of_its_set)
{
	struct fence_line first = fence_line_read(
		"\t\telements = { 172.18.0.10 . 192.0.2.1 . 6 . 443 . 0x8 expires 900ms,");
	struct fence_line last = fence_line_read(
		"\t\t\t     fd00::2 . 2001:db8::1 . 17 . 8125 . 0x2 expires 4ms }");

	ck_assert_int_eq(first.kind, FENCE_LEAVES);
	ck_assert_str_eq(first.connection.from, "172.18.0.10");
	ck_assert_str_eq(first.connection.to, "192.0.2.1");
	ck_assert(first.connection.is_new && first.connection.port == 443);
	ck_assert_int_eq(last.kind, FENCE_LEAVES);
	ck_assert(!last.connection.is_new && last.connection.protocol == 17);
}

static const char *const others[] = {
	"",
	"elements = { 172.18.0.10 . 192.0.2.1 . 6 . 443 timeout 15s expires 9s }",
	"type ipv4_addr . ipv4_addr . inet_proto . inet_service . ct_state",
	"172.18.0.10 . ;x . 6 . 443 . 0x8",
	"172.18.0.10 . 192.0.2.1 . 6 . 99999 . 0x8",
};

LOOP_TEST(what_is_let_through_and_the_rules_are_no_connections, ARRAY_LEN(others))
{
	ck_assert_int_eq(fence_line_read(others[_i]).kind, FENCE_OTHER);
}

TEST(the_counters_say_the_state)
{
	ck_assert_int_eq(fence_line_read("\tcounter closed {").kind, FENCE_CLOSED);
	ck_assert_int_eq(fence_line_read("\t\tpackets 3 bytes 4500").bytes, 4500);
}
