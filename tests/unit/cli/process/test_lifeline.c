/* A run ends with its series. */
#include "cli/process/lifeline.h"

#include "unit.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CHILDREN = 2 };

/* As a run does, it leaves the process group. It writes a byte when it is ready. */
[[noreturn]] static void be_child(int to, bool follows_late)
{
	pid_t parent = getppid();

	(void)setpgid(0, 0);
	(void)alarm(60);
	if (!follows_late && lifeline_follow(&(struct err){0}) < 0)
		_exit(1);
	if (write(to, "x", 1) != 1)
		_exit(1);
	while (getppid() == parent)
		(void)usleep(1000);
	if (follows_late)
		(void)lifeline_follow(&(struct err){0});
	for (;;)
		(void)pause();
}

[[noreturn]] static void be_parent(int to, bool follow_late)
{
	for (int i = 0; i < CHILDREN; i++)
		if (lifeline_fork() == 0)
			be_child(to, follow_late);
	for (;;)
		(void)pause();
}

SUITE(.tags = "dies");

LOOP_TEST(all_children_end_when_their_parent_is_killed, 2)
{
	int ends[2];
	pid_t parent;
	char byte;

	ck_assert_int_eq(pipe(ends), 0);
	parent = fork();
	if (parent == 0)
		be_parent(ends[1], _i);
	ck_assert_int_eq(close(ends[1]), 0);
	for (int i = 0; i < CHILDREN; i++)
		ck_assert_int_eq(read(ends[0], &byte, 1), 1);
	ck_assert_int_eq(kill(parent, SIGKILL), 0);
	ck_assert_int_eq(waitpid(parent, NULL, 0), parent);
	ck_assert_int_eq(read(ends[0], &byte, 1), 0);
	ck_assert_int_eq(close(ends[0]), 0);
}
