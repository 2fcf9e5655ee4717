/* Segments in any order become the bytes of connections, or gaps. */
#include "application/capture/tcp.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "unit.h"

enum { SYN = SEGMENT_SYN, ACK = SEGMENT_ACK, FIN = SEGMENT_FIN | ACK, RST = SEGMENT_RST };
enum { NODE_PORT = 1 };

static struct tcp_table *table;
static struct strbuf told;
static uint16_t port;
static uint32_t base; /* of the client's numbers */
static int64_t now_ns;

static const char *side_name(enum traffic_side from)
{
	return from == TRAFFIC_CLIENT ? "c" : "b";
}

static void *on_opened(void *arg, const struct traffic_connection *c,
		       UNUSED int64_t at_ns)
{
	strbuf_addf(&told, "%s ", c->is_start_seen ? "open" : "join");
	return arg;
}

static void on_bytes(UNUSED void *arg, UNUSED void *connection, enum traffic_side from,
		     const uint8_t *bytes, size_t n, UNUSED int64_t at_ns)
{
	strbuf_addf(&told, "%s:%.*s ", side_name(from), n > 9 ? 1 : (int)n,
		    (const char *)bytes);
}

static void on_gap(UNUSED void *arg, UNUSED void *connection, enum traffic_side from,
		   size_t n, UNUSED int64_t at_ns)
{
	strbuf_addf(&told, "%s-gap%zu ", side_name(from), n);
}

static void on_finished(UNUSED void *arg, UNUSED void *connection, enum traffic_side from,
			bool is_reset, UNUSED int64_t at_ns)
{
	strbuf_addf(&told, "%s-%s ", side_name(from), is_reset ? "rst" : "fin");
}

static void on_closed(UNUSED void *arg, UNUSED void *connection, enum traffic_end how,
		      UNUSED int64_t at_ns)
{
	static const char *const names[] = {"by-client", "by-broker", "unfollowed",
					    "stale"};

	strbuf_addf(&told, "%s ", names[how]);
}

static bool identify(UNUSED void *arg, struct traffic_connection *c)
{
	return c->peer_port != NODE_PORT;
}

static void set_up(void)
{
	const struct traffic_sink sink = {&told,       on_opened, on_bytes, on_gap,
					  on_finished, on_closed, NULL};

	table = tcp_table_new(&sink, identify, NULL);
	port = 40000;
	base = 0;
}

static void tear_down(void)
{
	if (table)
		tcp_table_free(table);
	strbuf_release(&told);
}

static void add(bool is_outgoing, int flags, uint32_t seq, uint32_t ack, const char *text)
{
	const struct segment s = {.ends = {.peer_port = port, .own_port = 9092},
				  .is_outgoing = is_outgoing,
				  .flags = (uint8_t)flags,
				  .seq = seq,
				  .ack = ack,
				  .bytes = (const uint8_t *)text,
				  .len = strlen(text)};

	tcp_table_add(table, &s, ++now_ns);
}

/* The first byte of each side has the number 1. */
static void client(int flags, uint32_t seq, uint32_t ack, const char *text)
{
	add(false, flags, base + seq, ack, text);
}

static void broker(int flags, uint32_t seq, uint32_t ack, const char *text)
{
	add(true, flags, seq, base + ack, text);
}

static void shake_hands(void)
{
	client(SYN, 0, 0, "");
	broker(SYN | ACK, 0, 1, "");
	client(ACK, 1, 1, "");
}

static void check_told(const char *want)
{
	ck_assert_str_eq(strbuf_text(&told), want);
	strbuf_clear(&told);
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(a_connection_is_reported_from_its_first_byte_to_its_end)
{
	shake_hands();
	check_told("");
	client(ACK, 1, 1, "ask");
	broker(ACK, 1, 4, "yes");
	client(FIN, 4, 4, "");
	broker(ACK, 4, 5, "late");
	broker(FIN, 8, 5, "");
	check_told("open c:ask b:yes c-fin b:late b-fin by-client ");
	broker(ACK, 4, 5, "late");
	check_told("");
}

LOOP_TEST(each_byte_is_reported_once_and_in_order, 2)
{
	base = _i ? UINT32_MAX - 4 : 0;
	shake_hands();
	client(ACK, 1, 1, "ab");
	client(FIN, 7, 1, "gh");
	client(ACK, 5, 1, "efg");
	client(ACK, 5, 1, "efg");
	client(ACK, 1, 1, "ab");
	check_told("open c:ab ");
	client(ACK, 2, 1, "bcd");
	check_told("c:cd c:efg c:h c-fin ");
}

TEST(what_is_acknowledged_but_was_not_seen_is_a_gap)
{
	shake_hands();
	client(ACK, 4, 1, "de");
	broker(ACK, 1, 8, "yes");
	check_told("open c-gap3 c:de c-gap2 b:yes ");
}

TEST(the_acknowledgement_of_a_fin_is_no_byte)
{
	shake_hands();
	client(FIN, 3, 1, "c");
	broker(ACK, 1, 5, "");
	check_told("open c-gap2 c:c c-fin ");
}

TEST(a_reset_closes_the_connection)
{
	shake_hands();
	client(ACK, 1, 1, "ask");
	client(ACK, 6, 1, "more");
	broker(RST, 1, 0, "");
	client(ACK, 10, 1, "again");
	check_told("open c:ask b-rst c-gap2 c:more by-broker ");
}

TEST(an_older_connection_is_marked)
{
	client(ACK, 499, 900, ""); /* a keep-alive */
	broker(ACK, 900, 500, "old");
	client(ACK, 499, 903, "");
	client(ACK, 500, 903, "ask");
	tcp_table_free(table);
	table = NULL;
	check_told("join b:old c:ask unfollowed ");
}

LOOP_TEST(a_connection_that_the_node_does_not_know_is_stale, 2)
{
	client(ACK, 500, 900, "ask");
	if (_i)
		broker(ACK, 900, 503, "");
	broker(RST, 900, 0, "");
	check_told(_i ? "join c:ask b-rst by-broker " : "join c:ask stale ");
}

TEST(a_port_that_is_used_again_is_another_connection)
{
	shake_hands();
	client(ACK, 1, 1, "one");
	client(SYN, 0, 0, "");
	check_told("open c:one ");
	base = 7000;
	shake_hands();
	client(ACK, 1, 1, "two");
	check_told("unfollowed open c:two ");
}

TEST(a_node_is_left_out)
{
	port = NODE_PORT;
	shake_hands();
	client(FIN, 1, 1, "fetch");
	broker(RST, 1, 0, "");
	check_told("");
}

TEST(early_segments_are_limited_in_number)
{
	shake_hands();
	for (uint32_t i = 1; i <= TCP_EARLY_SEGMENTS_MAX; i++)
		client(ACK, 2 * i, 1, "x");
	check_told("");
	client(ACK, 9000, 1, "y");
	check_told("open c-gap1 c:x ");
}

TEST(early_segments_are_limited_in_size)
{
	const size_t half = TCP_EARLY_BYTES_MAX / 2;
	char *large = memset(xcalloc(half + 1, 1), 'x', half);

	shake_hands();
	client(ACK, 2, 1, large);
	client(ACK, (uint32_t)half + 3, 1, large);
	check_told("");
	client(ACK, 3 * (uint32_t)half, 1, "y");
	check_told("open c-gap1 c:x ");
	free(large);
}

TEST(closed_connections_make_room_first_then_the_most_silent)
{
	for (int i = 0; i < TCP_CONNECTIONS_MAX; i++) {
		port = (uint16_t)(2 + i);
		client(ACK, 1, 1, "a");
	}
	port = 100;
	client(RST, 2, 0, "");
	port = 2;
	client(ACK, 2, 1, "b");
	strbuf_clear(&told);
	port = 50000;
	client(ACK, 1, 1, "c");
	check_told("join c:c ");
	port = 50001;
	client(ACK, 1, 1, "d");
	port = 2;
	client(ACK, 3, 1, "e");
	check_told("unfollowed join c:d c:e ");
}
