/* cmd_analyse.c - `kchaos analyse`, and the last step of `kchaos run`: the same code. */
#include "base/layout.h"
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/formats.h"
#include "cli/output/github.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "cli/output/verdict.h"
#include "runner/report/json/results.h"

static void print_line(const char *name, enum verdict v, const char *sentence,
		       const char *dir)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "%s: %s: %s (%s)\n", name, verdict_name(v), sentence, dir);
	cli_print(&out);
}

/* Indented JSON without its lines: a newline in it is one between values, for those in texts are escaped. */
static void print_on_one_line(const struct loaded_run *run)
{
	char *json = report_json(&run->f, &run->v);

	for (char *line = json, *end; *line; line = end) {
		line += strspn(line, " \n");
		end = line + strcspn(line, "\n");
		(void)fwrite(line, 1, (size_t)(end - line), stdout);
	}
	(void)putchar('\n'); /* main() checks stdout */
	free(json);
}

static int cmd_analyse_print(const struct loaded_run *run,
			     const struct verdict_opts *opts, struct err *e)
{
	struct report_request t = {.runs = run,
				   .len = 1,
				   .colour = live_may_colour(stdout),
				   .width = live_columns(),
				   .names_files = true};

	if (opts->stream) {
		print_on_one_line(run);
		return 0;
	}
	if (!opts->quiet || opts->json)
		return format_write_report(format_find(opts->json    ? "json"
						       : opts->brief ? "short"
								     : "text",
						       e),
					   &t, e);
	print_line(run->f.run->header.plan.name, run->v.overall, run->v.sentence.en,
		   run->dir);
	return 0;
}

int verdict_of_loaded_run(const struct loaded_run *run, const struct verdict_opts *opts,
			  struct err *e)
{
	struct strbuf files = STRBUF_INIT;
	int rc = format_files(run, &files, e);

	if (rc == 0)
		rc = cmd_analyse_print(run, opts, e);
	if (rc == 0 && !opts->quiet && !opts->json && !opts->stream && !opts->brief)
		(void)printf("%s/: %s\n", run->dir, strbuf_text(&files));
	strbuf_release(&files);
	github_write_report_in_ci(run);
	return rc < 0 ? rc : verdict_exit_code(run->v.overall);
}

int verdict_of_run(const char *dir, const struct verdict_opts *opts, struct err *e)
{
	struct loaded_run run;
	int rc;

	if (loaded_run_open(&run, dir, opts->rigour, e) < 0)
		return -1;
	rc = verdict_of_loaded_run(&run, opts, e);
	loaded_run_close(&run);
	return rc;
}

/* Those of each finished run, and of the whole. */
static int cmd_analyse_write_series(const struct cli *cli, const struct series_result *r,
				    struct err *e)
{
	struct strbuf files = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < r->series.len; i++)
		rc = format_files(&r->series.runs[i], &files, e);
	strbuf_release(&files);
	return rc < 0 ? -1 : series_write_result(cli, r, NULL, e);
}

static int cmd_analyse_series(const struct cli *cli, const struct text_list *dirs,
			      struct err *e)
{
	struct series_result r;
	int rc = series_result_open(&r, series_source_of(dirs, cli_rigour(cli)), e);

	if (rc == 0)
		rc = cmd_analyse_write_series(cli, &r, e);
	if (rc == 0 && cli->count[OPTION_JSON])
		rc = series_write_report(cli, &r, format_find("json", e),
					 (struct report_request){0}, e);
	else if (rc == 0 && cli->count[OPTION_QUIET])
		print_line(r.state.scenario, r.state.verdict, r.state.sentence,
			   dirs->items[0]);
	else if (rc == 0)
		series_print(&r);
	rc = rc < 0 ? -1 : verdict_exit_code(r.state.verdict);
	series_result_close(&r);
	return rc;
}

int command_analyse(const struct cli *cli, struct err *e)
{
	struct verdict_opts opts = {.rigour = cli_rigour(cli),
				    .json = cli->count[OPTION_JSON] > 0,
				    .quiet = cli->count[OPTION_QUIET] > 0};
	struct text_list dirs;
	int rc;

	if (runs_named_or_latest(cli, 1, &dirs, e) < 0)
		return -1;
	rc = folder_has_result(folder_kind_of(dirs.items[0]))
		     ? cmd_analyse_series(cli, &dirs, e)
		     : verdict_of_run(dirs.items[0], &opts, e);
	text_list_release(&dirs);
	return rc;
}
