/* check.c - the second stage: checks a plan against the nodes of the Compose file. */
#include "runner/scenario/scenario.h"

#include "model/plan/expectation.h"
#include "model/plan/survival.h"
#include "runner/fault/action.h"
#include "runner/scenario/build.h"

#include <limits.h>

static void scenario_check_topics(const struct scenario *s, const struct topology *t,
				  struct diags *d)
{
	const struct ynode *topics = ynode_get(s->doc.root, "topics");
	size_t brokers = topology_brokers(t);

	for (size_t i = 0; i < s->plan.n_topics; i++) {
		const struct topic_plan *topic = &s->plan.topics[i];
		const struct ynode *map = ynode_get(topics, topic->name);
		const struct ynode *at = ynode_get(map, "replication");

		if ((size_t)topic->replication > brokers &&
		    topic->replication < INT_MAX) /* else it was refused */
			diags_report(
				d, CODE_REPLICATION,
				at ? at : ynode_key(topics, topic->name),
				"topic '%s' requires %d replicas%s, but there %s %zu broker%s: "
				"write 'replication: %zu', or take a larger cluster",
				topic->name, topic->replication,
				at ? "" : " (the default)", brokers == 1 ? "is" : "are",
				brokers, brokers == 1 ? "" : "s", brokers);
	}
}

static void scenario_check_actions(
	const struct scenario *s,
	const struct ynode *list, /* NOLINT(misc-no-recursion): two levels */
	const struct topology *t, struct diags *d)
{
	yaml_foreach (item, list) {
		const struct yentry *e = action_entry(item->value);
		const struct action_row *row = e ? action_find(e->key->text) : NULL;

		if (!row)
			continue;
		check_selectors(d, row, e->value, t,
				s->has_unread_topics ? NULL : &s->plan, NULL);
		if (row->type.inner)
			scenario_check_actions(s, ynode_get(e->value, row->type.inner), t,
					       d);
	}
}

/* NOLINTNEXTLINE(misc-no-recursion): two levels */
static void check_action_images(const struct ynode *list, scenario_image_fn *fn,
				const void *arg, struct diags *d)
{
	yaml_foreach (item, list) {
		const struct yentry *e = action_entry(item->value);
		const struct action_row *row = e ? action_find(e->key->text) : NULL;

		if (row && ynode_get(e->value, "image"))
			fn(arg, ynode_get(e->value, "image"), d);
		if (row && row->type.inner)
			check_action_images(ynode_get(e->value, row->type.inner), fn, arg,
					    d);
	}
}

void scenario_check_images(const struct scenario *s, scenario_image_fn *fn,
			   const void *arg, struct diags *d)
{
	yaml_foreach (phase, ynode_get(s->doc.root, "phases"))
		check_action_images(ynode_get(phase->value, "do"), fn, arg, d);
}

/* Of `available` and `outage`: the broker they are about. */
static void check_expects(const struct ynode *list, const struct topology *t,
			  struct diags *d)
{
	yaml_foreach (item, list) {
		yaml_foreach (e, item->value) {
			const struct ynode *name = ynode_get(e->value, "node");
			const struct node *n = name && name->text
						       ? topology_by_name(t, name->text)
						       : NULL;

			if (name && name->text && (!n || !(n->roles & ROLE_BROKER)))
				diags_report(d, CODE_NODE_UNKNOWN, name,
					     "no broker is called '%.60s'", name->text);
		}
	}
}

static void scenario_warn_too_small(const struct scenario *s, const struct topology *t,
				    struct diags *d)
{
	const char *name = plan_expectation(&s->plan, EXPECT_OF_DESIGN)->kind;
	const struct ynode *at = NULL;
	size_t voters = topology_voters(t), brokers = topology_brokers(t);

	yaml_foreach (item, ynode_get(s->doc.root, "expect"))
		at = at ? at : ynode_key(item->value, name);
	diags_report(
		d, CODE_TOO_SMALL, at,
		"the cluster has %zu voter%s and %zu broker%s, but needs at least 3 voters and %zu brokers: "
		"a run describes the cluster and fails, without load or faults",
		voters, voters == 1 ? "" : "s", brokers, brokers == 1 ? "" : "s",
		plan_least_brokers(&s->plan));
}

void scenario_check_selectors(const struct scenario *s, const struct topology *t,
			      struct diags *d)
{
	yaml_foreach (phase, ynode_get(s->doc.root, "phases"))
		scenario_check_actions(s, ynode_get(phase->value, "do"), t, d);
}

int scenario_check(struct scenario *s, const struct topology *t, struct diags *d)
{
	size_t before = diags_count_errors(d);

	if (plan_outgrows_cluster(&s->plan, t)) {
		scenario_warn_too_small(s, t, d);
		return 0; /* neither topics nor actions will be used */
	}
	if (!scenario_check_needs(s, t, d))
		return -1;
	scenario_default_waits(s, t);
	scenario_check_topics(s, t, d);
	scenario_check_java(s, t, d);
	check_bootstraps(s, t, d);
	check_program_services(s, t, d);
	scenario_check_selectors(s, t, d);
	yaml_foreach (phase, ynode_get(s->doc.root, "phases"))
		check_expects(ynode_get(phase->value, "expect"), t, d);
	check_expects(ynode_get(s->doc.root, "expect"), t, d);
	return diags_count_errors(d) > before ? -1 : 0;
}
