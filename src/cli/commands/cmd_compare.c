/* cmd_compare.c - `kchaos compare`: run directories side by side. */
#include "base/mem.h"
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "report/compare/compare.h"

#include <ctype.h>
#include <stdio.h>

enum { EXIT_WORSE = 1 };

static int cmd_compare_print(const struct cli *cli, const struct loaded_run *runs,
			     size_t len, double tolerance)
{
	struct strbuf out = STRBUF_INIT;
	struct comparison c;
	bool worse;

	compare_make(&c, runs, len, tolerance);
	if (cli->count[OPTION_JSON])
		compare_json(&c, &out);
	else
		compare_text(&c, live_columns(), live_may_colour(stdout), &out);
	worse = compare_is_worse(&c);
	cli_print(&out);
	compare_release(&c);
	return worse && cli->count[OPTION_REGRESSION] ? EXIT_WORSE : 0;
}

static int cmd_compare_series(const struct cli *cli, struct err *e)
{
	struct run_series s;
	int rc;

	if (cli->count[OPTION_JSON] || cli->count[OPTION_TOLERANCE])
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--%s' compares single runs: name those in '%s'",
			       cli->count[OPTION_JSON] ? "json" : "tolerance",
			       cli->args[0]);
	for (size_t i = 1; i < cli->n_args; i++)
		if (!dir_has_series(cli->args[i]))
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' is a series, and '%s' is none: name only series, or only runs",
				cli->args[0], cli->args[i]);
	rc = run_series_open(
		&s, (struct series_source){cli->args, cli->n_args, cli_rigour(cli), 0},
		e);
	if (rc == 0 && s.len) {
		series_print(&s);
		rc = cli->count[OPTION_REGRESSION]
			     ? verdict_exit_code(run_series_regression(&s))
			     : 0;
	} else if (rc == 0) {
		rc = err_set(e, CODE_ARGUMENTS,
			     "no run of the series '%s' has finished; run it again",
			     cli->args[0]);
	}
	run_series_close(&s);
	return rc;
}

static int cmd_compare_tolerance(const struct cli *cli, double *out, struct err *e)
{
	const char *text = cli->value[OPTION_TOLERANCE];
	char *end;

	*out = COMPARE_USUAL_TOLERANCE;
	if (!text)
		return 0;
	*out = (double)strtoul(text, &end, 10) / 100;
	return isdigit((unsigned char)*text) && (!*end || strcmp(end, "%") == 0)
		       ? 0
		       : err_set(e, CODE_OPTION_VALUE,
				 "option '--tolerance' takes a whole percentage, such as 50%%, not '%.100s'",
				 text);
}

int command_compare(const struct cli *cli, struct err *e)
{
	struct loaded_run *runs;
	struct text_list dirs;
	double tolerance;
	int rc;

	if (cli->n_args && dir_has_series(cli->args[0]))
		return cmd_compare_series(cli, e);
	if (cli->n_args == 1)
		return err_set(
			e, CODE_ARGUMENTS,
			"'kchaos compare' requires RUN RUN..., or no argument for the latest two runs");
	if (cmd_compare_tolerance(cli, &tolerance, e) < 0 ||
	    runs_named_or_latest(cli, 2, &dirs, e) < 0)
		return -1;
	rc = loaded_runs_open(&runs, (const char *const *)dirs.items, dirs.len,
			      cli_rigour(cli), e);
	if (rc == 0) {
		rc = cmd_compare_print(cli, runs, dirs.len, tolerance);
		loaded_runs_close(runs, dirs.len);
	}
	text_list_release(&dirs);
	return rc;
}
