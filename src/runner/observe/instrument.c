#include "runner/observe/instrument.h"

#include "base/mem.h"
#include "base/os.h"
#include "runner/observe/cpu_use.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>

#define TICK_NS  (10 * NS_PER_MS)
#define WRITE_NS NS_PER_S

struct instrument {
	const struct clock *clock;
	struct stream *stream;
	pthread_t thread;
	atomic_bool stop;
	struct cpu_use *cpu_use;
	int64_t worst_ns; /* lateness since the last line */
};

static void instrument_write_line(struct instrument *i, int64_t now_ns)
{
	struct event ev = EVENT(INSTRUMENT, now_ns);

	ev.late_ns = i->worst_ns;
	ev.cpu_ns = process_cpu_ns(RUSAGE_SELF);
	ev.rss_kib = os_memory_kib();
	ev.contended_ns = os_contended_ns();
	stream_event(i->stream, &ev);
	i->worst_ns = 0;
}

/* A tick that comes late moves the next one: what was missed is not made up for. */
static void *instrument_run(void *arg)
{
	struct instrument *i = arg;
	int64_t now = clock_now(i->clock), next_line = now + WRITE_NS;

	while (!atomic_load(&i->stop)) {
		int64_t due = now + TICK_NS;

		clock_sleep_until(i->clock, due);
		now = clock_now(i->clock);
		if (now - due > i->worst_ns)
			i->worst_ns = now - due;
		if (now < next_line)
			continue;
		instrument_write_line(i, now);
		next_line += ((now - next_line) / WRITE_NS + 1) * WRITE_NS;
	}
	instrument_write_line(i, now);
	return NULL;
}

struct instrument *instrument_start(const struct clock *c, struct record *r,
				    struct err *e)
{
	struct instrument *i = xcalloc(1, sizeof(*i));

	i->clock = c;
	i->stream = record_stream(r, "instrument.jsonl", e);
	if (!i->stream)
		goto fail;
	errno = pthread_create(&i->thread, NULL, instrument_run, i);
	if (errno == 0)
		return i;
	err_set_errno(e, CODE_NO_RESOURCE, "cannot start the ticker");
fail:
	free(i);
	return NULL;
}

void instrument_follow_cpu_use(struct instrument *i, const struct topology *t)
{
	i->cpu_use = cpu_use_start(t, i->clock, i->stream);
}

void instrument_stop(struct instrument *i)
{
	if (!i)
		return;
	cpu_use_stop(i->cpu_use);
	atomic_store(&i->stop, true);
	(void)pthread_join(i->thread, NULL); /* it looks every TICK_NS */
	free(i);
}
