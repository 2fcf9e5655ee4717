/* The user's data from the start of a cluster to its removal, as the Docker daemon sees it. */
#include "cluster_kit.h"
#include "unit.h"

static void cluster_with_database(void)
{
	world_image(kit.world, "4.3.1", NULL);
	world_volume(kit.world, "proj_data", "com.docker.compose.project", "proj");
	kit.beside =
		"  db: {image: 'postgres:4.3.1', volumes: ['data:/var/lib/postgresql/data', '/nowhere/wal:/wal']}\n";
	kit_cluster(&(struct cluster_opts){.data = DATA_COPY});
}

static void assert_only_the_original_is_left(void)
{
	ck_assert_ptr_nonnull(world_made(kit.world, "volumes", "proj_data"));
	ck_assert_uint_eq(kit_things(), 1);
}

SUITE(.setup = cluster_kit_open, .teardown = cluster_kit_close);

TEST(containers_get_the_copies_and_only_those_are_removed)
{
	static const char *const containers[] = {"proj-db-1", "proj-kafka1-1"};

	cluster_with_database();
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	for (size_t i = 0; i < ARRAY_LEN(containers); i++) {
		const char *made = world_made(kit.world, "containers", containers[i]);

		ck_assert_ptr_nonnull(made);
		ck_assert_ptr_nonnull(strstr(made, "\"Source\":\"proj_data-"));
		ck_assert_ptr_null(strstr(made, "\"proj_data\""));
		ck_assert_ptr_null(strstr(made, "/nowhere"));
	}
	ck_assert_uint_eq(world_count(kit.world, "containers"), 3);
	ck_assert_uint_eq(world_count(kit.world, "volumes"), 3);
	ck_assert_int_eq(cluster_down(kit.cluster, kit_note, NULL, &kit.err), 0);
	assert_only_the_original_is_left();
}

TEST(no_service_starts_if_a_copy_fails)
{
	cluster_with_database();
	world_refuse(kit.world, "start", "/nowhere/wal");
	ck_assert_int_eq(kit_up(), -1);
	ck_assert_int_eq(kit.err.code, CODE_DATA_NOT_COPIED);
	ck_assert_ptr_null(strstr(strbuf_text(&kit.progress_lines), "starting"));
	assert_only_the_original_is_left();
}
