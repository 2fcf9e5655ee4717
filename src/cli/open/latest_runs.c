#include "cli/open/latest_runs.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/layout.h"
#include "report/run_summary.h"

#include <sys/stat.h>

/* A run that ended before it wrote run.json has only the time of its folder. */
static bool run_may_be_newer(const struct run_summary *unread,
			     const struct run_summary *than)
{
	struct stat st;

	return than->why || stat(unread->dir, &st) < 0 ||
	       st.st_mtime >= than->header.wall_start_ns / NS_PER_S;
}

static int latest_runs_take(const struct run_summaries *all, size_t count,
			    struct text_list *dirs, struct err *e)
{
	struct strbuf line = STRBUF_INIT;

	for (const struct run_summary *r = all->run; r < all->run + all->len; r++)
		if (r->why && run_may_be_newer(r, &all->run[count - 1]))
			return err_set(
				e, (int)r->code,
				"'%s' may be the latest run, but cannot be read; name a run, or remove this folder: %s",
				r->dir, r->why);
	strbuf_addf(&line, "kchaos: using the latest run%s:", count > 1 ? "s" : "");
	while (count-- > 0) {
		text_list_add(dirs, all->run[count].dir);
		strbuf_addf(&line, " %s", all->run[count].dir);
	}
	layout_clean(&line, 0);
	(void)fprintf(stderr, "%s\n", strbuf_text(&line));
	strbuf_release(&line);
	return 0;
}

int runs_named_or_latest(const struct cli *cli, size_t count, struct text_list *dirs,
			 struct err *e)
{
	struct run_summaries all = {0};
	int rc;

	*dirs = (struct text_list){0};
	for (size_t i = 0; i < cli->n_args; i++)
		text_list_add(dirs, cli->args[i]);
	if (cli->n_args)
		return 0;
	if (path_is_dir("runs") && run_summaries_read(&all, "runs", e) < 0)
		return -1;
	if (all.len && all.len >= count)
		rc = latest_runs_take(&all, count, dirs, e);
	else
		rc = err_set(
			e, CODE_ARGUMENTS,
			"'kchaos %s' found %s in runs/; name a run's directory, or start one with 'kchaos run'",
			cli->command->name, all.len ? "too few runs" : "no run");
	run_summaries_release(&all);
	return rc;
}
