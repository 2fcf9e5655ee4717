#include "application/capture/tcp.h"

#include "base/crc32c.h"
#include "base/mem.h"

struct early_segment {
	struct early_segment *next;
	uint32_t seq;
	size_t len;
	uint8_t bytes[];
};

/* What one side has sent. */
struct tcp_half {
	uint32_t next; /* the number of the first byte that is not reported yet */
	uint32_t fin;
	bool has_next, has_fin, is_finished;
	struct early_segment *early; /* by seq */
	size_t n_early;
};

struct tcp_flow {
	struct segment_ends ends;
	struct tcp_flow *same_bucket;
	struct tcp_half half[2]; /* by enum traffic_side */
	uint32_t first;          /* the number of the client's first byte */
	bool is_start_seen;
	bool has_broker_sent;
	bool is_identified;
	/* It stays in the table, so that late segments are not taken for another connection. */
	bool is_closed;
	enum traffic_end how;
	void *connection; /* of the sink; NULL: not reported */
	int64_t last_ns;
};

struct tcp_table {
	struct traffic_sink sink;
	tcp_identify_fn *identify;
	void *arg;
	int64_t now_ns;
	size_t early_bytes;
	size_t len;
	struct tcp_flow *buckets[TCP_CONNECTIONS_MAX];
	struct tcp_flow flows[TCP_CONNECTIONS_MAX];
};

/* Sequence numbers wrap around: how far is `seq` after `from`? Negative: before it. */
static int64_t seq_after(uint32_t seq, uint32_t from)
{
	uint32_t ahead = seq - from;

	return ahead <= INT32_MAX ? (int64_t)ahead : (int64_t)ahead - (INT64_C(1) << 32);
}

/* ---- reporting ---- */

static void flow_identify(struct tcp_table *t, struct tcp_flow *f)
{
	struct traffic_connection c = {.port = f->ends.own_port,
				       .peer_port = f->ends.peer_port,
				       .is_start_seen = f->is_start_seen};

	f->is_identified = true;
	segment_peer_text(&f->ends, c.peer, sizeof(c.peer));
	if (t->identify(t->arg, &c))
		f->connection = t->sink.opened(t->sink.arg, &c, t->now_ns);
}

static bool flow_is_reported(struct tcp_table *t, struct tcp_flow *f)
{
	if (!f->is_identified)
		flow_identify(t, f);
	return f->connection != NULL;
}

/* Reports what is new in a segment that does not begin after `next`. */
static void flow_report_bytes(struct tcp_table *t, struct tcp_flow *f,
			      enum traffic_side from, uint32_t seq, const uint8_t *bytes,
			      size_t len)
{
	struct tcp_half *h = &f->half[from];
	size_t known = (size_t)-seq_after(seq, h->next);

	if (known >= len)
		return;
	h->next += (uint32_t)(len - known);
	if (flow_is_reported(t, f))
		t->sink.bytes(t->sink.arg, f->connection, from, bytes + known,
			      len - known, t->now_ns);
}

static void flow_report_early(struct tcp_table *t, struct tcp_flow *f,
			      enum traffic_side from)
{
	struct tcp_half *h = &f->half[from];

	while (h->early && seq_after(h->early->seq, h->next) <= 0) {
		struct early_segment *s = h->early;

		h->early = s->next;
		h->n_early--;
		t->early_bytes -= s->len;
		flow_report_bytes(t, f, from, s->seq, s->bytes, s->len);
		mem_wipe(s->bytes, s->len);
		free(s);
	}
}

/* Gives up the bytes before `seq` that have not come. */
static void flow_skip_to(struct tcp_table *t, struct tcp_flow *f, enum traffic_side from,
			 uint32_t seq)
{
	struct tcp_half *h = &f->half[from];

	while (seq_after(seq, h->next) > 0) {
		uint32_t end = h->early && seq_after(h->early->seq, h->next) <
						       seq_after(seq, h->next)
				       ? h->early->seq
				       : seq;

		if (flow_is_reported(t, f))
			t->sink.gap(t->sink.arg, f->connection, from, end - h->next,
				    t->now_ns);
		h->next = end;
		flow_report_early(t, f, from);
	}
}

static void flow_flush(struct tcp_table *t, struct tcp_flow *f, enum traffic_side from)
{
	struct tcp_half *h = &f->half[from];

	while (h->early)
		flow_skip_to(t, f, from, h->early->seq);
}

static void flow_finish(struct tcp_table *t, struct tcp_flow *f, enum traffic_side from,
			bool is_reset)
{
	struct tcp_half *h = &f->half[from];

	if (h->is_finished)
		return;
	flow_flush(t, f, from);
	if (h->has_fin)
		flow_skip_to(t, f, from, h->fin);
	h->is_finished = true;
	if (f->how == TRAFFIC_UNFOLLOWED)
		f->how = from == TRAFFIC_CLIENT ? TRAFFIC_CLOSED_BY_CLIENT
						: TRAFFIC_CLOSED_BY_BROKER;
	if (f->connection)
		t->sink.finished(t->sink.arg, f->connection, from, is_reset, t->now_ns);
}

static void flow_close(struct tcp_table *t, struct tcp_flow *f)
{
	if (f->is_closed)
		return;
	for (enum traffic_side from = TRAFFIC_CLIENT; from <= TRAFFIC_BROKER; from++) {
		flow_flush(t, f, from);
		if (f->half[from].has_fin)
			flow_finish(t, f, from, false);
	}
	f->is_closed = true;
	if (f->connection)
		t->sink.closed(t->sink.arg, f->connection, f->how, t->now_ns);
}

/* ---- a segment of a known connection ---- */

static void flow_keep_early(struct tcp_table *t, struct tcp_half *h, uint32_t seq,
			    const struct segment *s)
{
	struct early_segment **at = &h->early, *copy;

	while (*at && seq_after((*at)->seq, h->next) < seq_after(seq, h->next))
		at = &(*at)->next;
	if (*at && (*at)->seq == seq && (*at)->len >= s->len)
		return;
	copy = xcalloc(1, sizeof(*copy) + s->len);
	copy->next = *at;
	copy->seq = seq;
	copy->len = s->len;
	memcpy(copy->bytes, s->bytes, s->len);
	*at = copy;
	h->n_early++;
	t->early_bytes += s->len;
}

static void flow_add_bytes(struct tcp_table *t, struct tcp_flow *f,
			   enum traffic_side from, uint32_t seq, const struct segment *s)
{
	struct tcp_half *h = &f->half[from];

	if (seq_after(seq, h->next) <= 0) {
		flow_report_bytes(t, f, from, seq, s->bytes, s->len);
		flow_report_early(t, f, from);
		return;
	}
	flow_keep_early(t, h, seq, s);
	while (h->early && (h->n_early > TCP_EARLY_SEGMENTS_MAX ||
			    t->early_bytes > TCP_EARLY_BYTES_MAX))
		flow_skip_to(t, f, from, h->early->seq);
}

static void flow_finish_if_complete(struct tcp_table *t, struct tcp_flow *f,
				    enum traffic_side from)
{
	const struct tcp_half *h = &f->half[from];

	if (h->has_fin && seq_after(h->fin, h->next) <= 0)
		flow_finish(t, f, from, false);
}

/* A packet is captured before it is acknowledged, so what is missing now will not come. */
static void flow_acknowledge(struct tcp_table *t, struct tcp_flow *f,
			     enum traffic_side sender, uint32_t ack)
{
	struct tcp_half *h = &f->half[sender];

	if (!h->has_next && f->is_start_seen) {
		h->next = ack;
		h->has_next = true;
	}
	if (!h->has_next || h->is_finished)
		return;
	flow_skip_to(t, f, sender,
		     h->has_fin && seq_after(ack, h->fin) > 0 ? h->fin : ack);
	flow_finish_if_complete(t, f, sender);
}

static void flow_add(struct tcp_table *t, struct tcp_flow *f, const struct segment *s)
{
	enum traffic_side from = s->is_outgoing ? TRAFFIC_BROKER : TRAFFIC_CLIENT;
	enum traffic_side other = s->is_outgoing ? TRAFFIC_CLIENT : TRAFFIC_BROKER;
	uint32_t seq = s->seq + (s->flags & SEGMENT_SYN ? 1 : 0);
	struct tcp_half *h = &f->half[from];

	if (s->flags & SEGMENT_RST) {
		if (s->is_outgoing && !f->is_start_seen && !f->has_broker_sent)
			f->how = TRAFFIC_STALE;
		else
			flow_finish(t, f, from, true);
		flow_close(t, f);
		return;
	}
	f->has_broker_sent |= s->is_outgoing;
	if (s->flags & SEGMENT_ACK)
		flow_acknowledge(t, f, other, s->ack);
	/* The number of an empty segment may be that of a keep-alive, which is one too low. */
	if (!h->has_next && (s->len || s->flags & (SEGMENT_SYN | SEGMENT_FIN))) {
		h->next = seq;
		h->has_next = true;
	}
	if (s->len && !h->is_finished)
		flow_add_bytes(t, f, from, seq, s);
	if (s->flags & SEGMENT_FIN && !h->has_fin) {
		h->fin = seq + (uint32_t)s->len;
		h->has_fin = true;
	}
	flow_finish_if_complete(t, f, from);
	if (h->is_finished && f->half[other].is_finished)
		flow_close(t, f);
}

/* ---- the table ---- */

/* The link that points to the connection, or the empty one at the end of its bucket. */
static struct tcp_flow **tcp_table_link(struct tcp_table *t,
					const struct segment_ends *ends)
{
	struct tcp_flow **at =
		&t->buckets[crc32c(0, ends, sizeof(*ends)) % TCP_CONNECTIONS_MAX];

	while (*at && memcmp(&(*at)->ends, ends, sizeof(*ends)) != 0)
		at = &(*at)->same_bucket;
	return at;
}

static struct tcp_flow *tcp_table_least_needed(struct tcp_table *t)
{
	struct tcp_flow *least = t->flows;

	for (struct tcp_flow *f = t->flows; f < t->flows + t->len; f++)
		if (f->is_closed != least->is_closed ? f->is_closed
						     : f->last_ns < least->last_ns)
			least = f;
	return least;
}

/* `f`: the earlier connection with the same ends, or NULL. */
static struct tcp_flow *tcp_table_begin(struct tcp_table *t, struct tcp_flow *f,
					const struct segment *s)
{
	if (!f && t->len == TCP_CONNECTIONS_MAX)
		f = tcp_table_least_needed(t);
	if (f) {
		flow_close(t, f);
		*tcp_table_link(t, &f->ends) = f->same_bucket;
	} else {
		f = &t->flows[t->len++];
	}
	*f = (struct tcp_flow){.ends = s->ends,
			       .first = s->is_outgoing ? s->ack : s->seq + 1,
			       .is_start_seen = s->flags & SEGMENT_SYN,
			       .how = TRAFFIC_UNFOLLOWED};
	*tcp_table_link(t, &s->ends) = f;
	return f;
}

static bool segment_begins_flow(const struct segment *s, const struct tcp_flow *f)
{
	if (!(s->flags & SEGMENT_SYN))
		return !f && s->len;
	return !f || !f->is_start_seen ||
	       f->first != (s->is_outgoing ? s->ack : s->seq + 1) ||
	       (f->is_closed && !f->is_identified);
}

void tcp_table_add(struct tcp_table *t, const struct segment *s, int64_t at_ns)
{
	struct tcp_flow *f = *tcp_table_link(t, &s->ends);

	t->now_ns = at_ns > t->now_ns ? at_ns : t->now_ns;
	/* fault/net_reset.c sends such a packet to provoke a reset. */
	if (s->flags & SEGMENT_SYN && s->flags & SEGMENT_ACK && !s->seq && !s->ack)
		return;
	if (segment_begins_flow(s, f))
		f = tcp_table_begin(t, f, s);
	if (!f || f->is_closed)
		return;
	f->last_ns = t->now_ns;
	flow_add(t, f, s);
}

struct tcp_table *tcp_table_new(const struct traffic_sink *sink,
				tcp_identify_fn *identify, void *arg)
{
	struct tcp_table *t = xcalloc(1, sizeof(*t));

	t->sink = *sink;
	t->identify = identify;
	t->arg = arg;
	t->now_ns = INT64_MIN;
	return t;
}

void tcp_table_free(struct tcp_table *t)
{
	for (size_t i = 0; i < t->len; i++)
		flow_close(t, &t->flows[i]);
	free(t);
}
