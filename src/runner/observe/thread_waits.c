#include "runner/observe/thread_waits.h"

#include "base/mem.h"

#include <unistd.h>

/* Files stay open only while they take less than this part of those that the process may have. */
enum { KEPT_FILES_PART = 4 };

struct thread_scan {
	struct thread_waits *before;
	struct thread_waits now;
	long max_fd;
	int64_t longest_ns;
};

/* With its file. A thread that is new has not waited yet. */
static struct thread_wait thread_waits_take(struct thread_waits *w, pid_t id)
{
	struct thread_wait taken = {.id = id, .fd = -1};

	for (size_t i = 0; i < w->len; i++) {
		if (w->at[i].id != id)
			continue;
		taken = w->at[i];
		w->at[i].fd = -1;
		break;
	}
	return taken;
}

static void thread_wait_close(struct thread_wait *t)
{
	if (t->fd >= 0)
		(void)close(t->fd); /* read only */
	t->fd = -1;
}

/* Those of a new JVM always have work, and no request waits for them. */
static bool thread_is_compiler(pid_t id)
{
	char *name = os_process_info(id, "comm");
	bool is = strstr(name, "Compiler") != NULL;

	free(name);
	return is;
}

static void thread_scan_add(void *arg, pid_t id)
{
	struct thread_scan *s = arg;
	struct thread_wait t = thread_waits_take(s->before, id);
	int64_t so_far_ns = os_thread_wait_ns(id, &t.fd), ns = so_far_ns - t.so_far_ns;

	if (so_far_ns < 0 || t.fd >= s->max_fd)
		thread_wait_close(&t);
	if (so_far_ns < 0)
		return;
	t.so_far_ns = so_far_ns;
	*GROW(s->now.at, s->now.len) = t;
	if (s->before->len && ns > s->longest_ns && !thread_is_compiler(id))
		s->longest_ns = ns;
}

int64_t thread_waits_longest_ns(struct thread_waits *w, const struct text_list *ids)
{
	struct thread_scan s = {.before = w,
				.max_fd = sysconf(_SC_OPEN_MAX) / KEPT_FILES_PART};

	os_each_thread(ids, thread_scan_add, &s);
	thread_waits_release(w);
	*w = s.now;
	return s.longest_ns;
}

void thread_waits_release(struct thread_waits *w)
{
	for (size_t i = 0; i < w->len; i++)
		thread_wait_close(&w->at[i]);
	free(w->at);
	*w = (struct thread_waits){0};
}
