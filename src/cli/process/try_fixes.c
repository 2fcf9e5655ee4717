/* try_fixes.c - --try-fixes: after a FAIL, runs the scenario with each candidate until one has been measured as a fix. */
#include "cli/process/experiments.h"

#include "base/file.h"
#include "base/format.h"
#include "base/mem.h"
#include "cli/output/run_document.h"
#include "cli/output/series_output.h"
#include "runner/advice/candidates.h"

struct fix_trials {
	const struct cli *cli;
	struct series_runner runner;
	uint64_t seed;
	/* on the runner's clock */
	int64_t until_ns;
	struct loaded_run failed;
	struct fix_candidates candidates;
	char *dir;
	struct tree told;
	/* Candidates that may be a fix, because their runs were not made, or gave no answer. */
	size_t undecided;
	/* The runs without a change, and those of them that had the first run's failure. That run had to fail, so it is none of them. */
	size_t controls_made;
	struct proportion controls;
};

enum trial_outcome { TRIAL_PASSED, TRIAL_FAILED, TRIAL_OPEN };

/* What the runs of one candidate have shown. */
struct fix_trial {
	/* borrowed */
	struct text_list sets;
	/* 0: without a change */
	size_t variant, runs, passes;
	struct strbuf measured;
	/* why the last run did not count as a pass; or NULL */
	char *why;
	/* An expectation that the first run failed has not failed in the last one. */
	bool has_improved;
};

static bool fix_trials_have_time(struct fix_trials *t)
{
	return !series_was_interrupted(&t->runner) && !series_is_stuck(&t->runner) &&
	       clock_now(&t->runner.clock) + series_each_ns(&t->runner) <= t->until_ns;
}

/* Only the value, without where and when it was seen. */
static void fix_append_observed(struct strbuf *out, const struct expect_result *j)
{
	const char *text = j->observed.en ? j->observed.en : "-",
		   *details = strstr(text, " (");

	if (expect_is(j->expect, EXPECT_OF_SPLIT_BRAIN))
		strbuf_addstr(out, DURATION_TEXT((int64_t)j->value));
	else
		strbuf_add(out, text, details ? (size_t)(details - text) : strlen(text));
}

/* Of the first expectation that failed. */
static void fix_trial_note_value(struct fix_trial *x, const struct loaded_run *failed,
				 const struct loaded_run *tried)
{
	size_t i = 0;

	while (i < failed->v.len && failed->v.expect_result[i].verdict != VERDICT_FAIL)
		i++;
	if (x->measured.len || i >= failed->v.len || tried->v.len != failed->v.len)
		return;
	fix_append_observed(&x->measured, &failed->v.expect_result[i]);
	strbuf_addstr(&x->measured, " → ");
	fix_append_observed(&x->measured, &tried->v.expect_result[i]);
	strbuf_addstr(&x->measured, ", ");
}

static enum trial_outcome fix_trial_judge(struct fix_trials *t, struct fix_trial *x,
					  const struct loaded_run *run)
{
	for (size_t i = 0; i < run->v.len && i < t->failed.v.len; i++)
		x->has_improved |= t->failed.v.expect_result[i].verdict == VERDICT_FAIL &&
				   run->v.expect_result[i].verdict != VERDICT_FAIL;
	x->runs++;
	x->passes += run->v.overall == VERDICT_PASS;
	x->why = run->v.overall == VERDICT_PASS ? fix_objection(&t->failed.f, &run->f)
						: xstrdup(run->v.sentence.en);
	fix_trial_note_value(x, &t->failed, run);
	if (x->variant && run->v.overall == VERDICT_FAIL)
		fix_candidates_extend(&t->candidates, x->variant - 1, &run->f, &run->v);
	if (run->v.overall == VERDICT_INCONCLUSIVE)
		return TRIAL_OPEN;
	return x->why ? TRIAL_FAILED : TRIAL_PASSED;
}

static enum trial_outcome fix_trial_run(struct fix_trials *t, struct fix_trial *x,
					size_t round, const char *label)
{
	enum trial_outcome outcome = TRIAL_OPEN;
	uint64_t seed = t->seed + round;
	struct loaded_run run;
	struct err e = {0};
	char *dir;

	if (!fix_trials_have_time(t)) {
		x->why = xstrdup(t->runner.is_interrupted || series_is_stuck(&t->runner)
					 ? "the trials ended early"
					 : "no time was left");
		return outcome;
	}
	dir = series_run_dir(t->dir, x->variant, round);
	series_announce(&t->runner, "%s", label);
	if (exit_code_is_verdict(series_run(
		    &t->runner, t->cli,
		    (struct series_turn){.dir = dir, .sets = &x->sets, .seed = &seed},
		    &e)) &&
	    loaded_run_open(&run, dir, cli_rigour(t->cli), &e) == 0) {
		outcome = fix_trial_judge(t, x, &run);
		loaded_run_close(&run);
	} else {
		x->why = xstrdup("its run ended without a verdict");
	}
	series_remove_junit(dir);
	free(dir);
	return outcome;
}

static void fix_trial_release(struct fix_trial *x)
{
	strbuf_release(&x->measured);
	free(x->why);
}

/* Controls serve all candidates. False: there is no time for one. */
static bool fix_trials_add_control(struct fix_trials *t)
{
	struct fix_trial same = {.measured = STRBUF_INIT};
	enum trial_outcome outcome;

	if (!fix_trials_have_time(t))
		return false;
	outcome = fix_trial_run(t, &same, t->controls_made++, "without a change");
	t->controls.n += outcome != TRIAL_OPEN;
	t->controls.k += outcome == TRIAL_FAILED && !same.passes && !same.has_improved;
	fix_trial_release(&same);
	return true;
}

/* The candidate and the unchanged scenario take turns, until it fails, is proven, or the time is up. */
static enum trial_outcome fix_trial_repeat(struct fix_trials *t, struct fix_trial *x,
					   const char *label)
{
	while (!fix_is_proven(t->controls, x->passes, x->variant)) {
		enum trial_outcome outcome;

		if (x->runs > t->controls_made && fix_trials_add_control(t))
			continue;
		if (x->runs == FIX_ROUNDS_MAX)
			return TRIAL_OPEN;
		outcome = fix_trial_run(t, x, x->runs, label);
		if (outcome != TRIAL_PASSED)
			return outcome;
	}
	return TRIAL_PASSED;
}

/* The table of the controls and this candidate. Appends what has changed with it to `out`. */
static void fix_trials_compare(struct fix_trials *t, size_t variant, struct strbuf *out)
{
	const char *dir = t->dir;
	char *cost = fix_advised_cost(&t->candidates, variant - 1);
	struct run_series s;

	if (run_series_open(&s,
			    (struct series_source){&dir, 1, cli_rigour(t->cli), variant},
			    &(struct err){0}) == 0 &&
	    s.n_variants == 2) {
		run_series_tell_table(&s, LANG_EN, &t->told);
		strbuf_addf(out, " With it (%c) against without (A): %s.",
			    s.variants[1].letter, run_series_conclusion(&s, 1).en);
	}
	if (cost)
		strbuf_addf(out, " Cost: %s.", cost);
	run_series_close(&s);
	free(cost);
}

static void fix_trials_conclude(struct fix_trials *t, const struct fix_trial *x,
				const char *label, bool is_proven)
{
	size_t rounds = fix_rounds_to_prove(t->controls, x->variant);
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text,
		    "%s %s. Without it, the scenario failed %zu of %zu more times.",
		    is_proven ? "Measured fix: run" : "Not proven: running", label,
		    t->controls.k, t->controls.n);
	if (!is_proven && rounds)
		strbuf_addf(
			&text,
			" At this rate, about %zu runs of each would tell: allow more time.",
			rounds);
	fix_trials_compare(t, x->variant, &text);
	tree_add(&t->told, BLOCK_PARAGRAPH, "%s", strbuf_text(&text))->mood =
		is_proven ? STYLE_GOOD : STYLE_NONE;
	strbuf_release(&text);
}

/* True: it has passed each time, until it was proven or no further run was possible. */
static bool fix_trials_try(struct fix_trials *t, const struct text_list *sets,
			   size_t variant)
{
	struct fix_trial x = {.sets = *sets, .variant = variant, .measured = STRBUF_INIT};
	struct strbuf label = STRBUF_INIT;
	enum trial_outcome outcome;
	bool is_last;

	strbuf_addstr(&label, "with");
	for (size_t i = 0; i < sets->len; i++)
		strbuf_addf(&label, " --set %s", sets->items[i]);
	outcome = fix_trial_repeat(t, &x, strbuf_text(&label));
	is_last = outcome == TRIAL_PASSED ||
		  (outcome == TRIAL_OPEN && x.runs && x.passes == x.runs &&
		   !fix_trials_have_time(t));
	if (x.runs)
		strbuf_addf(&x.measured, "passed %zu of %zu%s", x.passes, x.runs,
			    x.why ? "; " : "");
	if (x.why)
		strbuf_addf(&x.measured, "%s: %s",
			    outcome == TRIAL_OPEN ? "undecided" : "no fix", x.why);
	(void)tree_add(&t->told, BLOCK_ITEM, "%s: %s", strbuf_text(&label),
		       strbuf_text(&x.measured));
	t->undecided += outcome == TRIAL_OPEN;
	if (is_last)
		fix_trials_conclude(t, &x, strbuf_text(&label), outcome == TRIAL_PASSED);
	strbuf_release(&label);
	fix_trial_release(&x);
	return is_last;
}

/* What stays of trials that are killed. */
static int fix_trials_save_start(struct fix_trials *t, const char *dir, struct err *e)
{
	size_t len = t->told.len;
	int rc;

	(void)tree_add(&t->told, BLOCK_PARAGRAPH, "The trials are unfinished.");
	rc = series_save_tree(&t->told, dir, "fixes.md", e);
	tree_cut(&t->told, len);
	return rc;
}

static int fix_trials_make(struct fix_trials *t, const char *dir, struct err *e)
{
	bool has_passed = false;
	int rc;

	if (loaded_run_open(&t->failed, dir, cli_rigour(t->cli), e) < 0)
		return -1;
	t->dir = path_join(dir, "fixes");
	t->candidates = fix_candidates_of(&t->failed.f, &t->failed.v);
	tree_add_heading(&t->told, 1, "Fixes that were tried", NULL);
	rc = fix_trials_save_start(t, dir, e);
	for (size_t i = 0; rc == 0 && i < t->candidates.len && !has_passed; i++)
		has_passed = fix_trials_try(t, &t->candidates.at[i], i + 1);
	if (!has_passed)
		(void)tree_add(
			&t->told, BLOCK_PARAGRAPH, "%s",
			!t->candidates.len
				? "None: kchaos knows no setting or newer Kafka that may help here."
			: t->undecided
				? "No fix was measured, but not every candidate is decided."
				: "Nothing helped.");
	if (rc == 0) {
		rc = series_save_tree(&t->told, dir, "fixes.md", e);
		series_print_tree(&t->told);
	}
	fix_candidates_release(&t->candidates);
	tree_release(&t->told);
	loaded_run_close(&t->failed);
	free(t->dir);
	return rc;
}

int experiment_check_fixes_cluster(bool starts_cluster, struct err *e)
{
	return starts_cluster
		       ? 0
		       : err_set(e, CODE_OPTIONS_TOGETHER,
				 "'--try-fixes' changes only a cluster that kchaos starts: run the scenario on a Compose file");
}

int experiment_check_fixes(const struct cli *cli, struct err *e)
{
	int64_t budget_ns;

	if (series_budget_of_option(cli, OPTION_TRY_FIXES, &budget_ns, e) < 0)
		return -1;
	if (cli->count[OPTION_VARY] || cli->count[OPTION_REPEAT])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--try-fixes' chooses its own variants: omit '--vary' and '--repeat'");
	if (experiment_asks_role(cli))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--try-fixes' and the scenario's 'which_role' each choose the variants: omit one of them");
	if (experiment_check_options(cli, OPTION_TRY_FIXES, e) < 0 ||
	    experiment_check_single(cli, e) < 0)
		return -1;
	return experiment_check_fixes_cluster(!cli->count[OPTION_ADOPT], e);
}

int experiment_try_fixes(const struct cli *cli, struct err *e)
{
	struct fix_trials t = {.cli = cli};
	struct series_preview preview = {0};
	int64_t budget_ns = 0;
	char *dir;
	int rc;

	if (series_budget_of_option(cli, OPTION_TRY_FIXES, &budget_ns, e) < 0 ||
	    series_preview(cli, NULL, PREVIEW_PRINTS, &preview, e) < 0 ||
	    experiment_check_fixes_cluster(preview.starts_cluster, e) < 0)
		return -1;
	t.seed = preview.seed;
	dir = run_dir_of_options(cli, preview.name);
	series_begin(&t.runner, cli);
	rc = series_run(
		&t.runner, cli,
		(struct series_turn){.dir = dir, .seed = &t.seed, .is_shown = true}, e);
	t.until_ns = clock_now(&t.runner.clock) + budget_ns;
	if (rc == verdict_exit_code(VERDICT_FAIL) && fix_trials_make(&t, dir, e) < 0)
		rc = -1;
	series_end(&t.runner);
	if (exit_code_is_verdict(rc) && run_document_write(cli, dir, e) < 0)
		rc = -1;
	free(dir);
	return rc >= 0 && t.runner.is_interrupted
		       ? err_set(e, CODE_INTERRUPTED, "interrupted")
		       : rc;
}
