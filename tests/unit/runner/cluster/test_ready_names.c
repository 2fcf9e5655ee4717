/* Nodes that do not find each other by name, as with Podman that lacks a package. */
#include "canned_cluster.h"
#include "runner/cluster/docker_cluster.h"
#include "unit.h"

/* One frame of its output: "\1", three zeros, its length. */
static void log_is(const char *line)
{
	char frame[160] = {1};
	size_t n = strlen(line);

	frame[7] = (char)n;
	memcpy(frame + 8, line, n);
	fake_engine_on(canned.engine, "GET", "/containers/proj-kafka1-1/logs",
		       &(struct fake_reply){.body = frame, .len = n + 8, .times = 1});
}

static int check(void)
{
	return docker_check_names(docker_cluster_of(canned.cluster), canned.node,
				  &canned.err);
}

SUITE(.setup = canned_open, .teardown = canned_close);

TEST(an_unresolved_name_of_a_running_node_is_reported)
{
	canned_state(true, NULL);
	log_is("2026-12-21T04:00:00Z java.net.UnknownHostException: kafka1\n");
	ck_assert_int_lt(check(), 0);
	ck_assert_int_eq(canned.err.code, CODE_NAMES_UNRESOLVED);
	ck_assert_ptr_nonnull(strstr(canned.err.msg, "cannot resolve the name 'kafka1'"));
}

TEST(one_that_is_down_has_no_name)
{
	canned_state(false, NULL);
	log_is("2026-12-21T04:00:00Z java.net.UnknownHostException: kafka1\n");
	ck_assert_int_eq(check(), 0);
	log_is("2026-12-21T04:00:00Z all is well\n");
	ck_assert_int_eq(check(), 0);
}
