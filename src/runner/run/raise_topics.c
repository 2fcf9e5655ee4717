/* raise_topics.c - topics that the project's services create get the replicas that they would have in production. */
#include "runner/admin/raise_replicas.h"
#include "runner/run/running.h"

struct topic_raising {
	struct running_scenario *run;
	bool awaits_setup;
	atomic_bool cancel;
	struct err err;
	int rc;
};

static void topic_raising_thread(void *arg)
{
	struct topic_raising *t = arg;
	struct running_scenario *r = t->run;

	if (t->awaits_setup)
		t->rc = admin_await_setup(r->cluster, &r->header.replacement, &t->err);
	if (t->rc == 0)
		t->rc = admin_raise_replicas(r->cluster, r->plan, &r->header.replacement,
					     &t->err);
}

static int record_raised_topics(struct running_scenario *r, size_t first, struct err *e)
{
	const struct replacement *all = &r->header.replacement;

	for (size_t i = first; i < all->n_changes; i++)
		running_stage(r, "topic %s: replicas raised from %s to %s",
			      all->changes[i].subject, all->changes[i].from,
			      all->changes[i].to);
	return running_write_header(r, e);
}

static int raise_topics(struct running_scenario *r, bool awaits_setup, struct err *e)
{
	struct topic_raising t = {.run = r, .awaits_setup = awaits_setup};
	size_t before = r->header.replacement.n_changes;
	int rc;

	if (!r->plan->replace.nodes && !r->plan->replace.replicas)
		return 0;
	cluster_set_cancel(r->cluster, &t.cancel);
	rc = running_call(r, topic_raising_thread, &t, &t.cancel, e);
	cluster_set_cancel(r->cluster, &r->cancel);
	if (rc == 0 && r->header.replacement.n_changes > before)
		rc = record_raised_topics(r, before, e);
	if (rc < 0 || t.rc == 0)
		return rc;
	*e = t.err;
	return -1;
}

int running_raise_topics(struct running_scenario *r, struct err *e)
{
	if (replacement_has(&r->header.replacement, REPLACED_SETUP, NULL))
		running_stage(r, "waiting for the services that create topics");
	return raise_topics(r, true, e);
}

int running_raise_later_topics(struct running_scenario *r, int phase, struct err *e)
{
	return (size_t)phase == plan_first_fault_phase(r->plan)
		       ? raise_topics(r, false, e)
		       : 0;
}
