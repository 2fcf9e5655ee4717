/* Search and shrinking against a cluster that is a function: it has one bug, which may show only now and then. */
#include "base/rng.h"
#include "hunt/search.h"
#include "hunt/shrink.h"
#include "unit.h"

#define S(n)       ((n)*NS_PER_S)
#define MINUTES(n) (S(n) * 60)

enum {
	AIMS = 12,
	FOLLOWERS = 2,
	LAST_IN_SYNC = 5,
	LEADER = 7,
	WRITER = 1,
	HELPER = 4,
	SEEDS = 20
};

static struct scripted {
	/* Returns the episode that does the damage, or -1. */
	int (*bug)(const struct hunt_schedule *s);
	unsigned percent, percent_if_short;
	uint64_t needs;
	/* aims, as bits */
	unsigned impossible;
	bool hides_episode, injects_nothing;
	enum hunt_result otherwise;
	size_t runs, fresh_runs, stops_at;
	int64_t now_ns;
	struct rng rng;
} cluster;
static struct hunt_space space;
static struct hunt_search search;
static struct hunt_example example;

/* The first episode from `from` on in which the aim lasts for more than 6 s. */
static int episode_with(const struct hunt_schedule *s, size_t aim, size_t from)
{
	for (size_t i = from; i < s->len; i++)
		for (size_t k = 0; k < s->episodes[i].len; k++)
			if (s->episodes[i].faults[k].aim == aim &&
			    s->episodes[i].faults[k].for_ns > S(6))
				return (int)i;
	return -1;
}

static int no_bug(const struct hunt_schedule *s)
{
	for (size_t i = 0; i < s->len; i++)
		for (size_t k = 1; k < s->episodes[i].len; k++) {
			const struct hunt_fault *f = &s->episodes[i].faults[k];

			ck_assert_int_lt(f->wait_ns, f[-1].for_ns);
			ck_assert_uint_ne(f->aim, 0);
			ck_assert(f->aim != FOLLOWERS || f[-1].aim != LEADER);
		}
	return -1;
}

static int bug_of_one_fault(const struct hunt_schedule *s)
{
	return episode_with(s, LEADER, 0);
}

static int bug_of_two_faults(const struct hunt_schedule *s)
{
	int at = episode_with(s, LAST_IN_SYNC, 0);

	return at >= 0 && episode_with(s, FOLLOWERS, (size_t)at) == at ? at : -1;
}

static int bug_of_two_episodes(const struct hunt_schedule *s)
{
	int at = episode_with(s, 1, 0);

	return at < 0 ? -1 : episode_with(s, LEADER, (size_t)at + 1);
}

static bool episode_is_impossible(const struct hunt_episode *e)
{
	for (size_t i = 0; i < e->len; i++)
		if (cluster.impossible & 1U << e->faults[i].aim)
			return true;
	return false;
}

static struct hunt_outcome scripted_outcome(const struct hunt_schedule *s,
					    const char *purpose)
{
	int at = cluster.bug(s);
	struct hunt_outcome o = {.result = cluster.otherwise,
				 .run = ++cluster.runs,
				 .involved = WRITER,
				 .episode = cluster.hides_episode ? -1 : at};
	unsigned percent = episode_length_ns(s->episodes) < S(20) &&
					   cluster.percent_if_short
				   ? cluster.percent_if_short
				   : cluster.percent;

	ck_assert(!(s->dropped & WRITER));
	cluster.fresh_runs += s->needs_fresh_cluster;
	for (size_t i = 0; i < s->len; i++) {
		o.was_left_out[i] = episode_is_impossible(&s->episodes[i]);
		o.was_injected[i] = !cluster.injects_nothing && !o.was_left_out[i];
		ck_assert(!o.was_left_out[i] || strcmp(purpose, "searching") == 0);
	}
	if (cluster.runs == cluster.stops_at)
		o.result = HUNT_STOPPED;
	else if (at >= 0 && !(s->dropped & cluster.needs) &&
		 rng_below(&cluster.rng, 100) < percent)
		o.result = HUNT_FAILED;
	return o;
}

static void scripted_run(UNUSED void *arg, const struct hunt_schedule *s, size_t n,
			 const char *purpose, struct hunt_outcome *out)
{
	int64_t longest_ns = 0;

	for (size_t i = 0; i < n; i++) {
		out[i] = scripted_outcome(&s[i], purpose);
		longest_ns = ns_max(longest_ns, schedule_cost_ns(&space, &s[i]));
	}
	cluster.now_ns += S(20) + longest_ns;
}

static int64_t scripted_now(UNUSED void *arg)
{
	return cluster.now_ns;
}

static struct hunt_ops ops = {scripted_run, scripted_now, NULL, S(20), 1};

static void script(int (*bug)(const struct hunt_schedule *s), unsigned percent, int seed)
{
	static char keys[] = "";

	cluster = (struct scripted){
		.bug = bug, .percent = percent, .otherwise = HUNT_HELD};
	ops.jobs = 1;
	rng_init(&cluster.rng, (uint64_t)seed, "cluster");
	space = (struct hunt_space){.len = AIMS, .droppable = 15};
	for (size_t i = 0; i < AIMS; i++)
		space.aims[i] = (struct hunt_aim){.action = keys,
						  .keys = keys,
						  .role = i / 3,
						  .kind = i,
						  .after = -1,
						  .lengths_ns = {S(15), S(6)},
						  .n_lengths = 2};
	space.aims[0].flags = AIM_OPENS;
	space.aims[FOLLOWERS].flags = AIM_NEEDS_RUNNING;
	space.aims[LEADER].flags = AIM_ENDS;
	space.aims[LAST_IN_SYNC].after = FOLLOWERS;
}

/* Nine episodes, each with the aim of its number and a harmless one. */
static void shrink_long_schedule(int minutes)
{
	example = (struct hunt_example){
		.schedule.len = 9,
		.outcome = {.result = HUNT_FAILED,
			    .involved = WRITER,
			    .episode = cluster.hides_episode ? -1 : LEADER}};
	for (size_t i = 0; i < example.schedule.len; i++) {
		example.schedule.episodes[i] = (struct hunt_episode){
			{{AIMS - 1, 0, S(6)}, {i, S(3), S(15)}}, 2};
		example.outcome.was_left_out[i] = episode_is_impossible(
			&example.schedule.episodes[i]);
	}
	hunt_shrink(&example, &space, &ops, MINUTES(minutes));
	ck_assert_int_le(cluster.now_ns, MINUTES(minutes));
}

static void shrink_one_fault(int64_t for_ns)
{
	example = (struct hunt_example){
		.schedule = {.len = 1, .episodes = {{{{LEADER, 0, for_ns}}, 1}}},
		.outcome = {.result = HUNT_FAILED, .involved = WRITER}};
	hunt_shrink(&example, &space, &ops, MINUTES(20));
}

LOOP_TEST(a_search_covers_each_aim_within_its_time, SEEDS)
{
	script(no_bug, 0, _i);
	hunt_search(&search, &space, &ops, (uint64_t)_i, (struct shard){0}, MINUTES(20));
	ck_assert_int_eq(search.outcome.result, HUNT_HELD);
	ck_assert(cluster.now_ns > MINUTES(19) && cluster.now_ns <= MINUTES(20));
	ck_assert_uint_gt(search.coverage.episodes, 3 * cluster.runs);
	ck_assert_uint_gt(4 * search.coverage.overlapping, search.coverage.episodes);
	for (size_t i = 0; i < AIMS; i++)
		ck_assert_int_eq(search.coverage.aims[i].longest_ns, S(15));
}

LOOP_TEST(two_faults_that_must_overlap_are_found_and_both_kept, SEEDS)
{
	script(bug_of_two_faults, 100, _i);
	hunt_search(&search, &space, &ops, (uint64_t)_i, (struct shard){0}, MINUTES(20));
	ck_assert_int_eq(search.outcome.result, HUNT_FAILED);
	example = (struct hunt_example){.schedule = search.schedule,
					.outcome = search.outcome};
	hunt_shrink(&example, &space, &ops, cluster.now_ns + MINUTES(15));
	ck_assert_uint_eq(schedule_count_faults(&example.schedule), 2);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
}

LOOP_TEST(what_was_not_injected_or_not_decided_is_not_covered, 2)
{
	script(no_bug, 0, 0);
	cluster.injects_nothing = _i;
	cluster.otherwise = _i ? HUNT_HELD : HUNT_UNDECIDED;
	hunt_search(&search, &space, &ops, 1, (struct shard){0}, MINUTES(5));
	ck_assert_uint_eq(search.coverage.episodes, 0);
	ck_assert_uint_gt(search.coverage.undecided, 0);
}

LOOP_TEST(all_that_is_not_needed_goes_with_or_without_the_time_of_the_damage, 2)
{
	script(bug_of_one_fault, 100, 0);
	cluster.hides_episode = _i;
	cluster.needs = HELPER;
	shrink_long_schedule(_i ? 30 : 15);
	ck_assert_uint_eq(schedule_count_faults(&example.schedule), 1);
	ck_assert_int_eq(episode_length_ns(example.schedule.episodes), S(15));
	ck_assert_uint_eq(example.schedule.dropped, 15 - WRITER - HELPER);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
	ck_assert(!example.is_unfinished);
}

TEST(an_earlier_episode_that_is_needed_stays)
{
	script(bug_of_two_episodes, 100, 0);
	shrink_long_schedule(120);
	ck_assert_uint_eq(example.schedule.len, 2);
	ck_assert_uint_eq(schedule_count_faults(&example.schedule), 2);
}

/* Such a failure comes in at least three of five runs with a chance of 84 %. */
TEST(a_flaky_failure_is_mostly_shrunk_and_never_lost)
{
	int good = 0;

	for (int seed = 0; seed < 100; seed++) {
		script(bug_of_one_fault, 70, seed);
		shrink_long_schedule(15);
		ck_assert_int_ge(bug_of_one_fault(&example.schedule), 0);
		good += schedule_count_faults(&example.schedule) <= 3 &&
			example.failures >= SHRINK_RELIABLE;
	}
	ck_assert_int_ge(good, 75);
}

/* The bug needs more than 6 s. */
TEST(a_long_fault_is_shortened_and_keeps_a_margin)
{
	script(bug_of_one_fault, 100, 0);
	shrink_one_fault(S(60));
	ck_assert_int_eq(episode_length_ns(example.schedule.episodes), S(15));
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
}

TEST(a_shorter_fault_that_fails_rarely_gives_way_to_the_longer_one)
{
	for (int seed = 0; seed < 100; seed++) {
		script(bug_of_one_fault, 100, seed);
		cluster.percent_if_short = 40;
		shrink_one_fault(S(30));
		ck_assert_uint_ge(example.failures, SHRINK_RELIABLE);
	}
}

TEST(a_failure_that_does_not_repeat_is_kept)
{
	script(bug_of_one_fault, 0, 0);
	shrink_long_schedule(15);
	ck_assert_uint_eq(example.schedule.len, 9);
	ck_assert_int_eq(example.outcome.result, HUNT_FAILED);
	ck_assert_uint_gt(example.repeats, 0);
	ck_assert_uint_eq(example.failures, 0);
	ck_assert_uint_eq(example.last_run, cluster.runs);
}

/* Without the time for a run, the file is that of the search, so the example must have all its episodes. */
LOOP_TEST(episodes_that_the_search_did_not_reach_are_not_run, 2)
{
	script(bug_of_one_fault, 0, 0);
	example = (struct hunt_example){
		.schedule.len = 3,
		.outcome = {.result = HUNT_FAILED, .run = 99, .not_reached = 2}};
	for (size_t i = 0; i < example.schedule.len; i++)
		example.schedule.episodes[i] = (struct hunt_episode){{{0, 0, S(2)}}, 1};
	example.outcome.involved = WRITER;
	hunt_shrink(&example, &space, &ops, _i ? MINUTES(15) : 0);
	ck_assert_uint_eq(example.schedule.len, _i ? 1 : 3);
	ck_assert((example.last_run == 99) == !_i);
}

TEST(after_a_stop_no_run_begins_and_the_best_so_far_stays)
{
	script(bug_of_one_fault, 100, 0);
	cluster.stops_at = 2;
	shrink_long_schedule(15);
	ck_assert_uint_eq(cluster.runs, 2);
	ck_assert_uint_eq(example.schedule.len, 1);
	ck_assert(example.is_unfinished && !example.repeats);
}

static int bug_of_another_role(const struct hunt_schedule *s)
{
	return episode_with(s, AIMS - 2, 0);
}

TEST(a_fault_that_hit_a_role_by_chance_is_aimed_at_it)
{
	script(bug_of_another_role, 100, 1);
	shrink_one_fault(S(15));
	ck_assert_uint_eq(example.schedule.episodes->faults->aim, AIMS - 2);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
}

/* The leader's fault does the damage in four runs of five, when its node has the other role, too. */
static int bug_of_a_second_role(const struct hunt_schedule *s)
{
	return episode_with(s, LEADER, 0) >= 0 && cluster.runs % 5
		       ? 0
		       : episode_with(s, 1, 0);
}

TEST(a_role_that_always_fails_is_preferred_to_one_that_mostly_does)
{
	script(bug_of_a_second_role, 100, 1);
	space.droppable = 0;
	space.aims[1].workloads = WRITER;
	shrink_one_fault(S(7));
	ck_assert_uint_eq(example.schedule.episodes->faults->aim, 1);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
}

RANGE_TEST(only_the_last_repeats_start_a_cluster_with_any_number_of_jobs, 1, 8)
{
	script(bug_of_one_fault, 100, 0);
	ops.jobs = (size_t)_i;
	shrink_long_schedule(15);
	ck_assert_uint_eq(example.repeats, SHRINK_REPEATS);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
	ck_assert_uint_eq(cluster.fresh_runs, SHRINK_FRESH_REPEATS);
	ck_assert(!example.schedule.needs_fresh_cluster);
}

LOOP_TEST(four_jobs_try_three_times_as_much_within_the_time, SEEDS)
{
	size_t episodes[2];

	for (size_t i = 0; i < 2; i++) {
		script(no_bug, 0, _i);
		ops.jobs = i ? 4 : 1;
		hunt_search(&search, &space, &ops, (uint64_t)_i, (struct shard){0},
			    MINUTES(20));
		ck_assert_int_le(cluster.now_ns, MINUTES(20));
		episodes[i] = search.coverage.episodes;
	}
	ck_assert_uint_ge(episodes[1], 3 * episodes[0]);
}

/* Row 0: the run beside it stops the hunt. */
LOOP_TEST(a_failure_is_kept_whatever_the_runs_beside_it_show, SEEDS)
{
	script(bug_of_one_fault, 100, _i);
	ops.jobs = _i ? 3 : 16;
	cluster.stops_at = !_i;
	hunt_search(&search, &space, &ops, (uint64_t)_i, (struct shard){0}, MINUTES(20));
	ck_assert_int_eq(search.outcome.result, HUNT_FAILED);
	ck_assert_int_eq(bug_of_one_fault(&search.schedule), search.outcome.episode);
	ck_assert_uint_lt(cluster.runs - search.outcome.run, ops.jobs);
}

TEST(a_stop_of_one_job_ends_the_search)
{
	script(no_bug, 0, 0);
	ops.jobs = 3;
	cluster.stops_at = 1;
	hunt_search(&search, &space, &ops, 1, (struct shard){0}, MINUTES(20));
	ck_assert_int_eq(search.outcome.result, HUNT_STOPPED);
	ck_assert_uint_eq(cluster.runs, 3);
}

LOOP_TEST(shards_with_different_seeds_divide_the_short_faults, SEEDS)
{
	size_t times[AIMS] = {0};

	for (size_t number = 1; number <= 3; number++) {
		script(no_bug, 0, _i);
		hunt_search(&search, &space, &ops, (uint64_t)_i * 7 + number * 5,
			    (struct shard){number, 3}, MINUTES(5));
		for (size_t i = 0; i < AIMS; i++)
			times[i] += search.coverage.aims[i].times;
	}
	for (size_t i = 0; i < AIMS; i++)
		ck_assert_uint_gt(times[i], 0);
}

LOOP_TEST(a_fault_that_is_not_possible_is_given_up_and_the_others_are_covered, SEEDS)
{
	script(no_bug, 0, _i);
	cluster.impossible = 1U << FOLLOWERS | 1U << LEADER;
	hunt_search(&search, &space, &ops, (uint64_t)_i, (struct shard){0}, MINUTES(60));
	ck_assert_uint_le(search.coverage.left_out, 8);
	ck_assert_uint_eq(search.coverage.undecided, 0);
	for (size_t i = 0; i < AIMS; i++)
		ck_assert((search.coverage.aims[i].times == 0) ==
			  (i == FOLLOWERS || i == LEADER || i == LAST_IN_SYNC));
}

TEST(a_search_ends_when_no_fault_is_possible)
{
	script(no_bug, 0, 0);
	cluster.impossible = ~0U;
	hunt_search(&search, &space, &ops, 1, (struct shard){0}, MINUTES(600));
	ck_assert_uint_eq(search.coverage.episodes, 0);
	ck_assert_int_le(cluster.now_ns, MINUTES(15));
}

LOOP_TEST(episodes_that_were_left_out_are_not_run_again, 2)
{
	script(_i ? bug_of_two_episodes : bug_of_one_fault, 100, 0);
	cluster.impossible = 1U << 0 | 1U << (LEADER - 1);
	shrink_long_schedule(120);
	ck_assert_uint_eq(schedule_count_faults(&example.schedule), _i ? 2 : 1);
	ck_assert_uint_eq(example.failures, SHRINK_REPEATS);
}
