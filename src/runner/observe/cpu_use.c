#include "runner/observe/cpu_use.h"

#include "base/label_names.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "docker/containers.h"
#include "runner/observe/thread_waits.h"

#include <pthread.h>

#define SAMPLE_NS (2 * NS_PER_S)
#define NAP_NS    (100 * NS_PER_MS)

enum { RESPONSE_MS = 10000 };

struct container_cpu {
	char *id;
	int64_t last_ns;
};

struct cpu_use {
	const struct topology *topology;
	const struct clock *clock;
	struct stream *stream;
	pthread_t thread;
	atomic_bool stop;
	struct engine *engine;
	struct container_cpu *containers;
	size_t n_containers;
	/* of all containers so far, also of those that have ended */
	int64_t containers_ns;
	struct thread_waits waits;
};

int64_t process_cpu_ns(int who)
{
	struct rusage u;

	if (getrusage(who, &u) != 0)
		return 0; /* fails on misuse only */
	return (u.ru_utime.tv_sec + u.ru_stime.tv_sec) * NS_PER_S +
	       (u.ru_utime.tv_usec + u.ru_stime.tv_usec) * NS_PER_US;
}

static struct container_cpu *cpu_use_container(struct cpu_use *u, const char *id)
{
	struct container_cpu *c;

	for (size_t i = 0; i < u->n_containers; i++)
		if (strcmp(u->containers[i].id, id) == 0)
			return &u->containers[i];
	c = GROW(u->containers, u->n_containers);
	*c = (struct container_cpu){.id = xstrdup(id)};
	return c;
}

/* Its counter begins at 0 whenever it starts. */
static int cpu_use_add_container(struct cpu_use *u, const struct container_item *item,
				 struct err *e)
{
	struct container_cpu *c = cpu_use_container(u, item->id);
	int64_t ns = item->status == CONTAINER_RUNNING || item->status == CONTAINER_PAUSED
			     ? os_container_cpu_ns(item->id)
			     : 0;

	if (ns < 0 && container_cpu_ns(u->engine, item->id, &ns, e) < 0)
		return -1;
	u->containers_ns += ns >= c->last_ns ? ns - c->last_ns : ns;
	c->last_ns = ns;
	return 0;
}

/* The containers that have the project's name under `key`, and the label `also` (or NULL). */
static int cpu_use_add_labelled(struct cpu_use *u, const char *key, const char *also,
				struct err *e)
{
	char *project = xasprintf("%s=%s", key, u->topology->project);
	struct text_list labels = {0};
	struct container_list list;
	int rc;

	text_list_add(&labels, project);
	if (also)
		text_list_add(&labels, also);
	rc = container_list(u->engine, &labels, &list, e);
	for (size_t i = 0; rc == 0 && i < list.len; i++)
		rc = cpu_use_add_container(u, &list.items[i], e);
	container_list_release(&list);
	text_list_release(&labels);
	free(project);
	return rc;
}

static int64_t cpu_use_longest_wait_ns(struct cpu_use *u)
{
	struct text_list ids = {0};
	int64_t ns;

	for (size_t i = 0; i < u->n_containers; i++)
		text_list_add(&ids, u->containers[i].id);
	ns = thread_waits_longest_ns(&u->waits, &ids);
	text_list_release(&ids);
	return ns;
}

static int cpu_use_sample(struct cpu_use *u, struct err *e)
{
	struct event ev = EVENT(CPU, 0);

	if (!u->engine)
		u->engine = engine_open_within(NULL, RESPONSE_MS, &u->stop, e);
	if (!u->engine ||
	    cpu_use_add_labelled(u, LABEL_PROJECT, LABEL_ROLE "=helper", e) < 0 ||
	    cpu_use_add_labelled(u, LABEL_COMPOSE_PROJECT, NULL, e) < 0)
		return -1;
	ev.thread_wait_ns = cpu_use_longest_wait_ns(u);
	ev.at_ns = clock_now(u->clock);
	ev.cpu_ns = u->containers_ns + process_cpu_ns(RUSAGE_SELF) +
		    process_cpu_ns(RUSAGE_CHILDREN);
	ev.contended_ns = os_contended_ns();
	if (os_cpu_time(&ev.used_ns, &ev.idle_ns))
		stream_event(u->stream, &ev);
	return 0;
}

static void *cpu_use_run(void *arg)
{
	struct cpu_use *u = arg;

	while (!atomic_load(&u->stop)) {
		int64_t next = clock_now(u->clock) + SAMPLE_NS;
		struct err e = {0};

		if (cpu_use_sample(u, &e) < 0)
			log_debug("cpu", "%s", e.msg);
		while (!atomic_load(&u->stop) && clock_now(u->clock) < next)
			clock_sleep_until(u->clock, clock_now(u->clock) + NAP_NS);
	}
	return NULL;
}

struct cpu_use *cpu_use_start(const struct topology *t, const struct clock *c,
			      struct stream *s)
{
	struct cpu_use *u;
	int64_t used, idle;

	if (t->hosts.len || topology_is_external(t) || !os_cpu_time(&used, &idle))
		return NULL;
	u = xcalloc(1, sizeof(*u));
	u->topology = t;
	u->clock = c;
	u->stream = s;
	if (pthread_create(&u->thread, NULL, cpu_use_run, u) == 0)
		return u;
	free(u);
	return NULL;
}

void cpu_use_stop(struct cpu_use *u)
{
	if (!u)
		return;
	atomic_store(&u->stop, true);
	(void)pthread_join(u->thread, NULL); /* not joined yet */
	engine_close(u->engine);
	for (size_t i = 0; i < u->n_containers; i++)
		free(u->containers[i].id);
	free(u->containers);
	thread_waits_release(&u->waits);
	free(u);
}
