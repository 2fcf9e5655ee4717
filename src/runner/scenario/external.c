/* external.c - a cluster that is given by its bootstrap servers, and what a scenario cannot ask of it. */
#include "base/mem.h"
#include "base/server_list.h"
#include "base/str.h"
#include "base/word_list.h"
#include "model/plan/client_kind.h"
#include "runner/fault/action.h"
#include "runner/scenario/build.h"

/* Replaced by nothing, the variable would leave a command for another node, or for all. */
void check_node_variables(const struct ynode *root, struct diags *d)
{
	yaml_foreach (e, ynode_get(ynode_get(root, "cluster"), "commands"))
		for (const char *at = e->value->text; at && (at = strchr(at, '$'));
		     at += 1 + (at[1] == '$'))
			if (str_starts(at + 1 + (at[1] == '{'), "KCHAOS_NODE_"))
				diags_report(
					d, CODE_NOT_EXTERNAL, e->value,
					"the node's variables are for the shell: write $$ before them, not $");
}

static void read_node_commands(struct build *b, const struct ynode *map)
{
	struct params p = {0};

	if (ynode_is_map(map))
		read_fields(b, map, node_command_fields, NULL, "'commands'", &p);
	for (int i = 0; i < NODE_COMMANDS; i++)
		b->plan->external.commands[i] = xstrdup_or_null(
			params_text(&p, node_command_name((enum node_command)i), NULL));
	params_release(&p);
}

static void read_external_servers(struct build *b, const struct ynode *at,
				  const char *text)
{
	struct server_list list;
	struct err e = {0};

	if (server_list_parse(text, &list, &e) < 0)
		diags_report(b->diags, CODE_WRONG_SHAPE, at, "%s, or several with commas",
			     e.msg);
	server_list_release(&list);
	b->plan->external.servers = server_list_normalise(text);
}

void read_external_cluster(struct build *b, const struct ynode *cluster,
			   const struct params *p)
{
	if (!ynode_is_map(cluster) || b->src->compose)
		return;
	if (!ynode_key(cluster, "bootstrap")) {
		if (ynode_key(cluster, "commands"))
			diags_report(b->diags, CODE_NOT_EXTERNAL,
				     ynode_key(cluster, "commands"),
				     "'commands' is for a cluster with 'bootstrap'");
		return;
	}
	read_external_servers(b, ynode_key(cluster, "bootstrap"),
			      params_text(p, "bootstrap", ""));
	read_node_commands(b, ynode_get(cluster, "commands"));
	yaml_foreach (e, cluster)
		if (!word_list_has("bootstrap commands client needs variables",
				   e->key->text) &&
		    field_find(cluster_fields, e->key->text))
			diags_report(
				b->diags, CODE_NOT_EXTERNAL, e->key,
				"'%s' is for a cluster that kchaos starts: remove it, or 'bootstrap'",
				e->key->text);
}

void check_external_action(struct build *b, const struct ynode *at,
			   const struct ynode *map, const struct action_plan *a)
{
	const struct action_row *row = action_find(a->kind);
	const struct external_plan *x = &b->plan->external;

	if (!x->servers)
		return;
	if (!row->external)
		diags_report(
			b->diags, CODE_NOT_EXTERNAL, at,
			"action '%s' is not possible on a cluster with 'bootstrap': use 'command' with 'undo'",
			a->kind);
	for (int i = 0; i < NODE_COMMANDS; i++)
		if (row->external & 1U << i && !x->commands[i])
			diags_report(
				b->diags, CODE_NOT_EXTERNAL, at,
				"action '%s' needs '%s' under the cluster's 'commands'",
				a->kind, node_command_name((enum node_command)i));
	if (row->external & EXTERNAL_OWN_TOPIC &&
	    !plan_creates_topic(b->plan, params_text(&a->params, "topic", "")))
		diags_report(
			b->diags, CODE_NOT_EXTERNAL, at,
			"on a cluster with 'bootstrap', action '%s' needs a 'topic' that the run creates",
			a->kind);
	yaml_foreach (e, row->container_keys && ynode_is_map(map) ? map : NULL)
		if (word_list_has(row->container_keys, e->key->text) &&
		    !(e->value->text && strcmp(e->value->text, "host") == 0))
			diags_report(
				b->diags, CODE_NOT_EXTERNAL, e->key,
				"'%s' of action '%s' needs containers, which a cluster with 'bootstrap' does not have",
				e->key->text, a->kind);
}

void check_external_workloads(struct build *b, const struct ynode *root)
{
	const struct plan *p = b->plan;

	if (!p->external.servers)
		return;
	if (p->capture)
		diags_report(
			b->diags, CODE_NOT_EXTERNAL, ynode_key(root, "capture"),
			"the traffic of a cluster with 'bootstrap' cannot be captured");
	yaml_foreach (e, ynode_get(root, "workloads")) {
		const struct workload_plan *w = e->key ? plan_workload(p, e->key->text)
						       : NULL;

		if ((w && client_kind_of(w)->in_container) ||
		    ynode_key(e->value, "service"))
			diags_report(
				b->diags, CODE_NOT_EXTERNAL, e->key,
				"this workload runs in a container, which a cluster with 'bootstrap' does not have: use librdkafka, or 'program'");
	}
}

void scenario_allow_distance(struct scenario *s, const struct topology *t)
{
	/* A record takes a round trip, and may wait for the one before it; a new member of a group takes many. */
	int64_t trip_ns = t->round_trip_ns / (5 * NS_PER_MS) * 5 * NS_PER_MS;

	for (size_t i = 0; i < s->plan.n_workloads; i++) {
		struct workload_plan *w = &s->plan.workloads[i];
		const struct ynode *map = ynode_get(ynode_get(s->doc.root, "workloads"),
						    w->name);
		int64_t more_ns = (w->kind == WORKLOAD_REQUEST ? 10 : 3) * trip_ns;

		if (!ynode_key(map, "late_after"))
			w->late_after_ns += more_ns;
		if (w->timeout_ns && !ynode_key(map, "timeout"))
			w->timeout_ns += more_ns;
	}
}
