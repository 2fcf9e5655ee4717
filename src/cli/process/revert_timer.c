#include "cli/process/revert_timer.h"

#include "base/clock.h"
#include "cli/open/node_access.h"
#include "cli/open/project.h"

#include <unistd.h>

#define POLL_NS (50 * NS_PER_MS)
/* Reverting may need a node that another fault keeps down. */
#define AGAIN_NS (5 * NS_PER_S)

/* The watchdog has a copy of the memory of kchaos. */
static const struct cli *revert_timer_cli;

static int64_t revert_timer_now(void)
{
	struct clock clock;

	clock_start(&clock);
	return clock.wall_start_ns;
}

/* `heal` and `down` remove the journal. */
static void revert_timer_sleep(const char *engine_id, const char *project,
			       int64_t wall_ns)
{
	struct clock clock;

	clock_start(&clock);
	while (revert_timer_now() < wall_ns && has_journal(engine_id, project))
		clock_sleep_until(&clock, clock_now(&clock) + POLL_NS);
}

/* Returns when the next fault is due; 0: nothing more is to be done. */
static int64_t revert_timer_revert(struct cluster *c, const char *project)
{
	struct err e = {0};
	struct journal *j = project_await_journal(cluster_engine_id(c), project, &e);
	int64_t now = revert_timer_now(), next;

	if (!j)
		return e.code == CODE_JOURNAL_HELD ? now : 0;
	next = heal_next_due(j);
	if (next && next <= now) {
		/* Most faults are reverted without a request to a node. */
		(void)node_access_join_and_stay(c, &(struct err){0});
		next = heal_due(c, j, now, &e) == 0 ? heal_next_due(j)
						    : revert_timer_now() + AGAIN_NS;
	}
	journal_close(j);
	return next;
}

static void revert_timer_run(const struct watched_run *w)
{
	int64_t next = 1;

	/* Standard output is /dev/null. A caller that reads standard error would wait for this process. */
	(void)dup2(STDOUT_FILENO, STDERR_FILENO);
	while (next) {
		struct cluster *c = attach_to_see(revert_timer_cli, w->project,
						  &(struct err){0});

		next = c && has_journal(cluster_engine_id(c), w->project)
			       ? revert_timer_revert(c, w->project)
			       : 0;
		if (next)
			revert_timer_sleep(cluster_engine_id(c), w->project, next);
		cluster_free(c);
	}
}

struct watchdog *revert_timer_start(const struct cli *cli, struct err *e)
{
	struct watchdog *w;

	revert_timer_cli = cli;
	w = watchdog_start(revert_timer_run, e);
	revert_timer_cli = NULL;
	return w;
}
