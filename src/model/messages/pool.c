#include "model/messages/pool.h"

#include "base/mem.h"

#include <assert.h>
#include <pthread.h>

static struct message_pool process_pool;
static pthread_mutex_t process_pool_lock = PTHREAD_MUTEX_INITIALIZER;
static thread_local struct message_pool *current_pool;

void message_pool_begin(struct message_pool *p)
{
	*p = (struct message_pool){.outer = current_pool};
	current_pool = p;
}

void message_pool_end(struct message_pool *p)
{
	assert(p == current_pool);
	for (size_t i = 0; i < p->len; i++)
		free(p->blocks[i]);
	free(p->blocks);
	current_pool = p->outer;
}

void *message_pool_keep(void *block)
{
	if (current_pool) {
		*GROW(current_pool->blocks, current_pool->len) = block;
		return block;
	}
	(void)pthread_mutex_lock(&process_pool_lock);
	*GROW(process_pool.blocks, process_pool.len) = block;
	(void)pthread_mutex_unlock(&process_pool_lock);
	return block;
}
