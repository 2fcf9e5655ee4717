/* Packets of both link layers and both versions of IP, and tcpdump's output as a whole. */
#include "application/capture/packet.h"

#include "base/strbuf.h"
#include "unit.h"

#define SLL_OUT_IPV6 "\0\4\0\1\0\6macmac\0\0\x86\xdd"
#define SLL2_IN_IPV4 "\x08\0\0\0\0\0\0\2\0\1\0\6macmac\0\0"
#define IPV4         "\x45\0\0\x2b\0\0\x40\0\x40\6\0\0\x0a\0\0\5\x0a\0\0\2"
#define FD00(last)   "\xfd\0\0\0\0\0\0\0\0\0\0\0\0\0\0" last
#define IPV6         "\x60\0\0\0\0\x17\6\x40" FD00("\2") FD00("\5")
#define TCP(ports)   ports "\0\0\1\0\xff\0\0\2\x50\x18\0\0\0\0\0\0ask"

static const uint8_t incoming[] = SLL2_IN_IPV4 IPV4 TCP("\x9c\x40\x23\x84");
static const uint8_t outgoing[] = SLL_OUT_IPV6 IPV6 TCP("\x23\x84\x9c\x40");

static void check_segment(const struct segment *s, const char *peer)
{
	char text[64];

	segment_peer_text(&s->ends, text, sizeof(text));
	ck_assert_str_eq(text, peer);
	ck_assert_int_eq(s->ends.own_port, 9092);
	ck_assert_int_eq(s->ends.peer_port, 40000);
	ck_assert_uint_eq(s->seq, 256);
	ck_assert_uint_eq(s->ack, 0xff000002);
	ck_assert_uint_eq(s->len, 3);
	ck_assert_mem_eq(s->bytes, "ask", 3);
}

/* The NUL at the end of each array is padding of the link layer. */
TEST(the_peer_is_the_same_in_both_directions)
{
	struct segment s;

	ck_assert_int_eq(packet_parse(PACKET_LINK_SLL2, incoming, sizeof(incoming), &s),
			 PACKET_SEGMENT);
	ck_assert(!s.is_outgoing);
	check_segment(&s, "10.0.0.5");
	ck_assert_int_eq(packet_parse(PACKET_LINK_SLL, outgoing, sizeof(outgoing), &s),
			 PACKET_SEGMENT);
	ck_assert(s.is_outgoing);
	check_segment(&s, "fd00::5");
}

TEST(a_cut_packet_is_unreadable)
{
	struct segment s;

	for (size_t n = 0; n < sizeof(incoming) - 1; n++)
		ck_assert_int_eq(packet_parse(PACKET_LINK_SLL2, incoming, n, &s),
				 PACKET_UNREADABLE);
	for (size_t n = 0; n < sizeof(outgoing) - 1; n++)
		ck_assert_int_eq(packet_parse(PACKET_LINK_SLL, outgoing, n, &s),
				 PACKET_UNREADABLE);
}

static const struct {
	size_t at;
	uint8_t value;
	enum packet_kind kind;
} changes[] = {
	{10, 3, PACKET_UNRELATED},     /* for another machine */
	{29, 17, PACKET_UNRELATED},    /* UDP */
	{23, 0, PACKET_SEGMENT},       /* the length of a joined packet */
	{26, 0x20, PACKET_UNREADABLE}, /* a fragment */
	{20, 0x4f, PACKET_UNREADABLE}, /* IP options beyond the end */
	{52, 0xf0, PACKET_UNREADABLE}, /* TCP options beyond the end */
};

LOOP_TEST(other_packets_are_told_apart, ARRAY_LEN(changes))
{
	uint8_t packet[sizeof(incoming) - 1];
	struct segment s;

	memcpy(packet, incoming, sizeof(packet));
	packet[changes[_i].at] = changes[_i].value;
	ck_assert_int_eq(packet_parse(PACKET_LINK_SLL2, packet, sizeof(packet), &s),
			 changes[_i].kind);
}

static void on_segment(void *arg, const struct segment *s, int64_t wall_ns)
{
	strbuf_addf(arg, "%s at %lld; ", s ? "segment" : "unreadable",
		    (long long)wall_ns);
}

/* A whole packet, and one that was longer than what was captured of it. */
static int read_output(uint32_t link, size_t cut, struct strbuf *told, struct err *e)
{
	const uint32_t magic = 0xa1b2c3d4, rest[] = {0, 0, 262144, link};
	const uint16_t version[] = {2, 4};
	struct strbuf file = STRBUF_INIT;
	int rc;

	strbuf_add(&file, &magic, sizeof(magic));
	strbuf_add(&file, version, sizeof(version));
	strbuf_add(&file, rest, sizeof(rest));
	for (uint32_t i = 0; i < 2; i++) {
		const uint32_t head[] = {7, i, sizeof(incoming),
					 (uint32_t)sizeof(incoming) + i};

		strbuf_add(&file, head, sizeof(head));
		strbuf_add(&file, incoming, sizeof(incoming));
	}
	rc = packets_read(fmemopen(file.buf, file.len - cut, "r"), on_segment, told, e);
	strbuf_release(&file);
	return rc;
}

TEST(the_output_is_read_to_its_end)
{
	struct strbuf told = STRBUF_INIT;
	struct err e = {0}, cut = {0}, ethernet = {0};

	ck_assert_int_eq(read_output(276, 0, &told, &e), 0);
	ck_assert_str_eq(strbuf_text(&told),
			 "segment at 7000000000; unreadable at 7000001000; ");
	ck_assert_int_eq(read_output(276, 1, &told, &cut), -1);
	ck_assert_int_eq(read_output(1, 0, &told, &ethernet), -1);
	ck_assert_ptr_nonnull(strstr(ethernet.msg, "link type 1"));
	strbuf_release(&told);
}
