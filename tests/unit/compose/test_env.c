/* A service's variables and ports where reading them depends on this machine or says something. */
#include "compose/service.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

#include <sys/stat.h>

static char *dir;

static void put_file(const char *name, const char *text, size_t len)
{
	char *path = path_join(dir, name);
	struct err e = {0};

	ck_assert_msg(file_write_atomic(path, text, len, &e) == 0, "%s", e.msg);
	free(path);
}

static void put_text(const char *name, const char *text)
{
	put_file(name, text, strlen(text));
}

/* What is said of a node with these lines more; `compose` is what came of it, or NULL. */
static char *load(const char *more, bool choose_ports)
{
	struct compose_opts opts = {.choose_ports = choose_ports};
	char *text = xasprintf("services:\n" COMPOSE_NODE "%s", more);
	char *path = path_join(dir, "compose.yaml");
	struct strbuf said = STRBUF_INIT;

	put_text("compose.yaml", text);
	diags = (struct diags)DIAGS_INIT;
	compose = compose_load(path, &opts, &diags);
	diags_text(&diags, &said);
	free(path);
	free(text);
	return strbuf_detach(&said);
}

static void begin(void)
{
	compose_kit_open();
	dir = scratch_dir();
}

static void end(void)
{
	compose_kit_close();
	free(dir);
}

static void check_said(char *take_said, const char *want)
{
	ck_assert_msg(strstr(take_said, want) != NULL, "'%s' is not in: %s", want,
		      take_said);
	free(take_said);
}

SUITE(.setup = begin, .teardown = end);

TEST(a_file_in_utf_16_is_refused_by_its_name)
{
	put_file("a.env",
		 "\xFF\xFE"
		 "A\0=\0"
		 "1\0\n\0",
		 10);
	check_said(load("    env_file: a.env\n", false),
		   "a.env: the file is not UTF-8 text: save it as UTF-8");
	ck_assert_ptr_null(compose);
}

TEST(an_unset_variable_in_a_file_is_told_with_its_line)
{
	put_text("a.env", "A=1\nPASSWORD=pa$word\n");
	put_text(".env", "B=$other\n");
	check_said(load("    env_file: a.env\n", false),
		   "a.env:2: variable 'word' is not set, continuing with an empty text");
	ck_assert_str_eq(service_env(&compose->services[0], "PASSWORD", NULL), "pa");
	ck_assert_uint_eq(diags_count_warnings(&diags), 2);
}

TEST(a_folder_called_dot_env_is_no_file_of_variables)
{
	char *path = path_join(dir, ".env");

	ck_assert_int_eq(mkdir(path, 0700), 0);
	free(load("", false));
	ck_assert_ptr_nonnull(compose);
	free(path);
}

TEST(a_variable_with_a_space_in_its_name_is_refused)
{
	check_said(load("  ui: {image: web, environment: ['A = 1']}\n", false),
		   "variable 'A ' has a space at an end of its name");
	compose_kit_close();
	check_said(load("  ui: {image: web, environment: {\"A\\u00a0\": 1}}\n", false),
		   "has a space at an end of its name");
}

TEST(a_chosen_port_is_the_same_in_an_env_file)
{
	const struct service *s;
	char want[32];

	put_text("a.env", "URL=localhost:${UI_PORT:-18080}\nUI_PORT\n");
	free(load("  ui: {image: web, ports: ['${UI_PORT:-18080}:80'], env_file: a.env}\n"
		  "  other: {image: web, ports: ['${UI2_PORT:-18080}:80']}\n",
		  true));
	ck_assert_ptr_nonnull(compose);
	s = compose_service(compose, "ui");
	(void)snprintf(want, sizeof(want), "localhost:%u",
		       (unsigned)s->spec.ports[0].host_port);
	ck_assert_str_eq(service_env(s, "URL", NULL), want);
	ck_assert_str_eq(service_env(s, "UI_PORT", NULL), want + strlen("localhost:"));
}

TEST(each_service_gets_a_port_of_its_own_from_a_range)
{
	unsigned first, second;

	free(load("  a: {image: web, ports: ['18100-18160:80']}\n"
		  "  b: {image: web, ports: [{target: 80, published: 18100-18160}]}\n",
		  true));
	ck_assert_ptr_nonnull(compose);
	first = compose_service(compose, "a")->spec.ports[0].host_port;
	second = compose_service(compose, "b")->spec.ports[0].host_port;
	ck_assert_uint_ge(first, 18100);
	ck_assert_uint_le(second, 18160);
	ck_assert_uint_lt(first, second);
}

TEST(what_a_command_leaves_out_is_told)
{
	check_said(load("  ui: {image: web, command: echo a && echo b}\n", false),
		   "'command' ends before '&& echo b', as in docker compose");
	ck_assert_uint_eq(compose_service(compose, "ui")->spec.cmd.len, 2);
}
