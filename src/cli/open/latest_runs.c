#include "cli/open/latest_runs.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/layout.h"
#include "runner/report/run_summary.h"

#include <sys/stat.h>

/* A run that ended before it wrote run.json has only the time of its folder. */
static bool run_may_be_newer(const struct run_summary *unread,
			     const struct run_summary *than)
{
	struct stat st;

	return than->why || stat(unread->dir, &st) < 0 ||
	       st.st_mtime >= than->header.wall_start_ns / NS_PER_S;
}

/* Newest first. A series that is the latest stands alone; earlier ones are passed over. Returns their number; 0: too few. */
static size_t latest_runs_choose(const struct run_summaries *all, size_t count,
				 const struct run_summary **out)
{
	size_t n = 0;

	for (const struct run_summary *r = all->run; r < all->run + all->len && n < count;
	     r++)
		if (n == 0 || !folder_holds_runs(r->kind))
			out[n++] = r;
	if (n && folder_holds_runs(out[0]->kind))
		return 1;
	return n == count ? n : 0;
}

static int latest_runs_take(const struct run_summaries *all,
			    const struct run_summary *const *chosen, size_t count,
			    struct text_list *dirs, struct err *e)
{
	enum folder_kind kind = folder_holds_runs(chosen[0]->kind) ? chosen[0]->kind
								   : FOLDER_RUN;
	struct strbuf line = STRBUF_INIT;

	for (const struct run_summary *r = all->run; r < all->run + all->len; r++)
		if (r->why && run_may_be_newer(r, chosen[count - 1]))
			return err_set(
				e, (int)r->code,
				"'%s' may be the latest run, but cannot be read; name a run: %s",
				r->dir, r->why);
	strbuf_addf(&line, "kchaos: using the latest %s%s:", folder_kind_words(kind),
		    count > 1 ? "s" : "");
	while (count-- > 0) {
		text_list_add(dirs, chosen[count]->dir);
		strbuf_addf(&line, " %s", chosen[count]->dir);
	}
	(void)fprintf(stderr, "%s\n", strbuf_text(&line));
	strbuf_release(&line);
	return 0;
}

int runs_named_or_latest(const struct cli *cli, size_t count, struct text_list *dirs,
			 struct err *e)
{
	const struct run_summary *chosen[LATEST_RUNS_MAX];
	struct run_summaries all = {0};
	int rc;

	*dirs = (struct text_list){0};
	for (size_t i = 0; i < cli->n_args; i++)
		text_list_add(dirs, cli->args[i]);
	if (cli->n_args)
		return 0;
	if (path_is_dir("runs") && run_summaries_read(&all, "runs", e) < 0)
		return -1;
	count = latest_runs_choose(&all, count, chosen);
	if (count)
		rc = latest_runs_take(&all, chosen, count, dirs, e);
	else
		rc = err_set(
			e, CODE_ARGUMENTS,
			"'kchaos %s' found %s in runs/; name a run's directory, or start one with 'kchaos run'",
			cli->command->name, all.len ? "too few runs" : "no run");
	run_summaries_release(&all);
	return rc;
}
