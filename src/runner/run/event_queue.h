/*
 * event_queue.h - a queue for events from other threads to the main thread, in order. Events are rare, so a
 * mutex is fast enough.
 * Owner: the running scenario. event_queue_put(): any thread; event_queue_take(): the main thread.
 */
#ifndef RUN_EVENT_QUEUE_H
#define RUN_EVENT_QUEUE_H

#include "model/run/event.h"

#include <pthread.h>

struct event_queue {
	pthread_mutex_t lock;
	struct timeline waiting;
};

void event_queue_init(struct event_queue *b);
void event_queue_release(struct event_queue *b);
void event_queue_put(struct event_queue *b, const struct event *ev); /* copies */
struct timeline event_queue_take(struct event_queue *b);             /* caller releases */

#endif
