/* The data of a node when it stops or gets a new container, on an engine of canned replies. */
#include "canned_cluster.h"
#include "runner/cluster/docker_data.h"
#include "unit.h"

SUITE(.setup = canned_open, .teardown = canned_close);

TEST(an_adopted_node_with_a_log_in_memory_is_not_stopped)
{
	canned.cluster->is_adopted = true;
	canned_state_once(false, NULL);
	ck_assert_int_eq(cluster_can(canned.cluster, canned.node, CAN_STOP, &canned.err),
			 0);
	canned_state(false, "\"HostConfig\":{\"Tmpfs\":{\"/other\":\"\"}}");
	ck_assert_int_lt(cluster_can(canned.cluster, canned.node, CAN_STOP, &canned.err),
			 0);
	ck_assert_int_eq(canned.err.code, CODE_NOT_ADOPTED);
	ck_assert_ptr_nonnull(strstr(canned.err.msg, "/other, a tmpfs"));
}

TEST(an_adopted_node_never_gets_a_new_container)
{
	struct node_change change = {.new_address = true};

	ck_assert_int_lt(
		cluster_recreate(canned.cluster, canned.node, &change, &canned.err), 0);
	ck_assert_int_eq(canned.err.code, CODE_NOT_ADOPTED);
	ck_assert_uint_eq(canned_count(), 0);
}

TEST(only_a_directory_on_no_volume_gets_a_new_one)
{
	struct mount_map anonymous = {.target = (char[]){"/kept"}};
	struct container_spec spec = {.mounts = &anonymous, .n_mounts = 1};
	struct container_state old = {
		.id = (char[]){"old"}, .mounts = &anonymous, .n_mounts = 1};
	struct text_list dirs = {(char *[]){(char[]){"/kept/a"}, (char[]){"/tmp/b"}}, 2};
	struct engine *en = docker_take(canned.cluster, canned.node, &canned.err);
	char *id = NULL;
	int rc;

	canned_on("POST", "/containers/create", 201, "{\"Id\":\"new\"}");
	canned_on("PUT", "/containers/new/archive", 200, NULL);
	rc = data_create_container(en, &spec, &dirs, &old, &id, &canned.err);
	ck_assert_int_eq(
		docker_put(canned.cluster, canned.node, en, "test", rc, &canned.err), 0);
	ck_assert_ptr_null(strstr(canned_request(0), "/kept"));
	ck_assert_ptr_nonnull(strstr(canned_request(0), "\"/tmp/b\""));
	ck_assert_ptr_nonnull(strstr(canned_request(0), "[\"old\"]"));
	ck_assert(canned_was_asked("PUT /v1.41/containers/new/archive?path=/tmp/ b/"));
	free(id);
}

TEST(a_copy_that_broke_off_is_not_handed_over)
{
	struct container_state old = {.id = (char[]){"old"}, .user = (char[]){""}};
	struct text_list dirs = {(char *[]){(char[]){"/data"}}, 1};
	struct engine *en = docker_take(canned.cluster, canned.node, &canned.err);
	struct strbuf tar = STRBUF_INIT;
	int rc;

	tar_write(&tar, "data/meta.properties", 0644, 0, 0, "x", 1);
	canned_state(false, NULL);
	fake_engine_on(canned.engine, "GET", "/containers/old/archive",
		       &(struct fake_reply){.body = tar.buf, .len = tar.len / 2});
	rc = data_hand_over(docker_cluster_of(canned.cluster), en, &old,
			    canned.node->container, &dirs, &canned.err);
	ck_assert_int_lt(
		docker_put(canned.cluster, canned.node, en, "test", rc, &canned.err), 0);
	ck_assert_ptr_nonnull(strstr(canned.err.msg, "cut off"));
	ck_assert(!canned_was_asked("PUT"));
	strbuf_release(&tar);
}
