#include "cli/process/run_checks.h"

#include "cli/open/plan_options.h"
#include "cli/open/step_option.h"
#include "cli/output/run_document.h"
#include "cli/process/experiments.h"
#include "cli/process/retry.h"
#include "runner/record/vacant_dir.h"

static int run_check_adopt(const struct cli *cli, struct err *e)
{
	if (!cli->count[OPTION_ADOPT])
		return 0;
	if (cli->count[OPTION_PROJECT] || cli->count[OPTION_KEEP])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--adopt' cannot be combined with '--project' or '--keep': it names the project and keeps it running");
	if (cli->count[OPTION_COMPOSE] || cli->count[OPTION_IMAGE])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--adopt' cannot be combined with '--compose' or '--image': an adopted cluster already runs");
	if (cli->count[OPTION_NODES] || cli->count[OPTION_KAFKA])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--adopt' cannot be combined with '--nodes' or '--kafka': an adopted cluster already runs");
	if (cli->count[OPTION_CLUSTER])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--adopt' and '--cluster' each name the cluster: give only one");
	if (cli->count[OPTION_DATA] || cli->count[OPTION_IN_PLACE])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--adopt' cannot be combined with '--data' or '--in-place': an adopted cluster runs on its own data");
	return 0;
}

static int run_check_experiment(const struct cli *cli, struct err *e)
{
	if (cli->count[OPTION_TRY_FIXES])
		return experiment_check_fixes(cli, e);
	if (cli->count[OPTION_VARY] || cli->count[OPTION_REPEAT] ||
	    experiment_asks_role(cli))
		return experiment_check_series(cli, e);
	return experiment_check_single(cli, e);
}

int run_check_options(const struct cli *cli, struct err *e)
{
	enum data_mode data;
	uint64_t seed;
	int repeats;

	if (retry_of_option(cli, &repeats, e) < 0 || run_document_check(cli, e) < 0 ||
	    run_check_experiment(cli, e) < 0 || run_check_adopt(cli, e) < 0 ||
	    cli_apply_data_mode(cli, &data, e) < 0 || step_check_options(cli, e) < 0)
		return -1;
	return cli_apply_seed(cli, &seed, e);
}

int run_check_opened(const struct cli *cli, struct opened *o, struct err *e)
{
	if (cli->count[OPTION_TRY_FIXES] &&
	    experiment_check_fixes_cluster(o->compose != NULL, e) < 0)
		return -1;
	if (cli->count[OPTION_STEP] && step_prepare(&o->plan, e) < 0)
		return -1;
	return cli->value[OPTION_OUT] && !run_document_is_wanted(cli)
		       ? record_check_vacant(cli->value[OPTION_OUT], e)
		       : 0;
}
