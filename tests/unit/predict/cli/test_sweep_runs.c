/* The runs of `kchaos sweep`: their scenarios, and what is read from their directories. */
#include "predict/cli/sweep_runs.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "model/failures/failover_settings.h"
#include "runner/scenario/scenario.h"
#include "scratch.h"
#include "unit.h"

#include <string.h>

static struct compose *compose;
static struct sweep sweep;
static struct sweep_table table;
static char *dir;

static void setup(void)
{
	struct failover_settings settings = failover_settings_of(KAFKA_4_1);
	struct compose_opts opts = {0};
	struct diags d = DIAGS_INIT;

	compose = compose_load("compose/combined-3.yaml", &opts, &d);
	ck_assert_ptr_nonnull(compose);
	diags_release(&d);
	sweep_make(&sweep, "./my/three.yaml", compose_topology(compose), &settings, NULL);
	table = (struct sweep_table){
		.clusters = &sweep, .n = 1, .faults = SWEEP_ALL_FAULTS};
	dir = scratch_dir();
}

static void teardown(void)
{
	sweep_release(&sweep);
	compose_free(compose);
	free(dir);
}

static void check_scenario_of(const struct sweep_fault *f)
{
	struct strbuf text = STRBUF_INIT, wrong = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s = {0};
	struct scenario_source src = {.path = "x.yaml", .trust_files = true};
	const struct action_plan *a;

	sweep_scenario(&sweep, f, "x", "it's/here.yaml", &text);
	src.text = strbuf_text(&text);
	src.len = text.len;
	if (scenario_parse(&s, &src, &d) == 0)
		(void)scenario_check(&s, compose_topology(compose), &d);
	diags_text(&d, &wrong);
	ck_assert_str_eq(strbuf_text(&wrong), "");
	ck_assert_ptr_nonnull(strstr(s.plan.compose, "it's/here.yaml"));
	ck_assert_int_eq(s.plan.phases[1].for_ns, SWEEP_PHASE_NS);
	a = &s.plan.phases[1].actions[0];
	ck_assert_str_eq(a->kind, f->kind);
	ck_assert_str_eq(params_text(&a->params, "target", ""), f->target);
	ck_assert_int_eq(params_num(&a->params, "for", 0), f->for_ns);
	strbuf_release(&wrong);
	strbuf_release(&text);
	scenario_release(&s);
	diags_release(&d);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

TEST(each_failure_has_a_scenario)
{
	for (const struct sweep_fault *f = sweep_faults; f->name; f++)
		check_scenario_of(f);
}

TEST(a_folder_that_is_no_run_is_inconclusive)
{
	struct sweep_runs runs = {.dir = dir, .table = &table};
	char *run = path_join(dir, "my-three-kill-a-broker");
	struct strbuf out = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs(run, &e), 0);
	sweep_runs_read(&runs);
	ck_assert_int_eq(sweep.results[0].state, SWEEP_NOT_RUN);
	ck_assert_int_eq(sweep.results[1].state, SWEEP_INCONCLUSIVE);
	ck_assert_str_eq(sweep.results[1].run, run);
	sweep_text(&table, &out);
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&out), "  measured                inconclusive\n"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out),
				     "inconclusive: ./my/three.yaml, kill a broker: "));
	strbuf_release(&out);
	free(run);
}
