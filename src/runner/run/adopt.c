/* adopt.c - runs on a cluster that kchaos did not start: records its original state, and restores it at the
 * end. */
#include "base/log.h"
#include "base/mem.h"
#include "runner/admin/new_topics.h"
#include "runner/cluster/cluster_ops.h"
#include "runner/cluster/project.h"
#include "runner/fault/heal.h"
#include "runner/load/created_resources.h"
#include "runner/run/running.h"

#define TOPICS_NS (30 * NS_PER_S)

int running_adopt(struct running_scenario *r, struct err *e)
{
	const struct topology *t = r->topology;
	const char *beside = params_text(&r->header.environment, "companions", NULL);

	watchdog_adopted(r->opts->watchdog);
	running_cluster_starting(r);
	r->was_adopted = true;
	for (size_t i = 0; i < t->len; i++) {
		char *saved = NULL;
		int rc = cluster_remember(r->cluster, &t->nodes[i], &saved, e);

		if (rc == 0 &&
		    journal_add_undo(r->journal, UNDO_ADOPTED, NULL, saved, e) < 0)
			rc = -1;
		free(saved);
		if (rc < 0)
			return -1;
		if (cluster_is_absent(r->cluster, &t->nodes[i]))
			running_note(r, FACT(NODE_WAS_DOWN, t->nodes[i].name));
	}
	if (r->plan->variables.len)
		running_note(r, FACT_PLAIN(VARIABLES_IGNORED));
	if (topology_is_external(t))
		return 0;
	running_stage(r, "adopted project '%s': %zu node%s%s%s", t->project, t->len,
		      t->len == 1 ? "" : "s",
		      beside ? "; other services, unchanged unless an action names them: "
			     : "",
		      beside ? beside : "");
	return 0;
}

static int adopt_check_name(struct running_scenario *r, const struct created_resource *m,
			    struct err *e)
{
	bool is_there = false;
	int rc = m->is_group
			 ? admin_has_group(r->cluster, m->name, TOPICS_NS, &is_there, e)
			 : admin_has_topic(r->cluster, m->name, TOPICS_NS, &is_there, e);

	if (rc < 0 || !is_there)
		return rc;
	return err_set(
		e, CODE_NAME_TAKEN,
		"%s '%s' exists already in project '%s'. A run on an adopted cluster creates and deletes %s of its own: choose another name in the scenario%s",
		m->is_group ? "consumer group" : "topic", m->name, r->topology->project,
		m->is_group ? "groups" : "topics",
		m->is_group
			? ""
			: ", or write test records into this one with 'existing: true'");
}

static int adopt_write_undo(struct running_scenario *r, struct err *e)
{
	const struct cluster_ops *ops = r->cluster->ops;
	SCOPED(created_resources_release) struct created_resources made = {0};
	bool has_offsets = true;
	int rc = 0;

	created_resources_of_plan(r->plan, &made);
	for (size_t i = 0; rc == 0 && i < made.len; i++)
		rc = adopt_check_name(r, &made.items[i], e);
	if (rc == 0 && made.len > 0 && made.items[0].is_group)
		rc = admin_has_topic(r->cluster, "__consumer_offsets", TOPICS_NS,
				     &has_offsets, e);
	for (size_t i = 0; rc == 0 && ops->check_access && i < made.len; i++)
		rc = ops->check_access(r->cluster, made.items[i].is_group,
				       made.items[i].name, e);
	for (size_t i = 0; rc == 0 && i < made.len; i++)
		if (journal_add_undo(r->journal,
				     made.items[i].is_group ? UNDO_GROUP : UNDO_TOPIC,
				     NULL, made.items[i].name, e) < 0)
			rc = -1;
	if (!has_offsets)
		running_note(r, FACT_PLAIN(OFFSETS_TOPIC_CREATED));
	return rc;
}

/* Topics are created in the order of the plan. */
static bool adopt_created_before(const struct plan *plan, const char *topic,
				 const char *foreign)
{
	for (const struct topic_plan *t = plan->topics; strcmp(t->name, foreign) != 0;
	     t++)
		if (strcmp(t->name, topic) == 0)
			return true;
	return false;
}

/* Whoever has just created `foreign`, such as the same scenario on another machine, may use the other names, too. So this
 * run deletes only what it has created. */
static void adopt_drop_uncreated(struct running_scenario *r, const char *foreign)
{
	struct undo_entries claimed;

	journal_list(r->journal, UNDO_TOPIC, NO_NODE, &claimed);
	for (size_t i = 0; i < claimed.len; i++)
		if (!adopt_created_before(r->plan, claimed.item[i].detail, foreign))
			journal_done(r->journal, claimed.item[i].number);
	undo_entries_release(&claimed);
	journal_reverted(r->journal, UNDO_GROUP, NO_NODE);
}

int running_make_topics(struct running_scenario *r, int64_t timeout_ns, struct err *e)
{
	const char *foreign = NULL;
	int rc = adopt_write_undo(r, e);

	if (rc == 0)
		rc = admin_create_topics(r->cluster, r->plan, timeout_ns, &foreign, e);
	if (foreign)
		adopt_drop_uncreated(r, foreign);
	return rc;
}

/* Removes helper containers that were not removed at their end. */
static void adopt_remove_leftovers(struct running_scenario *r)
{
	struct err e = {0};
	size_t swept;

	if (!topology_is_external(r->topology) &&
	    project_sweep(NULL, &r->topology->hosts, r->topology->project, &swept, &e) <
		    0)
		log_warning(CODE_NOT_HEALED, "run", "%s; 'kchaos heal %s' tries again",
			    e.msg, r->topology->project);
}

static int adopt_prepare_external(struct running_scenario *r, struct err *e)
{
	if (r->ending == ENDING_UNREACHABLE)
		return err_set(
			e, CODE_KAFKA_UNREACHABLE,
			"no broker takes a new connection, so the topics and groups of the run stay");
	if (r->ending == ENDING_BROKEN || atomic_load(&r->signals.must_finish))
		r->cluster->deletion_ns = 4 * NS_PER_S;
	/* A tunnel or a name may lead to another cluster by now, with topics of the same names. */
	return r->cluster->ops->check_identity(r->cluster, e);
}

int running_restore_adopted(struct running_scenario *r, struct err *e)
{
	const char *project = r->topology->project;
	const char *kind = topology_is_external(r->topology) ? "cluster" : "project";
	int rc;

	running_stage(r, "restoring the original state of %s '%s'", kind, project);
	rc = topology_is_external(r->topology) ? adopt_prepare_external(r, e) : 0;
	if (rc == 0)
		rc = heal_and_restore(r->cluster, r->journal, running_log_heal, r, e);
	cluster_unlock(r->cluster); /* or project_sweep() would remove the lock, too */
	adopt_remove_leftovers(r);
	if (rc < 0)
		return err_wrap(
			e,
			"the original state of %s '%s' could not be restored ('kchaos heal %s' tries again)",
			kind, project, project);
	running_stage(r, "the original state of %s '%s' is restored", kind, project);
	return 0;
}
