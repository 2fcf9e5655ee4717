/* cmd_report.c - `kchaos report`: prints the results of finished runs in one of several formats. */
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"

static int cmd_report_runs(const struct cli *cli, const struct text_list *dirs,
			   const struct format *format, struct report_request t,
			   struct err *e)
{
	struct loaded_run *runs;
	int rc;

	if (loaded_runs_open(&runs, (const char *const *)dirs->items, dirs->len,
			     cli_rigour(cli), e) < 0)
		return -1;
	t.runs = runs;
	t.len = dirs->len;
	if (!cli->value[OPTION_LANG])
		t.lang = format_run_lang(&runs->run.header);
	rc = format_write_report(format, &t, e);
	loaded_runs_close(runs, dirs->len);
	return rc;
}

static int cmd_report_series(const struct cli *cli, const struct text_list *dirs,
			     const struct format *format, struct report_request t,
			     struct err *e)
{
	struct series_result r;
	int rc = series_result_open(&r, series_source_of(dirs, cli_rigour(cli)), e);

	if (rc == 0)
		rc = series_write_report(cli, &r, format, t, e);
	series_result_close(&r);
	return rc;
}

static int cmd_report_write(const struct cli *cli, const struct text_list *dirs,
			    struct err *e)
{
	const char *name = cli->value[OPTION_FORMAT];
	const char *file = cli->value[OPTION_OUT];
	const struct format *format = !name && format_of_file(file)
					      ? format_of_file(file)
					      : format_find(name ? name : "text", e);
	struct report_request t = {.is_verbose = cli->count[OPTION_VERBOSE] > 0,
				   .colour = !file && live_may_colour(stdout),
				   .width = file ? 0 : live_columns(),
				   .file = file && strcmp(file, "-") != 0 ? file : NULL};

	if (!format || format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0)
		return -1;
	return folder_has_result(folder_kind_of(dirs->items[0]))
		       ? cmd_report_series(cli, dirs, format, t, e)
		       : cmd_report_runs(cli, dirs, format, t, e);
}

/* Nothing in the directories is changed, unless the report is to be there. */
int command_report(const struct cli *cli, struct err *e)
{
	struct text_list dirs;
	int rc;

	if (runs_named_or_latest(cli, 1, &dirs, e) < 0)
		return -1;
	rc = cmd_report_write(cli, &dirs, e);
	text_list_release(&dirs);
	return rc;
}
