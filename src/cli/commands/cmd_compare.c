/* cmd_compare.c - `kchaos compare`: run directories side by side. */
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "runner/report/compare/compare.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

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

static enum verdict cmd_compare_verdict(const struct cli *cli,
					const struct series_result *r)
{
	if (!cli->count[OPTION_REGRESSION])
		return r->state.is_finished ? VERDICT_PASS : VERDICT_INCONCLUSIVE;
	return r->state.kind == FOLDER_SERIES ? run_series_regression(&r->series)
					      : r->state.verdict;
}

static int cmd_compare_series(const struct cli *cli, const struct text_list *dirs,
			      struct err *e)
{
	struct series_result r;
	int rc;

	if (cli->count[OPTION_JSON] || cli->count[OPTION_TOLERANCE])
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--%s' compares single runs: name those in '%s'",
			       cli->count[OPTION_JSON] ? "json" : "tolerance",
			       dirs->items[0]);
	rc = series_result_open(&r, series_source_of(dirs, cli_rigour(cli)), e);
	if (rc == 0) {
		series_print(&r);
		rc = verdict_exit_code(cmd_compare_verdict(cli, &r));
	}
	series_result_close(&r);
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

static int cmd_compare_runs(const struct cli *cli, const struct text_list *dirs,
			    double tolerance, struct err *e)
{
	struct loaded_run *runs;
	int rc;

	if (dirs->len == 1 && !folder_holds_runs(folder_kind_of(dirs->items[0])))
		return err_set(
			e, CODE_ARGUMENTS,
			"'kchaos compare' requires RUN RUN..., or no argument for the latest two runs");
	if (loaded_runs_open(&runs, (const char *const *)dirs->items, dirs->len,
			     cli_rigour(cli), e) < 0)
		return -1;
	rc = cmd_compare_print(cli, runs, dirs->len, tolerance);
	loaded_runs_close(runs, dirs->len);
	return rc;
}

int command_compare(const struct cli *cli, struct err *e)
{
	struct text_list dirs;
	double tolerance;
	int rc;

	if (cmd_compare_tolerance(cli, &tolerance, e) < 0 ||
	    runs_named_or_latest(cli, 2, &dirs, e) < 0)
		return -1;
	rc = folder_has_result(folder_kind_of(dirs.items[0]))
		     ? cmd_compare_series(cli, &dirs, e)
		     : cmd_compare_runs(cli, &dirs, tolerance, e);
	text_list_release(&dirs);
	return rc;
}
