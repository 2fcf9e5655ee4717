#include "runner/observe/host_heartbeat.h"

#include "base/log.h"
#include "base/mem.h"
#include "docker/engineclock.h"

#include <errno.h>
#include <pthread.h>

#define BEAT_NS    (500 * NS_PER_MS)
#define MEASURE_NS (10 * NS_PER_S)
#define NAP_NS     (50 * NS_PER_MS)

/* Podman runs other programs before it reports its version, which takes seconds on a busy machine. */
enum { ANSWER_MS = 2000, LOCAL_GREETING_MS = 8000 };

struct host_heartbeat {
	struct heartbeat_opts opts;
	pthread_t thread;
	bool is_running;    /* it is to be joined */
	atomic_bool stop;   /* ends the loop */
	atomic_bool cancel; /* ends what is under way as well */
	atomic_int_fast64_t unanswered_since;

	pthread_mutex_t lock; /* over the next three */
	int64_t offset_ns;
	int64_t unsure_ns; /* NEVER: not known */
	struct err why;

	/* The thread's own. */
	struct engine *engine;
	int64_t measure_due_ns;
	struct clock_bounds bounds; /* as of the last measurement */
	int64_t measured_ns;
};

void host_heartbeat_ignore_noise(int64_t *offset_ns, int64_t *unsure_ns)
{
	int64_t offset = *offset_ns;

	if (offset > *unsure_ns || offset < -*unsure_ns)
		return;
	*unsure_ns += offset < 0 ? -offset : offset;
	*offset_ns = 0;
}

static void set_clock(struct host_heartbeat *p, const struct engine_clock *c)
{
	int64_t middle = c->offset_ns + clock_wall_drift(p->opts.clock);
	struct clock_bounds b = {middle - c->error_ns, middle + c->error_ns, true};
	int64_t now = clock_now(p->opts.clock), offset, unsure;

	if (p->bounds.is_known)
		clock_bounds_join(&b, &p->bounds, now - p->measured_ns);
	p->bounds = b;
	p->measured_ns = now;
	offset = b.low_ns + (b.high_ns - b.low_ns) / 2;
	unsure = (b.high_ns - b.low_ns + 1) / 2;
	host_heartbeat_ignore_noise(&offset, &unsure);
	(void)pthread_mutex_lock(&p->lock); /* fails on misuse only */
	p->offset_ns = offset;
	p->unsure_ns = p->opts.is_ours && offset == 0 ? 0 : unsure;
	(void)pthread_mutex_unlock(&p->lock);
	p->opts.on_clock(p->opts.arg, offset, unsure);
}

int64_t host_heartbeat_to_run_time(struct host_heartbeat *p, int64_t wall_ns,
				   int64_t *out_unsure_ns)
{
	int64_t offset;

	(void)pthread_mutex_lock(&p->lock);
	offset = p->offset_ns;
	if (out_unsure_ns)
		*out_unsure_ns = p->unsure_ns;
	(void)pthread_mutex_unlock(&p->lock);
	return clock_from_wall(p->opts.clock, wall_ns - offset);
}

int64_t host_heartbeat_to_wall_time(struct host_heartbeat *p, int64_t run_ns)
{
	int64_t offset;

	(void)pthread_mutex_lock(&p->lock);
	offset = p->offset_ns;
	(void)pthread_mutex_unlock(&p->lock);
	return clock_to_wall(p->opts.clock, run_ns) + offset;
}

int64_t host_heartbeat_unanswered_since(const struct host_heartbeat *p)
{
	return atomic_load(&p->unanswered_since);
}

void host_heartbeat_last_error(struct host_heartbeat *p, struct err *out)
{
	(void)pthread_mutex_lock(&p->lock);
	*out = p->why;
	(void)pthread_mutex_unlock(&p->lock);
}

/* A connection that failed once is not trusted again. */
static void host_heartbeat_set_failure(struct host_heartbeat *p, const struct err *why)
{
	(void)pthread_mutex_lock(&p->lock);
	p->why = *why;
	(void)pthread_mutex_unlock(&p->lock);
	engine_close(p->engine);
	p->engine = NULL;
}

static bool open_engine(struct host_heartbeat *p, struct err *e)
{
	int64_t patience = p->opts.where->socket_path ? LOCAL_GREETING_MS : ANSWER_MS;

	if (p->engine)
		return true;
	p->engine = engine_open_within(p->opts.where, patience, &p->cancel, e);
	if (p->engine)
		engine_set_timeout(p->engine, ANSWER_MS);
	return p->engine != NULL;
}

static void host_heartbeat_ping(struct host_heartbeat *p)
{
	struct err e = {0};

	if (atomic_load(&p->unanswered_since) == NEVER)
		atomic_store(&p->unanswered_since, clock_now(p->opts.clock));
	if (open_engine(p, &e) && engine_ping(p->engine, &e) == 0)
		atomic_store(&p->unanswered_since, NEVER);
	else
		host_heartbeat_set_failure(p, &e);
}

/* If a Docker daemon does not report its time, the next round tries again: it may only be busy. */
static void host_heartbeat_measure_clock(struct host_heartbeat *p)
{
	struct engine_clock c;
	struct err e = {0};

	p->measure_due_ns = clock_now(p->opts.clock) + MEASURE_NS;
	if (open_engine(p, &e) && engine_clock(p->engine, &c, &e) == 0)
		set_clock(p, &c);
	else
		log_debug("engine", "%s", e.msg);
}

static void host_heartbeat_sleep(const struct host_heartbeat *p)
{
	int64_t until = clock_now(p->opts.clock) + BEAT_NS;

	while (!atomic_load(&p->stop) && clock_now(p->opts.clock) < until)
		clock_sleep_until(p->opts.clock, clock_now(p->opts.clock) + NAP_NS);
}

static void *host_heartbeat_run(void *arg)
{
	struct host_heartbeat *p = arg;

	while (!atomic_load(&p->stop)) {
		host_heartbeat_ping(p);
		p->opts.on_beat(p->opts.arg);
		if (atomic_load(&p->unanswered_since) == NEVER &&
		    clock_now(p->opts.clock) >= p->measure_due_ns)
			host_heartbeat_measure_clock(p);
		host_heartbeat_sleep(p);
	}
	if (p->opts.measures_at_end && atomic_load(&p->unanswered_since) == NEVER)
		host_heartbeat_measure_clock(p);
	return NULL;
}

struct host_heartbeat *host_heartbeat_new(const struct heartbeat_opts *opts)
{
	struct host_heartbeat *p = xcalloc(1, sizeof(*p));

	p->opts = *opts;
	p->unsure_ns = NEVER;
	atomic_init(&p->unanswered_since, NEVER);
	(void)pthread_mutex_init(&p->lock, NULL); /* cannot fail on Linux */
	return p;
}

int host_heartbeat_start(struct host_heartbeat *p, struct err *e)
{
	host_heartbeat_measure_clock(p);
	errno = pthread_create(&p->thread, NULL, host_heartbeat_run, p);
	p->is_running = errno == 0;
	return p->is_running ? 0
			     : err_set_errno(e, CODE_NO_RESOURCE,
					     "cannot ask the Docker daemon");
}

void host_heartbeat_free(struct host_heartbeat *p)
{
	if (!p)
		return;
	atomic_store(&p->stop, true);
	if (!p->opts.measures_at_end) /* else its last words are waited for */
		atomic_store(&p->cancel, true);
	if (p->is_running)
		(void)pthread_join(p->thread, NULL); /* not joined yet */
	engine_close(p->engine);
	(void)pthread_mutex_destroy(&p->lock);
	free(p);
}
