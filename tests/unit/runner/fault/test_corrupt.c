/* Corrupting a log, and which disks are not touched at all: on the fake cluster with fake disks. */
#include "base/mem.h"
#include "fake_disks.h"
#include "fault_world.h"
#include "runner/fault/disk.h"
#include "unit.h"

#define MIB (1024LL * 1024)

static void set_up(void)
{
	fault_set_up();
	fake_disks_begin(fake);
}

static void check_why(const char *part)
{
	ck_assert_msg(strstr(why.msg, part) != NULL, "no '%s' in '%s'", part, why.msg);
}

/* ---- corrupt ---- */

static int run_corrupt(const char *node, const char *what, const char *how)
{
	static char name[] = "payments";
	struct topic_plan topic = {.name = name, .partitions = 13};
	struct plan plan = {.topics = &topic, .n_topics = 1};
	const struct action_row *row = action_find("corrupt");
	struct action_plan a = {.kind = xstrdup("corrupt")};
	int rc;

	action_result_release(&result);
	why = (struct err){0};
	params_set(&a.params, "target", node, 0);
	params_set(&a.params, "what", what, 0);
	params_set(&a.params, "how", how, 0);
	params_set(&a.params, "bytes", "1KiB", 1024);
	rc = row->fits(&plan, &a, &why);
	if (rc == 0)
		rc = row->possible(&ctx, &a, &why);
	if (rc == 0)
		rc = action_run(row, &ctx, &a, &result, &why);
	params_release(&a.params);
	free(a.kind);
	return rc;
}

SUITE(.setup = set_up, .teardown = fault_tear_down);

TEST(only_a_stopped_node_is_corrupted)
{
	ck_assert_int_lt(run_corrupt("kafka2", "metadata", "garble"), 0);
	check_why("stop or kill it first");
	ck_assert_str_eq(fake_disk[2].garbled, "");
}

static const struct {
	const char *what, *how, *want;
} corruptions[] = {
	{"metadata", "garble", "garble __cluster_metadata-0 1024"},
	{"metadata", "truncate", "truncate __cluster_metadata-0 1024"},
	{"payments/12", "garble", "garble payments-12 1024"},
	{"__consumer_offsets/3", "garble", "garble __consumer_offsets-3 1024"},
};

LOOP_TEST(the_named_log_is_corrupted, ARRAY_LEN(corruptions))
{
	ck_assert_int_eq(run("kill", "kafka2"), 0);
	ck_assert_msg(run_corrupt("kafka2", corruptions[_i].what, corruptions[_i].how) ==
			      0,
		      "%s", why.msg);
	ck_assert_str_eq(fake_disk[2].garbled, corruptions[_i].want);
	ck_assert_ptr_nonnull(strstr(result.text, "00000000000000000000.log of "));
	ck_assert_ptr_nonnull(strstr(result.text, "cksum 11, then 22"));
	ck_assert_int_eq(heal(fake_cluster(fake), journal, NULL, NULL, NULL, &why), 0);
	ck_assert_uint_eq(journal_pending(journal), 0);
}

static const char *const no_logs[] = {
	"payments",      "/0",    "payments/",   "payments/x",    "payments/-1",
	"../payments/0", "a b/0", "$(reboot)/0", "payments/0;rm", "",
	".hidden/0",
};

LOOP_TEST(what_is_no_log_is_refused_before_anything_runs, ARRAY_LEN(no_logs))
{
	size_t calls = fake_cluster_count(fake);

	ck_assert_int_lt(run_corrupt("kafka2", no_logs[_i], "garble"), 0);
	check_why("is neither metadata nor a partition");
	ck_assert_uint_eq(fake_cluster_count(fake), calls);
}

TEST(a_segment_that_is_as_it_was_is_no_effect)
{
	ck_assert_int_eq(run("kill", "kafka2"), 0);
	fake_disk[2].refuses = true;
	ck_assert_int_lt(run_corrupt("kafka2", "metadata", "garble"), 0);
	check_why("no effect: 00000000000000000000.log of node 2 is as it was");
}

TEST(an_empty_log_cannot_be_corrupted)
{
	ck_assert_int_eq(run("kill", "kafka2"), 0);
	fake_disk[2].segment[0] = '\0';
	ck_assert_int_lt(run_corrupt("kafka2", "metadata", "garble"), 0);
	check_why("every segment of __cluster_metadata-0 is empty");
}

/* ---- what is refused before a run ---- */

static void check_refused(const char *kind, const char *part)
{
	struct action_plan a = {.kind = xstrdup(kind)};

	why = (struct err){0};
	params_set(&a.params, "target", "minority", 0);
	ck_assert_int_lt(action_find(kind)->possible(&ctx, &a, &why), 0);
	check_why(part);
	params_release(&a.params);
	free(a.kind);
}

TEST(a_disk_without_a_size_of_its_own_is_not_filled)
{
	fake_cluster_disk(fake, 2,
			  &(struct node_disk){.dir = (char[]){"/data"},
					      .volume = (char[]){"p_data2"},
					      .is_ours = true});
	check_refused("fill-disk", "is on the host's disk");
	check_refused("read-only", "compose/small-disks-3.yaml");
}

TEST(a_disk_of_somebody_else_is_not_touched)
{
	fake_cluster_disk(fake, 2,
			  &(struct node_disk){.dir = (char[]){"/data"},
					      .volume = (char[]){"theirs"},
					      .size_bytes = MIB});
	check_refused("wipe-disk", "'theirs', which holds data of yours");
	check_refused("fill-disk", "not touched");
}

TEST(a_log_on_no_volume_is_not_wiped)
{
	fake_cluster_disk(fake, 2, &(struct node_disk){.dir = (char[]){"/data"}});
	check_refused("wipe-disk", "which is no volume");
}

TEST(a_node_that_is_not_named_need_not_be_possible)
{
	struct action_plan a = {.kind = xstrdup("fill-disk")};

	fake_cluster_disk(fake, 2, &(struct node_disk){.dir = (char[]){"/data"}});
	params_set(&a.params, "target", "kafka1, node 3", 0);
	ck_assert_int_eq(action_find("fill-disk")->possible(&ctx, &a, &why), 0);
	params_set(&a.params, "target", "kafka1, node 2", 0);
	ck_assert_int_lt(action_find("fill-disk")->possible(&ctx, &a, &why), 0);
	params_release(&a.params);
	free(a.kind);
}
