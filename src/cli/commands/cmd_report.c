/* cmd_report.c - `kchaos report`: prints the results of finished runs in one of several formats. */
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"

static int cmd_report_write(const struct cli *cli, const struct loaded_run *runs,
			    size_t len, struct err *e)
{
	const char *name = cli->value[OPTION_FORMAT];
	const char *file = cli->value[OPTION_OUT];
	const struct format *format = !name && format_of_file(file)
					      ? format_of_file(file)
					      : format_find(name ? name : "text", e);
	struct report_request t = {.runs = runs,
				   .len = len,
				   .is_verbose = cli->count[OPTION_VERBOSE] > 0,
				   .colour = !file && live_may_colour(stdout),
				   .width = file ? 0 : live_columns(),
				   .file = file && strcmp(file, "-") != 0 ? file : NULL};

	if (!format || format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0)
		return -1;
	if (!cli->value[OPTION_LANG])
		t.lang = format_run_lang(&runs->run.header);
	return format_write_report(format, &t, e);
}

/* Nothing in the directories is changed, unless the report is to be there. */
int command_report(const struct cli *cli, struct err *e)
{
	struct loaded_run *runs;
	struct text_list dirs;
	int rc;

	if (runs_named_or_latest(cli, 1, &dirs, e) < 0)
		return -1;
	rc = loaded_runs_open(&runs, (const char *const *)dirs.items, dirs.len,
			      cli_rigour(cli), e);
	if (rc == 0) {
		rc = cmd_report_write(cli, runs, dirs.len, e);
		loaded_runs_close(runs, dirs.len);
	}
	text_list_release(&dirs);
	return rc;
}
