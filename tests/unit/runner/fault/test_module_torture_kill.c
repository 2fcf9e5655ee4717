/*
 * A process that does every action to a cluster is killed (SIGKILL) at a random moment: healing from its
 * journal leaves nothing. The cluster is in this process, and finishes what the dead one had asked for.
 */
#include "await.h"
#include "fake_remote.h"
#include "torture_kit.h"
#include "unit.h"

#include "base/rng.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

static struct torture t;

/* KCHAOS_KILLS and KCHAOS_SEED: for `make test-soak`, and to try a moment again. */
static int64_t number_from(const char *name, int64_t otherwise)
{
	const char *text = getenv(name);

	return text && *text ? strtoll(text, NULL, 10) : otherwise;
}

/* A run in a process of its own. */
static pid_t begin(struct fake_remote *r, enum torture_timers timers)
{
	pid_t pid = fork();

	if (pid == 0)
		_exit(torture_run(&t, fake_remote_cluster(r), timers) == 0 ? 0 : 1);
	ck_assert_int_gt(pid, 0);
	fake_remote_serve(r);
	return pid;
}

/* The calls of a run that is not killed; it must do all it is to do. */
static size_t count_calls(void)
{
	struct fake_remote *r;
	size_t calls;
	char *left;
	int status;
	pid_t pid;

	torture_begin(&t);
	r = fake_remote_new(t.fake, 1);
	ck_assert_int_eq(setenv("KCHAOS_TORTURE_TELLS", "1", 1), 0);
	pid = begin(r, TIMERS_AWAITED);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	fake_remote_free(r);
	ck_assert_int_eq(unsetenv("KCHAOS_TORTURE_TELLS"), 0);
	ck_assert_int_eq(status, 0);
	calls = fake_cluster_count(t.fake);
	left = torture_leftovers(&t);
	ck_assert_str_eq(left, "");
	free(left);
	torture_end(&t);
	return calls;
}

/* It is left to be waited for. */
static bool has_ended(pid_t pid)
{
	siginfo_t info = {0};

	return waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
	       info.si_pid != 0;
}

/* A shell command outlives the process that started it, and may still take effect. kchaos waits a fixed time for that
 * before it heals (heal_await_inflight); this process inherits such commands, and waits for their end. */
static void kill_and_await_commands(pid_t pid)
{
#ifdef __linux__
	ck_assert_int_eq(prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0), 0);
#endif
	(void)kill(pid, SIGKILL); /* it may have ended */
	ck_assert_int_eq(waitpid(pid, NULL, 0), pid);
	while (wait(NULL) > 0)
		;
}

/* Kills it within a few milliseconds after so many calls, and heals; how many things were pending. */
static int kill_after(size_t calls, uint64_t seed)
{
	struct fake_remote *r;
	char *left;
	pid_t pid;
	int found;

	torture_begin(&t);
	r = fake_remote_new(t.fake, seed);
	pid = begin(r, TIMERS_BESIDE);
	AWAIT(fake_cluster_count(t.fake) >= calls || has_ended(pid));
	kill_and_await_commands(pid);
	fake_remote_free(r);
	found = torture_heal(&t);
	left = torture_leftovers(&t);
	ck_assert_msg(found >= 0 && !*left,
		      "KCHAOS_SEED=%lld: killed after %zu calls there is left:\n%s",
		      (long long)seed, calls, left);
	free(left);
	torture_end(&t);
	return found;
}

SUITE(.timeout = 600, .is_long = true);

TEST(killed_at_any_moment_it_can_be_healed)
{
	int64_t kills = number_from("KCHAOS_KILLS", 20);
	size_t calls = count_calls();
	uint64_t seed = (uint64_t)number_from("KCHAOS_SEED", (int64_t)rng_fresh_seed());
	int with_something = 0;
	struct rng rng;

	for (int64_t i = 0; i < kills; i++, seed++) {
		rng_init(&rng, seed, "moment");
		if (kill_after((size_t)rng_below(&rng, calls), seed) > 0)
			with_something++;
	}
	(void)printf("torture: SIGKILL: points %lld, %d of them with something to undo, "
		     "leftovers 0\n",
		     (long long)kills, with_something);
	ck_assert_int_ge(with_something, kills / 3); /* or it was not much of a torture */
}
