#include "cli/process/crash_recovery.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "cli/arguments/products.h"
#include "cli/open/hosts.h"
#include "cli/open/project.h"
#include "runner/cluster/cluster.h"
#include "runner/cluster/project.h"
#include "runner/fault/heal.h"
#include "runner/fault/stored.h"

#define PATIENCE_NS (180 * NS_PER_S)
#define HERE_NS     (20 * NS_PER_S)
#define PAUSE_NS    NS_PER_S

struct crash_recovery {
	const struct watched_run *w;
	char *dir; /* of the run, as the label of its lock has it */
	struct clock clock;
	struct cluster *cluster;
	struct journal *journal;
	struct project_removed removed;
	struct hosts hosts; /* saved when the run began; none: a single Docker daemon */
	bool takes_less;    /* continue without the hosts that did not respond in time */
};

static void recovery_sleep(struct crash_recovery *r)
{
	clock_sleep_until(&r->clock, clock_now(&r->clock) + PAUSE_NS);
}

typedef int step_fn(struct crash_recovery *r, struct err *e);

/* Repeats a step until it succeeds or the time is over. An error is logged when it differs from the one
 * before. */
static bool recovery_retry_step(struct crash_recovery *r, step_fn *step, int64_t until_ns)
{
	struct err e = {0}, last = {0};

	while (step(r, &e) < 0) {
		if (strcmp(e.msg, last.msg) != 0)
			watched_run_log(r->w, e.code, "%s; trying again", e.msg);
		last = e;
		e = (struct err){0};
		if (clock_now(&r->clock) >= until_ns)
			return false;
		recovery_sleep(r);
	}
	return true;
}

/* ---- steps ---- */

static void recovery_log_progress(void *arg, UNUSED int32_t node, bool is_error,
				  const char *text)
{
	struct crash_recovery *r = arg;

	watched_run_log(r->w, is_error ? CODE_NOT_HEALED : CODE_NONE, "%s", text);
}

/* Allows missing hosts, because the error then names the hosts that do not respond, and comes sooner. */
static int recovery_attach(struct crash_recovery *r, struct err *e)
{
	struct cluster_opts opts = {.may_be_gone = true, .allow_missing_hosts = true};
	struct cluster *c;

	if (r->hosts.len)
		project_start_engines(NULL, r->w->project, recovery_log_progress, r);
	c = attach_project(NULL, r->w->project, &opts, e);
	if (c && cluster_missing(c) && !r->takes_less) {
		(void)err_set(e, CODE_ENGINE_GONE, "%s", cluster_missing(c));
		cluster_free(c);
		c = NULL;
	}
	r->cluster = c;
	return c ? 0 : -1;
}

/* The journal may be held for a moment by the process that has just died. */
static int recovery_open_journal(struct crash_recovery *r, struct err *e)
{
	if (!r->cluster && recovery_attach(r, e) < 0)
		return -1;
	r->journal = project_journal(cluster_engine_id(r->cluster), r->w->project, e);
	return r->journal ? 0 : -1;
}

static int recovery_heal_cluster(struct crash_recovery *r, struct err *e)
{
	return heal(r->cluster, r->journal, recovery_log_progress, r, NULL, e);
}

static int recovery_restore_adopted(struct crash_recovery *r, struct err *e)
{
	if (recovery_heal_cluster(r, e) < 0)
		return -1;
	return heal_adopted(r->cluster, r->journal, recovery_log_progress, r, NULL, e);
}

/* Docker may still create the last container that was requested. So two passes in a row must find nothing. */
static int recovery_remove_helpers(struct crash_recovery *r, struct err *e)
{
	for (int in_vain = 0; in_vain < 2;) {
		size_t swept = 0;

		if (project_sweep(NULL, &r->hosts, r->w->project, &swept, e) < 0)
			return -1;
		in_vain = swept ? 0 : in_vain + 1;
		if (in_vain < 2)
			recovery_sleep(r);
	}
	return 0;
}

/* Reverts changes that would outlast the cluster. */
static int recovery_heal_machine(struct crash_recovery *r, struct err *e)
{
	return heal_machine(r->cluster, r->journal, recovery_log_progress, r, e);
}

/* Docker may still execute requests of the dead process. So two passes in a row must find nothing. */
static int recovery_remove_project(struct crash_recovery *r, struct err *e)
{
	for (int in_vain = 0; in_vain < 2;) {
		struct project_removed n = {0};

		if (project_remove(NULL, &r->hosts, r->w->project, false, NULL, NULL, &n,
				   e) < 0)
			return -1;
		in_vain = project_removed_total(&n) ? 0 : in_vain + 1;
		r->removed.containers += n.containers;
		r->removed.networks += n.networks;
		r->removed.volumes += n.volumes;
		if (in_vain < 2)
			recovery_sleep(r);
	}
	return 0;
}

/* ---- by kind of cluster ---- */

static void recovery_log_unfinished(const struct crash_recovery *r, enum code code)
{
	watched_run_log(
		r->w, code,
		"giving up; 'kchaos heal %s' and 'kchaos down %s' finish the work",
		r->w->project, r->w->project);
}

/* If kchaos runs in a container, it may not reach the nodes otherwise. After an error, everything else is
 * still done. */
static void recovery_join_network(struct crash_recovery *r)
{
	struct err e = {0};

	if (join_network(r->cluster, r->journal, &e) < 0)
		watched_run_log(r->w, e.code, "%s", e.msg);
}

static void recovery_finish_adopted(struct crash_recovery *r)
{
	bool is_back;

	recovery_join_network(r);
	heal_await_inflight(r->cluster, r->journal, recovery_log_progress, r);
	is_back = recovery_retry_step(r, recovery_restore_adopted, PATIENCE_NS);
	cluster_unlock(
		r->cluster); /* otherwise the next step would remove the lock, too */
	if (recovery_retry_step(r, recovery_remove_helpers, HERE_NS) && is_back)
		watched_run_log(r->w, CODE_NONE,
				"the original state of project '%s' is restored",
				r->w->project);
	else
		watched_run_log(r->w, CODE_NOT_HEALED,
				"giving up; 'kchaos heal %s' finishes the work",
				r->w->project);
}

static int recovery_heal_and_leave(struct crash_recovery *r, struct err *e)
{
	return recovery_heal_cluster(r, e) < 0 ? -1
					       : leave_network(r->cluster, r->journal, e);
}

static void recovery_finish_kept(struct crash_recovery *r)
{
	recovery_join_network(r);
	heal_await_inflight(r->cluster, r->journal, recovery_log_progress, r);
	if (recovery_retry_step(r, recovery_heal_and_leave, PATIENCE_NS))
		watched_run_log(
			r->w, CODE_NONE,
			"the faults in project '%s' are reverted; it keeps running (--keep); 'kchaos down %s' removes it",
			r->w->project, r->w->project);
	else
		recovery_log_unfinished(r, CODE_NOT_HEALED);
}

static void recovery_remove(struct crash_recovery *r, bool healed)
{
	if (!recovery_retry_step(r, recovery_remove_project, PATIENCE_NS)) {
		recovery_log_unfinished(r, CODE_CLUSTER_MAY_STAY);
		return;
	}
	watched_run_log(
		r->w, CODE_NONE,
		"project '%s' is removed: containers %zu, networks %zu, volumes %zu",
		r->w->project, r->removed.containers, r->removed.networks,
		r->removed.volumes);
	if (healed) {
		journal_clear(r->journal);
		hosts_forget(r->w->project);
	} else {
		watched_run_log(
			r->w, CODE_NOT_HEALED,
			"not all effects of 'command' actions on this machine are reverted; 'kchaos heal %s' tries again",
			r->w->project);
	}
	if (*r->w->dir)
		watched_run_log(r->w, CODE_NONE,
				"'kchaos analyse %s' shows the recorded results",
				r->w->dir);
}

/* Faults that end with the cluster are not reverted first, which would only take time. */
static void recovery_finish_removed(struct crash_recovery *r)
{
	bool healed = recovery_retry_step(r, recovery_heal_machine, HERE_NS);
	struct err stored = {0};
	int reverted = stored_faults_revert(r->cluster, r->journal, false,
					    recovery_log_progress, r, &stored);

	recovery_remove(r, healed);
	if (reverted < 0)
		watched_run_log(r->w, stored.code, "%s", stored.msg);
}

/* The line has its code already. */
static void recovery_on_log(void *arg, UNUSED enum log_level level, const char *line)
{
	struct crash_recovery *r = arg;

	watched_run_log(r->w, CODE_NONE, "%s", line);
}

/* The lock of the dead process runs for three more seconds, and Docker removes it some time after that. It
 * is removed while the lock of the watchdog is still held, so that the project is never unlocked. */
static void recovery_remove_run_lock(struct crash_recovery *r)
{
	struct err why = {0}; /* it ends by itself */

	if (r->cluster &&
	    project_remove_run_lock(NULL, &r->hosts, r->w->project, r->dir, &why) < 0)
		log_debug("watchdog", "%s", why.msg);
}

static void recovery_release(struct crash_recovery *r)
{
	recovery_remove_run_lock(r);
	log_set_sink(NULL, NULL);
	journal_close(r->journal);
	cluster_free(r->cluster);
	hosts_release(&r->hosts);
	free(r->dir);
}

/* The start had not begun. There may be an empty journal, which is removed when it is closed, and a file with
 * the hosts. */
static void recovery_finish_unstarted(struct crash_recovery *r)
{
	struct err ignored = {0}; /* nothing was changed that could remain */

	if (recovery_open_journal(r, &ignored) < 0)
		return;
	journal_close(r->journal);
	r->journal = NULL;
	hosts_forget_gone(r->w->project, &r->hosts);
}

/* Waits for all hosts. After the time limit, continues with those that respond. */
static bool recovery_open_reachable(struct crash_recovery *r)
{
	if (recovery_retry_step(r, recovery_open_journal, PATIENCE_NS))
		return true;
	r->takes_less = r->hosts.len > 0;
	return r->takes_less && recovery_retry_step(r, recovery_open_journal, 0);
}

/* Creates a new lock, because that of the dead process ended with it. Without a lock, the recovery continues. */
static void recovery_lock_cluster(struct crash_recovery *r)
{
	struct err why = {0};

	if (cluster_lock(r->cluster, r->dir, true, &why) < 0)
		log_debug("watchdog", "%s", why.msg);
}

static int recovery_heal_external(struct crash_recovery *r, struct err *e)
{
	return cli_products.heal_external(r->w->project, recovery_log_progress, r, e);
}

static void recovery_finish_external(struct crash_recovery *r)
{
	if (!r->w->begun)
		return;
	watched_run_log(r->w, CODE_KCHAOS_DIED, "kchaos died; restoring cluster '%s'",
			r->w->project);
	if (!recovery_retry_step(r, recovery_heal_external, PATIENCE_NS))
		watched_run_log(r->w, CODE_NOT_HEALED,
				"giving up; 'kchaos heal %s' finishes the work",
				r->w->project);
}

void crash_recovery_run(const struct watched_run *w)
{
	struct crash_recovery r = {.w = w};
	struct err e = {0};

	clock_start(&r.clock);
	if (project_is_external(w->project)) {
		recovery_finish_external(&r);
		return;
	}
	if (hosts_of_project(NULL, w->project, &r.hosts, &e) < 0) {
		/* The Docker daemons of the project are unknown. Another daemon would have no
		 * remains of it, and the recovery would seem complete. */
		watched_run_log(w, e.code, "%s", e.msg);
		if (w->begun)
			recovery_log_unfinished(&r, CODE_CLUSTER_MAY_STAY);
		return;
	}
	r.dir = realpath(w->dir, NULL);
	if (!r.dir)
		r.dir = xstrdup(w->dir);
	if (!w->begun) {
		recovery_finish_unstarted(&r);
		recovery_release(&r);
		return;
	}
	log_set_sink(recovery_on_log, &r);
	watched_run_log(w, CODE_KCHAOS_DIED, "kchaos died; %s project '%s'",
			w->adopted ? "giving back"
			: w->keep  ? "healing"
				   : "taking down",
			w->project);
	if (!recovery_open_reachable(&r)) {
		recovery_log_unfinished(&r, CODE_NOT_HEALED);
		recovery_release(&r);
		return;
	}
	recovery_lock_cluster(&r);
	if (w->adopted)
		recovery_finish_adopted(&r);
	else if (w->keep)
		recovery_finish_kept(&r);
	else
		recovery_finish_removed(&r);
	recovery_release(&r);
}
