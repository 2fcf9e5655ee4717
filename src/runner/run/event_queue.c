#include "runner/run/event_queue.h"

void event_queue_init(struct event_queue *b)
{
	*b = (struct event_queue){0};
	(void)pthread_mutex_init(&b->lock, NULL);
}

void event_queue_release(struct event_queue *b)
{
	timeline_release(&b->waiting);
	(void)pthread_mutex_destroy(&b->lock);
}

void event_queue_put(struct event_queue *b, const struct event *ev)
{
	pthread_mutex_lock(&b->lock);
	event_copy(timeline_add(&b->waiting), ev);
	pthread_mutex_unlock(&b->lock);
}

struct timeline event_queue_take(struct event_queue *b)
{
	struct timeline taken;

	pthread_mutex_lock(&b->lock);
	taken = b->waiting;
	b->waiting = (struct timeline){0};
	pthread_mutex_unlock(&b->lock);
	return taken;
}
