#include "runner/cluster/parallel.h"

#include <pthread.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/os.h"

struct parallel_group {
	pthread_mutex_t lock;
	pthread_cond_t ended; /* CLOCK_MONOTONIC */
	size_t running;
	parallel_fn *fn;
	void *arg;
};

struct parallel_task {
	struct parallel_group *group;
	size_t number;
	pthread_t thread;
	bool has_thread;
	int rc;
	struct err err;
};

static void *parallel_run_task(void *arg)
{
	struct parallel_task *t = arg;

	t->rc = t->group->fn(t->group->arg, t->number, &t->err);
	(void)pthread_mutex_lock(&t->group->lock);
	t->group->running--;
	(void)pthread_cond_signal(&t->group->ended);
	(void)pthread_mutex_unlock(&t->group->lock);
	return NULL;
}

static void parallel_start_task(struct parallel_group *group, struct parallel_task *t)
{
	(void)pthread_mutex_lock(&group->lock);
	group->running++;
	(void)pthread_mutex_unlock(&group->lock);
	t->has_thread = pthread_create(&t->thread, NULL, parallel_run_task, t) == 0;
	if (!t->has_thread)
		(void)parallel_run_task(
			t); /* no thread to be had: then one after the other */
}

static void wait_for_all(struct parallel_group *group, parallel_tick_fn *pulse)
{
	struct clock clock;

	clock_start(&clock);
	(void)pthread_mutex_lock(&group->lock);
	while (group->running > 0) {
		struct timespec until = clock_abstime(&clock, clock_now(&clock) +
								      100 * NS_PER_MS);

		(void)os_cond_wait(&group->ended, &group->lock, &until);
		if (group->running == 0 || !pulse)
			continue;
		(void)pthread_mutex_unlock(&group->lock);
		pulse(group->arg);
		(void)pthread_mutex_lock(&group->lock);
	}
	(void)pthread_mutex_unlock(&group->lock);
}

int parallel(size_t n, parallel_fn *fn, parallel_tick_fn *pulse, void *arg, struct err *e)
{
	struct parallel_group group = {.fn = fn, .arg = arg};
	struct parallel_task *tasks = xcalloc(n, sizeof(*tasks));
	int rc = 0;

	(void)pthread_mutex_init(&group.lock, NULL); /* cannot fail on Linux */
	os_cond_init(&group.ended);
	for (size_t i = 0; i < n; i++) {
		tasks[i] = (struct parallel_task){.group = &group, .number = i};
		parallel_start_task(&group, &tasks[i]);
	}
	wait_for_all(&group, pulse);
	for (size_t i = 0; i < n; i++) {
		if (tasks[i].has_thread)
			(void)pthread_join(tasks[i].thread, NULL);
		if (tasks[i].rc < 0 && rc == 0) {
			*e = tasks[i].err;
			rc = -1;
		}
	}
	(void)pthread_cond_destroy(&group.ended);
	(void)pthread_mutex_destroy(&group.lock);
	free(tasks);
	return rc;
}
