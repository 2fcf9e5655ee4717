/*
 * offset_client.h - reads and sets the committed offsets of the user's groups, on connections that stay open.
 *
 * Owner and thread: the caller's; offset_client_close(). Fails: false if no broker has done it.
 */
#ifndef ADMIN_OFFSET_CLIENT_H
#define ADMIN_OFFSET_CLIENT_H

#include "base/ids.h"

struct cluster;
struct offset_client;

/* Its texts are borrowed. */
struct group_partition {
	const char *group, *topic;
	int32_t partition;
};

/* Only `brokers` are asked. */
struct offset_client *offset_client_open(struct cluster *c, const struct ids *brokers);
void offset_client_close(struct offset_client *o);

/* *out -1: the group has none there. */
bool offset_client_fetch(struct offset_client *o, const struct group_partition *p,
			 int64_t *out);
/* Kafka refuses it while the group has members. */
bool offset_client_commit(struct offset_client *o, const struct group_partition *p,
			  int64_t offset);

#endif
