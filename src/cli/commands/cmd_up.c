/* cmd_up.c - `kchaos up`: starts a cluster without a run; with --rm, for as long as its caller lives. */
#include "base/mem.h"
#include "cli/commands/cmd_cluster.h"
#include "cli/help/cluster_json.h"
#include "cli/open/hosts.h"
#include "cli/open/node_access.h"
#include "cli/open/nodes.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "cli/open/project.h"
#include "cli/open/replace_option.h"
#include "cli/process/crash_recovery.h"
#include "compose/compose.h"
#include "runner/admin/new_topics.h"
#include "runner/admin/raise_replicas.h"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#define READY_NS (120 * NS_PER_S)
enum { POLL_MS = 100 };

/* A start that Ctrl-C ends takes back what it made, on whatever host that is. */
struct up_progress {
	struct signals signals;
	atomic_bool cancel;
	bool quiet;
	int input; /* its end is like Ctrl-C; -1: none */
};

/* Only these end with the caller. A shell gives /dev/null to a job in the background. */
static bool input_is_pipe(void)
{
	struct stat st;

	return fstat(STDIN_FILENO, &st) == 0 &&
	       (S_ISFIFO(st.st_mode) || S_ISSOCK(st.st_mode));
}

static bool cmd_up_must_end(struct up_progress *s, int wait_ms)
{
	struct pollfd input = {.fd = s->input, .events = POLLIN};
	char ignored[256];

	if (poll(&input, 1, wait_ms) > 0 && read(s->input, ignored, sizeof(ignored)) <= 0)
		atomic_store(&s->cancel, true);
	return atomic_load(&s->cancel);
}

static bool cmd_up_print_progress(void *arg, const char *text)
{
	struct up_progress *s = arg;

	if (text && !s->quiet)
		(void)fprintf(stderr, "%s\n", text);
	return !cmd_up_must_end(s, 0);
}

static void cmd_up_on_signal(void *arg)
{
	struct up_progress *s = arg;

	atomic_store(&s->cancel,
		     true); /* the start itself looks several times a second */
}

static int cmd_up_raise_topics(struct opened *o, struct up_progress *s, struct err *e)
{
	const struct topology *t = compose_topology(o->compose);
	struct replacement done = {0};
	int rc;

	replacement_copy(&done, &t->replacement);
	cluster_set_cancel(o->cluster, &s->cancel);
	rc = admin_await_setup(o->cluster, &done, e);
	if (rc == 0)
		rc = admin_raise_replicas(o->cluster, &o->plan, &done, e);
	cluster_set_cancel(o->cluster, NULL);
	if (rc == 0 && !s->quiet)
		print_replacement(&done, t->image);
	replacement_release(&done);
	return rc;
}

static int cmd_up_create_topics(const struct cli *cli, struct cluster *c, struct err *e)
{
	struct text_list names = {0};
	int rc = 0;

	cli_split_list(cli, OPTION_CREATE_TOPIC, &names);
	for (size_t i = 0; rc >= 0 && i < names.len; i++)
		rc = admin_ensure_topic(c, names.items[i], admin_usual_topic(c), e);
	text_list_release(&names);
	return rc < 0 ? -1 : 0;
}

static int cmd_up_await_ready(const struct cli *cli, struct opened *o,
			      struct up_progress *s, struct err *e)
{
	struct cluster *c = o->cluster;
	char *line = NULL;
	int rc = node_access_join(c, &line, e);

	if (rc == 0)
		rc = cluster_ready(c, READY_NS, cmd_up_print_progress, s, e);
	if (rc == 0 && o->plan.replace.nodes)
		rc = cmd_up_raise_topics(o, s, e);
	if (rc == 0)
		rc = cmd_up_create_topics(cli, c, e);
	/* Warns of data that would not survive `kchaos do stop`. */
	for (size_t i = 0; rc == 0 && i < cluster_topology(c)->len; i++)
		rc = cluster_can(c, &cluster_topology(c)->nodes[i], CAN_STOP, e);
	node_access_leave(c, line);
	return rc;
}

static void cmd_up_print(const struct cli *cli, const struct topology *t)
{
	char *bootstrap = topology_bootstrap(t);
	struct strbuf out = STRBUF_INIT;

	if (cli->count[OPTION_JSON])
		started_cluster_json(t, &out);
	else
		strbuf_addf(&out, "%s: %zu node%s ready at %s\n", t->project, t->len,
			    t->len == 1 ? "" : "s", bootstrap);
	cli_print(&out);
	if (!cli->count[OPTION_JSON] && !cli->count[OPTION_QUIET])
		print_hosts(stdout, t);
	free(bootstrap);
}

static bool cmd_up_has_users_data(struct cluster *c)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(cluster_topology(c), i)); i++)
		if (!n->left_out && cluster_data_owner(c, n) == DATA_OF_USER)
			return true;
	return false;
}

/* A `kchaos do` that has outlived its caller has the journal, and fails once the cluster is gone. */
static int cmd_up_remove(const struct cli *cli, const struct opened *o, struct err *e)
{
	const char *project = compose_project(o->compose),
		   *engine = cluster_engine_id(o->cluster);

	/* Its fault has to be reverted first. */
	if (has_journal(engine, project) && cmd_up_has_users_data(o->cluster))
		journal_close(project_await_journal(engine, project, &(struct err){0}));
	if (cmd_down_remove_project(cli, project, e) < 0)
		return -1;
	if (!has_journal(engine, project))
		return 0;
	journal_close(project_await_journal(engine, project, &(struct err){0}));
	return cmd_down_remove_project(cli, project, e);
}

static int cmd_up_start(const struct cli *cli, struct opened *o, struct up_progress *s,
			struct err *e)
{
	struct err second = {0};
	int rc;

	cluster_use_log_volumes(o->cluster); /* for the disk faults of `kchaos do` */
	if (cluster_up(o->cluster, cmd_up_print_progress, s, e) < 0)
		return -1;
	rc = cmd_up_await_ready(cli, o, s, e);
	if (rc == 0)
		cmd_up_print(cli, cluster_topology(o->cluster));
	if (!cli->count[OPTION_RM])
		return rc;
	(void)fflush(stdout); /* main() checks stdout */
	while (rc == 0 && !cmd_up_must_end(s, POLL_MS))
		;
	return cmd_up_remove(cli, o, rc == 0 ? e : &second) < 0 ? -1 : rc;
}

static int cmd_up_until_signal(const struct cli *cli, struct opened *o, struct err *e)
{
	struct up_progress s = {
		.quiet = cli->count[OPTION_QUIET] > 0,
		.input = cli->count[OPTION_RM] && input_is_pipe() ? STDIN_FILENO : -1};
	char *leftover = xasprintf(
		"kchaos: ended immediately; 'kchaos down %s' removes the cluster\n",
		compose_project(o->compose));
	int rc = signals_begin(&s.signals, cmd_up_on_signal, &s, e);

	if (rc == 0) {
		atomic_store(&s.signals.leftover, leftover);
		rc = cmd_up_start(cli, o, &s, e);
		signals_end(&s.signals);
	}
	free(leftover);
	return rc;
}

/* --rm must not remove what was there before. */
static int cmd_up_watch_new(const struct cli *cli, const char *project,
			    struct watchdog *w, struct err *e)
{
	int exists = project_is_ours(cli, project, e);

	if (exists > 0)
		return err_set(
			e, CODE_CLUSTER_EXISTS,
			"project '%s' exists already, and --rm would remove it: choose another --project, or run 'kchaos down %s'",
			project, project);
	if (exists == 0) {
		watchdog_follow(w, project, "");
		watchdog_begin(w);
	}
	return exists;
}

int command_up(const struct cli *cli, struct err *e)
{
	struct watchdog *w = cli->count[OPTION_RM] ? watchdog_start(crash_recovery_run, e)
						   : NULL;
	struct opened o = {0};
	int rc = cli->count[OPTION_RM] && !w ? -1 : open_compose(&o, cli, e);

	if (rc == 0 && w)
		rc = cmd_up_watch_new(cli, compose_project(o.compose), w, e);
	if (rc == 0) {
		outside_warn_before_up(cli, &o);
		rc = cmd_up_until_signal(cli, &o, e);
	}
	if (rc < 0 && o.cluster)
		hosts_forget_gone(compose_project(o.compose),
				  &compose_topology(o.compose)->hosts);
	watchdog_end(w);
	opened_release(&o);
	return rc;
}
