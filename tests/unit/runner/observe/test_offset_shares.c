/* When a share group has moved, by its start offset and lag. */
#include "runner/observe/offset_shares.h"
#include "unit.h"

static struct share_progress progress;
static int64_t now_ns;

/* `end` was asked for 0.1 s before. */
static bool moves(int64_t start, int64_t lag, int64_t end)
{
	now_ns += 250 * NS_PER_MS;
	return share_progress_add(
		&progress,
		(struct share_answer){now_ns, start, lag, end, now_ns - 100 * NS_PER_MS});
}

/* The group is at 100, and 3 records were written since the end was asked for. */
static void begin(void)
{
	progress = (struct share_progress){0};
	ck_assert(moves(90, 5, 102));
	ck_assert_int_eq(progress.position, 97);
}

SUITE(.setup = begin);

TEST(without_lag_it_is_at_the_end_although_its_start_is_not)
{
	ck_assert(moves(100, 0, 104));
	ck_assert(moves(100, 0, 105));
	ck_assert_int_eq(progress.position, 105);
	ck_assert(!moves(100, 0, 105));
}

TEST(neither_a_fresher_end_nor_the_end_of_locks_is_progress)
{
	for (int64_t i = 1; i <= 120; i++)
		ck_assert(!moves(90, 10 * i, 100 + 10 * i - (120 - i) / 30));
	ck_assert(!moves(100, 1210, 1310));
	ck_assert_int_eq(progress.position, 97);
	ck_assert(moves(101, 1218, 1315));
}

TEST(it_goes_on_beyond_a_record_that_one_member_holds)
{
	for (int64_t end = 110; end < 200; end += 10)
		(void)moves(90, 5, end);
	ck_assert_int_ge(progress.position, 175);
	ck_assert_int_le(progress.position, 185);
}

TEST(a_slow_group_moves_while_its_lag_grows)
{
	for (int64_t i = 1; i <= 20; i++)
		ck_assert(moves(100 + i, 1000 * i, 1000 * i - 300));
}

TEST(a_reset_takes_it_back)
{
	ck_assert(moves(0, 105, 105));
	ck_assert_int_eq(progress.position, 0);
}
