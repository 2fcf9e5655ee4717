#include "hunt/shrink.h"

#include "base/mem.h"
#include "base/statistics.h"

#define SHORTEST_NS (2 * NS_PER_S)
/* A candidate that fails as often as the last one is recognised with this chance. */
#define SHRINK_RECOGNISED 0.75

/* A failure may need a leader or coordinator on another node than it has in one run. */
enum { TRIES_OF_SUSPECT = 3, OTHER_ROLES_MAX = 3 };

struct shrinker {
	const struct hunt_space *space;
	const struct hunt_ops *ops;
	int64_t until_ns;
	struct hunt_example best;
	/* The earlier ones, in case the best fails too rarely. */
	struct hunt_example *larger;
	size_t n_larger;
	/* How often a candidate is run before it is given up. It grows when a failure has not come at once. */
	size_t tries;
	bool is_stopped, lacked_time;
};

static int64_t shrinker_run_ns(const struct shrinker *k, const struct hunt_schedule *s)
{
	return k->ops->frame_ns + schedule_cost_ns(k->space, s);
}

static bool shrinker_has_time(const struct shrinker *k, int64_t ns)
{
	return !k->is_stopped && k->ops->now(k->ops->arg) + ns <= k->until_ns;
}

static void shrinker_run_together(struct shrinker *k, const struct hunt_schedule *s,
				  size_t n, const char *purpose, struct hunt_outcome *out)
{
	k->ops->run(k->ops->arg, s, n, purpose, out);
	for (size_t i = 0; i < n; i++)
		k->is_stopped |= out[i].result == HUNT_STOPPED;
}

static struct hunt_outcome shrinker_run(struct shrinker *k, const struct hunt_schedule *s,
					const char *purpose)
{
	struct hunt_outcome o;

	shrinker_run_together(k, s, 1, purpose, &o);
	return o;
}

/* Time is kept for the repeats; for only one of them while the episode is being looked for. */
static bool shrinker_may_try(struct shrinker *k, const struct hunt_schedule *s)
{
	const struct hunt_schedule *best = &k->best.schedule;
	bool may = shrinker_has_time(
		k, shrinker_run_ns(k, s) +
			   shrinker_run_ns(k, best) *
				   (best->len > s->len ? 1 : SHRINK_REPEATS));

	k->lacked_time |= !may;
	return may;
}

/* Takes the candidate if one of its runs fails. */
static bool shrinker_try(struct shrinker *k, const struct hunt_schedule *s, size_t tries,
			 const char *purpose)
{
	for (size_t i = 0; i < tries && shrinker_may_try(k, s); i++) {
		struct hunt_outcome o = shrinker_run(k, s, purpose);

		if (o.result != HUNT_FAILED)
			continue;
		*GROW(k->larger, k->n_larger) = k->best;
		k->best = (struct hunt_example){
			.schedule = *s, .outcome = o, .last_run = o.run};
		k->tries = i ? runs_to_see(1 / (double)(i + 1), SHRINK_RECOGNISED)
			     : k->tries;
		return true;
	}
	return false;
}

/* ---- episodes ---- */

static void schedule_drop_episodes(struct hunt_schedule *s, size_t from, size_t to)
{
	memmove(&s->episodes[from], &s->episodes[to],
		(s->len - to) * sizeof(*s->episodes));
	s->len -= to - from;
}

/* They cannot be the cause. The further runs have no optional phases, and would end with an error at one that was left out. */
static void example_drop_unused(struct hunt_example *x)
{
	x->schedule.len -= x->outcome.not_reached;
	for (size_t i = x->schedule.len; i--;)
		if (x->outcome.was_left_out[i]) {
			schedule_drop_episodes(&x->schedule, i, i + 1);
			x->outcome.episode -= x->outcome.episode > (int)i;
		}
}

static bool shrinker_try_only(struct shrinker *k, int first, int last, size_t tries)
{
	struct hunt_schedule s = k->best.schedule;

	if (first < 0 || last >= (int)s.len || last - first + 1 == (int)s.len)
		return false;
	s.len = (size_t)last + 1;
	schedule_drop_episodes(&s, 0, (size_t)first);
	return shrinker_try(k, &s, tries, "shrinking to the time of the damage");
}

/* A late packet does its damage in the next episode, and a fault can lose the records of the previous one. */
static void shrink_to_suspect(struct shrinker *k)
{
	int at = k->best.outcome.episode;

	if (at >= 0 && !shrinker_try_only(k, at, at, TRIES_OF_SUSPECT) &&
	    !shrinker_try_only(k, at - 1, at, 2))
		(void)shrinker_try_only(k, at, at + 1, 1);
}

/* Halves first, then smaller parts, from the end. */
static void shrink_episodes(struct shrinker *k)
{
	for (size_t part = k->best.schedule.len; part > 1;) {
		part = (part + 1) / 2;
		for (size_t to = k->best.schedule.len, from; to > 0; to = from) {
			struct hunt_schedule s = k->best.schedule;

			from = to > part ? to - part : 0;
			schedule_drop_episodes(&s, from, to);
			if (s.len)
				(void)shrinker_try(k, &s, k->tries, "dropping episodes");
		}
	}
}

/* ---- faults ---- */

/* The others keep their distances. */
static void episode_drop_fault(struct hunt_episode *e, size_t i)
{
	if (i + 1 < e->len)
		e->faults[i + 1].wait_ns += e->faults[i].wait_ns;
	for (e->len--; i < e->len; i++)
		e->faults[i] = e->faults[i + 1];
	e->faults[0].wait_ns = 0;
}

/* e->len: all were tried. An episode has each aim once. */
static size_t episode_longest_untried(const struct hunt_episode *e, const bool *was_tried)
{
	size_t best = e->len;

	for (size_t i = 0; i < e->len; i++)
		if (!was_tried[e->faults[i].aim] &&
		    (best == e->len || e->faults[i].for_ns >= e->faults[best].for_ns))
			best = i;
	return best;
}

/* Without the longest one, the further runs are the shortest. */
static void shrink_faults(struct shrinker *k, size_t episode)
{
	bool was_tried[AIMS_MAX] = {0};

	for (;;) {
		struct hunt_schedule s = k->best.schedule;
		struct hunt_episode *e = &s.episodes[episode];
		size_t i = episode_longest_untried(e, was_tried);

		if (e->len == 1 || i == e->len)
			return;
		was_tried[e->faults[i].aim] = true;
		episode_drop_fault(e, i);
		(void)shrinker_try(k, &s, k->tries, "dropping a fault");
	}
}

/* The next fault keeps its distance from the end of this one. False: it is short enough. */
static bool episode_halve_fault(struct hunt_episode *e, size_t i)
{
	int64_t gain_ns = e->faults[i].for_ns / NS_PER_S / 2 * NS_PER_S;

	if (e->faults[i].for_ns < 2 * SHORTEST_NS)
		return false;
	e->faults[i].for_ns -= gain_ns;
	if (i + 1 < e->len)
		e->faults[i + 1].wait_ns = ns_max(e->faults[i + 1].wait_ns - gain_ns, 0);
	return true;
}

/* Near a timeout, a fault fails only now and then. So it is halved only if a quarter of it fails, too. */
static void shrink_length(struct shrinker *k, size_t episode, size_t fault)
{
	struct hunt_schedule s = k->best.schedule, half = s;
	struct hunt_episode *e = &s.episodes[episode];
	bool has_margin = false;

	if (!k->space->aims[e->faults[fault].aim].keys || !episode_halve_fault(e, fault))
		return;
	for (;;) {
		struct hunt_schedule longer = s;

		if (!episode_halve_fault(e, fault) || !shrinker_may_try(k, &s) ||
		    shrinker_run(k, &s, "shortening a fault").result != HUNT_FAILED)
			break;
		half = longer;
		has_margin = true;
	}
	if (has_margin)
		(void)shrinker_try(k, &half, k->tries, "shortening a fault");
}

/* ---- workloads ---- */

static uint64_t shrinker_spare_workloads(const struct shrinker *k)
{
	const struct hunt_schedule *s = &k->best.schedule;
	uint64_t needed = k->best.outcome.involved;

	for (size_t i = 0; i < s->len; i++)
		for (size_t n = 0; n < s->episodes[i].len; n++)
			needed |= k->space->aims[s->episodes[i].faults[n].aim].workloads;
	return k->space->droppable & ~needed;
}

static bool shrinker_try_without(struct shrinker *k, uint64_t workloads)
{
	struct hunt_schedule s = k->best.schedule;

	s.dropped |= workloads;
	return workloads && shrinker_try(k, &s, k->tries, "dropping workloads");
}

/* Readers mostly stand after their writers, and must go first. */
static void shrink_workloads(struct shrinker *k)
{
	uint64_t spare = shrinker_spare_workloads(k);

	if (shrinker_try_without(k, spare))
		return;
	for (uint64_t bit = UINT64_C(1) << (WORKLOAD_BITS - 1); bit; bit >>= 1)
		if (bit != spare)
			(void)shrinker_try_without(k, spare & bit);
}

/* ---- how often it fails ---- */

static void example_count_repeat(struct hunt_example *x, const struct hunt_outcome *o)
{
	x->repeats += o->result != HUNT_STOPPED;
	x->last_run = o->run ? o->run : x->last_run;
	x->undecided += o->result == HUNT_UNDECIDED;
	x->failures += o->result == HUNT_FAILED;
	if (o->result == HUNT_FAILED)
		x->outcome = *o;
}

/* Ends when it can no longer fail `least` times. */
static void shrinker_repeat(struct shrinker *k, struct hunt_example *x, size_t least)
{
	while (x->repeats < SHRINK_REPEATS &&
	       x->failures + SHRINK_REPEATS - x->repeats >= least &&
	       shrinker_has_time(k, shrinker_run_ns(k, &x->schedule))) {
		struct hunt_schedule s[SHRINK_REPEATS];
		struct hunt_outcome o[SHRINK_REPEATS];
		size_t n = 0;

		for (; n < k->ops->jobs && x->repeats + n < SHRINK_REPEATS; n++) {
			s[n] = x->schedule;
			s[n].needs_fresh_cluster = x->repeats + n >=
						   SHRINK_REPEATS - SHRINK_FRESH_REPEATS;
		}
		shrinker_run_together(k, s, n, "repeating the result", o);
		for (size_t i = 0; i < n; i++)
			example_count_repeat(x, &o[i]);
	}
}

static bool aim_may_replace(const struct hunt_aim *a, const struct hunt_aim *old,
			    uint64_t dropped)
{
	return a->role != old->role && a->keys && old->keys &&
	       strcmp(a->action, old->action) == 0 && a->after < 0 &&
	       !(a->flags & (AIM_LEAVES_NO_BROKER | AIM_HITS_CLIENT)) &&
	       !(a->workloads & dropped);
}

/* False: there is no run for it. */
static bool shrinker_try_aim(struct shrinker *k, size_t aim)
{
	struct hunt_example x = {.schedule = k->best.schedule};

	x.schedule.episodes[0].faults[0].aim = aim;
	if (!shrinker_may_try(k, &x.schedule))
		return false;
	x.outcome = shrinker_run(k, &x.schedule, "aiming at another role");
	if (x.outcome.result == HUNT_FAILED)
		shrinker_repeat(k, &x, k->best.failures + 1);
	if (x.failures > k->best.failures)
		k->best = x;
	return true;
}

/* A single fault may fail only when its node has a second role by chance. That is likely to be one of the damaged workload, and
 * else one of the cluster, which stand last. */
static void shrinker_try_other_roles(struct shrinker *k)
{
	const struct hunt_aim *old =
		&k->space->aims[k->best.schedule.episodes->faults->aim];
	uint64_t involved = k->best.outcome.involved;
	size_t left = OTHER_ROLES_MAX, n = k->space->len;

	for (size_t i = 0; i < 2 * n && left && k->best.failures < k->best.repeats; i++) {
		size_t aim = i < n ? i : 2 * n - 1 - i;
		const struct hunt_aim *a = &k->space->aims[aim];

		if (((a->workloads & involved) != 0) == (i < n) &&
		    aim_may_replace(a, old, k->best.schedule.dropped))
			left -= shrinker_try_aim(k, aim);
	}
}

static void shrinker_settle(struct shrinker *k)
{
	shrinker_repeat(k, &k->best, 0);
	if (schedule_count_faults(&k->best.schedule) == 1)
		shrinker_try_other_roles(k);
	while (k->best.failures < SHRINK_RELIABLE && k->n_larger) {
		struct hunt_example *x = &k->larger[--k->n_larger];

		if (!shrinker_has_time(k,
				       SHRINK_REPEATS * shrinker_run_ns(k, &x->schedule)))
			return;
		shrinker_repeat(k, x, SHRINK_RELIABLE);
		if (x->failures >= SHRINK_RELIABLE)
			k->best = *x;
	}
}

void hunt_shrink(struct hunt_example *x, const struct hunt_space *space,
		 const struct hunt_ops *ops, int64_t until_ns)
{
	struct shrinker k = {
		.space = space, .ops = ops, .until_ns = until_ns, .best = *x, .tries = 1};

	k.best.schedule.failure = x->outcome.failure;
	example_drop_unused(&k.best);
	shrink_to_suspect(&k);
	shrink_episodes(&k);
	for (size_t i = 0; i < k.best.schedule.len; i++)
		shrink_faults(&k, i);
	shrink_workloads(&k);
	for (size_t i = 0; i < k.best.schedule.len; i++)
		for (size_t n = 0; n < k.best.schedule.episodes[i].len; n++)
			shrink_length(&k, i, n);
	shrinker_settle(&k);
	if (k.best.last_run)
		*x = k.best;
	else /* Only the run of the search has a file, with all its episodes. */
		x->last_run = x->outcome.run;
	x->is_unfinished = k.lacked_time;
	free(k.larger);
}
