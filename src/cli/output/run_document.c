#include "cli/output/run_document.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/word_list.h"
#include "cli/output/formats.h"
#include "report/render/converter.h"

#include <time.h>

bool run_document_is_wanted(const struct cli *cli)
{
	const struct format *f = format_of_file(cli->value[OPTION_OUT]);

	return f && word_list_has("md pdf docx", f->name);
}

int run_document_check(const struct cli *cli, struct err *e)
{
	enum lang lang;

	if (format_lang(cli->value[OPTION_LANG], &lang, e) < 0)
		return -1;
	return run_document_is_wanted(cli)
		       ? converter_check(format_of_file(cli->value[OPTION_OUT])->name, e)
		       : 0;
}

int run_document_write(const struct cli *cli, const char *dir, struct err *e)
{
	struct loaded_run run;
	struct report_request t = {
		.runs = &run, .len = 1, .file = cli->value[OPTION_OUT]};
	int rc;

	if (!run_document_is_wanted(cli))
		return 0;
	if (format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0 ||
	    loaded_run_open(&run, dir, cli_rigour(cli), e) < 0)
		return -1;
	rc = format_write_report(format_of_file(t.file), &t, e);
	loaded_run_close(&run);
	if (rc < 0)
		return err_wrap(e, "the run is in %s, but has no write-up yet", dir);
	if (!cli->count[OPTION_QUIET] && !cli->count[OPTION_JSON])
		(void)printf("wrote %s\n", t.file);
	return 0;
}

/* runs/NAME-20261122T041000Z, numbered when that exists. Caller frees. */
static char *fresh_dir(const char *name)
{
	time_t now = time(NULL);
	struct tm tm;
	char stamp[32];
	char *dir;

	(void)gmtime_r(&now, &tm);
	(void)strftime(stamp, sizeof(stamp), "%Y%m%dT%H%M%SZ", &tm);
	dir = xasprintf("runs/%s-%s", name, stamp);
	for (int i = 2; file_exists(dir); i++) {
		free(dir);
		dir = xasprintf("runs/%s-%s-%d", name, stamp, i);
	}
	return dir;
}

char *run_dir_of_options(const struct cli *cli, const char *name)
{
	return cli->value[OPTION_OUT] && !run_document_is_wanted(cli)
		       ? xstrdup(cli->value[OPTION_OUT])
		       : fresh_dir(name);
}
