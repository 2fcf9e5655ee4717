/* Which topics and tables are searched beside those of the plan. */
#include "arrival_kit.h"
#include "unit.h"

static struct places all = {.context = &arrival.context, .requests = &arrival.sent};

static void setup(void)
{
	arrival_kit_open();
	arrival_send("aa");
}

static void teardown(void)
{
	places_release(&all);
	arrival_kit_close();
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

TEST(only_other_topics_of_the_application_with_records_are_read)
{
	arrival_watch("empty", 0);
	arrival_watch("app-changelog", 1);
	arrival_watch("stage", 1);
	arrival_watch("other", 1);
	(void)arrival_stage(STAGE_TOPIC, "stage");
	(void)arrival_stage(STAGE_URL, "other");
	places_add_topics(&all, NULL, NULL);
	places_add_topics(&all, arrival.watched, arrival.plan);
	ck_assert_uint_eq(all.len, 1);
	ck_assert_str_eq(all.at[0]->plan.target, "other");
	places_add_topics(&all, arrival.watched, NULL);
	ck_assert_uint_eq(all.len, 2);
}

LOOP_TEST(tables_differ_by_name_service_and_database_as_far_as_there_is_room, 3)
{
	struct stage_plan plan = {.kind = STAGE_TABLE};
	char **names[] = {&plan.target, &plan.service, &plan.database};
	char name[16];

	*names[_i] = name;
	for (int i = 0; i <= TOPICS_BESIDE_MAX; i++) {
		ck_assert_int_eq((int)all.len, i);
		(void)snprintf(name, sizeof(name), "%d", i);
		places_add(&all, &plan);
		places_add(&all, &plan);
	}
	ck_assert_uint_eq(all.len, TOPICS_BESIDE_MAX);
}

TEST(tables_with_ids_are_found_and_keep_the_error_of_their_last_reading)
{
	struct err e = {0};

	(void)arrival_rows("a", "011");
	(void)arrival_rows("none", ".");
	(void)arrival_rows("b", "0! 0");
	ck_assert_int_eq(places_add_tables(&all, "db", &e), 0);
	ck_assert_uint_eq(all.len, 2);
	ck_assert_uint_eq(places_read(&all), 3);
	ck_assert_int_eq(all.at[1]->failure.code, CODE_NOT_READ);
	ck_assert_uint_eq(places_read(&all), 4);
	ck_assert_int_eq(all.at[1]->failure.code, 0);
}
