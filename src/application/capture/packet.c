#include "application/capture/packet.h"

#include <arpa/inet.h>
#include <pcap/pcap.h>

enum {
	SLL_HEAD = 16,
	SLL2_HEAD = 20,
	LINK_TYPE_SLL2 = 276, /* libpcap has a name for it from 1.10 on */
	DIRECTION_TO_US = 0,
	DIRECTION_FROM_US = 4,
	ETHER_TYPE_IPV4 = 0x0800,
	ETHER_TYPE_IPV6 = 0x86dd,
	IPV4_HEAD = 20,
	IPV4_FRAGMENT_BITS = 0x3fff,
	IPV6_HEAD = 40,
	TCP_HEAD = 20,
};

static const uint8_t ipv4_mapped[12] = {[10] = 0xff, [11] = 0xff};

static uint16_t packet_u16(const uint8_t *p)
{
	return (uint16_t)(p[0] << 8 | p[1]);
}

static uint32_t packet_u32(const uint8_t *p)
{
	return (uint32_t)packet_u16(p) << 16 | packet_u16(p + 2);
}

static enum packet_kind packet_parse_tcp(const uint8_t *p, size_t n, struct segment *s)
{
	size_t head = n < TCP_HEAD ? 0 : (size_t)(p[12] >> 4) * 4;

	if (head < TCP_HEAD || head > n)
		return PACKET_UNREADABLE;
	s->ends.own_port = packet_u16(s->is_outgoing ? p : p + 2);
	s->ends.peer_port = packet_u16(s->is_outgoing ? p + 2 : p);
	s->seq = packet_u32(p + 4);
	s->ack = packet_u32(p + 8);
	s->flags = p[13];
	s->bytes = p + head;
	s->len = n - head;
	return PACKET_SEGMENT;
}

/* `source` is followed by the destination; both have `size` bytes. */
static void segment_set_addresses(struct segment *s, const uint8_t *source, size_t size)
{
	size_t at = sizeof(s->ends.peer) - size;

	memcpy(s->ends.own, ipv4_mapped, at);
	memcpy(s->ends.peer, ipv4_mapped, at);
	memcpy(s->ends.own + at, s->is_outgoing ? source : source + size, size);
	memcpy(s->ends.peer + at, s->is_outgoing ? source + size : source, size);
}

/* Segments that the kernel has joined to more than 64 KiB have the length 0. */
static enum packet_kind packet_parse_ipv4(const uint8_t *p, size_t n, struct segment *s)
{
	size_t head, total;

	if (n < IPV4_HEAD || p[0] >> 4 != 4)
		return PACKET_UNREADABLE;
	if (p[9] != IPPROTO_TCP)
		return PACKET_UNRELATED;
	head = (size_t)(p[0] & 0x0f) * 4;
	total = packet_u16(p + 2) ? packet_u16(p + 2) : n;
	if (head < IPV4_HEAD || head > total || total > n ||
	    packet_u16(p + 6) & IPV4_FRAGMENT_BITS)
		return PACKET_UNREADABLE;
	segment_set_addresses(s, p + 12, 4);
	return packet_parse_tcp(p + head, total - head, s);
}

static enum packet_kind packet_parse_ipv6(const uint8_t *p, size_t n, struct segment *s)
{
	size_t len;

	if (n < IPV6_HEAD || p[0] >> 4 != 6)
		return PACKET_UNREADABLE;
	if (p[6] != IPPROTO_TCP)
		return PACKET_UNRELATED;
	len = packet_u16(p + 4) ? packet_u16(p + 4) : n - IPV6_HEAD;
	if (len > n - IPV6_HEAD)
		return PACKET_UNREADABLE;
	segment_set_addresses(s, p + 8, 16);
	return packet_parse_tcp(p + IPV6_HEAD, len, s);
}

enum packet_kind packet_parse(enum packet_link link, const uint8_t *bytes, size_t n,
			      struct segment *out)
{
	bool is_first = link == PACKET_LINK_SLL;
	size_t head = is_first ? SLL_HEAD : SLL2_HEAD;
	unsigned direction, type;

	if (n < head)
		return PACKET_UNREADABLE;
	direction = is_first ? packet_u16(bytes) : bytes[10];
	type = packet_u16(is_first ? bytes + 14 : bytes);
	if (direction != DIRECTION_TO_US && direction != DIRECTION_FROM_US)
		return PACKET_UNRELATED;
	*out = (struct segment){.is_outgoing = direction == DIRECTION_FROM_US};
	if (type == ETHER_TYPE_IPV4)
		return packet_parse_ipv4(bytes + head, n - head, out);
	return type == ETHER_TYPE_IPV6 ? packet_parse_ipv6(bytes + head, n - head, out)
				       : PACKET_UNRELATED;
}

void segment_peer_text(const struct segment_ends *ends, char *out, size_t cap)
{
	bool is_ipv4 = memcmp(ends->peer, ipv4_mapped, sizeof(ipv4_mapped)) == 0;

	if (!inet_ntop(is_ipv4 ? AF_INET : AF_INET6,
		       ends->peer + (is_ipv4 ? sizeof(ipv4_mapped) : 0), out,
		       (socklen_t)cap))
		*out = '\0';
}

/* Both parts have 32 bits in the file, unless it is of another format. */
static int64_t packet_wall_ns(const struct pcap_pkthdr *h)
{
	return (int64_t)(uint32_t)h->ts.tv_sec * NS_PER_S +
	       (int64_t)(uint32_t)h->ts.tv_usec * NS_PER_US;
}

static int packets_read_all(pcap_t *in, segment_fn *fn, void *arg, struct err *e)
{
	int type = pcap_datalink(in), rc;
	enum packet_link link = type == DLT_LINUX_SLL ? PACKET_LINK_SLL
						      : PACKET_LINK_SLL2;
	struct pcap_pkthdr *head;
	const uint8_t *bytes;

	if (type != DLT_LINUX_SLL && type != LINK_TYPE_SLL2)
		return err_set(e, CODE_HELPER_FAILED,
			       "tcpdump's output has the unknown link type %d", type);
	while ((rc = pcap_next_ex(in, &head, &bytes)) == 1) {
		struct segment s;
		enum packet_kind kind = head->caplen < head->len
						? PACKET_UNREADABLE
						: packet_parse(link, bytes, head->caplen,
							       &s);

		if (kind != PACKET_UNRELATED)
			fn(arg, kind == PACKET_SEGMENT ? &s : NULL, packet_wall_ns(head));
	}
	if (rc != PCAP_ERROR_BREAK)
		return err_set(e, CODE_HELPER_FAILED, "cannot read tcpdump's output: %s",
			       pcap_geterr(in));
	return 0;
}

int packets_read(FILE *file, segment_fn *fn, void *arg, struct err *e)
{
	char why[PCAP_ERRBUF_SIZE] = "";
	pcap_t *in = pcap_fopen_offline(file, why);
	int rc;

	if (!in) {
		(void)fclose(file); /* it was only read */
		return err_set(e, CODE_HELPER_FAILED, "cannot read tcpdump's output: %s",
			       why);
	}
	rc = packets_read_all(in, fn, arg, e);
	pcap_close(in);
	return rc;
}
