/* The watchdog after kchaos was killed: the lock of the dead run is gone when it returns. */
#include "base/mem.h"
#include "base/str.h"
#include "cli/process/crash_recovery.h"
#include "fake_engine.h"
#include "runner/cluster/project.h"
#include "scratch.h"
#include "unit.h"

#define RUN_DIR "/no/such/run"

static struct fake_engine *engine;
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
	fake_engine_free(engine);
	free(state);
}

/* The only container of the project is a lock that runs; its id is "L". `owner` NULL: this user. */
static void list_lock(const char *name, const char *owner, const char *dir)
{
	char *here = project_owner_here();
	char *json = xasprintf(
		"[{\"Id\":\"L\",\"Names\":[\"/%s\"],\"State\":\"running\",\"Labels\":{"
		"\"io.kchaos.project\":\"proj\",\"io.kchaos.role\":\"lock\","
		"\"io.kchaos.owner\":\"%s\",\"io.kchaos.run-dir\":\"%s\"}}]",
		name, owner ? owner : here, dir);

	on("GET", "/containers/json", 200, json, 0);
	free(json);
	free(here);
}

static int count_removals(void)
{
	int n = 0;

	for (size_t i = 0; i < fake_engine_count(engine); i++)
		n += str_starts(fake_engine_request(engine, i),
				"DELETE /v1.41/containers/L?");
	return n;
}

static const struct watched_run killed[] = {
	{.project = "proj", .dir = RUN_DIR},
	{.project = "proj", .dir = RUN_DIR, .begun = true},
	{.project = "proj", .dir = RUN_DIR, .begun = true, .keep = true},
};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

/* By itself it would run for three more seconds. */
LOOP_TEST(the_lock_of_the_killed_run_is_removed, ARRAY_LEN(killed))
{
	list_lock("proj-lock", NULL, RUN_DIR);
	on("DELETE", "/containers/L", 204, NULL, 0);
	crash_recovery_run(&killed[_i]);
	ck_assert_int_eq(count_removals(), 1);
}

TEST(a_lock_that_docker_is_removing_is_waited_for)
{
	list_lock("proj-lock", NULL, RUN_DIR);
	on("DELETE", "/containers/L", 409,
	   "{\"message\":\"removal is already in progress\"}", 2);
	on("DELETE", "/containers/L", 404, "{\"message\":\"No such container: L\"}", 0);
	on("GET", "/containers/L/json", 200,
	   "{\"Id\":\"L\",\"State\":{\"Status\":\"removing\"}}", 2);
	on("GET", "/containers/L/json", 404, "{\"message\":\"No such container: L\"}", 0);
	crash_recovery_run(&killed[0]);
	ck_assert_int_eq(count_removals(), 3);
}

static const struct {
	const char *name, *owner, *dir;
} others[] = {
	{"proj-lock", "bob@lab-2", RUN_DIR},
	{"proj-lock", NULL, "/another/run"},
	{"proj-watchdog-lock", NULL, RUN_DIR},
};

LOOP_TEST(the_lock_of_another_process_stays, ARRAY_LEN(others))
{
	list_lock(others[_i].name, others[_i].owner, others[_i].dir);
	on("DELETE", "/containers/L", 204, NULL, 0);
	crash_recovery_run(&killed[0]);
	ck_assert_int_eq(count_removals(), 0);
}
