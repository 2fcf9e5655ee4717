/*
 * mac_connections.h - reads the table of TCP connections that macOS gives as the sysctl net.inet.tcp.pcblist64.
 *
 * Its rows are `struct xtcpcb64` of <netinet/tcp_var.h>. They are read by their offsets, so that tests run on any system.
 * Pure. Threads: any. Fails: never; a table of another layout has no connections.
 */
#ifndef BASE_MAC_CONNECTIONS_H
#define BASE_MAC_CONNECTIONS_H

#include "base/os.h"

/* As os_connections(). The totals are exact below 4 GiB. */
struct os_connection *mac_connections_read(const uint8_t *table, size_t bytes,
					   size_t *out_len);

/* The `inode` of a connection; the ports are in the order of the network. */
uint64_t mac_connection_key(uint16_t own_port, uint16_t peer_port);

#endif
