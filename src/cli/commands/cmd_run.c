/* cmd_run.c - `kchaos run`: runs a scenario and prints its verdict. */
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "cli/open/hosts.h"
#include "cli/open/nodes.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "cli/open/project.h"
#include "cli/open/replace_option.h"
#include "cli/open/running_cluster.h"
#include "cli/open/step_option.h"
#include "cli/output/github.h"
#include "cli/output/live.h"
#include "cli/output/run_document.h"
#include "cli/output/verdict.h"
#include "cli/process/crash_recovery.h"
#include "cli/process/experiments.h"
#include "cli/process/lifeline.h"
#include "cli/process/retry.h"
#include "cli/process/run_checks.h"
#include "cli/process/shared_cluster.h"
#include "kafka/oauth/renewal.h"
#include "model/run/health.h"
#include "runner/record/writer.h"
#include "runner/run/run.h"
#include "runner/scenario/secrets.h"

#include <inttypes.h>

/* To be called before any thread is created. A run without a watchdog works, but is not cleaned up if it is
 * killed. */
static struct watchdog *start_watchdog(void)
{
	struct err e = {0};
	struct watchdog *w = watchdog_start(crash_recovery_run, &e);

	if (!w)
		log_warning(CODE_CLUSTER_MAY_STAY, "run",
			    "%s; if kchaos is killed, its cluster stays", e.msg);
	return w;
}

/* What the attempts of one command share. */
struct attempts {
	struct watchdog *watchdog;
	/* `dir` and `seed` are those of the first attempt */
	char *dir;
	uint64_t seed;
	int repeats, most_repeats;
	bool was_signalled;
};

static int cmd_run_execute(const struct cli *cli, struct opened *o, struct attempts *a,
			   struct err *e)
{
	bool json = cli->count[OPTION_JSON] > 0, quiet = cli->count[OPTION_QUIET] > 0;
	const char *dir = a->dir;
	struct run_opts opts = {.dir = dir,
				.keep = cli->count[OPTION_KEEP] > 0,
				.rehearses = cli->count[OPTION_REHEARSE] > 0,
				.ends_at_timeout = cli->ends_at_timeout,
				.verifies_if_interrupted = cli->verifies_if_interrupted,
				.watchdog = a->watchdog,
				.credentials = external_credentials_place(cli, &o->plan),
				.repeats = a->repeats,
				.language = cli->value[OPTION_LANG],
				.prompt = step_prompt,
				.compose = o->compose,
				.review = &o->review,
				.has_moved_ports = o->has_moved_ports,
				.may_go_on = cli->count[OPTION_STEP] ? step_may_go_on
								     : NULL,
				.out_signalled = &a->was_signalled};
	struct live live;
	bool recorded = false, has_left = false;
	int rc;

	if (oauth_renewal_start(&o->plan.client, e) < 0)
		return -1;
	live_begin(&live, o->plan.name, quiet, json);
	/* Its output would be overwritten. */
	if (live.mode == LIVE_BLOCK && plan_first_action(&o->plan, action_is_maintenance))
		live.mode = LIVE_PLAIN;
	/* Their progress is a part of the result. */
	live.keeps_progress = opts.rehearses || opts.keep || opts.may_go_on;
	opts.watch = live_watch(&live);
	if (cli->shared)
		shared_cluster_enter(cli->shared, o, &opts, &has_left);
	rc = run_scenario(&o->plan, o->cluster, &opts, &recorded, e);
	if (cli->shared)
		shared_cluster_leave(cli->shared, o, dir, has_left);
	watchdog_forget(a->watchdog);
	oauth_renewal_stop();
	live_end(&live, rc < 0);
	if (cli->after_run)
		cli->after_run(cli->after_run_arg, &o->plan, dir);
	if (rc < 0 && recorded) {
		struct err ignored = {0};
		struct verdict_opts how = {
			.rigour = cli_rigour(cli), .stream = json, .quiet = true};

		/* what there is; the error is the news */
		if (!opts.rehearses)
			(void)verdict_of_run(dir, &how, &ignored);
		(void)fprintf(stderr, "kchaos: the recorded data is in %s\n", dir);
	} else if (rc < 0) {
		github_write_failure_in_ci(o->plan.name, &o->review, o->compose, e->msg);
	}
	return rc;
}

static void announce(const struct opened *o, const char *dir)
{
	const struct plan *p = &o->plan;
	char *about = xstrdup(p->about ? p->about : "");

	/* CI systems obey lines that begin with "::". */
	for (char *c = about; (c = strpbrk(c, "\r\n")); c++)
		*c = c[1] ? ' ' : '\0';

	(void)fprintf(stderr, "%s%s%s\nseed %" PRIu64 ", recorded in %s\n", p->name,
		      *about ? ": " : "", about, p->seed, dir);
	free(about);
	print_replacement(&cluster_topology(o->cluster)->replacement,
			  cluster_topology(o->cluster)->image);
	print_hosts(stderr, cluster_topology(o->cluster));
}

static int cmd_run_save_hosts(const struct opened *o, struct err *e)
{
	return hosts_note(cluster_topology(o->cluster)->project,
			  &cluster_topology(o->cluster)->hosts, e);
}

/* Deletes the saved hosts if nothing of the cluster is left to be reverted or removed. */
static void cmd_run_forget_hosts(const struct opened *o, bool was_noted)
{
	const struct topology *t = cluster_topology(o->cluster);

	if (!cluster_is_adopted(o->cluster))
		hosts_forget_gone(t->project, &t->hosts);
	else if (!was_noted && !has_journal(cluster_engine_id(o->cluster), t->project))
		hosts_forget(t->project);
}

/* Only now are the secrets of all files known. */
static void cmd_run_hide_secrets(struct plan *plan)
{
	char *text = scenario_without_secrets(plan->file_text);

	free(plan->file_text);
	plan->file_text = text;
}

static int cmd_run_prepare(const struct cli *cli, struct plan *plan, struct attempts *a,
			   struct err *e)
{
	if (a->repeats == 0) {
		if (cli_apply_seed(cli, &plan->seed, e) < 0)
			return -1;
		a->seed = plan->seed;
		a->dir = run_dir_of_options(cli, plan->name);
	}
	plan->seed = a->seed;
	cmd_run_hide_secrets(plan);
	return record_make_dir(a->dir, e);
}

/* Each attempt reads the files again: a run changes its plan, and needs a project and ports of its own. */
static int cmd_run_attempt(const struct cli *cli, struct attempts *a, struct err *e)
{
	struct opened o;
	bool was_noted = false;
	int rc = cli->value[OPTION_ADOPT] ? open_adopted(&o, cli, e)
					  : open_scenario(&o, cli, e);

	if (rc == 0)
		rc = run_check_opened(cli, &o, e);
	if (rc == 0 && a->repeats == 0 && o.compose)
		rc = outside_confirm(cli, &o, e);
	if (rc == 0)
		rc = cmd_run_prepare(cli, &o.plan, a, e);
	if (rc == 0) {
		if (!cli->count[OPTION_QUIET] && !cli->count[OPTION_JSON])
			announce(&o, a->dir);
		was_noted = hosts_are_noted(cluster_topology(o.cluster)->project);
		rc = cmd_run_save_hosts(&o, e);
	}
	if (rc == 0) {
		rc = cmd_run_execute(cli, &o, a, e);
		cmd_run_forget_hosts(&o, was_noted);
	}
	opened_release(&o);
	return rc;
}

static int cmd_run_conclude(const struct cli *cli, const struct attempts *a,
			    int exit_code, struct err *e)
{
	if (run_document_write(cli, a->dir, e) < 0)
		return -1;
	if (a->was_signalled && cli->verifies_if_interrupted)
		return err_set(e, CODE_INTERRUPTED,
			       "interrupted; the verdict is about the faults until then");
	return exit_code;
}

int command_run(const struct cli *cli, struct err *e)
{
	struct verdict_opts how = {.rigour = cli_rigour(cli),
				   .stream = cli->count[OPTION_JSON] > 0,
				   .quiet = cli->count[OPTION_QUIET] > 0,
				   .brief = cli->count[OPTION_VERBOSE] == 0};
	struct attempts a = {0};
	bool again = true;
	int rc;

	if (run_check_options(cli, e) < 0 || retry_of_option(cli, &a.most_repeats, e) < 0)
		return -1;
	if (cli->count[OPTION_TRY_FIXES])
		return experiment_try_fixes(cli, e);
	if (cli->count[OPTION_VARY] || cli->count[OPTION_REPEAT] ||
	    experiment_asks_role(cli))
		return experiment_run_series(cli, e);
	a.watchdog = start_watchdog();
	rc = lifeline_follow(e);
	for (; rc == 0 && again; a.repeats++) {
		rc = cmd_run_attempt(cli, &a, e);
		if (rc == 0 && cli->count[OPTION_REHEARSE]) {
			(void)fputs(
				"REHEARSED  the traffic gets through; no fault was tried. For a verdict, leave out '--rehearse'.\n",
				how.stream ? stderr : stdout);
			break;
		}
		if (rc == 0)
			rc = retry_or_verdict(a.dir, &how,
					      a.was_signalled ? 0 : a.most_repeats,
					      &again, e);
	}
	watchdog_end(a.watchdog);
	rc = rc < 0 ? rc : cmd_run_conclude(cli, &a, rc, e);
	free(a.dir);
	return rc;
}
