#include "cli/output/written_scenario.h"

#include "base/crc32c.h"
#include "base/file.h"
#include "base/mem.h"
#include "runner/scenario/secrets.h"

#include <inttypes.h>

enum { WRITTEN_FILE_MAX = 16 << 20 };

void written_scenario_refer(struct strbuf *text, struct pair_list *variables)
{
	char *referring = scenario_with_variables(strbuf_text(text), variables);

	strbuf_clear(text);
	strbuf_addstr(text, referring);
	free(referring);
}

/* If this fails, the scenario reports the missing variable. */
void written_scenario_export(const struct pair_list *variables)
{
	for (size_t i = 0; i < variables->len; i++)
		/* NOLINTNEXTLINE(concurrency-mt-unsafe): no thread runs yet */
		(void)setenv(variables->items[i].key, variables->items[i].value, 1);
}

void written_scenario_name_variables(const struct cli *cli, const char *what,
				     const struct pair_list *variables)
{
	if (!variables->len || cli->count[OPTION_QUIET] || cli->count[OPTION_JSON])
		return;
	(void)fprintf(stderr, "%s has variables instead of secrets; to run it, set",
		      what);
	for (size_t i = 0; i < variables->len; i++)
		(void)fprintf(stderr, "%s %s", i ? "," : "", variables->items[i].key);
	(void)fputc('\n', stderr);
}

void written_scenario_seal(const char *command, const char *text, struct strbuf *out)
{
	strbuf_addf(out,
		    "# Written by `kchaos %s` (%08" PRIx32
		    "), which replaces this file until you edit it.\n%s",
		    command, crc32c(0, text, strlen(text)), text);
}

bool written_scenario_is_unedited(const char *command, const char *sealed)
{
	const char *line_end = strchr(sealed, '\n');
	struct strbuf again = STRBUF_INIT;
	bool is;

	if (!line_end)
		return false;
	written_scenario_seal(command, line_end + 1, &again);
	is = strcmp(strbuf_text(&again), sealed) == 0;
	strbuf_release(&again);
	return is;
}

bool written_scenario_may_replace(const char *command, const char *path)
{
	struct strbuf text = STRBUF_INIT;
	struct err unread = {0};
	bool may = !file_exists(path) ||
		   (file_read(path, WRITTEN_FILE_MAX, &text, &unread) == 0 &&
		    written_scenario_is_unedited(command, strbuf_text(&text)));

	strbuf_release(&text);
	return may;
}

char *written_scenario_save(const struct cli *cli, const char *name, const char *text,
			    struct err *e)
{
	const char *command = cli->command->name;
	struct strbuf sealed = STRBUF_INIT;
	char *path = xasprintf("%s.yaml", name);
	int rc;

	for (int i = 2; !written_scenario_may_replace(command, path); i++) {
		if (!cli->count[OPTION_QUIET] && !cli->count[OPTION_JSON])
			(void)fprintf(stderr,
				      "%s has your edits: it is kept, and not used\n",
				      path);
		free(path);
		path = xasprintf("%s-%d.yaml", name, i);
	}
	written_scenario_seal(command, text, &sealed);
	rc = file_write_atomic(path, strbuf_text(&sealed), sealed.len, e);
	strbuf_release(&sealed);
	if (rc == 0)
		return path;
	free(path);
	return NULL;
}
