/* Mounted configuration has secrets; the words of mounted source code are none. */
#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "compose/service_files.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

static char *dir;

static void write_file(const char *name, const char *text)
{
	char *path = path_join(dir, name);

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &(struct err){0}),
			 0);
	free(path);
}

static void assert_output(const char *line, const char *want)
{
	char *masked = secret_mask_output(line);

	ck_assert_str_eq(masked, want);
	free(masked);
}

static void load_project(void)
{
	char *text;

	compose_kit_open();
	dir = scratch_dir();
	write_file(".env", "MAPS=mark-1\n");
	write_file("settings.ini", "[partner]\npassword = mark-2&x\nstate = Failed\n");
	write_file("a.yaml", "db: {url: 'pg://me:mark-3@db', group: billing-2}\n");
	write_file("a.json", "{\"apiKey\": \"mark-4\"}");
	write_file("db_password", "mark-5\n");
	write_file("app.py", "a == b\npayment = None\nx = async\nstate = 'Failed'\n"
			     "token = request.headers\nPASSWORD = 'mark-6'\n");
	text = xasprintf(
		"services:\n" COMPOSE_NODE "  app:\n    image: a\n"
		"    volumes: ['%s:/app', '%s/db_password:/db_password', '%s/app.py:/app.py']\n",
		dir, dir, dir);
	(void)compose_kit_load(text, NULL);
	free(text);
}

static void forget_project(void)
{
	compose_kit_close();
	secret_forget_all();
	free(dir);
}

SUITE(.setup = load_project, .teardown = forget_project);

TEST(mounted_credentials_are_masked)
{
	assert_output("mark-1 mark-2&x mark-3 mark-4 mark-5 mark-6",
		      "*** *** *** *** *** ***");
}

TEST(words_of_source_code_and_names_are_not)
{
	static const char line[] =
		"ERROR Failed: payment = None async request.headers billing-2";
	struct strbuf source = STRBUF_INIT;

	ck_assert_int_eq(service_file_read(&compose->services[1], "/app.py", &source,
					   &(struct err){0}),
			 0);
	assert_output(line, line);
	strbuf_release(&source);
}
