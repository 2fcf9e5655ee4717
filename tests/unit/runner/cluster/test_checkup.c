/* What `kchaos doctor` says. */
#include "base/inert.h"
#include "base/mem.h"
#include "cli/help/checks.h"
#include "fake_engine.h"
#include "unit.h"

#include <jansson.h>
#include <sys/utsname.h>

static struct checkup c;
static struct strbuf out;

static void setup(void)
{
	c = (struct checkup){0};
	out = (struct strbuf)STRBUF_INIT;
}

static void teardown(void)
{
	checkup_release(&c);
	strbuf_release(&out);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_missing_engine_is_the_only_engine_finding)
{
	ck_assert_int_eq(setenv("DOCKER_HOST", "unix:///nowhere/docker.sock", 1), 0);
	checkup_engine(&c, "apache/kafka:4.3.1");
	ck_assert_uint_eq(c.len, 1);
	ck_assert_int_eq(c.at[0].state, CHECK_MISSING);
	ck_assert_ptr_nonnull(strstr(c.at[0].found, "unix:///nowhere/docker.sock"));
	ck_assert_ptr_nonnull(strcasestr(c.at[0].mend, "docker"));
}

TEST(a_line_has_state_finding_and_remedy)
{
	checkup_add(&c, CHECK_WARNING, "modules", xstrdup("not here"),
		    xstrdup("apt-get it"));
	checks_text(&c, 100, &out);
	ck_assert_str_eq(strbuf_text(&out),
			 "warning  modules  not here; fix: apt-get it\n");
}

TEST(the_daemon_is_docker_for_people_and_engine_for_scripts)
{
	checkup_add(&c, CHECK_OK, "engine", xstrdup("20.10.24"), NULL);
	checks_text(&c, 100, &out);
	ck_assert_str_eq(strbuf_text(&out), "ok  Docker  20.10.24\n");
	checks_json(&c, &out);
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "\"engine\""));
}

/* An engine tells what it likes. */
TEST(a_finding_cannot_break_json_or_terminal)
{
	json_t *a;

	checkup_add(&c, CHECK_OK, "engine", xstrdup("a \"quoted\" \033[2J name\xff"),
		    NULL);
	checks_json(&c, &out);
	a = json_loads(strbuf_text(&out), 0, NULL);
	ck_assert_ptr_nonnull(a);
	ck_assert_str_eq(
		json_string_value(json_object_get(json_array_get(a, 0), "state")), "ok");
	ck_assert(json_is_null(json_object_get(json_array_get(a, 0), "mend")));
	json_decref(a);
	strbuf_release(&out);
	checks_text(&c, 100, &out);
	inert_make(&out);
	ck_assert_ptr_null(strchr(strbuf_text(&out), '\033'));
}

/* Of the lines about what, the first that is about the host (NULL: about all). */
static const struct checkup_line *line(const char *what, const char *host)
{
	for (size_t i = 0; i < c.len; i++)
		if (strcmp(c.at[i].what, what) == 0 && !c.at[i].host == !host &&
		    (!host || strcmp(c.at[i].host, host) == 0))
			return &c.at[i];
	ck_abort_msg("no line '%s' of %s", what, host ? host : "all");
}

static struct fake_engine *two[2];
static struct host host[2];
static const struct hosts hosts = {.at = host, .len = 2};

static void two_engines(const char *id_of_b, const char *swarm_of_b)
{
	for (size_t i = 0; i < 2; i++) {
		char *info = xasprintf(
			"{\"ID\":\"%s\",\"ServerVersion\":\"20.10.24\",\"NCPU\":4,"
			"\"MemTotal\":8589934592,\"Swarm\":{\"LocalNodeState\":\"%s\","
			"\"NodeID\":\"n\",\"ControlAvailable\":%s}}",
			i == 0 ? "id-a" : id_of_b, i == 0 ? "active" : swarm_of_b,
			i == 0 ? "true" : "false");

		two[i] = fake_engine_new();
		fake_engine_on(two[i], "GET", "/info",
			       &(struct fake_reply){.body = info});
		host[i] = (struct host){.name = xasprintf("%c", (int)('a' + i)),
					.engine = xstrdup(fake_engine_host(two[i]))};
		free(info);
	}
}

static void two_end(void)
{
	for (size_t i = 0; i < 2; i++) {
		fake_engine_free(two[i]);
		free(host[i].name);
		free(host[i].engine);
	}
}

TEST(each_host_has_its_lines_and_a_silent_one_is_named)
{
	two_engines("id-b", "active");
	fake_engine_die(two[1]);
	checkup_hosts(&c, &hosts, "apache/kafka:4.3.1");
	ck_assert_int_eq(line("engine", "a")->state, CHECK_OK);
	ck_assert_ptr_nonnull(strstr(line("engine", "a")->found, "20.10.24"));
	ck_assert_int_eq(line("engine", "b")->state, CHECK_MISSING);
	ck_assert_int_eq(line("engine", "b")->code, CODE_ENGINE_UNREACHABLE);
	checks_text(&c, 200, &out);
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "Docker of b"));
	two_end();
}

TEST(a_host_outside_the_swarm_is_named)
{
	two_engines("id-b", "inactive");
	checkup_hosts(&c, &hosts, "apache/kafka:4.3.1");
	ck_assert_int_eq(line("swarm", NULL)->state, CHECK_WARNING);
	ck_assert_ptr_nonnull(strstr(line("swarm", NULL)->found, "'b'"));
	two_end();
}

TEST(one_manager_is_few_and_one_engine_under_two_names_is_none)
{
	two_engines("id-a", "active");
	checkup_hosts(&c, &hosts, "apache/kafka:4.3.1");
	ck_assert_int_eq(line("swarm", NULL)->state, CHECK_WARNING);
	ck_assert_ptr_nonnull(strstr(line("swarm", NULL)->found, "1 as manager"));
	ck_assert_int_eq(line("hosts", NULL)->state, CHECK_MISSING);
	ck_assert_ptr_nonnull(strstr(line("hosts", NULL)->found, "'a' and 'b'"));
	two_end();
}

/* Of an engine without images. */
static void check_one(const char *os, const char *kernel)
{
	struct fake_engine *f = fake_engine_new();
	char *info = xasprintf("{\"OperatingSystem\":\"%s\",\"KernelVersion\":\"%s\"}",
			       os, kernel);
	struct fake_reply absent = {.status = 404,
				    .body = "{\"message\":\"No such image\"}"};

	fake_engine_on(f, "GET", "/info", &(struct fake_reply){.body = info});
	fake_engine_on(f, "GET", "/images/json", &(struct fake_reply){.body = "[]"});
	fake_engine_on(f, "GET", "/images/tools/json", &absent);
	fake_engine_on(f, "GET", "/images/kchaos/kafka/json", &absent);
	ck_assert_int_eq(setenv("DOCKER_HOST", fake_engine_host(f), 1), 0);
	checkup_release(&c);
	checkup_engine(&c, "kchaos/kafka");
	fake_engine_free(f);
	free(info);
}

TEST(absent_images_are_warnings_and_ours_is_not_to_be_pulled)
{
	ck_assert_int_eq(setenv("KCHAOS_HELPER_IMAGE", "tools", 1), 0);
	check_one("Debian", "1");
	ck_assert_int_eq(line("helper image", NULL)->state, CHECK_WARNING);
	ck_assert_pstr_eq(line("helper image", NULL)->mend,
			  "'docker pull tools' gets it");
	ck_assert_pstr_eq(line("Kafka image", NULL)->mend,
			  "'compose/image/build.sh' builds it");
}

TEST(this_kernel_is_judged_only_if_containers_run_on_it)
{
	struct utsname u;

	ck_assert_int_eq(uname(&u), 0);
	check_one("Debian", u.release);
	ck_assert(!c.has_other_kernel);
	check_one("Docker Desktop", u.release);
	ck_assert(c.has_other_kernel);
	check_one("Debian", "0.1-vm");
	ck_assert_ptr_nonnull(strstr(line("kernel", NULL)->found, "not checked"));
}
