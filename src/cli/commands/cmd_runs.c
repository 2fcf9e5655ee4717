/* cmd_runs.c - `kchaos runs` and `kchaos show`: lists finished runs, and shows a summary of one. */
#include "base/layout.h"
#include "cli/arguments/command.h"
#include "cli/open/latest_runs.h"
#include "cli/output/live.h"
#include "cli/output/series_output.h"
#include "runner/report/run_summary.h"

int command_runs(const struct cli *cli, struct err *e)
{
	const char *dir = cli->n_args ? cli->args[0] : "runs";
	struct strbuf out = STRBUF_INIT;
	struct run_summaries all;

	if (run_summaries_read(&all, dir, e) < 0)
		return -1;
	if (cli->count[OPTION_JSON])
		run_summaries_json(&all, &out);
	else if (all.len)
		run_summaries_text(&all, live_may_colour(stdout), &out);
	else
		strbuf_addf(&out, "no runs in '%s'\n", dir);
	cli_print(&out);
	run_summaries_release(&all);
	return 0;
}

/* Each format with the command that makes it. */
static void cmd_show_append_formats(const struct run_summary *b, struct strbuf *out)
{
	struct table table = {.align = "ll"};

	for (const struct format *f = formats; f->name; f++) {
		if (folder_has_result(b->kind) && !series_has_format(f))
			continue;
		table_add(&table, "kchaos report %s --format %s", b->dir, f->name);
		table_add(&table, "%s", f->about);
	}
	strbuf_addstr(out, "\nreports\n");
	table_print(&table, 2, (size_t)live_columns(), out);
}

int command_show(const struct cli *cli, struct err *e)
{
	struct strbuf out = STRBUF_INIT;
	struct text_list dirs;
	struct run_summary b;
	int rc = 0;

	if (runs_named_or_latest(cli, 1, &dirs, e) < 0)
		return -1;
	run_summary_read(&b, dirs.items[0]);
	text_list_release(&dirs);
	if (b.why) {
		rc = err_set(e, (int)b.code, "%s", b.why);
	} else {
		run_summary_text(&b, live_columns(), &out);
		if (b.kind != FOLDER_RUNS)
			cmd_show_append_formats(&b, &out);
		cli_print(&out);
	}
	run_summary_release(&b);
	return rc;
}
