/* A run on a cluster of others deletes only the topics and groups that it has created. */
#include "external_kit.h"
#include "runner/fault/heal.h"
#include "runner/run/running.h"

/* The checks of the ACLs, on names that do not exist. */
#define CHECKS "delete group g;delete RANDOM;delete RANDOM;delete RANDOM;"

static int create_and_revert(void)
{
	struct topic_plan topics[] = {{.name = (char[]){"theirs"}, .existing = true},
				      {.name = (char[]){"a"}, .partitions = 1},
				      {.name = (char[]){"b"}, .partitions = 1},
				      {.name = (char[]){"c"}, .partitions = 1}};
	struct workload_plan reader = {.kind = WORKLOAD_CONSUME, .group = (char[]){"g"}};
	struct plan plan = {.topics = topics,
			    .n_topics = ARRAY_LEN(topics),
			    .workloads = &reader,
			    .n_workloads = 1};
	struct running_scenario r = {.plan = &plan,
				     .cluster = site.cluster,
				     .topology = &site.cluster->topology,
				     .journal = site.journal};
	int rc = running_make_topics(&r, 60 * NS_PER_S, &site.e);

	ck_assert_int_eq(heal_and_restore(site.cluster, site.journal, NULL, NULL,
					  &(struct err){0}),
			 0);
	return rc;
}

SUITE(SITE_FIXTURE);

TEST(an_existing_topic_is_used_and_stays)
{
	site_says.topic = "theirs";
	SITE_OK(create_and_revert());
	ck_assert_str_eq(
		site_changes(), CHECKS
		"create a;create b;create c;delete group g;delete c;delete b;delete a;");
}

TEST(nothing_is_changed_if_a_name_is_taken)
{
	site_says.topic = "b";
	SITE_FAILS(create_and_revert(), CODE_NAME_TAKEN, "topic 'b' exists already in");
	site_says.group = "g";
	SITE_FAILS(create_and_revert(), CODE_NAME_TAKEN, "group 'g' exists already in");
	ck_assert_str_eq(site_changes(), "");
}

TEST(nothing_is_created_that_could_not_be_deleted)
{
	site_says.operations = 1 << 8; /* Describe */
	SITE_FAILS(create_and_revert(), CODE_ACL_MISSING, "on topic 'a'");
	ck_assert_str_eq(site_changes(), "delete group g;");
}

TEST(a_run_that_loses_a_race_leaves_the_names_of_the_winner)
{
	site_says.raced_topic = "b";
	SITE_FAILS(create_and_revert(), CODE_TOPIC_DIFFERS, "has just created topic 'b'");
	ck_assert_str_eq(site_changes(), CHECKS "create a;create b;delete a;");
}

TEST(nothing_is_deleted_in_a_cluster_that_has_taken_the_address)
{
	struct running_scenario r = {.opts = &(struct run_opts){0},
				     .cluster = site.cluster,
				     .topology = &site.cluster->topology,
				     .journal = site.journal};

	clock_start(&r.clock);
	ck_assert_int_ge(journal_add_undo(site.journal, UNDO_TOPIC, NULL, "a", &site.e),
			 0);
	site_says.cluster_id = "other";
	SITE_FAILS(running_restore_adopted(&r, &site.e), CODE_CLUSTER_UNFIT,
		   "now belongs to cluster other");
	ck_assert_str_eq(site_changes(), "");
	site_says.cluster_id = "ours";
	SITE_OK(running_restore_adopted(&r, &site.e));
	ck_assert_str_eq(site_changes(), "delete a;");
}
