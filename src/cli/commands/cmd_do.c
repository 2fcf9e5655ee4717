/* cmd_do.c - `kchaos do`: one action of the scenario language on a running cluster. */
#include "base/layout.h"
#include "base/log.h"
#include "base/secret.h"
#include "cli/help/cluster_json.h"
#include "cli/open/action_arguments.h"
#include "cli/open/hosts.h"
#include "cli/open/node_access.h"
#include "cli/open/project.h"
#include "cli/process/pid1.h"
#include "cli/process/revert_timer.h"
#include "runner/run/single_action.h"
#include "runner/scenario/scenario.h"

/* The user has not seen `text`, so only the messages are of use. */
static int cmd_do_read_action(struct scenario *scenario, const char *text,
			      const struct topology *t, struct err *e)
{
	struct diags d = DIAGS_INIT;
	int rc = scenario_parse_action(scenario, text, t, &d);

	for (size_t i = 0; i < d.len && e->kind == ERR_NONE; i++)
		if (d.list[i].kind == DIAG_ERROR)
			(void)err_set(e, (int)d.list[i].code, "%s", d.list[i].message);
		else if (d.list[i].kind == DIAG_WARNING)
			log_warning(d.list[i].code, "do", "%s", d.list[i].message);
	diags_release(&d);
	return rc;
}

static void cmd_do_print(const struct cli *cli, const struct single_action *s)
{
	char *text = secret_mask(strbuf_text(&s->text)), *proof = secret_mask(s->proof);
	struct strbuf out = STRBUF_INIT;

	if (cli->count[OPTION_JSON]) {
		done_action_json(&(struct done_action){cluster_topology(s->cluster),
						       cli->args[0], &s->nodes, text,
						       proof},
				 &out);
	} else if (!cli->count[OPTION_QUIET]) {
		strbuf_addf(&out, "%s\n", text);
		if (cli->count[OPTION_VERBOSE])
			strbuf_addf(&out, "%s\n", proof);
	}
	cli_print(&out);
	free(text);
	free(proof);
}

static int cmd_do_act(const struct cli *cli, const char *text, struct single_action *s,
		      struct err *e)
{
	struct scenario scenario = {0};
	int rc = single_action_begin(s, &scenario.plan, e);

	if (rc == 0)
		rc = cmd_do_read_action(&scenario, text, cluster_topology(s->cluster), e);
	if (rc == 0)
		rc = cli_apply_seed(cli, &scenario.plan.seed, e);
	if (rc == 0)
		rc = single_action_run(s, e);
	if (rc == 0)
		cmd_do_print(cli, s);
	single_action_end(s);
	scenario_release(&scenario);
	return rc;
}

static void cmd_do_on_signal(void *cancel)
{
	atomic_store((atomic_bool *)cancel, true);
}

/* Such as the build of the helper image, which takes a minute. */
static bool cmd_do_print_progress(void *cancel, const char *text)
{
	if (text)
		(void)fprintf(stderr, "%s\n", text);
	return !atomic_load((atomic_bool *)cancel);
}

static int cmd_do_until_signal(const struct cli *cli, const char *text, struct cluster *c,
			       struct journal *j, struct err *e)
{
	atomic_bool cancel = false;
	struct single_action s = {.cluster = c, .journal = j, .cancel = &cancel};
	struct signals signals = {0};
	int rc;

	if (signals_begin(&signals, cmd_do_on_signal, &cancel, e) < 0)
		return -1;
	atomic_store(&signals.leftover,
		     "kchaos: ended immediately; 'kchaos heal' reverts the faults\n");
	cluster_set_cancel(c, &cancel);
	cluster_set_progress(c, cmd_do_print_progress, &cancel);
	rc = node_access_join_and_stay(c, e);
	if (rc == 0)
		rc = cmd_do_act(cli, text, &s, e);
	cluster_set_progress(c, NULL, NULL);
	cluster_set_cancel(c, NULL);
	signals_end(&signals);
	if (rc < 0 && e->kind == ERR_INTERRUPTED && j && journal_pending(j))
		return err_wrap(e, "faults stay active until 'kchaos heal %s'",
				cluster_topology(c)->project);
	return rc;
}

static struct cluster *cmd_do_attach(const struct cli *cli, const char *project,
				     struct err *e)
{
	if (check_no_run(cli, project, e) < 0)
		return NULL;
	if ((action_traits(cli->args[0]) & ACTION_REVERTS_ALL) &&
	    hosts_are_noted(project))
		project_start_engines(cli, project, NULL, NULL);
	return check_own_and_whole(cli, project, e) < 0
		       ? NULL
		       : attach_project(cli, project, &(struct cluster_opts){0}, e);
}

/* A wait leaves the journal to other commands, which may bring about what it waits for. */
static int cmd_do_on_project(const struct cli *cli, const char *text, const char *project,
			     bool *out_needs_timer, struct err *e)
{
	bool only_waits = action_traits(cli->args[0]) & ACTION_WAITS;
	struct cluster *c = cmd_do_attach(cli, project, e);
	struct journal *j = c && !only_waits ? project_await_journal(cluster_engine_id(c),
								     project, e)
					     : NULL;
	int rc = c && (j || only_waits) ? cmd_do_until_signal(cli, text, c, j, e) : -1;

	*out_needs_timer = j && heal_next_due(j);
	journal_close(j);
	cluster_free(c);
	return rc;
}

int command_do(const struct cli *cli, struct err *e)
{
	char *text = action_arguments_text(cli, e);
	struct watchdog *timer = text ? revert_timer_start(cli, e) : NULL;
	char *project = timer ? choose_own_project(cli, e) : NULL;
	bool needs_timer = false;
	int rc = -1;

	if (project) {
		watchdog_follow(timer, project, "");
		rc = cmd_do_on_project(cli, text, project, &needs_timer, e);
	}
	if (needs_timer && pid1_is_standing_by())
		log_warning(
			CODE_WARNING, "do",
			"this container runs until the fault is reverted; to test meanwhile, omit --for, or start the container with -d");
	if (needs_timer)
		watchdog_hand_over(timer);
	else
		watchdog_end(timer);
	free(project);
	free(text);
	return rc;
}
