/* cmd_plan.c - `kchaos plan`: what a scenario will do to its cluster, or for a finished run, whether the forecast was right. */
#include "base/mem.h"
#include "cli/command.h"
#include "cli/open.h"
#include "load/load.h"
#include "nodes/load.h"
#include "predict/forecast.h"
#include "predict/input/compose_settings.h"
#include "record/reader.h"
#include "report/forecast/check_json.h"
#include "report/forecast/forecast_json.h"
#include "report/loaded_run.h"
#include "scenario/scenario.h"

/* ---- a scenario ---- */

static struct compose *plan_load_compose(const struct plan *plan)
{
	struct compose_opts opts = {.variables = &plan->variables,
				    .client = plan->client.dir ? &plan->client : NULL,
				    .image = plan->image,
				    .hosts = &plan->hosts};
	struct diags ignored = {0}; /* check_scenario() has reported them */
	struct compose *c = compose_load(plan->compose, &opts, &ignored);

	diags_release(&ignored);
	return c;
}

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
	(void)fputs(strbuf_text(&out), stdout); /* main() checks stdout */
	strbuf_release(&out);
	forecast_release(&f);
	compose_settings_release(&settings);
}

static int plan_scenario(const struct cli *cli, struct err *e)
{
	const char *other = cli->value[OPTION_COMPOSE];
	struct scenario s = {0};
	struct diags ignored = {0};
	char *path, *file = NULL;
	struct compose *c = NULL;
	int rc = check_scenario(cli, cli->args[0], e);

	if (rc < 0)
		return -1;
	path = scenario_find(cli->args[0], e);
	file = path && other ? compose_find(other, e) : NULL;
	if (path && (file || !other) &&
	    scenario_load_for(&s, path, file, &ignored) == 0) {
		if (cli->value[OPTION_IMAGE]) {
			free(s.plan.image);
			s.plan.image = xstrdup(cli->value[OPTION_IMAGE]);
		}
		c = plan_load_compose(&s.plan);
	}
	if (c)
		plan_print_forecast(cli, &s.plan, c);
	else
		rc = err_set(e, CODE_FILE_INVALID,
			     "'%s' or its Compose file changed while it was read",
			     cli->args[0]);
	compose_free(c);
	scenario_release(&s);
	diags_release(&ignored);
	free(file);
	free(path);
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
	(void)fputs(strbuf_text(&out), stdout); /* main() checks stdout */
	strbuf_release(&out);
	loaded_run_close(&run);
	return 0;
}

int command_plan(const struct cli *cli, struct err *e)
{
	return run_dir_exists(cli->args[0]) ? plan_run(cli, e) : plan_scenario(cli, e);
}
