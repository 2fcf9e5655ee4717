#include "runner/observe/thread_waits.h"
#include "unit.h"

#include "base/clock.h"

#include <fcntl.h>

static void forget_waits(struct thread_waits *w, int64_t so_far_ns)
{
	for (size_t i = 0; i < w->len; i++)
		w->at[i].so_far_ns = so_far_ns;
}

/* What a thread had waited at the last call is subtracted; the first call has nothing to subtract. */
TEST(only_the_wait_since_the_last_call_counts)
{
	struct thread_waits w = {0};
	struct text_list none = {0};

	ck_assert_int_eq(thread_waits_longest_ns(&w, &none), 0);
	forget_waits(&w, INT64_MAX);
	ck_assert_int_eq(thread_waits_longest_ns(&w, &none), 0);
	forget_waits(&w, -NS_PER_S);
	/* not every system tells the waits */
	ck_assert_int_eq(thread_waits_longest_ns(&w, &none) >= NS_PER_S, w.len > 0);
	thread_waits_release(&w);
}

TEST(a_thread_keeps_its_file_until_the_release)
{
	struct thread_waits w = {0};
	struct text_list none = {0};
	int fd;

	(void)thread_waits_longest_ns(&w, &none);
	if (!w.len)
		return; /* not every system tells the waits */
	fd = w.at[0].fd;
	(void)thread_waits_longest_ns(&w, &none);
	ck_assert_int_eq(w.at[0].fd, fd);
	ck_assert_int_eq(fcntl(fd, F_GETFD), FD_CLOEXEC);
	thread_waits_release(&w);
	ck_assert_int_eq(fcntl(fd, F_GETFD), -1);
}
