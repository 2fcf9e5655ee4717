#include "runner/run/warmup.h"

#include "base/mem.h"
#include "model/plan/client_kind.h"

#define CALM_MIN_NS (3 * NS_PER_S)
#define CALM_MAX_NS (10 * NS_PER_S)
#define BLOCK_NS    (5 * NS_PER_S) /* shares are computed for blocks of this length */

/* From these times on, responses may be nearly late, a few may be late, and the warm-up ends anyway. */
#define ACCEPT_SLOW_AFTER_NS (15 * NS_PER_S)
#define ACCEPT_FEW_AFTER_NS  (30 * NS_PER_S)
#define GIVE_UP_AFTER_NS     (45 * NS_PER_S)

/* Limits for the share of a block in which a response was overdue. */
#define ACCEPTED_LATE_SHARE   0.05
#define OVERLOADED_LATE_SHARE 0.5

void settling_begin(struct settling *s, const struct plan *plan, int64_t now_ns)
{
	*s = (struct settling){.plan = plan,
			       .begin_ns = now_ns,
			       .calm_since_ns = now_ns,
			       .in_time_since_ns = now_ns,
			       .block_ns = now_ns};
	s->late = xcalloc(plan->n_workloads + 1, sizeof(*s->late));
	s->longest_ns = xcalloc(plan->n_workloads + 1, sizeof(*s->longest_ns));
}

void settling_release(struct settling *s)
{
	free(s->late);
	free(s->longest_ns);
	*s = (struct settling){0};
}

static void settling_update_workload(struct settling *s, size_t i,
				     const struct workload_status *w, int64_t now_ns)
{
	const struct workload_plan *p = &s->plan->workloads[i];

	if (w->out || w->waiting_ns > p->late_after_ns / 2)
		s->calm_since_ns = now_ns;
	if (!workload_has_due_times(p)) /* without a schedule there are no due times */
		return;
	if (w->waiting_ns > p->late_after_ns) {
		s->late[i]++;
		s->in_time_since_ns = now_ns;
	}
	if (w->waiting_ns > s->longest_ns[i])
		s->longest_ns[i] = w->waiting_ns;
}

/* Ends the block. Returns the largest share, and sets s->worst. */
static double end_block(struct settling *s, int64_t now_ns)
{
	double share;

	s->worst = 0;
	for (size_t i = 1; i < s->plan->n_workloads; i++)
		if (s->late[i] > s->late[s->worst])
			s->worst = i;
	share = (double)s->late[s->worst] / (double)s->looks;
	s->waited_ns = s->longest_ns[s->worst];
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		s->late[i] = s->longest_ns[i] = 0;
	s->looks = 0;
	s->block_ns = now_ns;
	return share;
}

/* A scenario that waits for an application's clients takes it as it is. Its responses may be slow by design. */
static bool settling_is_slow_application(const struct settling *s)
{
	const struct workload_plan *w = &s->plan->workloads[s->worst];

	return (w->ask == OPERATION_HTTP || w->ask == OPERATION_COMMAND) &&
	       s->waited_ns < w->timeout_ns && s->plan->tests_application;
}

/* A cluster that took long to catch up has little CPU time to spare, and often falls behind again. So a good state must
 * last as long as it took to reach. */
static bool settling_has_lasted(const struct settling *s, int64_t since_ns,
				int64_t now_ns)
{
	int64_t lasted_ns = now_ns - since_ns;

	return lasted_ns >= CALM_MAX_NS ||
	       (lasted_ns >= CALM_MIN_NS && lasted_ns >= since_ns - s->begin_ns);
}

enum settling_state settling_update(struct settling *s,
				    const struct workload_status *workloads,
				    int64_t now_ns)
{
	double share;

	s->looks++;
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		settling_update_workload(s, i, &workloads[i], now_ns);
	if (settling_has_lasted(s,
				now_ns - s->begin_ns < ACCEPT_SLOW_AFTER_NS
					? s->calm_since_ns
					: s->in_time_since_ns,
				now_ns))
		return SETTLED;
	if (now_ns - s->block_ns < BLOCK_NS)
		return SETTLING;
	share = end_block(s, now_ns);
	if (now_ns - s->begin_ns >= ACCEPT_FEW_AFTER_NS && share <= ACCEPTED_LATE_SHARE)
		return SETTLED;
	if (now_ns - s->begin_ns < GIVE_UP_AFTER_NS)
		return SETTLING;
	return share >= OVERLOADED_LATE_SHARE && !settling_is_slow_application(s)
		       ? OVERLOADED
		       : UNSTABLE;
}
