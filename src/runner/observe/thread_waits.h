/*
 * thread_waits.h - how long the threads of a run waited for a CPU. Other programs that use the CPUs need not delay a run:
 * its containers may have precedence.
 *
 * Owner: the caller; all zero is the start. Threads: one. Fails: never.
 */
#ifndef OBSERVE_THREAD_WAITS_H
#define OBSERVE_THREAD_WAITS_H

#include "base/os.h"

struct thread_wait {
	pid_t id;
	int fd; /* of os_thread_wait_ns() */
	int64_t so_far_ns;
};

struct thread_waits {
	struct thread_wait *at;
	size_t len;
};

/* The longest time that one thread of kchaos or of these containers has waited since the last call. 0 at the first
 * call, and where it cannot be measured. */
int64_t thread_waits_longest_ns(struct thread_waits *w, const struct text_list *ids);
void thread_waits_release(struct thread_waits *w);

#endif
