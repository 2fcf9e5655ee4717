#include "observe/thread_waits.h"

#include "base/mem.h"

struct thread_scan {
	const struct thread_waits *before;
	struct thread_waits now;
	int64_t longest_ns;
};

/* 0 for a thread that is new. */
static int64_t thread_waits_find_ns(const struct thread_waits *w, pid_t id)
{
	for (size_t i = 0; i < w->len; i++)
		if (w->at[i].id == id)
			return w->at[i].so_far_ns;
	return 0;
}

/* Those of a new JVM always have work, and no request waits for them. */
static bool thread_is_compiler(pid_t id)
{
	char *name = os_process_info(id, "comm");
	bool is = strstr(name, "Compiler") != NULL;

	free(name);
	return is;
}

static void thread_scan_add(void *arg, pid_t id, int64_t so_far_ns)
{
	struct thread_scan *s = arg;
	int64_t ns = so_far_ns - thread_waits_find_ns(s->before, id);

	*GROW(s->now.at, s->now.len) = (struct thread_wait){id, so_far_ns};
	if (s->before->len && ns > s->longest_ns && !thread_is_compiler(id))
		s->longest_ns = ns;
}

int64_t thread_waits_longest_ns(struct thread_waits *w, const struct text_list *ids)
{
	struct thread_scan s = {.before = w};

	os_each_thread_wait(ids, thread_scan_add, &s);
	thread_waits_release(w);
	*w = s.now;
	return s.longest_ns;
}

void thread_waits_release(struct thread_waits *w)
{
	free(w->at);
	*w = (struct thread_waits){0};
}
