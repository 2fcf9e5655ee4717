#include "cli/open/project.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "cli/open/hosts.h"
#include "runner/cluster/cluster.h"
#include "runner/cluster/project.h"
#include "runner/fault/heal.h"

#define JOURNAL_WAIT_NS (180 * NS_PER_S)

/* On the hosts of `project`; NULL: on those of --hosts. */
static int list_projects(const struct cli *cli, const char *project,
			 struct project_list *out, struct err *e)
{
	struct hosts hosts;
	int rc = hosts_of_project(cli, project, &hosts, e);

	if (rc == 0)
		rc = project_list(NULL, &hosts, out, e);
	hosts_release(&hosts);
	return rc;
}

/* Lists the projects that `owner` started (NULL: anyone), and the others with their owners. Returns the
 * number of the former. */
static size_t sort_by_owner(const struct project_list *l, const char *owner,
			    struct strbuf *mine, struct strbuf *others)
{
	size_t n = 0;

	for (size_t i = 0; i < l->len; i++) {
		const struct project *p = &l->items[i];

		if (!owner || strcmp(p->owner, owner) == 0)
			strbuf_addf(mine, "%s%s", n++ ? ", " : "", p->name);
		else
			strbuf_addf(others, "%s%s (of %s)", others->len ? ", " : "",
				    p->name, *p->owner ? p->owner : "an unknown user");
	}
	return n;
}

static char *only_project_of(const struct cli *cli, const char *owner, struct err *e)
{
	struct strbuf mine = STRBUF_INIT, others = STRBUF_INIT;
	char *name = NULL;
	struct project_list l = {0};
	size_t n;

	if (list_projects(cli, NULL, &l, e) < 0)
		return NULL;
	n = sort_by_owner(&l, owner, &mine, &others);
	if (n == 1)
		name = xstrdup(strbuf_text(&mine));
	else if (n > 1)
		err_set(e, CODE_WHICH_CLUSTER,
			"several clusters are running; name one of: %s",
			strbuf_text(&mine));
	else if (others.len)
		err_set(e, CODE_WHICH_CLUSTER,
			"%s started no cluster on this Docker daemon; name one of: %s",
			owner, strbuf_text(&others));
	else
		err_set(e, CODE_WHICH_CLUSTER,
			"no cluster of kchaos is running; 'kchaos up COMPOSE' starts one");
	project_list_release(&l);
	strbuf_release(&mine);
	strbuf_release(&others);
	return name;
}

char *only_project(const struct cli *cli, const char *given, struct err *e)
{
	return given ? xstrdup(given) : only_project_of(cli, NULL, e);
}

static const char *given_project(const struct cli *cli)
{
	return cli->n_args && !cli_takes_keys(cli->command) ? cli->args[0]
							    : cli->value[OPTION_PROJECT];
}

char *choose_own_project(const struct cli *cli, struct err *e)
{
	const char *given = given_project(cli);
	char *owner = project_owner_here();
	char *name = given ? xstrdup(given) : only_project_of(cli, owner, e);

	free(owner);
	return name;
}

static const struct project *project_in_list(const struct project_list *l,
					     const char *name)
{
	for (size_t i = 0; i < l->len; i++)
		if (strcmp(l->items[i].name, name) == 0)
			return &l->items[i];
	return NULL;
}

int project_is_ours(const struct cli *cli, const char *project, struct err *e)
{
	struct project_list l = {0};
	int rc = list_projects(cli, project, &l, e) < 0
			 ? -1
			 : project_in_list(&l, project) != NULL;

	project_list_release(&l);
	return rc;
}

int check_own_and_whole(const struct cli *cli, const char *project, struct err *e)
{
	struct project_list l = {0};
	int rc = list_projects(cli, project, &l, e);
	const struct project *p = project_in_list(&l, project);

	if (rc == 0 && (!p || !p->nodes))
		rc = err_set(
			e, CODE_WHICH_CLUSTER,
			"no cluster that kchaos has started is named '%s': start it with 'kchaos up', or test a project of your own with 'kchaos run --adopt'",
			project);
	else if (rc == 0 && (int64_t)p->nodes < p->started_nodes)
		rc = err_set(
			e, CODE_CONTAINER_GONE,
			"project '%s' has only %zu of its %lld nodes, because containers were removed: run 'kchaos down %s', and start it again",
			project, p->nodes, (long long)p->started_nodes, project);
	project_list_release(&l);
	return rc;
}

struct journal *attach_with_journal(const struct cli *cli, const char *project,
				    struct cluster **out, struct err *e)
{
	struct cluster_opts opts = {.may_be_gone = true, .allow_missing_hosts = true};

	*out = attach_project(cli, project, &opts, e);
	if (!*out || !has_journal(cluster_engine_id(*out), project))
		return NULL;
	return project_journal(cluster_engine_id(*out), project, e);
}

/* ---- is it in use? ---- */

/* -1 if it is in use; the error names the owner. */
static int check_journal(const struct cli *cli, const char *project, struct err *e)
{
	struct err why = {0};
	struct cluster *c;

	journal_close(attach_with_journal(cli, project, &c, &why));
	cluster_free(c);
	if (why.code != CODE_JOURNAL_HELD) /* other troubles are met when it is used */
		return 0;
	*e = why;
	return -1;
}

/* By its lock on the engine; where none could be made, a process of this user holds the undo journal.
 * `verb` NULL: the caller has no --force, and waits for the journal. */
static int check_once(const struct cli *cli, const struct hosts *hosts,
		      const char *project, const char *verb, struct err *e)
{
	struct project_lock holder;
	struct err unseen = {0}; /* no engine: what comes next meets it again */
	int rc = 0;

	if (project_locked(NULL, hosts, project, &holder, &unseen) > 0) {
		char *text = project_lock_text(&holder);
		char *force = verb ? xasprintf(", or 'kchaos %s %s --force'", verb,
					       project)
				   : xstrdup("");

		rc = err_set(e, CODE_CLUSTER_IN_USE,
			     "project '%s' is in use by %s; wait for its end%s", project,
			     text, force);
		free(force);
		free(text);
	} else if (verb) {
		rc = check_journal(cli, project, e);
	}
	project_lock_release(&holder);
	return rc;
}

int check_unused(const struct cli *cli, const char *project, const char *verb,
		 struct err *e)
{
	struct hosts hosts;
	struct clock clock;
	int rc = 0;

	if (cli->count[OPTION_FORCE])
		return 0;
	if (hosts_of_project(cli, project, &hosts, e) < 0)
		return -1;
	clock_start(&clock);
	do {
		if (rc < 0)
			clock_sleep_until(&clock, clock_now(&clock) + 200 * NS_PER_MS);
		*e = (struct err){0};
		rc = check_once(cli, &hosts, project, verb, e);
	} while (rc < 0 && clock_now(&clock) < LOCK_GONE_WITHIN_NS);
	hosts_release(&hosts);
	return rc;
}

int check_no_run(const struct cli *cli, const char *project, struct err *e)
{
	return check_unused(cli, project, NULL, e);
}

struct cluster *attach_to_see(const struct cli *cli, const char *project, struct err *e)
{
	struct cluster_opts opts = {.allow_missing_hosts = true};

	return attach_project(cli, project, &opts, e);
}

static int check_all_seen(const struct cluster *c, struct err *e)
{
	if (!cluster_missing(c))
		return 0;
	return err_set(e, CODE_HOST_UNSEEN,
		       "the list is incomplete, because these hosts do not respond: %s",
		       cluster_missing(c));
}

int inspect_project(const struct cli *cli, inspect_fn *fn, void *arg, struct err *e)
{
	char *project = only_project(cli, given_project(cli), e);
	struct cluster *c = project ? attach_to_see(cli, project, e) : NULL;
	int rc = c ? fn(cli, c, arg, e) : -1;

	if (rc == 0)
		rc = check_all_seen(c, e);
	cluster_free(c);
	free(project);
	return rc;
}

struct journal *project_journal(const char *engine_id, const char *project, struct err *e)
{
	char *path = journal_path(engine_id, project, e);
	struct journal *j = path ? journal_open(path, e) : NULL;

	free(path);
	return j;
}

struct journal *project_await_journal(const char *engine_id, const char *project,
				      struct err *e)
{
	struct clock clock;
	struct journal *j;

	clock_start(&clock);
	while (!(j = project_journal(engine_id, project, e)) &&
	       e->code == CODE_JOURNAL_HELD && clock_now(&clock) < JOURNAL_WAIT_NS) {
		*e = (struct err){0};
		clock_sleep_until(&clock, clock_now(&clock) + 20 * NS_PER_MS);
	}
	return j;
}

bool has_journal(const char *engine_id, const char *project)
{
	struct err ignored = {0}; /* no place for one: there is none */
	char *path = journal_path(engine_id, project, &ignored);
	bool has = path && file_exists(path);

	free(path);
	return has;
}

void forget_journal(const char *engine_id, const char *project)
{
	struct err e = {0};
	struct journal *j = NULL;

	if (has_journal(engine_id, project))
		j = project_journal(engine_id, project, &e);
	if (j)
		journal_clear(j);
	journal_close(j);
}

void project_start_engines(const struct cli *cli, const char *project, heal_fn *on_step,
			   void *arg)
{
	struct cluster_opts opts = {.may_be_gone = true, .allow_missing_hosts = true};
	struct err ignored = {0}; /* no engine at all, or a run has the journal */
	struct cluster *c = attach_project(cli, project, &opts, &ignored);
	struct journal *j = NULL;

	if (c && cluster_missing(c) && has_journal(cluster_engine_id(c), project))
		j = project_journal(cluster_engine_id(c), project, &ignored);
	if (j)
		(void)heal_kind(c, j, UNDO_ENGINE, on_step, arg, &ignored);
	journal_close(j);
	cluster_free(c);
}
