#include "hunt/search.h"

#include "base/mem.h"
#include "base/rng.h"

/* Records are verified at the end of a run. To stop soon after the first damage, a run gets this part of the time so far. */
enum { BATCH_ONE_IN = 4 };
#define BATCH_MOST_NS (240 * NS_PER_S)

/* Episodes up to this length are each tried once before the others. */
#define SHORT_EPISODE_NS (30 * NS_PER_S)
/* Instead of once, for a likely fault that can miss the commit. */
enum { RACE_TRIES = 3 };

/* A fault that takes over from another one begins this long before that one ends. */
#define HANDOVER_NS (1500 * NS_PER_MS)

/* Orders the choices that have had about the same time. */
#define CHANCE_NS (5 * NS_PER_S)

/* The time that episodes have got, by their first aim. */
struct time_spent {
	int64_t role_ns[AIMS_MAX], kind_ns[AIMS_MAX], aim_ns[AIMS_MAX];
	int64_t length_ns[AIMS_MAX][AIM_LENGTHS_MAX];
};

struct episode_source {
	const struct hunt_space *space;
	struct rng rng;
	size_t made;
	/* Apart, because a second fault can hide what the first one would show. */
	struct time_spent alone, overlapped;
	/* how often an aim has followed another one, and any */
	unsigned pairs[AIMS_MAX][AIMS_MAX], follows[AIMS_MAX];
	/* An aim is neither until an episode has shown it. */
	bool is_possible[AIMS_MAX], is_impossible[AIMS_MAX];
	/* The kinds of short faults that this shard has still to try. */
	bool is_due[AIMS_MAX];
	unsigned tries[AIMS_MAX];
};

static bool source_rules_out(const struct episode_source *s, size_t aim)
{
	int after = s->space->aims[aim].after;

	return s->is_impossible[aim] || (after >= 0 && s->is_impossible[after]);
}

static bool source_has_aim(const struct episode_source *s)
{
	for (size_t i = 0; i < s->space->len; i++)
		if (!source_rules_out(s, i))
			return true;
	return false;
}

/* An episode that was left out shows which aim is impossible only if all its other aims have worked before. */
static void source_learn(struct episode_source *s, const struct hunt_episode *e,
			 bool was_injected, bool was_left_out)
{
	size_t untried = 0, aim = 0;

	for (const struct hunt_fault *f = e->faults; f < e->faults + e->len; f++) {
		s->is_possible[f->aim] |= was_injected;
		if (!s->is_possible[f->aim]) {
			untried++;
			aim = f->aim;
		}
	}
	if (was_left_out && untried == 1)
		s->is_impossible[aim] = true;
}

static size_t source_choose_aim(struct episode_source *s, const struct time_spent *spent)
{
	int64_t least_ns = INT64_MAX;
	size_t best = 0;

	for (size_t i = 0; i < s->space->len; i++) {
		const struct hunt_aim *a = &s->space->aims[i];
		int64_t ns = 2 * spent->kind_ns[a->kind] + spent->aim_ns[i] +
			     spent->role_ns[a->role] / 4 +
			     (int64_t)rng_below(&s->rng, CHANCE_NS);

		if (ns < least_ns && !source_rules_out(s, i)) {
			least_ns = ns;
			best = i;
		}
	}
	return best;
}

/* After the first one, short lengths come more often than long ones. */
static size_t aim_choose_length(const struct hunt_aim *a, const int64_t *spent_ns)
{
	size_t best = 0;

	for (size_t i = 1; spent_ns[0] && i < a->n_lengths; i++)
		if (spent_ns[i] + a->lengths_ns[i] < spent_ns[best] + a->lengths_ns[best])
			best = i;
	return best;
}

static int64_t fault_handover_ns(const struct hunt_fault *f)
{
	return ns_max(f->for_ns - HANDOVER_NS, 0);
}

/* With the fault that must come before it. */
static struct hunt_episode episode_of_aim(const struct hunt_space *space, size_t aim,
					  size_t length)
{
	const struct hunt_aim *a = &space->aims[aim];
	struct hunt_fault fault = {aim, 0, a->lengths_ns[length]};
	struct hunt_episode e = {0};

	if (a->after >= 0) {
		e.faults[e.len++] = (struct hunt_fault){
			(size_t)a->after, 0, space->aims[a->after].lengths_ns[0]};
		fault.wait_ns = fault_handover_ns(e.faults);
	}
	e.faults[e.len++] = fault;
	return e;
}

static struct hunt_episode source_spend(const struct episode_source *s,
					struct time_spent *spent, size_t aim,
					size_t length)
{
	const struct hunt_aim *a = &s->space->aims[aim];
	struct hunt_episode e = episode_of_aim(s->space, aim, length);
	int64_t ns = episode_cost_ns(s->space, &e);

	spent->role_ns[a->role] += ns;
	spent->kind_ns[a->kind] += ns;
	spent->aim_ns[aim] += ns;
	spent->length_ns[aim][length] += ns;
	return e;
}

static struct hunt_episode source_open_episode(struct episode_source *s,
					       struct time_spent *spent)
{
	size_t aim = source_choose_aim(s, spent);

	return source_spend(
		s, spent, aim,
		aim_choose_length(&s->space->aims[aim], spent->length_ns[aim]));
}

/* ---- each short fault once ---- */

/* Its first length that makes a short episode; `n_lengths`: none does. */
static size_t aim_short_length(const struct hunt_space *space, size_t aim)
{
	size_t i = 0;

	for (; i < space->aims[aim].n_lengths; i++) {
		struct hunt_episode e = episode_of_aim(space, aim, i);

		if (episode_length_ns(&e) <= SHORT_EPISODE_NS)
			break;
	}
	return i;
}

/* Shards may have different seeds, so the kinds are divided without one. Those of the others count as tried. */
static void source_divide_kinds(struct episode_source *s, struct shard shard)
{
	size_t n = 0;

	for (size_t i = 0; i < s->space->len; i++) {
		size_t length = aim_short_length(s->space, i);

		if (s->space->aims[i].kind != i || length == s->space->aims[i].n_lengths)
			continue;
		s->is_due[i] = shard_has(shard, n++);
		if (!s->is_due[i])
			(void)source_spend(s, &s->alone, i, length);
	}
}

static unsigned aim_first_tries(const struct hunt_aim *a)
{
	return a->flags & AIM_IS_LIKELY && a->flags & AIM_RACES_COMMIT ? RACE_TRIES : 1;
}

/* The likely ones first, among them the cheap ones, and among equals the least tried. The number of aims: none is due. */
static size_t source_choose_due(struct episode_source *s)
{
	int64_t least_ns = INT64_MAX;
	size_t best = s->space->len;

	for (size_t i = 0; i < s->space->len; i++) {
		const struct hunt_aim *a = &s->space->aims[i];
		size_t length = aim_short_length(s->space, i);
		struct hunt_episode e;
		int64_t ns;

		if (!s->is_due[a->kind] || length == a->n_lengths ||
		    source_rules_out(s, i))
			continue;
		e = episode_of_aim(s->space, i, length);
		ns = episode_cost_ns(s->space, &e) + s->tries[a->kind] * CHANCE_NS +
		     (a->flags & AIM_IS_LIKELY ? 0 : NS_PER_HOUR) +
		     (int64_t)rng_below(&s->rng, CHANCE_NS);
		if (ns < least_ns) {
			least_ns = ns;
			best = i;
		}
	}
	return best;
}

/* ---- overlaps ---- */

/* Does some node have the role after the faults of `e`, wherever the roles were? Without a quorum, there is no
 * controller, and a killed leader gets no successor. */
static bool aim_keeps_target(const struct hunt_space *space, const struct hunt_aim *a,
			     const struct hunt_episode *e)
{
	bool needs_quorum = a->flags & AIM_NEEDS_QUORUM ||
			    (a->holders && !(a->flags & AIM_LEAVES_NO_BROKER) &&
			     episode_flags(space, e) & AIM_ENDS);
	size_t voters = 0, brokers = 0;

	for (size_t i = 0; i < e->len; i++) {
		voters += space->aims[e->faults[i].aim].voters_away;
		brokers += space->aims[e->faults[i].aim].brokers_away;
	}
	return (!needs_quorum || voters <= space->spare_voters) &&
	       (!a->holders || brokers < a->holders);
}

static bool aim_may_join(const struct hunt_space *space, size_t aim,
			 const struct hunt_episode *e)
{
	const struct hunt_aim *a = &space->aims[aim];
	unsigned before = episode_flags(space, e);

	for (size_t i = 0; i < e->len; i++)
		if (space->aims[e->faults[i].aim].role == a->role)
			return false;
	return a->after < 0 && !(a->flags & AIM_OPENS) && aim_keeps_target(space, a, e) &&
	       !(a->flags & AIM_NEEDS_RUNNING && before & (AIM_ENDS | AIM_FREEZES)) &&
	       !(a->flags & AIM_ENDS && before & AIM_LOSES_CACHE) &&
	       (a->flags & AIM_HITS_CLIENT || !(before & AIM_LEAVES_NO_BROKER));
}

/* It begins with the last fault, in its middle, or just before its end. */
static void source_add_overlap(struct episode_source *s, struct hunt_episode *e)
{
	const struct hunt_fault *last = &e->faults[e->len - 1];
	const int64_t waits_ns[] = {0, last->for_ns / NS_PER_S / 2 * NS_PER_S,
				    fault_handover_ns(last)};
	uint64_t least = UINT64_MAX;
	struct hunt_fault next = {0};
	const struct hunt_aim *a;

	for (size_t i = 0; i < s->space->len; i++) {
		uint64_t uses = ((uint64_t)s->pairs[last->aim][i] << 32) +
				((uint64_t)s->follows[i] << 8) + rng_below(&s->rng, 256);

		if (uses < least && !source_rules_out(s, i) &&
		    aim_may_join(s->space, i, e)) {
			least = uses;
			next.aim = i;
		}
	}
	if (least == UINT64_MAX || e->len == EPISODE_FAULTS_MAX)
		return;
	a = &s->space->aims[next.aim];
	next.wait_ns = waits_ns[rng_below(&s->rng, ARRAY_LEN(waits_ns))];
	next.for_ns = a->lengths_ns[s->follows[next.aim]++ % a->n_lengths];
	s->pairs[last->aim][next.aim]++;
	e->faults[e->len++] = next;
}

/* One in four while single faults are new, then two in three. */
static bool source_wants_overlap(const struct episode_source *s)
{
	return s->made < 2 * s->space->len ? s->made % 4 == 3 : s->made % 3 != 0;
}

static struct hunt_episode source_next(struct episode_source *s)
{
	bool overlaps = source_wants_overlap(s);
	size_t due = overlaps ? s->space->len : source_choose_due(s);
	struct hunt_episode e;

	s->made++;
	if (due < s->space->len) {
		const struct hunt_aim *a = &s->space->aims[due];

		s->is_due[a->kind] = ++s->tries[a->kind] < aim_first_tries(a);
		return source_spend(s, &s->alone, due, aim_short_length(s->space, due));
	}
	e = source_open_episode(s, overlaps ? &s->overlapped : &s->alone);
	if (overlaps)
		source_add_overlap(s, &e);
	if (overlaps && rng_below(&s->rng, 3) == 0)
		source_add_overlap(s, &e);
	return e;
}

/* Episodes that are too long for the time that is left are passed over. */
static void source_fill(struct episode_source *s, struct hunt_schedule *out,
			int64_t wanted_ns, int64_t left_ns)
{
	int64_t ns = 0;

	*out = (struct hunt_schedule){0};
	for (size_t i = 0; i < EPISODES_MAX && ns < wanted_ns; i++) {
		struct hunt_episode e = source_next(s);

		if (ns + episode_cost_ns(s->space, &e) > left_ns)
			continue;
		ns += episode_cost_ns(s->space, &e);
		out->episodes[out->len++] = e;
	}
}

static void hunt_coverage_add(struct hunt_coverage *c, const struct hunt_episode *e)
{
	c->episodes++;
	c->overlapping += e->len > 1;
	for (size_t i = 0; i < e->len; i++) {
		struct aim_coverage *a = &c->aims[e->faults[i].aim];

		a->shortest_ns = a->times++ ? ns_min(a->shortest_ns, e->faults[i].for_ns)
					    : e->faults[i].for_ns;
		a->longest_ns = ns_max(a->longest_ns, e->faults[i].for_ns);
	}
}

static void source_learn_run(struct episode_source *source, const struct hunt_schedule *s,
			     const struct hunt_outcome *o, struct hunt_coverage *coverage)
{
	for (size_t i = 0; i + o->not_reached < s->len; i++) {
		const struct hunt_episode *e = &s->episodes[i];

		source_learn(source, e, o->was_injected[i], o->was_left_out[i]);
		if (o->was_left_out[i])
			coverage->left_out++;
		else if (o->was_injected[i] &&
			 (o->result == HUNT_HELD || o->result == HUNT_FAILED))
			hunt_coverage_add(coverage, e);
		else
			coverage->undecided++;
	}
}

/* A schedule for each job. Returns how many there is time for. */
static size_t source_fill_jobs(struct episode_source *s, const struct hunt_ops *ops,
			       int64_t until_ns, struct hunt_schedule *out)
{
	int64_t now_ns = ops->now(ops->arg);
	int64_t batch_ns = ns_max(ns_max(now_ns / BATCH_ONE_IN, ops->frame_ns), NS_PER_S);
	size_t n = 0;

	for (size_t i = 0; i < ops->jobs; i++) {
		source_fill(s, &out[n], ns_min(batch_ns, BATCH_MOST_NS),
			    until_ns - now_ns - ops->frame_ns);
		n += out[n].len > 0;
	}
	return n;
}

/* The first failure stays, and nothing else replaces a stop. */
static void hunt_search_keep(struct hunt_search *search, const struct hunt_schedule *s,
			     const struct hunt_outcome *o)
{
	enum hunt_result before = search->outcome.result;

	if (before == HUNT_FAILED || (before == HUNT_STOPPED && o->result != HUNT_FAILED))
		return;
	search->schedule = *s;
	search->outcome = *o;
}

void hunt_search(struct hunt_search *out, const struct hunt_space *space,
		 const struct hunt_ops *ops, uint64_t seed, struct shard shard,
		 int64_t until_ns)
{
	struct episode_source *source = xcalloc(1, sizeof(*source));
	struct hunt_schedule *schedules = xcalloc(ops->jobs, sizeof(*schedules));
	struct hunt_outcome *outcomes = xcalloc(ops->jobs, sizeof(*outcomes));

	*out = (struct hunt_search){0};
	source->space = space;
	rng_init(&source->rng, seed + shard.number, "hunt");
	source_divide_kinds(source, shard);
	while (source_has_aim(source) && out->outcome.result != HUNT_FAILED &&
	       out->outcome.result != HUNT_STOPPED) {
		size_t n = source_fill_jobs(source, ops, until_ns, schedules);

		if (!n)
			break;
		ops->run(ops->arg, schedules, n, "searching", outcomes);
		for (size_t i = 0; i < n; i++) {
			source_learn_run(source, &schedules[i], &outcomes[i],
					 &out->coverage);
			hunt_search_keep(out, &schedules[i], &outcomes[i]);
		}
	}
	free(outcomes);
	free(schedules);
	free(source);
}
