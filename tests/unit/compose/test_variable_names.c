/* Which variables a Compose file reads, what is recorded of them, and those that are set in vain. */

#include "base/file.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "compose/nodes/load.h"
#include "compose/variable_names.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

static char *dir;

static void put(const char *name, const char *text)
{
	char *path = path_join(dir, name);
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
	free(path);
}

static void load(const char *more)
{
	char *text = xasprintf("services:\n" COMPOSE_NODE "%s", more);
	char *path = path_join(dir, "compose.yaml");

	put("compose.yaml", text);
	compose = compose_load(path, &(struct compose_opts){0}, &diags);
	ck_assert(compose != NULL);
	free(path);
	free(text);
}

static void setup(void)
{
	compose_kit_open();
	dir = scratch_dir();
}

static void teardown(void)
{
	compose_kit_close();
	free(dir);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(names_are_found_wherever_they_are_read)
{
	static const char *const want[] = {"A", "B", "C_1", "D"};
	struct text_list names = {0};

	put("node.env", "LISTED=${D:-x}\n");
	load("      X: ${A}\n"
	     "      Y: \"$B and ${A:-${C_1-1}} $$NOT\"\n"
	     "      # ${COMMENTED}\n"
	     "    env_file: node.env\n");
	variables_read_by(compose, &names);
	ck_assert_uint_eq(names.len, ARRAY_LEN(want));
	for (size_t i = 0; i < names.len; i++)
		ck_assert_str_eq(names.items[i], want[i]);
	text_list_release(&names);
}

TEST(what_was_set_is_described_but_for_secrets)
{
	struct params p = {0};

	put(".env", "FROM_FILE=from file\n");
	ck_assert_int_eq(setenv("SESSION_MS", "9000", 1), 0);
	ck_assert_int_eq(setenv("SSL_PASSWORD", "hunter2", 1), 0);
	ck_assert_int_eq(setenv("NOT_MENTIONED", "x", 1), 0);
	load("      X: ${SESSION_MS:-3000} ${SSL_PASSWORD} ${UNSET:-1}\n"
	     "      KAFKA_BROKER_RACK: ${FROM_FILE}${SSL_PASSWORD:+1}\n");
	variables_describe(compose, &p);
	ck_assert_uint_eq(p.len, 3);
	ck_assert_str_eq(params_text(&p, "variable SSL_PASSWORD", ""), "***");
	ck_assert_str_eq(params_text(&p, "variable SESSION_MS", ""), "9000");
	ck_assert_str_eq(params_text(&p, "variable FROM_FILE", ""), "from file");
	params_release(&p);
}

TEST(a_variable_that_is_never_read_is_a_warning)
{
	static const char scenario[] =
		"variables: {SESION_MS: 3000, SESSION_MS: 1, COMPOSE_PROJECT_NAME: x}\n";
	struct yaml_doc doc;
	struct strbuf said = STRBUF_INIT;

	load("      X: ${SESSION_MS:-3000}\n");
	ck_assert_int_eq(yaml_parse(&doc, "s.yaml", scenario, strlen(scenario), &diags),
			 0);
	variables_check(compose, ynode_get(doc.root, "variables"), &diags);
	diags_text(&diags, &said);
	ck_assert_uint_eq(diags_count_errors(&diags), 0);
	ck_assert_msg(strstr(strbuf_text(&said),
			     "never reads a variable 'SESION_MS' (did you mean "
			     "'SESSION_MS'?) [K240]") != NULL,
		      "%s", strbuf_text(&said));
	ck_assert_ptr_null(strstr(strbuf_text(&said), "variable 'SESSION_MS'"));
	ck_assert_ptr_null(strstr(strbuf_text(&said), "COMPOSE_PROJECT_NAME'"));
	strbuf_release(&said);
	yaml_release(&doc);
}
