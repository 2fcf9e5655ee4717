/* cmd_sweep.c - `kchaos sweep`: a table of what each kind of failure costs, for several clusters: predicted, and with --run
 * measured. */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/arguments/command.h"
#include "cli/arguments/products.h"
#include "cli/open/open.h"
#include "cli/open/replace_option.h"
#include "compose/nodes/compose_settings.h"
#include "compose/nodes/load.h"
#include "predict/cli/sweep_runs.h"
#include "predict/report/sweep_json.h"
#include "predict/report/sweep_page.h"
#include "runner/scenario/scenario.h"

#define SWEEP_DIR "runs/sweep" /* without -o */

static const char *const usual_clusters[] = {"combined-3", "combined-4", "combined-5",
					     "dedicated-1c3b", "dedicated-3c3b"};

static struct compose *sweep_open_compose(const struct cli *cli, const char *path,
					  struct err *e)
{
	struct replace_plan replace = {0};
	struct compose_opts opts = {.replace = &replace};
	SCOPED(diags_release) struct diags d = {0};
	struct compose *c;

	if (replace_plan_of_option(cli, &replace, e) < 0)
		return NULL;
	c = compose_load(path, &opts, &d);
	if (!c) {
		diags_print(&d);
		(void)err_set(e, CODE_FILE_INVALID, "'%s' has errors", path);
		advise_usual_nodes(cli, path, &opts);
	} else if (!cli->count[OPTION_QUIET]) {
		print_replacement(&compose_topology(c)->replacement,
				  compose_topology(c)->image);
	}
	replace_plan_release(&replace);
	return c;
}

/* *path: of the Compose file, the caller's. */
static int sweep_add_cluster(const struct cli *cli, const char *name, struct sweep *out,
			     char **path, struct err *e)
{
	struct compose_settings settings;
	struct compose *c;

	*path = compose_find_first(name, e);
	c = *path ? sweep_open_compose(cli, *path, e) : NULL;
	if (!c)
		return -1;
	compose_settings_read(&settings, c, compose_topology(c));
	sweep_make(out, name, compose_topology(c), &settings.failover, settings.traits);
	compose_settings_release(&settings);
	compose_free(c);
	return 0;
}

/* ---- --faults ---- */

static int sweep_unknown_fault(const char *name, struct err *e)
{
	const char *near = str_nearest(name, sweep_faults, sweep_fault_count(),
				       sizeof(sweep_faults[0]));

	return near ? err_set(e, CODE_WORD_UNKNOWN,
			      "there is no failure '%s' (did you mean '%s'?)", name, near)
		    : err_set(e, CODE_WORD_UNKNOWN,
			      "there is no failure '%s'; 'kchaos sweep' lists them",
			      name);
}

static int sweep_choose_faults(const char *names, unsigned *out, struct err *e)
{
	*out = names ? 0 : SWEEP_ALL_FAULTS;
	while (names && *names) {
		size_t n = strcspn(names, ",");
		char *name = xstrndup(names, n);
		const struct sweep_fault *f = sweep_fault_find(name);

		if (f)
			*out |= 1U << (f - sweep_faults);
		else
			(void)sweep_unknown_fault(name, e);
		free(name);
		if (!f)
			return -1;
		names += n;
		names += strspn(names, ", ");
	}
	return 0;
}

/* ---- the command ---- */

static int sweep_check_format(const struct cli *cli, struct err *e)
{
	const char *format = cli->value[OPTION_FORMAT];

	if (!format || strcmp(format, "md") == 0)
		return 0;
	return err_set(e, CODE_WORD_UNKNOWN,
		       "'kchaos sweep' has no format '%s': md, or --json", format);
}

static int sweep_use_results(const struct sweep_runs *s, struct err *e)
{
	if (s->cli->count[OPTION_RUN])
		return sweep_runs_make(s, e);
	if (!s->cli->count[OPTION_OUT])
		return 0;
	if (!file_exists(s->dir))
		return err_set(e, CODE_NOT_A_RUN,
			       "'%s' does not exist; 'kchaos sweep --run -o %s' measures",
			       s->dir, s->dir);
	sweep_runs_read(s);
	return 0;
}

static void sweep_print(const struct cli *cli, const struct sweep_table *t)
{
	struct strbuf out = STRBUF_INIT;

	if (cli->count[OPTION_JSON])
		sweep_json(t, &out);
	else if (cli->count[OPTION_FORMAT])
		sweep_page(t, &out);
	else
		sweep_text(t, &out);
	cli_print(&out);
}

static int command_sweep(const struct cli *cli, struct err *e)
{
	const char *const *names = cli->n_args ? cli->args : usual_clusters;
	struct sweep_table t = {.n = cli->n_args ? cli->n_args
						 : ARRAY_LEN(usual_clusters)};
	struct sweep_runs runs = {.cli = cli, .table = &t, .dir = SWEEP_DIR};
	int rc = sweep_choose_faults(cli->value[OPTION_FAULTS], &t.faults, e);

	if (rc == 0)
		rc = sweep_check_format(cli, e);
	if (cli->value[OPTION_OUT])
		runs.dir = cli->value[OPTION_OUT];
	t.clusters = xcalloc(t.n, sizeof(*t.clusters));
	runs.composes = xcalloc(t.n, sizeof(*runs.composes));
	for (size_t i = 0; rc == 0 && i < t.n; i++)
		rc = sweep_add_cluster(cli, names[i], &t.clusters[i], &runs.composes[i],
				       e);
	if (rc == 0)
		rc = sweep_use_results(&runs, e);
	if (rc >= 0)
		sweep_print(cli, &t);
	for (size_t i = 0; i < t.n; i++) {
		sweep_release(&t.clusters[i]);
		free(runs.composes[i]);
	}
	text_list_release(&t.boundaries);
	free(runs.composes);
	free(t.clusters);
	return rc;
}

BEFORE_MAIN(command_sweep_register)
{
	cli_provide_command("sweep", command_sweep);
}
