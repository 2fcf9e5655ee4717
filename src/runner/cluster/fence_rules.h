/*
 * fence_rules.h - the table of nftables that is the fence, the commands that change it, and its listing. Private to cluster/.
 *
 * The table lies in the network of the Docker daemon's machine, so it holds while containers restart. It belongs to the
 * process of nft, so the kernel removes it with its container. An open fence notes the connections that leave the project,
 * and a closed one also drops their packets, until a command decides about them. TCP repeats what was dropped.
 * Pure. Owner: the caller, who frees each text.
 */
#ifndef CLUSTER_FENCE_RULES_H
#define CLUSTER_FENCE_RULES_H

#include "base/lists.h"

#define FENCE_CAPS "NET_ADMIN"
/* Passes the command in $0 to nft. */
#define FENCE_SEND_SCRIPT "echo \"$0\" >/dev/shm/rules"

enum { FENCE_ADDRESS_SIZE = 46, FENCE_TCP = 6 };

struct fence_connection {
	char from[FENCE_ADDRESS_SIZE], to[FENCE_ADDRESS_SIZE];
	int protocol, port;
	bool is_new; /* else it has had a response */
};

struct fence_shape {
	const char *table, *project;
	/* of the project's own bridges */
	struct text_list subnets;
	/* It stands until its container is removed; else it ends with its input. */
	bool outlasts_input;
};

/* Puts up an open fence, and lists it four times a second. */
char *fence_script(const struct fence_shape *shape);

char *fence_close_command(const char *table);
/* For good, from each container. Port 0: all ports. */
char *fence_allow_command(const char *table, const char *address, int port);
/* For `seconds`; 0: for good. */
char *fence_pass_command(const char *table, const struct fence_connection *c,
			 int seconds);
/* The client gets an error at once. */
char *fence_refuse_command(const char *table, const struct fence_connection *c);

char *fence_hardware_address(const char *project, size_t number);

struct fence_line {
	enum {
		FENCE_OTHER,
		FENCE_LISTED,
		FENCE_CLOSED,
		FENCE_RECEIVED,
		FENCE_LEAVES
	} kind;
	int64_t bytes;                      /* FENCE_RECEIVED: from the outside, so far */
	struct fence_connection connection; /* FENCE_LEAVES */
};
/* A line of the listing. FENCE_CLOSED comes before the connections. */
struct fence_line fence_line_read(const char *line);

#endif
