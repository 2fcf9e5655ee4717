#include "base/mac_connections.h"

#include "base/mem.h"

#include <arpa/inet.h>
#include <netinet/in.h>

/* The table begins and ends with a shorter row. Each row begins with its length. */
enum {
	MAC_ROW_BYTES = 472,
	MAC_PEER_PORT = 20,
	MAC_OWN_PORT = 22,
	MAC_IP_VERSION = 96,
	MAC_PEER_ADDRESS = 100,
	MAC_STATE = 292,
	MAC_HIGHEST_SENT = 308,
	MAC_FIRST_SENT = 328,
	MAC_FIRST_RECEIVED = 332,
	MAC_NEXT_RECEIVED = 336,
};
enum {
	MAC_IS_IPV4 = 1,
	MAC_ESTABLISHED = 4,
	MAC_IPV4_IN_ADDRESS = 12,
	MAC_LOOPBACK_NET = 127
};

static uint32_t mac_word(const uint8_t *at)
{
	uint32_t word;

	memcpy(&word, at, sizeof(word));
	return word;
}

uint64_t mac_connection_key(uint16_t own_port, uint16_t peer_port)
{
	return (uint64_t)own_port << 16 | peer_port;
}

static bool mac_peer_is_loopback(const uint8_t *row)
{
	if (row[MAC_IP_VERSION] & MAC_IS_IPV4)
		return row[MAC_PEER_ADDRESS + MAC_IPV4_IN_ADDRESS] == MAC_LOOPBACK_NET;
	return memcmp(row + MAC_PEER_ADDRESS, &in6addr_loopback,
		      sizeof(in6addr_loopback)) == 0;
}

/* The SYN takes a sequence number, and these wrap around. */
static struct os_connection mac_connection_of(const uint8_t *row)
{
	uint16_t own, peer;

	memcpy(&own, row + MAC_OWN_PORT, sizeof(own));
	memcpy(&peer, row + MAC_PEER_PORT, sizeof(peer));
	return (struct os_connection){
		.inode = mac_connection_key(own, peer),
		.sent = (uint32_t)(mac_word(row + MAC_HIGHEST_SENT) -
				   mac_word(row + MAC_FIRST_SENT) - 1),
		.received = (uint32_t)(mac_word(row + MAC_NEXT_RECEIVED) -
				       mac_word(row + MAC_FIRST_RECEIVED) - 1),
		.is_to_loopback = mac_peer_is_loopback(row),
		.peer_port = ntohs(peer)};
}

struct os_connection *mac_connections_read(const uint8_t *table, size_t bytes,
					   size_t *out_len)
{
	struct os_connection *all = NULL;

	*out_len = 0;
	for (size_t at = 0, n; bytes - at >= sizeof(uint32_t); at += n) {
		n = mac_word(table + at);
		if (n < sizeof(uint32_t) || n > bytes - at)
			break;
		if (n == MAC_ROW_BYTES &&
		    mac_word(table + at + MAC_STATE) == MAC_ESTABLISHED)
			*GROW(all, *out_len) = mac_connection_of(table + at);
	}
	return all;
}
