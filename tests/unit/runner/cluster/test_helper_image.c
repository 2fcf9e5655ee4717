/* The helper image is found, pulled or built: what the engine is asked, and what the user reads. */
#include "runner/cluster/helper_image.h"

#include "base/file.h"
#include "canned_cluster.h"
#include "scratch.h"
#include "unit.h"

#define ABSENT "{\"message\":\"No such image\"}"

static char *image, *config_dir;

static void set_up(void)
{
	canned_open();
	config_dir = scratch_dir();
	ck_assert_int_eq(setenv("DOCKER_CONFIG", config_dir, 1), 0);
	ck_assert_int_eq(unsetenv("KCHAOS_HELPER_IMAGE") + unsetenv("KCHAOS_HELPER_BASE"),
			 0);
	fake_engine_on(canned.engine, "GET", "/images/json",
		       &(struct fake_reply){.body = "[]", .times = 3});
	canned_on("GET", "/images/json", 200, "[{\"Id\":\"sha256:built\"}]");
	canned_on("GET", "/images/debian:12-slim/json", 404, ABSENT);
}

static void tear_down(void)
{
	free(image);
	free(config_dir);
	canned_close();
}

static void provide(void)
{
	struct engine *en = fake_engine_open(canned.engine, &canned.err);

	image = helper_image_provide(docker_cluster_of(canned.cluster), en, &canned.err);
	engine_close(en);
}

static void fails_with(const char *text)
{
	provide();
	ck_assert_ptr_null(image);
	ck_assert_msg(strstr(canned.err.msg, text), "%s", canned.err.msg);
	ck_assert_int_eq(canned.err.code, CODE_HELPER_MISSING);
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 30);

TEST(the_base_is_pulled_and_the_image_is_built_with_the_proxy_of_docker)
{
	const char *config = "{\"proxies\":{\"default\":{\"httpProxy\":\"p\"}}}";
	char *path = path_join(config_dir, "config.json");

	ck_assert_int_eq(file_write_atomic(path, config, strlen(config), &canned.err), 0);
	free(path);
	canned_on("POST", "/images/create", 200, "{}");
	canned_on("POST", "/build", 200, "{\"stream\":\"Step 1/3\"}");
	provide();
	ck_assert_msg(image && strcmp(image, "sha256:built") == 0, "%s", canned.err.msg);
	ck_assert(canned_was_asked(
		"POST /v1.41/images/create?fromImage=debian&tag=12-slim"));
	ck_assert(canned_was_asked(
		"POST /v1.41/build?t=kchaos/helper:3&forcerm=1&buildargs=%7B%22http_proxy%22:%22p%22%7D"));
}

TEST(an_earlier_labelled_image_does_not_serve_the_capture)
{
	struct engine *en = fake_engine_open(canned.engine, &canned.err);

	while (helper_image_find(en, &image, &canned.err) ==
	       0) /* until the fixture has one */
		continue;
	ck_assert_str_eq(image, "sha256:built");
	free(image);
	canned_on("GET", "/images/kchaos/helper:3/json", 404, ABSENT);
	canned_on("POST", "/images/create", 200, "{}");
	canned_on("POST", "/build", 500, "{\"message\":\"no space\"}");
	image = helper_image_provide_current(docker_cluster_of(canned.cluster), en,
					     &canned.err);
	engine_close(en);
	ck_assert_ptr_null(image);
	ck_assert(canned_was_asked("POST /v1.41/build?t=kchaos/helper:3"));
}

TEST(without_a_registry_the_script_is_named)
{
	canned_on("POST", "/images/create", 500, "{\"message\":\"no route\"}");
	fails_with(
		"or run 'compose/image/helper.sh'): cannot pull image 'debian:12-slim'");
}

TEST(a_failed_build_has_the_last_line_of_its_command)
{
	canned_on("POST", "/images/create", 200, "{}");
	canned_on(
		"POST", "/build", 200,
		"{\"stream\":\"\\u001b[91mW: slow\\nE: no package\\n\\u001b[0m\"}"
		"{\"stream\":\"Removing intermediate container 1\\n\"}{\"error\":\"code: 100\"}");
	fails_with("cannot build it: E: no package: code: 100");
}

TEST(a_named_image_is_pulled_and_not_built)
{
	ck_assert_int_eq(setenv("KCHAOS_HELPER_IMAGE", "my/tools", 1), 0);
	fake_engine_on(canned.engine, "GET", "/images/my/tools/json",
		       &(struct fake_reply){.status = 404, .body = ABSENT, .times = 3});
	canned_on("GET", "/images/my/tools/json", 200, "{\"Id\":\"sha256:mine\"}");
	canned_on("POST", "/images/create", 200, "{}");
	provide();
	ck_assert_pstr_eq(image, "my/tools");
	ck_assert(canned_was_asked("POST /v1.41/images/create?fromImage=my/tools"));
	ck_assert(!canned_was_asked("POST /v1.41/build"));
}

TEST(a_name_of_kchaos_is_never_pulled)
{
	ck_assert_int_eq(setenv("KCHAOS_HELPER_IMAGE", "docker.io/kchaos/helper", 1), 0);
	canned_on("GET", "/images/docker.io/kchaos/helper/json", 404, ABSENT);
	fails_with("is never pulled");
	ck_assert(!canned_was_asked("POST"));
}
