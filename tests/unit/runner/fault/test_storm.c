/* Storms on the fake cluster. */
#include "base/mem.h"
#include "chain_kit.h"
#include "net_world.h"
#include "unit.h"

static struct action_plan *read_storm(const char *rest)
{
	char *text = xasprintf("storm: {for: 30s, every: 1s, %s}", rest);
	struct action_plan *a = read_action(text);

	free(text);
	use_fake_clock();
	shorten(a, "for", 300);
	shorten(a, "every", 10);
	return a;
}

/* Whom it hit, one line per storm. */
static char *picks_of_a_storm(uint64_t seed)
{
	struct strbuf text = STRBUF_INIT;
	size_t before = world_told.len;
	struct action_plan *a = read_storm("of: [{restart: random 1, weight: 2}, "
					   "{restart: {node: random 2}}]");

	shorten(a, "for", 100);
	rng_init(&dice, seed, "test");
	ck_assert_int_eq(run_plan(a), 0);
	for (size_t i = before; i < world_told.len; i++)
		if (world_told.at[i].step == STEP_REQUESTED) {
			ids_text(&world_told.at[i].ids, &text);
			strbuf_addch(&text, ';');
		}
	return strbuf_detach(&text);
}

enum { FIRST_PICKS = 8 };

SUITE(.setup = chain_set_up, .teardown = chain_tear_down, .timeout = 30);

TEST(the_same_seed_makes_the_same_storm)
{
	char *one = picks_of_a_storm(7), *same = picks_of_a_storm(7);
	char *other = picks_of_a_storm(8);

	ck_assert_uint_gt(strlen(one), FIRST_PICKS);
	ck_assert_str_eq(one, same);
	ck_assert_int_ne(strncmp(one, other, FIRST_PICKS), 0);
	free(one);
	free(same);
	free(other);
}

static size_t count_restarts_of(int32_t node)
{
	size_t n = 0;

	for (size_t i = 0; i < world_told.len; i++)
		n += world_told.at[i].step == STEP_EFFECTIVE &&
		     world_told.at[i].node == node;
	return n;
}

TEST(weights_decide_how_often_a_stroke_is_drawn)
{
	struct action_plan *a = read_storm("of: [{restart: node 1, weight: 9}, restart: "
					   "node 2]");

	ck_assert_int_eq(run_plan(a), 0);
	ck_assert_uint_eq(count_hits("restart"), 30);
	ck_assert_uint_ge(count_restarts_of(2), 1);
	ck_assert_uint_ge(count_restarts_of(1), 3 * count_restarts_of(2));
}

TEST(a_storm_leaves_no_more_than_a_minority_hurt)
{
	ck_assert_int_eq(run_plan(read_storm("of: [kill: random 1]")), 0);
	ck_assert_uint_eq(count_hits("kill"), 1); /* of three voters one may be down */
	ck_assert_ptr_nonnull(strstr(result.text, "1 fault, "));
	ck_assert_uint_eq(count_steps(STEP_FAILED), 0);
}

TEST(a_storm_may_be_allowed_everything)
{
	ck_assert_int_eq(run_plan(read_storm("at_once: all, of: [kill: random 1]")), 0);
	ck_assert_uint_eq(count_hits("kill"), 3);
}

TEST(a_storm_may_be_allowed_a_number)
{
	ck_assert_int_eq(run_plan(read_storm("at_once: 2, of: [kill: random 1]")), 0);
	ck_assert_uint_eq(count_hits("kill"), 2);
}

TEST(a_storm_that_struck_nobody_has_failed)
{
	ck_assert_int_eq(run_plan(read_storm("of: [start: stopped]")), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "no effect: each of its "));
}

TEST(an_action_made_of_actions_needs_numbers_for_them)
{
	ctx.next_action = NULL;
	ck_assert_int_eq(run_plan(read_action(
				 "repeat: {every: 1s, times: 3, do: [pause: node 2]}")),
			 -1);
	ck_assert_int_eq(why.kind, ERR_USAGE);
}

/* ---- with a kernel, for cuts ---- */

static void net_set_up(void)
{
	net_world_set_up();
	chain_enter();
}

static void net_tear_down(void)
{
	chain_leave();
	net_world_tear_down();
}

SUITE(.setup = net_set_up, .teardown = net_tear_down);

/* The rules of a cut are on all three nodes, but only one is cut off. */
TEST(a_cut_hurts_those_that_are_cut_off)
{
	int32_t first = 0;

	ck_assert_int_eq(run_plan(read_storm("of: [partition: random 1]")), 0);
	ck_assert_uint_ge(count_steps(STEP_DONE), 2); /* a fault's, and the storm's */
	for (size_t i = 0; i < world_told.len; i++) {
		const struct event *ev = &world_told.at[i];

		if (ev->step != STEP_REQUESTED || !ev->ids.len)
			continue;
		ck_assert_uint_eq(ev->ids.len, 1);
		ck_assert(!first || ev->ids.id[0] == first);
		first = ev->ids.id[0];
	}
}

TEST(what_was_hurt_before_the_storm_counts)
{
	net_act("pause", "target=node 2");
	ck_assert_int_eq(run_plan(read_storm("of: [partition: node 1]")), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "no effect: each of its "));
}
