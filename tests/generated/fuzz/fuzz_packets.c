/*
 * What a capture reads before Kafka's protocol. The first byte chooses: tcpdump's output, packets
 * of either link layer, segments whose every byte tells its place, or tcpdump's messages.
 */
#include "kit.h"

#include "application/capture/tcp.h"
#include "application/capture/tcpdump.h"

struct followed {
	bool has_place[2], is_finished[2];
	uint8_t place[2]; /* of the next byte */
	int64_t at_ns;
};

struct reading {
	struct tcp_table *table;
	bool bytes_tell_place;
	size_t open;
};

static struct followed *followed_at(void *connection, int64_t at_ns)
{
	struct followed *f = connection;

	MUST(at_ns >= f->at_ns);
	f->at_ns = at_ns;
	return f;
}

static void *on_opened(void *arg, const struct traffic_connection *c, int64_t at_ns)
{
	struct followed *f = xcalloc(1, sizeof(*f));

	MUST(*c->peer);
	((struct reading *)arg)->open++;
	f->at_ns = at_ns;
	return f;
}

static void on_bytes(void *arg, void *connection, enum traffic_side from,
		     const uint8_t *bytes, size_t n, int64_t at_ns)
{
	const struct reading *r = arg;
	struct followed *f = followed_at(connection, at_ns);

	MUST(n > 0 && !f->is_finished[from]);
	for (size_t i = 0; i < n; i++) {
		MUST(!r->bytes_tell_place || !f->has_place[from] ||
		     bytes[i] == f->place[from]);
		f->place[from] = (uint8_t)(bytes[i] + 1);
		f->has_place[from] = true;
	}
}

static void on_gap(UNUSED void *arg, void *connection, enum traffic_side from, size_t n,
		   int64_t at_ns)
{
	struct followed *f = followed_at(connection, at_ns);

	MUST(n > 0 && !f->is_finished[from]);
	f->place[from] = (uint8_t)(f->place[from] + n);
}

static void on_finished(UNUSED void *arg, void *connection, enum traffic_side from,
			UNUSED bool is_reset, int64_t at_ns)
{
	struct followed *f = followed_at(connection, at_ns);

	MUST(!f->is_finished[from]);
	f->is_finished[from] = true;
}

static void on_closed(void *arg, void *connection, UNUSED enum traffic_end how,
		      int64_t at_ns)
{
	((struct reading *)arg)->open--;
	free(followed_at(connection, at_ns));
}

static bool identify(UNUSED void *arg, struct traffic_connection *c)
{
	return c->peer_port != 3;
}

static void on_segment(void *arg, const struct segment *s, int64_t wall_ns)
{
	if (s)
		tcp_table_add(((struct reading *)arg)->table, s, wall_ns);
}

static void read_output(struct reading *r, struct bytes *in)
{
	size_t n = in->left;
	char *copy = take_text(in);
	FILE *file = n ? fmemopen(copy, n, "r") : NULL;
	struct err e = {0};

	if (file)
		(void)kit_said_why(packets_read(file, on_segment, r, &e), &e);
	free(copy);
}

static void read_packets(struct reading *r, struct bytes *in)
{
	enum packet_link link = take_byte(in) % 2 ? PACKET_LINK_SLL : PACKET_LINK_SLL2;

	while (in->left) {
		struct bytes p = take_counted(in);
		struct segment s;

		if (packet_parse(link, p.at, p.left, &s) != PACKET_SEGMENT)
			continue;
		MUST(s.bytes > p.at && s.bytes + s.len <= p.at + p.left);
		on_segment(r, &s, 0);
	}
}

/* Near 0, where the numbers wrap around, or near the opposite point. */
static uint32_t take_seq(struct bytes *in)
{
	uint32_t far = (uint32_t)(take_byte(in) & 0xc0) << 24;

	return far + take_byte(in) - 128;
}

static void read_segments(struct reading *r, struct bytes *in)
{
	r->bytes_tell_place = true;
	while (in->left) {
		uint8_t head = take_byte(in), bytes[32];
		struct segment s = {.ends.peer_port = head & 3,
				    .is_outgoing = head & 4,
				    .bytes = bytes,
				    .len = head >> 3};

		s.flags = take_byte(in);
		s.seq = take_seq(in);
		s.ack = take_seq(in);
		for (size_t i = 0; i < s.len; i++)
			bytes[i] = (uint8_t)(s.seq + (s.flags & SEGMENT_SYN ? 1 : 0) + i);
		on_segment(r, &s, s.flags);
	}
}

static void read_messages(UNUSED struct reading *r, struct bytes *in)
{
	char *said = take_text(in);

	MUST(tcpdump_news_read(said).dropped >= -1);
	free(said);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static void (*const readers[])(struct reading *, struct bytes *) = {
		read_output, read_packets, read_segments, read_messages};
	struct bytes in = {data, size};
	struct reading r = {0};
	const struct traffic_sink sink = {&r,          on_opened, on_bytes, on_gap,
					  on_finished, on_closed, NULL};

	r.table = tcp_table_new(&sink, identify, NULL);
	readers[take_byte(&in) % ARRAY_LEN(readers)](&r, &in);
	tcp_table_free(r.table);
	MUST(r.open == 0);
	return 0;
}
