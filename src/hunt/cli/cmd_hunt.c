/* cmd_hunt.c - `kchaos hunt`: a run without faults, the search, and the shrinking of what it finds. */
#include "base/file.h"
#include "base/mem.h"
#include "cli/output/series_output.h"
#include "cli/output/written_scenario.h"
#include "hunt/aims.h"
#include "hunt/cli/hunt_report.h"
#include "hunt/cli/hunt_runs.h"
#include "hunt/hunted_scenario.h"

#include <inttypes.h>

#define HUNT_USUAL_NS   (NS_PER_HOUR / 3)
#define SHRINK_USUAL_NS (NS_PER_HOUR / 4)

struct hunt {
	struct hunt_runs runs;
	int64_t search_ns, shrink_ns;
	struct shard shard;
	struct hunt_search search;
	struct hunt_summary summary;
	struct tree told;
};

static bool run_has_all_phases(const struct findings *f)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (!f->phases[i].ended || f->phases[i].ended_by == PHASE_END_TIMEOUT)
			return false;
	return !f->overloaded;
}

/* It shows the timeouts that are in effect, and that no fault is blamed for what happens anyway. Returns an exit code; 0: go on. */
static int hunt_rehearse(struct hunt_runs *h, struct hunt_summary *summary, struct err *e)
{
	struct hunt_outcome o;
	struct loaded_run run;
	int code = 0;

	h->ops.run(h, &(struct hunt_schedule){0}, 1, "rehearsing", &o);
	if (!o.run)
		return err_set(
			e, CODE_ENVIRONMENT,
			"the run without faults has ended for the reason above; correct it, and hunt again");
	if (hunt_runs_load(h, o.run, &run, e) < 0)
		return -1;
	h->ops.frame_ns = h->ops.now(h);
	if (o.result == HUNT_FAILED || !run_has_all_phases(&run.f)) {
		code = verdict_exit_code(o.result == HUNT_FAILED ? VERDICT_FAIL
								 : VERDICT_INCONCLUSIVE);
		(void)printf(
			"%s  without any fault: %s\nSee `kchaos report %s`, and hunt when that is fixed.\n",
			o.result == HUNT_FAILED ? "FAIL" : "INCONCLUSIVE",
			run.v.sentence.en, run.dir);
		if (o.result == HUNT_FAILED)
			summary->found = xasprintf("without any fault: %s",
						   run.v.sentence.en);
	} else {
		hunt_space_find(&h->space, h->doc.root, &run.f);
	}
	loaded_run_close(&run);
	return code;
}

/* `run`: the one that has failed. */
static int hunt_save_example(const struct hunt_runs *h, const struct hunt_example *x,
			     const struct loaded_run *run, struct err *e)
{
	const char *options = run->run.header.plan.options;
	char *scenario = hunted_scenario_text(h->doc.root, &h->space, &x->schedule,
					      h->seed);
	char *rate = hunt_example_rate(x);
	struct strbuf text = STRBUF_INIT;
	struct pair_list variables = {0};
	int rc;

	strbuf_addf(&text, "# Found by `kchaos hunt`. It %s.\n", rate);
	if (options)
		strbuf_addf(&text, "# Run it with%.*s\n", (int)strcspn(options, "\r\n"),
			    options);
	strbuf_addstr(&text, scenario);
	written_scenario_refer(&text, &variables);
	rc = file_write_atomic(h->file, strbuf_text(&text), text.len, e);
	if (rc == 0)
		written_scenario_name_variables(&h->cli, h->file, &variables);
	pair_list_release(&variables);
	strbuf_release(&text);
	free(rate);
	free(scenario);
	return rc;
}

static int hunt_conclude_failure(struct hunt *h, struct err *e)
{
	struct hunt_example x = {.schedule = h->search.schedule,
				 .outcome = h->search.outcome};
	struct loaded_run run;
	int rc;

	hunt_shrink(&x, &h->runs.space, &h->runs.ops,
		    h->runs.ops.now(&h->runs) + h->shrink_ns);
	if (hunt_runs_load(&h->runs, x.outcome.run, &run, e) < 0)
		return -1;
	hunt_runs_name_file(&h->runs);
	rc = hunt_save_example(&h->runs, &x, &run, e);
	if (rc < 0)
		(void)err_wrap(e, "the failing scenario is only in %s", run.dir);
	h->summary.found = hunt_report_example(&h->told, &h->runs.space, &x, &run,
					       h->runs.file);
	loaded_run_close(&run);
	return rc < 0 ? -1 : verdict_exit_code(VERDICT_FAIL);
}

static int hunt_conclude_nothing(struct hunt *h, struct err *e)
{
	const struct hunt_coverage *c = &h->search.coverage;
	const bool is_refused = c->episodes && h->runs.is_incomplete &&
				cli_rigour(&h->runs.cli) & JUDGE_COMPLETE;
	enum hunt_ending ending = is_refused ? HUNT_IS_REFUSED : HUNT_HAS_ENDED;

	if (h->search.outcome.result == HUNT_STOPPED ||
	    series_was_interrupted(&h->runs.runner))
		ending = HUNT_IS_UNFINISHED;
	hunt_report_list(&h->told, "boundary", &h->runs.boundaries);
	hunt_report_nothing(&h->told, c, h->runs.doc.root, &h->runs.expected,
			    &h->runs.held, ending);
	if (h->search.outcome.result == HUNT_STOPPED)
		return err_set(
			e, CODE_ENVIRONMENT,
			"the hunt ended early, for the reason above; correct it, and hunt again");
	return c->episodes && !is_refused ? 0 : verdict_exit_code(VERDICT_INCONCLUSIVE);
}

static int hunt_save_start(struct hunt *h, struct err *e)
{
	h->summary = (struct hunt_summary){.scenario = xstrdup(path_last(h->runs.stem)),
					   .seed = h->runs.seed,
					   .shard = (int32_t)h->shard.number,
					   .shards = (int32_t)h->shard.of,
					   .is_unfinished = true};
	return hunt_summary_save(&h->summary, h->runs.dir, e) < 0
		       ? -1
		       : series_write_start(&h->runs.cli, h->runs.dir, e);
}

/* `code` is that of hunt_execute(). */
static int hunt_save_end(struct hunt *h, int code, struct err *e)
{
	h->summary.is_unfinished = code < 0 || series_was_interrupted(&h->runs.runner);
	h->summary.is_conclusive = h->summary.found ||
				   (code == 0 && !h->summary.is_unfinished);
	series_print_tree(&h->told);
	if ((h->told.len && series_save_tree(&h->told, h->runs.dir, "hunt.md", e) < 0) ||
	    hunt_summary_save(&h->summary, h->runs.dir, e) < 0)
		return -1;
	return series_write_end(&h->runs.cli, h->runs.dir, e);
}

static int hunt_execute(struct hunt *h, struct err *e)
{
	int code;

	if (!h->runs.runner.is_quiet)
		(void)fprintf(stderr, "seed %" PRIu64 ", recorded in %s\n", h->runs.seed,
			      h->runs.dir);
	code = hunt_rehearse(&h->runs, &h->summary, e);
	if (code != 0)
		return code;
	hunt_search(&h->search, &h->runs.space, &h->runs.ops, h->runs.seed, h->shard,
		    h->search_ns);
	hunt_summary_cover(&h->summary, &h->runs.space, &h->search.coverage);
	hunt_report_coverage(&h->told, &h->summary);
	hunt_report_list(&h->told, "obstacle", &h->runs.obstacles);
	hunt_report_list(&h->told, "warning", &h->runs.warnings);
	return h->search.outcome.result == HUNT_FAILED ? hunt_conclude_failure(h, e)
						       : hunt_conclude_nothing(h, e);
}

int command_hunt(const struct cli *cli, struct err *e)
{
	struct hunt h = {.search_ns = HUNT_USUAL_NS, .shrink_ns = SHRINK_USUAL_NS};
	struct err later = {0};
	int rc;

	if (series_budget_of_option(cli, OPTION_FOR, &h.search_ns, e) < 0 ||
	    series_budget_of_option(cli, OPTION_SHRINK, &h.shrink_ns, e) < 0 ||
	    series_shard_of_option(cli, &h.shard, e) < 0)
		return -1;
	rc = hunt_runs_open(&h.runs, cli, e);
	if (rc == 0)
		rc = hunt_save_start(&h, e);
	if (rc == 0) {
		series_begin(&h.runs.runner, cli);
		rc = hunt_execute(&h, e);
		if (hunt_save_end(&h, rc, rc < 0 ? &later : e) < 0)
			rc = -1;
		series_end(&h.runs.runner);
	}
	if (h.runs.runner.is_interrupted) {
		*e = (struct err){0};
		rc = err_set(e, CODE_INTERRUPTED,
			     "interrupted; the finished runs are in %s", h.runs.dir);
	}
	hunt_summary_release(&h.summary);
	tree_release(&h.told);
	hunt_runs_close(&h.runs);
	return rc;
}
