/* cmd_compare.c - `kchaos compare`: run directories side by side. */
#include "base/mem.h"
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "report/compare/compare.h"

#include <stdio.h>

enum { EXIT_WORSE = 1 };

static int cmd_compare_print(const struct cli *cli, const struct loaded_run *runs,
			     size_t len)
{
	struct strbuf out = STRBUF_INIT;
	struct comparison c;
	bool worse;

	compare_make(&c, runs, len);
	if (cli->count[OPTION_JSON])
		compare_json(&c, &out);
	else
		compare_text(&c, live_columns(), live_may_colour(stdout), &out);
	worse = compare_is_worse(&c);
	cli_print(&out);
	compare_release(&c);
	return worse && cli->count[OPTION_REGRESSION] ? EXIT_WORSE : 0;
}

static int cmd_compare_judge_series(const struct run_series *s)
{
	if (run_series_is_worse(s))
		return EXIT_WORSE;
	return s->unfinished.len || s->n_variants < 2 ||
			       s->variants[s->n_variants - 1].len < 2
		       ? verdict_exit_code(VERDICT_INCONCLUSIVE)
		       : 0;
}

static int cmd_compare_series(const struct cli *cli, struct err *e)
{
	struct run_series s;
	int rc;

	if (cli->count[OPTION_JSON])
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--json' compares single runs: name those in '%s'",
			       cli->args[0]);
	run_series_open(&s, cli->args[0], cli_rigour(cli));
	rc = cli->count[OPTION_REGRESSION] ? cmd_compare_judge_series(&s) : 0;
	if (s.len)
		series_print(&s);
	else
		rc = err_set(e, CODE_ARGUMENTS,
			     "no run of the series '%s' has finished; run it again",
			     cli->args[0]);
	run_series_close(&s);
	return rc;
}

int command_compare(const struct cli *cli, struct err *e)
{
	struct loaded_run *runs;
	struct text_list dirs;
	int rc;

	if (cli->n_args == 1 && dir_has_series(cli->args[0]))
		return cmd_compare_series(cli, e);
	if (cli->n_args == 1)
		return err_set(
			e, CODE_ARGUMENTS,
			"'kchaos compare' requires RUN RUN..., or no argument for the latest two runs");
	if (runs_named_or_latest(cli, 2, &dirs, e) < 0)
		return -1;
	rc = loaded_runs_open(&runs, (const char *const *)dirs.items, dirs.len,
			      cli_rigour(cli), e);
	if (rc == 0) {
		rc = cmd_compare_print(cli, runs, dirs.len);
		loaded_runs_close(runs, dirs.len);
	}
	text_list_release(&dirs);
	return rc;
}
