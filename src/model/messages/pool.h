/*
 * pool.h - the memory of messages.
 *
 * A message is never freed by itself. It lives until the process ends, unless its thread has begun a pool: then until that pool
 * ends. So code that analyses again and again, such as a hunt or a poll, does each analysis within a pool, and copies the
 * texts that it keeps. Pools of one thread nest. Threads: any. Fails: never.
 */
#ifndef MESSAGES_POOL_H
#define MESSAGES_POOL_H

#include <stddef.h>

struct message_pool {
	void **blocks;
	size_t len;
	struct message_pool *outer;
};

void message_pool_begin(struct message_pool *p);
void message_pool_end(struct message_pool *p);

/* Gives a block of malloc() to the current pool, and returns it. */
void *message_pool_keep(void *block);

#endif
