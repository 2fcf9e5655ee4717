#include "cli/process/retry.h"

#include "base/file.h"
#include "base/layout.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/output/formats.h"

enum { RETRIES_MAX = 100 };

int retry_of_option(const struct cli *cli, int *out, struct err *e)
{
	const char *text = cli->value[OPTION_RETRY];
	int64_t n = 0;

	if (text && (!str_to_int(text, &n) || n < 0 || n > RETRIES_MAX))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--retry' must be a whole number from 0 to %d, not '%.100s'",
			RETRIES_MAX, text);
	if (n > 0 && cli->count[OPTION_KEEP])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--retry' cannot be combined with '--keep': each attempt would leave a cluster running");
	*out = (int)n;
	return 0;
}

/* Numbered once more if an earlier command has left that name. Caller frees. */
static char *retry_free_name(const struct loaded_run *run)
{
	int attempt = run->run.header.repeats + 1;
	char *name = xasprintf("%s.attempt-%d", run->dir, attempt);

	for (int i = 2; file_exists(name); i++) {
		free(name);
		name = xasprintf("%s.attempt-%d-%d", run->dir, attempt, i);
	}
	return name;
}

/* Build servers collect the JUnit files of all folders, and only that of the last attempt counts. */
static void retry_remove_junit(const char *dir)
{
	char *path = path_join(dir, "junit.xml");

	(void)remove(path); /* it has just been written there */
	free(path);
}

static int retry_move(const struct loaded_run *run, const char *to, struct err *e)
{
	struct strbuf files = STRBUF_INIT;
	int rc = format_files(run, &files, e);

	strbuf_release(&files);
	if (rc < 0)
		return -1;
	if (rename(run->dir, to) != 0)
		return err_set_errno(e, CODE_FILE_WRITE, "cannot rename '%s' to '%s'",
				     run->dir, to);
	retry_remove_junit(to);
	return 0;
}

char *retry_set_aside(const struct loaded_run *run)
{
	struct err e = {0};
	char *aside;

	if (!verdicts_blame_machine(&run->v, &run->f))
		return NULL;
	aside = retry_free_name(run);
	if (retry_move(run, aside, &e) == 0)
		return aside;
	log_warning(e.code, "run", "%s; the run is not repeated", e.msg);
	free(aside);
	return NULL;
}

static void retry_announce(const struct loaded_run *run, const char *aside,
			   int most_repeats)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(
		&text,
		"\ninconclusive: %s\nkept in %s; attempt %d of at most %d follows\n\n",
		run->v.sentence.en, aside, run->run.header.repeats + 2, most_repeats + 1);
	(void)fputs(strbuf_text(&text), stderr);
	strbuf_release(&text);
}

int retry_or_verdict(const char *dir, const struct verdict_opts *opts, int most_repeats,
		     bool *out_again, struct err *e)
{
	struct loaded_run run;
	char *aside;
	int rc;

	if (loaded_run_open(&run, dir, opts->rigour, e) < 0)
		return -1;
	aside = run.run.header.repeats < most_repeats ? retry_set_aside(&run) : NULL;
	if (aside && !opts->quiet)
		retry_announce(&run, aside, most_repeats);
	*out_again = aside != NULL;
	rc = aside ? 0 : verdict_of_loaded_run(&run, opts, e);
	loaded_run_close(&run);
	free(aside);
	return rc;
}
