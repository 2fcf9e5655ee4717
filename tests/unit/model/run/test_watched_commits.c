/* A group that commits one offset too few is told from one that is slow, or stuck. */
#include "model/run/watched.h"

#include "unit.h"

static struct watched *w;
static int64_t now_ns;

static void report(const char *group, int64_t offset)
{
	struct partition_offset o = {.offset = offset};
	char topic[] = "orders", name[16];
	struct event ev = EVENT(OFFSETS, now_ns += 100 * NS_PER_MS);

	(void)snprintf(name, sizeof(name), "%s", group ? group : "");
	ev.topic = topic;
	ev.name = group ? name : nullptr;
	ev.offsets = &o;
	ev.n_offsets = 1;
	watched_apply(&w, &ev);
}

/* Each commit is one offset before the end. */
static void begin(void)
{
	w = nullptr;
	for (int64_t end = 1; end <= 20; end++) {
		report(nullptr, end);
		report("ledger", end - 1);
	}
}

static void end(void)
{
	watched_free(w);
}

static int64_t lag_after(int64_t rest_ns)
{
	watched_find_low_commits(w, now_ns + rest_ns);
	return watched_lag(watched_group(w, "ledger"), w);
}

SUITE(.setup = begin, .teardown = end);

TEST(a_group_that_rests_one_short_has_no_lag)
{
	ck_assert_int_eq(lag_after(7 * NS_PER_S), 0);
	ck_assert(watched_group(w, "ledger")->commits_too_low);
}

TEST(a_slow_reader_with_one_record_in_hand_has_lag)
{
	ck_assert_int_eq(lag_after(2 * NS_PER_S), 1);
}

TEST(a_reader_that_has_rested_at_the_end_is_stuck_at_the_next_record)
{
	report("ledger", 20);
	now_ns += 2 * NS_PER_S;
	report(nullptr, 21);
	ck_assert_int_eq(lag_after(60 * NS_PER_S), 1);
}

TEST(a_group_that_is_further_behind_keeps_its_lag)
{
	report(nullptr, 21);
	ck_assert_int_eq(lag_after(60 * NS_PER_S), 2);
}
