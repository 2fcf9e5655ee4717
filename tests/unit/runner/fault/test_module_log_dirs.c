/* fail-log-dir and slow-disk, on the fake cluster with fake disks. */
#include "fake_admin.h"
#include "fake_disks.h"
#include "fault_world.h"
#include "unit.h"

static void set_up(void)
{
	topic_set_up();
	fake_disks_begin(fake);
}

static void has_text(const char *text, const char *part)
{
	ck_assert_msg(text && strstr(text, part), "no '%s' in '%s' (%s)", part,
		      text ? text : "", why.msg);
}

static int fail_dir(const char *key, const char *value)
{
	return act("fail-log-dir", (struct given[]){{"target", "kafka2", 0},
						    {key, value, 0},
						    {"timeout", "10ms", 10 * NS_PER_MS},
						    {0}});
}

static int slow_down(int64_t bps)
{
	return act(
		"slow-disk",
		(struct given[]){{"target", "kafka2", 0}, {"per_second", "", bps}, {0}});
}

static void check_all_is_healed(void)
{
	size_t undone;

	ck_assert_msg(heal_all(&undone) == 0, "%s", why.msg);
	ck_assert_uint_eq(journal_pending(journal), 0);
	ck_assert(!fake_disk[2].is_linked);
	ck_assert_int_eq(fake_disk[2].bps, 0);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
}

SUITE(.setup = set_up, .teardown = topic_tear_down);

TEST(a_failed_directory_comes_back_by_a_restart)
{
	int64_t started_ns = fake_cluster_state(fake, 2).started_wall_ns;

	ck_assert_int_eq(fail_dir("dir", "/data/"), 0);
	has_text(result.text, "reports /data as offline, with 3 replicas");
	check_all_is_healed();
	ck_assert_int_ne(fake_cluster_state(fake, 2).started_wall_ns, started_ns);
}

TEST(a_failure_that_the_broker_does_not_report_is_no_effect)
{
	fake_disk[2].ignores_link = true;
	ck_assert_int_lt(fail_dir("holding", "payments/1"), 0);
	has_text(why.msg, "no effect: node 2 (kafka2) does not report /data as offline");
	check_all_is_healed();
}

static const char *const wrong_dirs[][3] = {
	{"dir", "/dat", "has no log directory '/dat': name one of /data"},
	{"dir", "data", "not an absolute path"},
	{"holding", "payments/7", "has no partition 7"},
	{"holding", "__a;b/0", "is not a partition"},
};

LOOP_TEST(a_wrong_directory_changes_nothing, ARRAY_LEN(wrong_dirs))
{
	ck_assert_int_lt(fail_dir(wrong_dirs[_i][0], wrong_dirs[_i][1]), 0);
	has_text(why.msg, wrong_dirs[_i][2]);
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(the_lowest_limit_counts_and_outlasts_a_restart)
{
	ck_assert_int_eq(slow_down(1 << 20), 0);
	has_text(result.text,
		 "flushing 512 KiB took 520 ms; no topic has flush.messages");
	ck_assert_int_eq(slow_down(1 << 16), 0);
	ck_assert_int_eq(fake_disk[2].bps, 1 << 16);
	ck_assert_int_eq(heal_one(result.numbers[0]), 0);
	ck_assert_int_eq(fake_disk[2].bps, 1 << 20);
	ck_assert_int_eq(run("kill", "kafka2"), 0);
	fake_disk[2].bps = 0;
	ck_assert_int_eq(run("start", "kafka2"), 0);
	ck_assert_int_eq(fake_disk[2].bps, 1 << 20);
	check_all_is_healed();
}

TEST(a_limit_that_slows_no_write_is_no_effect)
{
	fake_disk[2].ignores_limit = true;
	ck_assert_int_lt(slow_down(1 << 20), 0);
	has_text(why.msg, "no effect: node 2 (kafka2) wrote and flushed 512 KiB in");
	check_all_is_healed();
}

TEST(version_1_needs_a_topic_that_flushes)
{
	fake_disk[2].cgroup_version = 1;
	fake_admin_set(&kafka, "payments/flush.messages", "9223372036854775807");
	ck_assert_int_lt(slow_down(1 << 20), 0);
	has_text(why.msg, "page cache");
	ck_assert_uint_eq(journal_pending(journal), 0);
	fake_admin_set(&kafka, "payments/flush.messages", "1");
	ck_assert_int_eq(slow_down(1 << 20), 0);
	check_all_is_healed();
}
