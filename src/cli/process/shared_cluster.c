#include "cli/process/shared_cluster.h"

#include "base/log.h"
#include "base/rng.h"
#include "cli/process/crash_recovery.h"
#include "runner/cluster/project.h"
#include "runner/run/reuse.h"

#include <inttypes.h>

void shared_cluster_begin(struct shared_cluster *s)
{
	*s = (struct shared_cluster){
		.watchdog = watchdog_start(crash_recovery_run, &(struct err){0})};
	(void)snprintf(s->suffix, sizeof(s->suffix), "%08" PRIx32,
		       (uint32_t)rng_fresh_seed());
}

static void shared_cluster_remove(struct shared_cluster *s)
{
	struct err e = {0};

	if (*s->project &&
	    project_remove(NULL, NULL, s->project, false, NULL, NULL, NULL, &e) < 0)
		log_warning(CODE_CLUSTER_MAY_STAY, "run",
			    "%s; 'kchaos down %s' tries again", e.msg, s->project);
	watchdog_forget(s->watchdog);
	*s->project = '\0';
}

void shared_cluster_end(struct shared_cluster *s)
{
	shared_cluster_remove(s);
	watchdog_end(s->watchdog);
	s->watchdog = NULL;
}

void shared_cluster_enter(struct shared_cluster *s, const struct opened *o,
			  struct run_opts *opts, bool *has_left)
{
	const struct topology *t = cluster_topology(o->cluster);
	uint64_t key = o->compose && s->watchdog && !s->needs_fresh
			       ? reuse_key(&o->plan, t)
			       : 0;

	if (!key || key != s->key || strcmp(s->project, t->project) != 0)
		shared_cluster_remove(s);
	if (*s->project) {
		cluster_take_over(o->cluster);
		opts->earlier_dir = s->dir;
	}
	s->key = key;
	opts->out_left_cluster = key && !s->is_last ? has_left : NULL;
}

void shared_cluster_leave(struct shared_cluster *s, const struct opened *o,
			  const char *dir, bool has_left)
{
	/* A run that has ended before it took the cluster over has not removed it. */
	if (!has_left) {
		shared_cluster_remove(s);
		return;
	}
	(void)snprintf(s->project, sizeof(s->project), "%s",
		       cluster_topology(o->cluster)->project);
	(void)snprintf(s->dir, sizeof(s->dir), "%s", dir);
	watchdog_follow(s->watchdog, s->project, s->dir);
	watchdog_begin(s->watchdog);
}
