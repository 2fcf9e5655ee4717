/* The lock of a cluster: a small container that lives as long as the process that holds it. */
#include "base/clock.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "cli/open/project.h"
#include "fake_engine.h"
#include "runner/cluster/project.h"
#include "scratch.h"
#include "unit.h"

#define NODE_ID "0123456789abcdef"
#define LOCK_ID "fedcba9876543210"

static struct fake_engine *engine;
static struct cluster *cluster;
static struct err e;
static char *state;

static void on(const char *method, const char *path, int status, const char *body,
	       size_t times)
{
	fake_engine_on(
		engine, method, path,
		&(struct fake_reply){.status = status, .body = body, .times = times});
}

static void setup(void)
{
	e = (struct err){0};
	engine = fake_engine_new();
	state = scratch_dir();
	ck_assert_int_eq(setenv("DOCKER_HOST", fake_engine_host(engine), 1), 0);
	ck_assert_int_eq(setenv("XDG_STATE_HOME", state, 1), 0);
	on("GET", "/info", 200, "{\"ID\":\"E\"}", 0);
	on("GET", "/networks", 200, "[]", 0);
	on("GET", "/volumes", 200, "{\"Volumes\":[]}", 0);
}

static void teardown(void)
{
	cluster_free(cluster);
	cluster = NULL;
	fake_engine_free(engine);
	free(state);
}

/* To a project of one node, whose image is sha256:1. */
static void attach(void)
{
	struct cluster_opts opts = {0};

	on("GET", "/containers/json", 200,
	   "[{\"Id\":\"" NODE_ID
	   "\",\"Names\":[\"/proj-kafka1-1\"],\"State\":\"running\","
	   "\"Labels\":{\"com.docker.compose.project\":\"proj\","
	   "\"com.docker.compose.service\":\"kafka1\"}}]",
	   1);
	on("GET", "/containers/" NODE_ID "/json", 200,
	   "{\"Id\":\"" NODE_ID "\",\"Name\":\"/proj-kafka1-1\",\"Image\":\"sha256:1\","
	   "\"State\":{\"Status\":\"running\",\"Running\":true},\"Config\":{\"Env\":["
	   "\"KAFKA_PROCESS_ROLES=broker,controller\",\"KAFKA_NODE_ID=1\","
	   "\"KAFKA_LISTENERS=P://:9092,C://:9093\","
	   "\"KAFKA_CONTROLLER_LISTENER_NAMES=C\"]}}",
	   0);
	on("GET", "/containers/proj-kafka1-1/json", 200,
	   "{\"Id\":\"" NODE_ID "\",\"Image\":\"sha256:1\",\"State\":{\"Status\":"
	   "\"running\",\"Running\":true}}",
	   0);
	cluster = cluster_attach("proj", &opts, &e);
	ck_assert_msg(cluster != NULL, "%s", e.msg);
}

/* The list of containers from now on: one with these labels besides the project's. */
static void lists(const char *status, const char *labels)
{
	char *json = xasprintf("[{\"Id\":\"" LOCK_ID
			       "\",\"Names\":[\"/x\"],\"State\":\"%s\",\"Labels\":"
			       "{\"io.kchaos.project\":\"proj\"%s%s}}]",
			       status, *labels ? "," : "", labels);

	on("GET", "/containers/json", 200, json, 0);
	free(json);
}

#define HELD_BY_BOB                                                             \
	"\"io.kchaos.role\":\"lock\",\"io.kchaos.owner\":\"bob@lab-2\","        \
	"\"io.kchaos.process\":\"4711\",\"io.kchaos.run-dir\":\"/home/bob/r\"," \
	"\"io.kchaos.started\":\"2026-12-18T04:00:32Z\""
#define BOB \
	"bob@lab-2 (process 4711, since 2026-12-18T04:00:32Z, run directory /home/bob/r)"

/* The number of the first request that begins so; -1: none. */
static int asked(const char *start)
{
	for (size_t i = 0; i < fake_engine_count(engine); i++)
		if (strncmp(fake_engine_request(engine, i), start, strlen(start)) == 0)
			return (int)i;
	return -1;
}

/* Found by the label that it was made with; when it is looked for again, it is gone. */
static void is_there_once(const char *made)
{
	const char *token = strstr(made, "\"io.kchaos.up\":");
	char *json = xasprintf("[{\"Id\":\"" LOCK_ID "\",\"Names\":[\"/proj-lock\"],"
			       "\"State\":\"running\",\"Labels\":{%.*s}}]",
			       (int)strcspn(token, ",}"), token);

	on("GET", "/containers/json", 200, json, 1);
	on("GET", "/containers/json", 200, "[]", 0);
	free(json);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(a_lock_is_held_before_it_runs_and_removed_in_the_end)
{
	const char *made;
	int attached, started;

	attach();
	on("GET", "/containers/json", 200, "[]", 1);
	on("POST", "/containers/create", 201, "{\"Id\":\"" LOCK_ID "\"}", 0);
	fake_engine_on(engine, "POST", "/containers/" LOCK_ID "/attach",
		       &(struct fake_reply){.chunk = 1, .body = "x", .stays_open = true});
	on("POST", "/containers/" LOCK_ID "/start", 204, NULL, 0);
	on("DELETE", "/containers/" LOCK_ID, 204, NULL, 0);
	ck_assert_msg(cluster_lock(cluster, "/runs/x", false, &e) == 0, "%s", e.msg);
	made = fake_engine_request(
		engine, (size_t)asked("POST /v1.41/containers/create?name=proj-lock"));
	ck_assert_ptr_nonnull(strstr(made, "\"Image\":\"sha256:1\""));
	ck_assert_ptr_nonnull(strstr(made, "\"StdinOnce\":true"));
	ck_assert_ptr_nonnull(strstr(made, "\"AutoRemove\":true"));
	ck_assert_ptr_nonnull(strstr(made, "\"io.kchaos.run-dir\":\"/runs/x\""));
	attached = asked("POST /v1.41/containers/" LOCK_ID "/attach?stream=1&stdin=1");
	started = asked("POST /v1.41/containers/" LOCK_ID "/start");
	ck_assert_int_ge(attached, 0);
	ck_assert_int_gt(started, attached);
	is_there_once(made);
	cluster_unlock(cluster);
	ck_assert_int_gt(asked("DELETE /v1.41/containers/" LOCK_ID), started);
}

TEST(a_locked_cluster_is_refused_with_its_holder)
{
	attach();
	lists("running", HELD_BY_BOB);
	ck_assert_int_lt(cluster_lock(cluster, "/runs/x", false, &e), 0);
	ck_assert_int_eq(e.code, CODE_CLUSTER_IN_USE);
	ck_assert_str_eq(e.msg, "project 'proj' is in use by " BOB);
	ck_assert_int_lt(asked("POST"), 0);
	ck_assert_int_lt(asked("DELETE"), 0);
}

/* An image without `cat`, an engine that refuses: the run is as good. */
TEST(a_lock_that_cannot_be_made_is_no_error)
{
	attach();
	on("GET", "/containers/json", 200, "[]", 0);
	on("POST", "/containers/create", 500, "{\"message\":\"no\"}", 0);
	ck_assert_int_eq(cluster_lock(cluster, "/runs/x", false, &e), 0);
}

/* ---- down and heal ---- */

static struct cli cli;

static void without_a_name(void)
{
	cli = (struct cli){0};
}

static int check(void)
{
	e = (struct err){0};
	return check_unused(&cli, "proj", "down", &e);
}

TEST(a_cluster_in_use_is_not_removed_without_force)
{
	without_a_name();
	lists("running", HELD_BY_BOB);
	ck_assert_int_lt(check(), 0);
	ck_assert_int_eq(e.code, CODE_CLUSTER_IN_USE);
	ck_assert_str_eq(e.msg, "project 'proj' is in use by " BOB
				"; wait for its end, or 'kchaos down proj --force'");
	cli.count[OPTION_FORCE] = 1;
	ck_assert_int_eq(check(), 0);
}

/* The one that was killed while it made its lock; or is just ending. */
LOOP_TEST(a_lock_that_does_not_run_is_nobodys, 2)
{
	without_a_name();
	lists(_i ? "removing" : "created", HELD_BY_BOB);
	ck_assert_msg(check() == 0, "%s", e.msg);
}

TEST(without_a_lock_a_held_journal_is_detected)
{
	struct journal *j = project_journal("E", "proj", &e);

	ck_assert_msg(j != NULL, "%s", e.msg);
	without_a_name();
	on("GET", "/containers/json", 200, "[]", 0);
	ck_assert_int_lt(check(), 0);
	ck_assert_int_eq(e.code, CODE_JOURNAL_HELD);
	journal_close(j);
	ck_assert_int_eq(check(), 0);
}

LOOP_TEST(without_a_name_others_clusters_are_not_meant, 2)
{
	without_a_name();
	lists("running", _i ? "\"io.kchaos.owner\":\"bob@lab-2\"" : "");
	ck_assert_ptr_null(choose_own_project(&cli, &e));
	ck_assert_int_eq(e.code, CODE_WHICH_CLUSTER);
	ck_assert_msg(strstr(e.msg, _i ? "proj (of bob@lab-2)"
				       : "proj (of an unknown user)") != NULL,
		      "%s", e.msg);
}

TEST(without_a_name_the_only_own_one_is_meant)
{
	char *owner = project_owner_here(),
	     *label = xasprintf("\"io.kchaos.owner\":\"%s\"", owner), *name;

	without_a_name();
	lists("running", label);
	name = choose_own_project(&cli, &e);
	ck_assert_msg(name != NULL, "%s", e.msg);
	ck_assert_str_eq(name, "proj");
	free(name);
	free(label);
	free(owner);
}

TEST(a_name_is_taken_as_it_is)
{
	const char *const args[] = {"theirs"};
	char *name;

	cli = (struct cli){.args = args, .n_args = 1};
	name = choose_own_project(&cli, &e);
	ck_assert_str_eq(name, "theirs");
	free(name);
}
