/* When a change counts as a measured fix. */
#include "runner/advice/candidates.h"

#include "base/rng.h"
#include "unit.h"

enum { TRIALS = 4000, RUNS_IN_TIME = 60 };

/* In the turns of --try-fixes. The scenario fails in `percent` of its runs, and with the last candidate in `with_last`. */
static bool finds_fix(struct rng *dice, size_t candidates, uint64_t percent,
		      uint64_t with_last)
{
	struct proportion controls = {0};
	size_t tried = 1, passes = 0;

	for (int run = 0; run < RUNS_IN_TIME && tried <= candidates; run++) {
		if (passes > controls.n) {
			controls.n++;
			controls.k += rng_below(dice, 100) < percent;
		} else if (rng_below(dice, 100) <
			   (tried == candidates ? with_last : percent)) {
			tried++;
			passes = 0;
		} else {
			passes++;
		}
		if (fix_is_proven(controls, passes, tried))
			return true;
	}
	return false;
}

static int count_fixes(size_t candidates, uint64_t percent, uint64_t with_last)
{
	struct rng dice;
	int found = 0;

	rng_init(&dice, percent, "fixes");
	for (int i = 0; i < TRIALS; i++)
		found += finds_fix(&dice, candidates, percent, with_last);
	(void)printf(
		"fixes: %zu candidates, %d %% failures against %d %%: %.1f %% are measured\n",
		candidates, (int)percent, (int)with_last, 100. * found / TRIALS);
	return found;
}

static const uint64_t failure_percents[] = {10, 33, 50, 70};

SUITE(.timeout = 60);

LOOP_TEST(useless_changes_give_a_fix_in_at_most_5_percent, ARRAY_LEN(failure_percents))
{
	for (size_t candidates = 1; candidates <= 16; candidates *= 4)
		ck_assert_int_le(count_fixes(candidates, failure_percents[_i],
					     failure_percents[_i]),
				 TRIALS * 5 / 100);
}

TEST(a_real_fix_of_a_failure_that_comes_and_goes_is_found)
{
	ck_assert_int_ge(count_fixes(2, 33, 0), TRIALS * 85 / 100);
}

TEST(a_sure_failure_takes_three_runs_of_each)
{
	ck_assert(!fix_is_proven((struct proportion){2, 2}, 3, 1));
	ck_assert(fix_is_proven((struct proportion){3, 3}, 3, 1));
	ck_assert_uint_eq(fix_rounds_to_prove((struct proportion){1, 1}, 1), 3);
}
