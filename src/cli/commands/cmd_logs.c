/* cmd_logs.c - `kchaos logs`: the last lines of a running node, or all logs of a stored run. */
#include "base/str.h"
#include "cli/open/hosts.h"
#include "cli/open/latest_runs.h"
#include "cli/open/project.h"
#include "cli/output/log_text.h"
#include "runner/analyse/analyse.h"
#include "runner/cluster/cluster.h"
#include "runner/report/folder.h"

enum { LOGS_TAIL = 100, LOGS_TAIL_MOST = 1000000 };

/* ---- a running cluster ---- */

static const struct node *cmd_logs_find_node(const struct cluster *c, const char *name,
					     struct err *e)
{
	const struct topology *t = cluster_topology(c);
	const struct node *n = topology_any_by_name(t, name), *there;
	int64_t id;
	struct strbuf names = STRBUF_INIT;

	if (!n && str_to_int(name, &id) && id >= 0 && id <= INT32_MAX)
		n = topology_by_id(t, (int32_t)id);
	if (n)
		return n;
	if (cluster_missing(c)) {
		err_set(e, CODE_HOST_UNSEEN,
			"no responding host has a node '%s' of project '%s'; %s", name,
			t->project, cluster_missing(c));
		return NULL;
	}
	for (size_t i = 0; (there = topology_each(t, i)); i++)
		strbuf_addf(&names, "%s%s", i ? ", " : "", there->name);
	err_set(e, CODE_NODE_UNNAMED, "project '%s' has no node '%s'; it has %s",
		t->project, name, strbuf_text(&names));
	strbuf_release(&names);
	return NULL;
}

static int print_log(const struct cli *cli, const char *project, const char *node,
		     int64_t lines, struct err *e)
{
	struct cluster *c = attach_to_see(cli, project, e);
	struct strbuf text = STRBUF_INIT;
	const struct node *n;
	int rc = -1;

	if (!c)
		return -1;
	n = cmd_logs_find_node(c, node, e);
	if (n)
		rc = cluster_log_tail(c, n, (size_t)lines, &text, e);
	if (rc == 0)
		(void)fputs(strbuf_text(&text), stdout); /* main() checks stdout */
	strbuf_release(&text);
	cluster_free(c);
	return rc;
}

static int logs_of_node(const struct cli *cli, int64_t tail, struct err *e)
{
	char *project = only_project(cli, cli->value[OPTION_PROJECT], e);
	int rc = project ? print_log(cli, project, cli->args[0], tail ? tail : LOGS_TAIL,
				     e)
			 : -1;

	free(project);
	return rc;
}

/* ---- a stored run ---- */

static int logs_choose_source(const struct run *run, const char *name,
			      struct log_choice *choice, struct err *e)
{
	struct text_list all = log_sources(run);
	struct strbuf names = STRBUF_INIT;
	const struct node *n = NULL;
	int64_t id;
	int rc = 0;

	for (size_t i = 0; i < all.len; i++)
		strbuf_addf(&names, "%s%s", i ? ", " : "", all.items[i]);
	if (str_to_int(name, &id) && id >= 0 && id <= INT32_MAX)
		n = topology_by_id(&run->header.topology, (int32_t)id);
	if (text_list_has(&all, name))
		text_list_add(&choice->sources, name);
	else if (n)
		text_list_add(&choice->sources, n->name);
	else
		rc = err_set(e, CODE_RUN_HAS_NOT,
			     "the run has no source '%.100s'; it has %s", name,
			     strbuf_text(&names));
	strbuf_release(&names);
	text_list_release(&all);
	return rc;
}

static int logs_choose_phase(const struct findings *f, const char *text, struct span *out,
			     struct err *e)
{
	const struct plan *plan = &f->run->header.plan;
	const struct phase_finding *p;
	int64_t number = 0;

	(void)str_to_int(text, &number);
	for (size_t i = plan->n_phases; i-- > 0;)
		if (strcmp(text, plan->phases[i].name) == 0)
			number = (int64_t)i + 1;
	if (number < 1 || number > (int64_t)plan->n_phases)
		return err_set(
			e, CODE_RUN_HAS_NOT,
			"the run has no phase '%.100s': 1 to %zu, or a phase's name",
			text, plan->n_phases);
	p = &f->phases[number - 1];
	if (!p->begun)
		return err_set(e, CODE_RUN_HAS_NOT, "phase '%.100s' did not start", text);
	*out = (struct span){p->begin_ns, p->end_ns};
	return 0;
}

static int logs_choose_time(const struct cli *cli, enum option option,
			    const struct findings *f, int64_t *out_ns, struct err *e)
{
	if (!cli->count[option] || log_time_parse(f, cli->value[option], out_ns))
		return 0;
	return err_set(
		e, CODE_OPTION_VALUE,
		"option '--%s' must be a time of the report such as +12.5, or one in UTC such as 07:35:48, not '%.100s'",
		cli_options[option].name, cli->value[option]);
}

/* The arguments are sources. */
static int logs_choose(const struct cli *cli, const struct findings *f,
		       struct log_choice *choice, struct err *e)
{
	struct span *within = &choice->within;

	for (size_t i = 0; i < cli->n_args; i++)
		if (logs_choose_source(f->run, cli->args[i], choice, e) < 0)
			return -1;
	if ((cli->count[OPTION_PHASE] &&
	     logs_choose_phase(f, cli->value[OPTION_PHASE], within, e) < 0) ||
	    logs_choose_time(cli, OPTION_FROM, f, &within->from_ns, e) < 0 ||
	    logs_choose_time(cli, OPTION_TO, f, &within->to_ns, e) < 0)
		return -1;
	if (within->from_ns > within->to_ns)
		return err_set(
			e, CODE_OPTION_VALUE,
			"the chosen time ends before it begins; check '--from' and '--to'");
	return 0;
}

static int logs_of_open_run(const struct cli *cli, const struct run *run, int64_t tail,
			    struct err *e)
{
	struct log_choice choice = {.within = {INT64_MIN, INT64_MAX},
				    .tail = (size_t)tail,
				    .is_unfolded = cli->count[OPTION_ALL] > 0,
				    .is_utc = cli->count[OPTION_UTC] > 0};
	struct findings f;
	int rc;

	if (findings_make_outline(&f, run, NULL, e) < 0)
		return -1;
	rc = logs_choose(cli, &f, &choice, e);
	if (rc == 0)
		logs_print(&f, &choice, stdout); /* main() checks stdout */
	text_list_release(&choice.sources);
	findings_release(&f);
	return rc;
}

static bool logs_argument_is_path(const char *text)
{
	return strchr(text, '/') || strcmp(text, ".") == 0 || strcmp(text, "..") == 0;
}

static int logs_of_run(const struct cli *cli, int64_t tail, struct err *e)
{
	struct cli only_run = *cli, sources = *cli;
	struct text_list dirs;
	struct run run;
	int rc;

	only_run.n_args = cli->n_args && (logs_argument_is_path(cli->args[0]) ||
					  folder_kind_of(cli->args[0]) != FOLDER_OTHER);
	if (only_run.n_args) {
		sources.args++;
		sources.n_args--;
	}
	if (runs_named_or_latest(&only_run, 1, &dirs, e) < 0)
		return -1;
	rc = folder_refuse_several(dirs.items[0], e) < 0
		     ? -1
		     : run_open(&run, dirs.items[0], e);
	if (rc == 0) {
		rc = logs_of_open_run(&sources, &run, tail, e);
		run_close(&run);
	}
	text_list_release(&dirs);
	return rc;
}

/* ---- which of the two ---- */

static bool logs_may_be_of_node(const struct cli *cli)
{
	return cli->n_args == 1 && !logs_argument_is_path(cli->args[0]) &&
	       !cli->count[OPTION_PHASE] && !cli->count[OPTION_FROM] &&
	       !cli->count[OPTION_TO] && !cli->count[OPTION_ALL] &&
	       !cli->count[OPTION_UTC];
}

/* A running node comes before a run of its name. The latest run never stands in for a cluster that is gone. */
static int logs_of_name(const struct cli *cli, int64_t tail, struct err *e)
{
	struct err why = {0};

	if (logs_of_node(cli, tail, &why) == 0)
		return 0;
	if (folder_kind_of(cli->args[0]) != FOLDER_OTHER)
		return logs_of_run(cli, tail, e);
	return err_set(e, (int)why.code, "%s; for a stored run: 'kchaos logs RUN %.100s'",
		       why.msg, cli->args[0]);
}

int command_logs(const struct cli *cli, struct err *e)
{
	bool names_cluster = cli->count[OPTION_PROJECT] || cli->count[OPTION_HOSTS];
	int64_t tail = 0;

	if (cli->count[OPTION_TAIL] && (!str_to_int(cli->value[OPTION_TAIL], &tail) ||
					tail < 1 || tail > LOGS_TAIL_MOST))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--tail' must be a number from 1 to 1000000, not '%s'",
			cli->value[OPTION_TAIL]);
	if (logs_may_be_of_node(cli))
		return names_cluster ? logs_of_node(cli, tail, e)
				     : logs_of_name(cli, tail, e);
	if (names_cluster)
		return err_set(
			e, CODE_ARGUMENTS,
			"with '--project' or '--hosts', 'kchaos logs' takes one running node, and no option of a stored run");
	return logs_of_run(cli, tail, e);
}
