#include "cli/output/run_document.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/word_list.h"
#include "cli/output/formats.h"
#include "cli/output/output_file.h"
#include "runner/report/document/writeup.h"
#include "runner/report/render/converter.h"

#include <time.h>

enum { DOCUMENT_STEPS_CHECKED = 200 };

bool run_document_is_wanted(const struct cli *cli)
{
	const struct format *f = format_of_file(cli->value[OPTION_OUT]);

	return f && word_list_has("md pdf docx", f->name);
}

/* Its steps are not known yet, so each picture that it may have counts. */
static int run_document_check_pictures(const char *file, struct err *e)
{
	SCOPED(text_free) char *dir = path_dir(file);

	for (enum writeup_picture kind = 0; kind < WRITEUP_PICTURES; kind++) {
		size_t steps = kind == PICTURE_OF_TIMELINE ? 1 : DOCUMENT_STEPS_CHECKED;

		for (size_t step = 1; step <= steps; step++) {
			SCOPED(text_free)
			char *name = writeup_picture_name(file, 0, kind, step);
			SCOPED(text_free) char *path = path_join(dir, name);

			if (output_file_check(&(struct output_file){.path = path}, e) < 0)
				return -1;
		}
	}
	return 0;
}

static int run_document_check_markdown(const char *file, struct err *e)
{
	struct strbuf kept = STRBUF_INIT;
	int merged = writeup_merge(file, "", &kept, e);
	struct output_file text = {.path = file, .has_words_of_user = merged > 0};

	strbuf_release(&kept);
	if (merged < 0 || output_file_check(&text, e) < 0)
		return -1;
	return run_document_check_pictures(file, e);
}

int run_document_check(const struct cli *cli, struct err *e)
{
	const char *file = cli->value[OPTION_OUT];
	enum lang lang;

	if (format_lang(cli->value[OPTION_LANG], &lang, e) < 0)
		return -1;
	if (!run_document_is_wanted(cli))
		return 0;
	if (converter_check(format_of_file(file)->name, e) < 0)
		return -1;
	if (format_of_file(file)->write == writeup_md && !output_is_stream(file))
		return run_document_check_markdown(file, e);
	return output_file_check(&(struct output_file){.path = file}, e);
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
