/* cmd_report.c - `kchaos report`: prints the results of finished runs in one of several formats. */
#include "cli/arguments/command.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"

static int cmd_report_write(const struct cli *cli, const struct loaded_run *runs,
			    size_t len, struct err *e)
{
	const char *name = cli->value[OPTION_FORMAT];
	const char *file = cli->value[OPTION_OUT];
	const struct format *format = format_find(name ? name : "text", e);
	struct report_request t = {.runs = runs,
				   .len = len,
				   .is_verbose = cli->count[OPTION_VERBOSE] > 0,
				   .colour = !file && live_may_colour(stdout),
				   .width = file ? 0 : live_columns(),
				   .file = file && strcmp(file, "-") != 0 ? file : NULL};

	if (!format || format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0)
		return -1;
	return format_write_report(format, &t, e);
}

/* Nothing in the directories is changed, unless the report is to be there. */
int command_report(const struct cli *cli, struct err *e)
{
	struct loaded_run *runs;
	int rc = loaded_runs_open(&runs, cli->args, cli->n_args,
				  cli->count[OPTION_STRICT] > 0, e);

	if (rc == 0) {
		rc = cmd_report_write(cli, runs, cli->n_args, e);
		loaded_runs_close(runs, cli->n_args);
	}
	return rc;
}
