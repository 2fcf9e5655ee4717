/* cmd_plan.c - `kchaos plan`: what a scenario will do to its cluster, or for a finished run, whether the forecast was right. */
#include "cli/command.h"
#include "cli/open.h"
#include "compose/compose.h"
#include "load/load.h"
#include "model/survival.h"
#include "predict/forecast.h"
#include "predict/input/compose_settings.h"
#include "record/reader.h"
#include "report/forecast/check_json.h"
#include "report/forecast/forecast_json.h"
#include "report/loaded_run.h"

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

static void plan_print_forecast(const struct cli *cli, const struct plan *plan,
				const struct compose *c)
{
	const struct topology *t = compose_topology(c);
	struct forecast_input in = {.plan = plan, .topology = t};
	struct strbuf out = STRBUF_INIT;
	struct compose_settings settings;
	struct forecast f;

	compose_settings_read(&settings, c, t);
	plan_set_client(plan, &settings.failover);
	in.settings = &settings.failover;
	in.traits = settings.traits;
	forecast_make(&f, &in);
	if (cli->count[OPTION_JSON])
		forecast_json(&f, &out);
	else if (!cli->count[OPTION_QUIET])
		forecast_text(&f, &out);
	cli_print(&out);
	forecast_release(&f);
	compose_settings_release(&settings);
}

static int plan_scenario(const struct cli *cli, struct err *e)
{
	struct opened o;
	int rc = check_scenario(&o, cli, cli->args[0], e);

	if (rc == 0 && plan_outgrows_cluster(&o.plan, compose_topology(o.compose)))
		rc = err_set(
			e, CODE_FILE_INVALID,
			"there is nothing to predict, because the cluster is too small for the scenario; add the missing nodes");
	if (rc == 0)
		plan_print_forecast(cli, &o.plan, o.compose);
	opened_release(&o);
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
		forecast_check_json(&run.forecast, &out);
	else if (!cli->count[OPTION_QUIET])
		forecast_check_text(&run.forecast, &out);
	cli_print(&out);
	loaded_run_close(&run);
	return 0;
}

int command_plan(const struct cli *cli, struct err *e)
{
	return run_dir_exists(cli->args[0]) ? plan_run(cli, e) : plan_scenario(cli, e);
}
