/* cmd_plan.c - `kchaos plan`: what a scenario will do to its cluster, or for a finished run, whether the forecast was right. */
#include "base/clock.h"
#include "cli/arguments/command.h"
#include "cli/arguments/products.h"
#include "cli/open/open.h"
#include "cli/output/console.h"
#include "compose/compose.h"
#include "compose/nodes/compose_settings.h"
#include "model/plan/survival.h"
#include "predict/check/forecast_check.h"
#include "predict/report/check_json.h"
#include "predict/report/forecast_json.h"
#include "predict/simulation/forecast.h"
#include "runner/load/load.h"
#include "runner/record/reader.h"
#include "runner/report/folder.h"
#include "runner/report/loaded_run.h"

#include <unistd.h>

/* ---- a scenario ---- */

/* The clients of a run are those of this kchaos. */
static void plan_set_client(const struct plan *plan, struct failover_settings *s)
{
	struct params environment = {0}, defaults = {0};

	load_describe(plan, &environment, &defaults);
	failover_settings_set_client(s, params_text(&environment, "librdkafka", NULL));
	params_release(&environment);
	params_release(&defaults);
}

/* A forecast that takes longer says how far it is: on a terminal in one line, else now and then. */
#define PROGRESS_FIRST_NS NS_PER_S
#define PROGRESS_LINE_NS  (5 * NS_PER_S)

struct plan_progress {
	struct clock clock;
	int64_t next_ns;
	bool is_terminal, is_shown;
};

static void plan_show_progress(void *arg, size_t done, size_t all)
{
	static const char erase_line[] = "\r\033[K";
	struct plan_progress *p = arg;
	int64_t now_ns = clock_now(&p->clock);

	if (p->is_terminal && p->is_shown)
		console_write_raw(stderr, erase_line, strlen(erase_line));
	if (done == all || now_ns < p->next_ns)
		return;
	(void)fprintf(stderr, "simulation %zu of %zu, about %.0f s left%s", done, all,
		      ns_to_s(now_ns) * (double)(all - done) / (double)done,
		      p->is_terminal ? "" : "\n");
	p->is_shown = true;
	if (!p->is_terminal)
		p->next_ns = now_ns + PROGRESS_LINE_NS;
}

static void plan_print_forecast(const struct cli *cli, const struct plan *plan,
				const struct compose *c)
{
	const struct topology *t = compose_topology(c);
	struct forecast_input in = {.plan = plan, .topology = t};
	struct strbuf out = STRBUF_INIT;
	SCOPED(compose_settings_release) struct compose_settings settings = {};
	struct plan_progress progress = {.next_ns = PROGRESS_FIRST_NS,
					 .is_terminal = isatty(STDERR_FILENO)};
	SCOPED(forecast_release) struct forecast f = {};

	compose_settings_read(&settings, c, t);
	plan_set_client(plan, &settings.failover);
	in.settings = &settings.failover;
	in.traits = settings.traits;
	in.progress = cli->count[OPTION_QUIET] ? NULL : plan_show_progress;
	in.progress_arg = &progress;
	clock_start(&progress.clock);
	forecast_make(&f, &in);
	if (cli->count[OPTION_JSON])
		forecast_json(&f, &out);
	else if (!cli->count[OPTION_QUIET])
		forecast_text(&f, &out);
	cli_print(&out);
}

static int plan_scenario(const struct cli *cli, struct err *e)
{
	SCOPED(opened_release) struct opened o = {};
	int rc = check_scenario(&o, cli, cli->args[0], e);

	if (rc == 0 && !o.compose)
		rc = err_set(
			e, CODE_NOT_EXTERNAL,
			"a prediction needs a Compose file; for a cluster with 'bootstrap', use 'kchaos what-if %s'",
			o.plan.external.servers);
	if (rc == 0 && plan_outgrows_cluster(&o.plan, compose_topology(o.compose)))
		rc = err_set(
			e, CODE_FILE_INVALID,
			"there is nothing to predict, because the cluster is too small for the scenario; add the missing nodes");
	if (rc == 0)
		plan_print_forecast(cli, &o.plan, o.compose);
	return rc;
}

/* ---- a finished run ---- */

static int plan_run(const struct cli *cli, struct err *e)
{
	struct strbuf out = STRBUF_INIT;
	struct loaded_run run;

	if (loaded_run_open(&run, cli->args[0], false, e) < 0)
		return -1;
	if (cli->count[OPTION_JSON])
		forecast_check_json(run.f.forecast, &out);
	else if (!cli->count[OPTION_QUIET])
		forecast_check_text(run.f.forecast, &out);
	cli_print(&out);
	loaded_run_close(&run);
	return 0;
}

static int command_plan(const struct cli *cli, struct err *e)
{
	return folder_kind_of(cli->args[0]) == FOLDER_OTHER ? plan_scenario(cli, e)
							    : plan_run(cli, e);
}

BEFORE_MAIN(command_plan_register)
{
	cli_provide_command("plan", command_plan);
}
