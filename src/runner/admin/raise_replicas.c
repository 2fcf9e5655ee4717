#include "runner/admin/raise_replicas.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/log.h"
#include "runner/admin/admin.h"
#include "runner/admin/cluster_description.h"
#include "runner/cluster/cluster_ops.h"

#define CALL_NS  (30 * NS_PER_S)
#define ASK_NS   (5 * NS_PER_S)
#define SETUP_NS (60 * NS_PER_S)
#define COPY_NS  (120 * NS_PER_S)
#define POLL_NS  (200 * NS_PER_MS)

static int raise_pause(struct cluster *c, struct clock *clock, struct err *e)
{
	if (cluster_is_cancelled(c))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	clock_sleep_until(clock, clock_now(clock) + POLL_NS);
	return 0;
}

/* ---- set-up ---- */

static bool setup_service_runs(struct cluster *c, const char *name)
{
	const struct node *n = topology_any_by_name(cluster_topology(c), name);
	struct err ignored = {0}; /* then it cannot be waited for */
	struct node_state state;

	return n && !n->left_out && cluster_inspect(c, n, &state, &ignored) == 0 &&
	       state.state == PROCESS_RUNNING && state.restart_count == 0;
}

static int await_setup_service(struct cluster *c, struct clock *clock, const char *name,
			       struct err *e)
{
	while (setup_service_runs(c, name)) {
		if (clock_now(clock) >= SETUP_NS) {
			log_warning(
				CODE_COMPOSE_LEFT_OUT, "run",
				"continuing without the topics of service '%s', which has not ended in %s",
				name, DURATION_TEXT(SETUP_NS));
			return 0;
		}
		if (raise_pause(c, clock, e) < 0)
			return -1;
	}
	return 0;
}

static int await_created_topic(struct cluster *c, struct clock *clock, const char *topic,
			       struct err *e)
{
	struct ids replicas = {0};

	while (admin_replicas(c, topic, 0, ASK_NS, &replicas, e) < 0) {
		if (clock_now(clock) >= SETUP_NS)
			return err_wrap(e, "the old broker's topic '%s' was not created",
					topic);
		*e = (struct err){0};
		if (raise_pause(c, clock, e) < 0)
			return -1;
	}
	ids_release(&replicas);
	return 0;
}

int admin_await_setup(struct cluster *c, const struct replacement *done, struct err *e)
{
	struct clock clock;
	int rc = 0;

	clock_start(&clock);
	for (size_t i = 0; rc == 0 && i < done->n_changes; i++) {
		const struct replacement_change *x = &done->changes[i];

		if (x->kind == REPLACED_SETUP)
			rc = await_setup_service(c, &clock, x->subject, e);
		else if (x->kind == REPLACED_TOPIC_CREATED)
			rc = await_created_topic(c, &clock, x->subject, e);
	}
	return rc;
}

/* ---- replicas ---- */

void replicas_fill_up(const struct ids *now, const struct topology *t, size_t least,
		      struct ids *out)
{
	size_t first = now->len ? topology_index(t, now->id[0]) : 0;

	for (size_t i = 0; i < now->len; i++)
		ids_add(out, now->id[i]);
	for (size_t i = 0; i < t->len && out->len < least; i++) {
		const struct node *n = &t->nodes[(first + i) % t->len];

		if (n->roles & ROLE_BROKER && !ids_has(out, n->id))
			ids_add(out, n->id);
	}
}

struct raising {
	struct cluster *cluster;
	const struct plan *plan;
	struct replacement *done;
	size_t least;
	struct text_list begun; /* topics */
};

static int raise_topic(struct raising *r, const struct described_topic *t, struct err *e)
{
	size_t fewest = r->least;
	char from[24], to[24];

	for (size_t i = 0; i < t->n_partitions; i++) {
		const struct described_partition *p = &t->partitions[i];
		struct ids more = {0};
		int rc;

		if (p->replicas.len >= r->least)
			continue;
		fewest = p->replicas.len < fewest ? p->replicas.len : fewest;
		replicas_fill_up(&p->replicas, cluster_topology(r->cluster), r->least,
				 &more);
		rc = admin_reassign(r->cluster, t->name, p->partition, &more, CALL_NS, e);
		ids_release(&more);
		if (rc < 0)
			return -1;
	}
	if (fewest == r->least)
		return 0;
	text_list_add(&r->begun, t->name);
	(void)snprintf(from, sizeof(from), "%zu", fewest);
	(void)snprintf(to, sizeof(to), "%zu", r->least);
	replacement_add(r->done, REPLACED_TOPIC_RAISED, t->name, from, to);
	return 0;
}

static bool topic_is_raised(const struct raising *r, const struct described_topic *t)
{
	for (size_t i = 0; i < t->n_partitions; i++)
		if (t->partitions[i].isr.len < r->least)
			return false;
	return true;
}

/* *out_pending: a topic that has not all its replicas in sync yet; it stays NULL if there is none. */
static int raise_described(struct raising *r, const struct description *d,
			   const char **out_pending, struct err *e)
{
	for (const struct described_topic *t = d->topics;
	     t && t < d->topics + d->n_topics; t++) {
		if (plan_creates_topic(r->plan, t->name) ||
		    plan_topic_is_probe(r->plan, t->name))
			continue;
		if (!text_list_has(&r->begun, t->name) && raise_topic(r, t, e) < 0)
			return -1;
		if (text_list_has(&r->begun, t->name) && !topic_is_raised(r, t))
			*out_pending = t->name;
	}
	return 0;
}

/* 1: all have their replicas. */
static int raise_once(struct raising *r, bool is_last, struct err *e)
{
	struct description d = {0};
	const char *pending = NULL;
	int rc;

	cluster_read_description(r->cluster, ASK_NS, &d);
	rc = raise_described(r, &d, &pending, e);
	if (rc == 0 && d.topics_told && !pending)
		rc = 1;
	else if (rc == 0 && is_last && pending)
		rc = err_set(e, CODE_IN_VAIN, "those of '%s' are not in sync after %s",
			     pending, DURATION_TEXT(COPY_NS));
	else if (rc == 0 && is_last)
		rc = err_set(e, CODE_IN_VAIN, "no broker lists the topics");
	description_release(&d);
	return rc;
}

int admin_raise_replicas(struct cluster *c, const struct plan *plan,
			 struct replacement *done, struct err *e)
{
	struct raising r = {
		c, plan, done, (size_t)replace_plan_replicas(&plan->replace), {0}};
	size_t brokers = topology_brokers(cluster_topology(c));
	struct clock clock;
	int rc = 0;

	r.least = r.least < brokers ? r.least : brokers;
	if (r.least < 2)
		return 0;
	clock_start(&clock);
	while ((rc = raise_once(&r, clock_now(&clock) >= COPY_NS, e)) == 0 &&
	       (rc = raise_pause(c, &clock, e)) == 0)
		continue;
	text_list_release(&r.begun);
	if (rc > 0 || e->kind == ERR_INTERRUPTED)
		return rc > 0 ? 0 : -1;
	return err_wrap(
		e,
		"cannot give the project's topics %zu replicas ('replicas: 1' under 'cluster' leaves them as they are)",
		r.least);
}
