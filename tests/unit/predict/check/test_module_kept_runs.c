/*
 * The forecasts of the kept runs (tests/data/runs) beside what was observed, with the counts: of the sample, or of all
 * with ALL_KEPT=1. RUNS=DIR adds the run directories in DIR, and prints what was wrong.
 */
#include "base/file.h"
#include "base/mem.h"
#include "kept_run.h"
#include "predict/check/forecast_check.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/report/loaded_run.h"
#include "sanitizer.h"
#include "scratch.h"
#include "unit.h"

#include <dirent.h>
#include <glob.h>
#include <string.h>

/* All runs, from the first fault on. */
struct totals {
	size_t runs, count[NOT_SHOWN + 1];
	size_t records
		[2]
		[2]; /* producers: [expected to lose acknowledged records][lost some] */
	/* Other scenarios may consist of actions about which nothing can be claimed. */
	size_t of_shipped[NOT_SHOWN + 1];
	struct strbuf missed;
};

static void add_records(struct totals *all, const struct loaded_run *run)
{
	for (size_t i = 0; i < run->f.forecast->n_losses; i++) {
		const struct checked_loss *c = &run->f.forecast->losses[i];

		if (c->agreement == AGREES || c->agreement == DIFFERS)
			all->records[c->may_lose][c->lost > 0]++;
		if (c->agreement == DIFFERS)
			strbuf_addf(&all->missed, "\n%s, %s: lost records\n",
				    loaded_run_name(run), c->workload);
	}
}

static bool is_of_shipped_scenario(const struct loaded_run *run)
{
	char *path = xasprintf("scenarios/%s.yaml", run->run.header.plan.name);
	bool is_shipped = file_exists(path);

	free(path);
	return is_shipped;
}

static void add_run(struct totals *all, const char *dir)
{
	struct loaded_run run;
	struct err e = {0};

	ck_assert_msg(loaded_run_open(&run, dir, false, &e) == 0, "%s", e.msg);
	all->runs++;
	for (size_t i = 0; i <= NOT_SHOWN; i++) {
		size_t n = run.f.forecast->count[i] - run.f.forecast->count_early[i];

		all->count[i] += n;
		all->of_shipped[i] += is_of_shipped_scenario(&run) ? n : 0;
	}
	add_records(all, &run);
	if (run.f.forecast->count[DIFFERS]) {
		strbuf_addf(&all->missed, "\n%s\n", loaded_run_name(&run));
		forecast_check_text(run.f.forecast, &all->missed);
	}
	loaded_run_close(&run);
}

static void add_runs(struct totals *all, const char *parent)
{
	DIR *d = opendir(parent);
	const struct dirent *entry;

	ck_assert_msg(d != NULL, "%s cannot be read", parent);
	while ((entry = readdir(d))) {
		char *dir = path_join(parent, entry->d_name);
		char *header = path_join(dir, "run.json");

		if (*entry->d_name != '.' && file_exists(header))
			add_run(all, dir);
		free(header);
		free(dir);
	}
	(void)closedir(d);
}

static bool is_in_sample(const char *sample, const char *archive)
{
	const char *name = strrchr(archive, '/') + 1;
	char *line = xasprintf("\n%.*s\n", (int)(strlen(name) - strlen(".tar.xz")), name);
	bool is_there = strstr(sample, line) != NULL;

	free(line);
	return is_there;
}

static void add_kept_runs(struct totals *all, bool takes_all)
{
	struct strbuf sample = STRBUF_INIT;
	struct err e = {0};
	glob_t archives;

	ck_assert_msg(file_read("tests/data/runs/sample.txt", 1 << 20, &sample, &e) == 0,
		      "%s", e.msg);
	ck_assert_int_eq(glob("tests/data/runs/*.tar.xz", 0, NULL, &archives), 0);
	for (size_t i = 0; i < archives.gl_pathc; i++) {
		const char *archive = archives.gl_pathv[i];

		if (takes_all || is_in_sample(strbuf_text(&sample), archive)) {
			char *dir = kept_unpack(archive);

			add_run(all, dir);
			free(dir);
		}
	}
	globfree(&archives);
	strbuf_release(&sample);
}

/* These hold only for all runs, because the sample prefers the unusual ones. check limits the length of a message. */
static void check_shares(const struct totals *all)
{
	size_t claims = all->count[AGREES] + all->count[DIFFERS];

	ck_assert_msg(all->count[AGREES] * 100 >= claims * 95, "%.3000s",
		      strbuf_text(&all->missed));
	claims = all->of_shipped[AGREES] + all->of_shipped[DIFFERS];
	ck_assert_uint_gt(claims, 200);
	ck_assert_uint_ge(claims * 100, (claims + all->of_shipped[NO_CLAIM]) * 90);
}

/* `make test-kept` makes the same forecasts under the sanitizers. */
SUITE(.timeout = 300, .is_long = true, .is_skipped = UNIT_IS_SANITIZED);

TEST(the_rules_are_right_about_the_kept_runs)
{
	struct totals all = {0};
	const char *all_kept = getenv("ALL_KEPT");
	bool takes_all = all_kept && *all_kept;

	add_kept_runs(&all, takes_all);
	if (getenv("RUNS"))
		add_runs(&all, getenv("RUNS"));
	(void)fprintf(
		stderr,
		"predict: %zu runs; right %zu, wrong %zu, undecided %zu, no claim %zu\n",
		all.runs, all.count[AGREES], all.count[DIFFERS], all.count[UNDECIDED],
		all.count[NO_CLAIM]);
	(void)fprintf(stderr,
		      "predict: producers with lost records: %zu announced, %zu not; "
		      "without: %zu announced, %zu not\n",
		      all.records[true][true], all.records[false][true],
		      all.records[true][false], all.records[false][false]);
	if (getenv("RUNS"))
		(void)fputs(strbuf_text(&all.missed), stderr);
	ck_assert_uint_gt(all.records[true][true], 0);
	ck_assert_uint_eq(all.records[false][true], 0);
	if (takes_all)
		check_shares(&all);
	strbuf_release(&all.missed);
}

SUITE(.timeout = 300);

TEST(a_rolling_restart_that_waited_for_the_isr_is_not_expected_below_the_minimum)
{
	const struct expected_outage *checkout;
	struct loaded_run run;

	kept_open(&run, "rolling-upgrade");
	ck_assert_str_eq(run.f.forecast->forecast.phases[1].name, "upgrade");
	checkout = &run.f.forecast->forecast.phases[1].workloads[0];
	ck_assert_str_eq(checkout->workload, "checkout");
	ck_assert_int_ne(checkout->why, RULE_BELOW_MIN_ISR);
	ck_assert_int_lt(checkout->ns.most, 3 * NS_PER_S);
	loaded_run_close(&run);
}

TEST(a_claim_returns_only_if_the_cluster_was_whole_again)
{
	struct loaded_run run;
	size_t last;

	kept_open(&run, "jbod");
	ck_assert_pstr_eq(run.f.forecast->forecast.phases[2].no_claim, "command");
	ck_assert(run.f.forecast->forecast.records[0].loss_is_unknown);
	loaded_run_close(&run);
	kept_open(&run, "cpu-starved-broker");
	last = run.run.header.plan.n_phases - 1;
	ck_assert_pstr_eq(run.f.forecast->forecast.phases[1].no_claim, "cpu");
	ck_assert_ptr_null(run.f.forecast->forecast.phases[last].no_claim);
	loaded_run_close(&run);
}

TEST(a_loss_that_was_called_impossible_is_wrong)
{
	struct strbuf text = STRBUF_INIT;
	struct loaded_run run;

	kept_open(&run, "minority-kill");
	ck_assert_str_eq(run.f.forecast->losses[0].workload, "checkout");
	ck_assert_int_eq(run.f.forecast->losses[0].agreement, AGREES);
	run.f.reconciliations[0].tally.lost = 3;
	analysis_steps[STEP_FORECAST].release(&run.f);
	analysis_steps[STEP_FORECAST].find(&run.f, nullptr);
	ck_assert_int_eq(run.f.forecast->losses[0].agreement, DIFFERS);
	forecast_check_text(run.f.forecast, &text);
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&text),
		       "wrong about loss: checkout lost 3 acknowledged records\n"));
	strbuf_release(&text);
	loaded_run_close(&run);
}

TEST(the_kind_of_quorum_is_the_recorded_one)
{
	struct loaded_run run;

	kept_open(&run, "disk-replaced");
	ck_assert_ptr_null(run.f.forecast->forecast.phases[1].no_claim);
	loaded_run_close(&run);
	kept_open(&run, "live-questions-lost-voter");
	ck_assert_int_eq(run.run.header.topology.quorum, QUORUM_DYNAMIC);
	ck_assert_ptr_nonnull(run.f.forecast->forecast.phases[1].no_claim);
	loaded_run_close(&run);
}
