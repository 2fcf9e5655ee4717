/* init_fixture.c - copies a folder of src/fixtures into the user's project. */
#include "cli/commands/init_fixture.h"

#include <assert.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "base/shipped.h"

enum { FIXTURE_FILE_MAX = 64 * 1024, FIXTURE_FILES = 3 };

/* A file of the test framework, which most projects have already. */
struct fixture_setup {
	const char *file;
	const char *next; /* the command that runs the example */
};

struct fixture_row {
	const char *name;
	const char *fixture, *example; /* the example uses the fixture */
	/* the first one is written unless the project has any of them */
	struct fixture_setup setups[3];
	/* what the user's own such file needs */
	const char *addition;
};

#define CLUSTER_NEXT \
	"kchaos run minority-outage --cluster cluster.yaml   # after you have edited that file"

static const struct fixture_row fixture_rows[] = {
	{"pytest",
	 "kchaos_fixture.py",
	 "test_failover.py",
	 {{"conftest.py",
	   "pip install pytest confluent-kafka && pytest test_failover.py"}},
	 "this line:\n  from kchaos_fixture import kafka, kafka_up_args  # noqa: F401\n"},
	{"junit",
	 "src/test/java/kchaos/KchaosExtension.java",
	 "src/test/java/kchaos/FailoverTest.java",
	 {{"pom.xml", "mvn test -Dtest=FailoverTest"},
	  {"build.gradle", "gradle test --tests kchaos.FailoverTest"},
	  {"build.gradle.kts", "gradle test --tests kchaos.FailoverTest"}},
	 "Java 25, JUnit 6, and these test dependencies:\n"
	 "  org.junit.jupiter:junit-jupiter\n"
	 "  tools.jackson.core:jackson-databind\n"
	 "  org.apache.kafka:kafka-clients\n"},
	{"kubernetes", "delete-pod.sh", "cluster.yaml", {{NULL, CLUSTER_NEXT}}, NULL},
	{"systemd", "cluster.yaml", NULL, {{NULL, CLUSTER_NEXT}}, NULL},
};

static const struct fixture_row *fixture_find(const char *name)
{
	for (size_t i = 0; name && i < ARRAY_LEN(fixture_rows); i++)
		if (strcmp(fixture_rows[i].name, name) == 0)
			return &fixture_rows[i];
	return NULL;
}

bool init_is_fixture(const char *template_name)
{
	return fixture_find(template_name) != NULL;
}

static int fixture_check_options(const struct cli *cli, const struct fixture_row *row,
				 struct err *e)
{
	for (size_t i = 0; i < OPTION_COUNT; i++)
		if (cli->count[i] && i != OPTION_TEMPLATE && i != OPTION_QUIET &&
		    i != OPTION_VERBOSE)
			return err_set(
				e, CODE_OPTIONS_TOGETHER,
				row->addition
					? "with template '%s' the tests choose their cluster: omit --%s, and see docs/guides/own-tests.md"
					: "template '%s' is for a cluster that runs already: omit --%s",
				cli->value[OPTION_TEMPLATE], cli_options[i].name);
	return 0;
}

static const struct fixture_setup *fixture_find_own_setup(const struct fixture_row *row,
							  const char *dir)
{
	for (size_t i = 0; i < ARRAY_LEN(row->setups) && row->setups[i].file; i++)
		if (folder_has(dir, row->setups[i].file))
			return &row->setups[i];
	return NULL;
}

/* In a Python package, only a relative import finds the file beside it. */
static void fixture_adapt_import(const char *dir, const char *text, struct strbuf *out)
{
	const char *module = strstr(text, "kchaos_fixture import");

	if (module && folder_has(dir, "__init__.py"))
		strbuf_addf(out, "%.*s.%s", (int)(module - text), text, module);
	else
		strbuf_addstr(out, text);
}

static int fixture_read(const struct fixture_row *row, const char *dir, const char *file,
			struct strbuf *out, struct err *e)
{
	SCOPED(text_free)
	char *name = xasprintf("src/fixtures/%s/%s", row->name, path_last(file));
	SCOPED(text_free) char *path = shipped_path(name);
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	int rc = file_read(path, FIXTURE_FILE_MAX, &text, e);

	fixture_adapt_import(dir, strbuf_text(&text), out);
	return rc;
}

static int fixture_write(const struct cli *cli, const char *dir, const char *file,
			 const struct strbuf *text, struct err *e)
{
	char *path = path_join(dir, file), *folder = path_dir(path);
	int rc = file_make_dirs(folder, e);

	if (rc == 0)
		rc = file_write_atomic(path, strbuf_text(text), text->len, e);
	if (rc == 0 && !cli->count[OPTION_QUIET])
		(void)printf("wrote %s\n", path);
	free(folder);
	free(path);
	return rc;
}

static void fixture_print_next(const struct fixture_row *row, const char *dir,
			       const struct fixture_setup *own)
{
	struct strbuf text = STRBUF_INIT;

	if (own) {
		strbuf_addf(&text, "your %s is unchanged; it needs ", own->file);
		fixture_adapt_import(dir, row->addition, &text);
	}
	strbuf_addstr(&text, "next: ");
	if (strcmp(dir, ".") != 0) {
		strbuf_addstr(&text, "cd ");
		shell_append_quoted(&text, dir);
		strbuf_addstr(&text, " && ");
	}
	strbuf_addf(&text, "%s\n", own ? own->next : row->setups[0].next);
	cli_print(&text);
}

static int fixture_copy(const struct cli *cli, const struct fixture_row *row,
			const char *dir, struct err *e)
{
	const struct fixture_setup *own = fixture_find_own_setup(row, dir);
	const char *files[FIXTURE_FILES] = {row->fixture, row->example,
					    row->setups[0].file};
	struct strbuf texts[FIXTURE_FILES] = {STRBUF_INIT, STRBUF_INIT, STRBUF_INIT};
	size_t n = !row->example ? 1
				 : FIXTURE_FILES - (size_t)(own || !row->setups[0].file);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = folder_has(dir, files[i])
			     ? err_set(e, CODE_OUTPUT_TAKEN,
				       "'%s' exists already in '%s' and is not overwritten: move it away, or choose another directory",
				       files[i], dir)
			     : fixture_read(row, dir, files[i], &texts[i], e);
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = fixture_write(cli, dir, files[i], &texts[i], e);
	if (rc == 0 && !cli->count[OPTION_QUIET])
		fixture_print_next(row, dir, own);
	for (size_t i = 0; i < n; i++)
		strbuf_release(&texts[i]);
	return rc;
}

int init_fixture(const struct cli *cli, struct err *e)
{
	const struct fixture_row *row = fixture_find(cli->value[OPTION_TEMPLATE]);

	assert(row);
	if (fixture_check_options(cli, row, e) < 0)
		return -1;
	return fixture_copy(cli, row, cli->n_args ? cli->args[0] : ".", e);
}
