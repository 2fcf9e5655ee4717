/* cmd_compare.c - `kchaos compare`: run directories side by side. */
#include "base/mem.h"
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/hunt_report.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "report/compare/compare.h"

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

/* `kind` is that of the first folder. */
static int cmd_compare_check_folders(const struct cli *cli, const char *kind,
				     const char *plural,
				     bool (*is_of_kind)(const char *dir), struct err *e)
{
	if (cli->count[OPTION_JSON] || cli->count[OPTION_TOLERANCE])
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--%s' compares single runs: name those in '%s'",
			       cli->count[OPTION_JSON] ? "json" : "tolerance",
			       cli->args[0]);
	for (size_t i = 1; i < cli->n_args; i++)
		if (!is_of_kind(cli->args[i]))
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' is a %s, and '%s' is none: name only %s, or only runs",
				cli->args[0], kind, cli->args[i], plural);
	return 0;
}

/* The last of the `len` parts against those before it. */
static int cmd_compare_check_hunt(const struct cli *cli, const struct hunt_summary *parts,
				  size_t len, struct err *e)
{
	const struct hunt_summary *last = &parts[len - 1];

	for (size_t i = 0; i + 1 < len; i++) {
		if (strcmp(parts[i].scenario, last->scenario) != 0)
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' and '%s' have different scenarios: join only hunts of one",
				cli->args[i], cli->args[len - 1]);
		if (parts[i].seed == last->seed && parts[i].shard == last->shard &&
		    parts[i].shards == last->shards)
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' and '%s' have the same seed and shard, and so the same episodes: name one of them",
				cli->args[i], cli->args[len - 1]);
	}
	return 0;
}

static int cmd_compare_hunts(const struct cli *cli, struct err *e)
{
	struct hunt_summary *parts = xcalloc(cli->n_args, sizeof(*parts));
	int rc = cmd_compare_check_folders(cli, "hunt", "hunts", dir_has_hunt, e);

	for (size_t i = 0; rc == 0 && i < cli->n_args; i++)
		rc = hunt_summary_load(&parts[i], cli->args[i], e) < 0
			     ? -1
			     : cmd_compare_check_hunt(cli, parts, i + 1, e);
	if (rc == 0) {
		struct tree told = {0};
		enum verdict all = hunt_report_joined(&told, parts, cli->args,
						      cli->n_args);

		series_print_tree(&told);
		tree_release(&told);
		rc = cli->count[OPTION_REGRESSION] ? verdict_exit_code(all) : 0;
	}
	for (size_t i = 0; i < cli->n_args; i++)
		hunt_summary_release(&parts[i]);
	free(parts);
	return rc;
}

static int cmd_compare_series(const struct cli *cli, struct err *e)
{
	struct run_series s;
	int rc;

	if (cmd_compare_check_folders(cli, "series", "series", dir_has_series, e) < 0)
		return -1;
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
	if (cli->n_args && dir_has_hunt(cli->args[0]))
		return cmd_compare_hunts(cli, e);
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
