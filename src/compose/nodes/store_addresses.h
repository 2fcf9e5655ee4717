/*
 * store_addresses.h - the addresses of servers in a text of unknown format.
 *
 * Each URL counts, and each value of a setting that is named like a host. The scheme, the port or that name tell its kind. No result has credentials.
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef NODES_STORE_ADDRESSES_H
#define NODES_STORE_ADDRESSES_H

#include "model/cluster/store.h"

enum { STORE_NAME_SIZE = 256 };

struct store_address {
	const struct store *kind; /* NULL: neither a Kafka nor a database */
	/* Of no kind, but a mail server or a queue. Other addresses may be links that nothing follows. */
	bool takes_messages;
	char setting[STORE_NAME_SIZE]; /* "": unknown */
	char host[STORE_NAME_SIZE];    /* in lower case */
	int port;                      /* 0: not given */
};

typedef void store_address_fn(void *arg, const struct store_address *a);

/* `variable`: the text is its value. NULL: it is a command or a file, where a bare word may be code. */
void store_addresses_scan(const char *text, const char *variable, store_address_fn *fn,
			  void *arg);

/* NULL: none. */
const struct store *store_kind_of_name(const char *name);
const struct store *store_kind_of_port(int port);

#endif
