/* cmd_cluster.c - `kchaos down` and `heal`: a cluster without a run. */
#include "cli/commands/cmd_cluster.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "cli/arguments/products.h"
#include "cli/open/hosts.h"
#include "cli/open/project.h"
#include "runner/cluster/cluster.h"
#include "runner/cluster/project.h"
#include "runner/fault/heal.h"
#include "runner/fault/stored.h"

#define HOSTS_NS (30 * NS_PER_S)

static bool cmd_cluster_print_progress(void *arg, const char *text)
{
	const bool *quiet = arg;

	if (text && !*quiet)
		(void)fprintf(stderr, "%s\n", text);
	return true;
}

static void cmd_heal_print_progress(void *arg, int32_t node, bool is_error,
				    const char *text)
{
	const bool *quiet = arg;

	(void)node; /* the text names it */
	if (is_error)
		log_failure(CODE_NOT_HEALED, "heal", "%s", text);
	else if (!*quiet)
		(void)fprintf(stderr, "kchaos: %s\n", text);
}

/* Reverts what would outlive the cluster, while the cluster still exists. What cannot be reverted is
 * reported and left to the user, because the journal is removed with the project. *out_engine: the id of the
 * engine, the caller's; NULL when it does not answer. */
static int cmd_down_revert(const struct cli *cli, const char *project, bool *quiet,
			   char **out_engine, struct err *e)
{
	struct err ignored = {0}; /* no engine; or a run has the journal, and will undo */
	struct cluster *c;
	struct journal *j = attach_with_journal(cli, project, &c, &ignored);
	int rc = j ? heal_machine(c, j, cmd_heal_print_progress, quiet, e) : 0;
	struct err stored = {0};

	if (c && project_is_ours(cli, project, &(struct err){0}) > 0 &&
	    stored_faults_revert(c, j, cli->count[OPTION_VOLUMES] > 0,
				 cmd_heal_print_progress, quiet, &stored) < 0) {
		*e = stored;
		rc = -1;
	}
	*out_engine = c ? xstrdup(cluster_engine_id(c)) : NULL;
	journal_close(j);
	cluster_free(c);
	return rc;
}

/* kchaos removes only clusters that it started. The journal of an adopted one has its original state. */
static int cmd_down_check_not_adopted(const struct cli *cli, const char *project,
				      struct err *e)
{
	struct err ignored = {
		0}; /* no engine: the removal meets it again. Held: a run has it */
	struct cluster *c;
	struct journal *j = attach_with_journal(cli, project, &c, &ignored);
	struct undo_entries found = {0};
	bool is_adopted;

	if (j)
		journal_list(j, UNDO_ADOPTED, JOURNAL_ANY_NODE, &found);
	is_adopted = found.len > 0;
	undo_entries_release(&found);
	journal_close(j);
	cluster_free(c);
	if (!is_adopted)
		return 0;
	return err_set(
		e, CODE_NOT_GIVEN_BACK,
		"a run attached to project '%s' and ended without restoring its original state: run 'kchaos heal %s' first",
		project, project);
}

int cmd_down_remove_project(const struct cli *cli, const char *project, struct err *e)
{
	bool quiet = cli->count[OPTION_QUIET] || cli->count[OPTION_JSON];
	struct project_removed removed = {0};
	char *engine;
	struct err left = {0};
	struct hosts hosts;
	size_t locks;
	int undone = cmd_down_revert(cli, project, &quiet, &engine, &left);
	int rc = hosts_of_project(cli, project, &hosts, e);

	if (rc == 0)
		rc = project_remove(NULL, &hosts, project, cli->count[OPTION_VOLUMES] > 0,
				    cmd_cluster_print_progress, &quiet, &removed, e);
	if (rc == 0)
		rc = project_sweep(NULL, &hosts, project, &locks, e);
	hosts_release(&hosts);
	if (rc == 0 && engine)
		forget_journal(engine, project);
	if (rc == 0)
		hosts_forget(project);
	if (rc == 0 && !quiet &&
	    removed.containers + removed.networks + removed.volumes > 0)
		(void)printf("%s: removed; containers %zu, networks %zu, volumes %zu\n",
			     project, removed.containers, removed.networks,
			     removed.volumes);
	free(engine);
	if (rc < 0 && left.code == CODE_FAULT_STORED)
		log_failure(e->code, "down", "%s", e->msg);
	if ((rc == 0 && undone < 0) || left.code == CODE_FAULT_STORED) {
		*e = left;
		rc = -1;
	}
	return rc;
}

int command_down(const struct cli *cli, struct err *e)
{
	SCOPED(text_free) char *project = choose_own_project(cli, e);

	return project && check_unused(cli, project, "down", e) == 0 &&
			       cmd_down_check_not_adopted(cli, project, e) == 0
		       ? cmd_down_remove_project(cli, project, e)
		       : -1;
}

/* The project; also one whose nodes are gone, as long as there is a journal of it. */
static struct cluster *attach_to_heal(const struct cli *cli, const char *project,
				      struct err *e)
{
	struct cluster_opts opts = {.may_be_gone = true, .allow_missing_hosts = true};
	struct cluster *c = attach_project(cli, project, &opts, e);

	if (!c || cluster_topology(c)->len > 0 ||
	    has_journal(cluster_engine_id(c), project))
		return c;
	cluster_free(c);
	opts.may_be_gone = false;
	return attach_project(cli, project, &opts, e);
}

/* The same, once all its hosts answer, or the time is over: then what can be done is done. */
static struct cluster *attach_to_all(const struct cli *cli, const char *project,
				     bool quiet, struct err *e)
{
	struct clock clock;
	struct cluster *c;
	bool was_printed = false;

	clock_start(&clock);
	while ((c = attach_to_heal(cli, project, e)) && cluster_missing(c) &&
	       clock_now(&clock) < HOSTS_NS) {
		if (!was_printed && !quiet)
			(void)fprintf(stderr, "waiting at most %s for %s\n",
				      DURATION_TEXT(HOSTS_NS), cluster_missing(c));
		was_printed = true;
		cluster_free(c);
		clock_sleep_until(&clock, clock_now(&clock) + NS_PER_S);
	}
	if (c && cluster_missing(c))
		log_warning(CODE_NOT_HEALED, "heal",
			    "%s: only faults on the other hosts are reverted now",
			    cluster_missing(c));
	return c;
}

/* Helpers that a run which was killed left beside the nodes. */
static int cmd_heal_remove_helpers(const struct cli *cli, const char *project,
				   size_t *undone, struct err *e)
{
	size_t swept = 0;
	struct hosts hosts;
	int rc = hosts_of_project(cli, project, &hosts, e);

	if (rc == 0)
		rc = project_sweep(NULL, &hosts, project, &swept, e);
	hosts_release(&hosts);

	*undone += swept;
	return rc;
}

/* What can be undone without speaking to the nodes is undone all the same. */
static void heal_join_network(struct cluster *c, struct journal *j)
{
	struct err e = {0};

	if (join_network(c, j, &e) < 0)
		log_warning(e.code, "heal", "%s", e.msg);
}

static int heal_project(const struct cli *cli, const char *project, bool quiet,
			struct err *e)
{
	struct cluster *c;
	struct journal *j = NULL;
	size_t undone = 0;
	int rc = -1;

	project_start_engines(cli, project, cmd_heal_print_progress, &quiet);
	c = attach_to_all(cli, project, quiet, e);
	if (c)
		j = project_journal(cluster_engine_id(c), project, e);
	if (j) {
		cluster_set_progress(c, cmd_cluster_print_progress, &quiet);
		heal_join_network(c, j);
		heal_await_inflight(c, j, cmd_heal_print_progress, &quiet);
		rc = heal(c, j, cmd_heal_print_progress, &quiet, &undone, e);
	}
	if (rc == 0) {
		size_t more = 0;

		rc = heal_adopted(c, j, cmd_heal_print_progress, &quiet, &more, e);
		undone += more;
	}
	if (rc == 0)
		rc = cmd_heal_remove_helpers(cli, project, &undone, e);
	if (rc == 0 && !quiet)
		(void)printf("%s: %zu reverted%s\n", project, undone,
			     undone ? "" : ", no faults were active");
	journal_close(j);
	cluster_free(c);
	return rc;
}

static int cmd_heal_containers(const struct cli *cli, struct err *e)
{
	SCOPED(text_free) char *project = choose_own_project(cli, e);

	return project && check_unused(cli, project, "heal", e) == 0
		       ? heal_project(cli, project, cli->count[OPTION_QUIET] > 0, e)
		       : -1;
}

static void cmd_heal_print_step(UNUSED void *arg, UNUSED int32_t node, bool is_error,
				const char *text)
{
	(void)fprintf(is_error ? stderr : stdout, "%s\n", text);
}

int command_heal(const struct cli *cli, struct err *e)
{
	const char *name = cli->n_args ? cli->args[0] : cli->value[OPTION_PROJECT];

	if (!project_is_external(name))
		return cmd_heal_containers(cli, e);
	return cli_products.heal_external(
		name, cli->count[OPTION_QUIET] ? NULL : cmd_heal_print_step, NULL, e);
}
