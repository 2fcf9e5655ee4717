/* cluster.c - looks at the state of the cluster itself: nodes that exit, replicas, and the health of an external one. */
#include "runner/advice/fixes.h"

#include "base/str.h"
#include "model/run/watched.h"
#include "runner/analyse/cluster/failover.h"

enum node_condition advice_node_state(const struct findings *f, int32_t id, int64_t at_ns)
{
	return node_state_before(f, topology_index(&f->run->header.topology, id), at_ns);
}

bool node_condition_is_down(enum node_condition state)
{
	return state == NODE_STOPPED || state == NODE_PAUSED || state == NODE_HIT;
}

size_t advice_nodes_down(const struct advice_search *s, unsigned role)
{
	const struct topology *t = &s->f->run->header.topology;
	size_t down = 0;

	for (size_t i = 0; i < t->len; i++)
		down += t->nodes[i].roles & role &&
			node_condition_is_down(
				advice_node_state(s->f, t->nodes[i].id, s->scope.to_ns));
	return down;
}

void advise_on_exits(struct advice_search *s)
{
	for (size_t i = 0;
	     i < s->f->n_exits && !s->found.len && !params_get(&s->x->params, "at_least");
	     i++) {
		const struct node *n = topology_by_id(&s->f->run->header.topology,
						      s->f->exits[i].node);

		if (n && expectation_counts_exit(s->f, s->x, &s->f->exits[i]))
			(void)advise((struct fix_case){s, FIX_EXIT, .name = n->name,
						       .exit = &s->f->exits[i]});
	}
	for (size_t i = 0;
	     i < s->f->n_exits && !s->found.len && !params_get(&s->x->params, "at_least");
	     i++) {
		const struct exit_finding *x = &s->f->exits[i];

		if (x->cause && !x->from_outside &&
		    topology_by_id(&s->f->run->header.topology, x->node) &&
		    expectation_counts_exit(s->f, s->x, x))
			advise_hint(s, MESSAGE(EXIT_CAUSE, x->cause));
	}
}

static void advise_on_partition(struct advice_search *s, const char *topic,
				const struct partition_step *p)
{
	if (p->leader < 0)
		(void)advise((struct fix_case){s, FIX_LEADERLESS, .name = topic,
					       .topic = topic, .state = p});
	for (size_t i = 0;
	     i < p->replicas.len && !s->found.len && !expect_is(s->x, EXPECT_OF_LEADERS);
	     i++) {
		int32_t id = p->replicas.id[i];
		const char *name = topology_name(&s->f->run->header.topology, id);

		if (name && !ids_has(&p->isr, id))
			(void)advise((struct fix_case){
				s, FIX_REPLICA,
				(int)advice_node_state(s->f, id, s->scope.to_ns),
				.name = name});
	}
}

void advise_on_replica_states(struct advice_search *s)
{
	if (params_get(&s->x->params, "at_most") || !params_num(&s->x->params, "full", 1))
		return;
	for (size_t t = 0; t < s->plan->n_topics; t++) {
		const char *topic = s->plan->topics[t].name;

		for (int32_t p = 0; p < s->f->topics[t].n_partitions && !s->found.len;
		     p++) {
			const struct partition_step *step = partition_step_at(
				partition_history_of(s->f, t, p), s->scope.to_ns);

			if (step &&
			    expectation_blames_partition(s->f, s->x, topic, p, step))
				advise_on_partition(s, topic, step);
		}
	}
}

void advise_on_cluster(struct advice_search *s)
{
	(void)advise(
		(struct fix_case){.search = s,
				  .subject = FIX_CLUSTER,
				  .cause = (int)expect_row_find(s->x->kind)->advice});
}

void advise_on_leaders(struct advice_search *s)
{
	if (str_is(params_text(&s->x->params, "are", ""), "preferred"))
		advise_on_cluster(s);
	else
		advise_on_replica_states(s);
}

/* ---- an external cluster ---- */

void advise_on_health(struct advice_search *s)
{
	SCOPED(ailment_release)
	struct ailment a = health_failure(s->f, health_limit_ns(&s->x->params));

	if (a.longest)
		(void)advise((struct fix_case){s, FIX_HEALTH, (int)a.longest->symptom,
					       .ailment = &a});
}

bool advise_on_user_data(struct advice_search *s, const struct expect_result *j)
{
	struct entry_sum sum = entries_judged_by(s->f, s->x);
	const char *subject;
	SCOPED(text_free) char *name = nullptr;

	/* With a limit of time, `healthy` has failed by an outage. */
	if (!sum.worst || (expect_is(s->x, EXPECT_OF_HEALTH) && j->limit > 0))
		return false;
	subject = sum.worst->topic;
	if (sum.worst->group && sum.worst->kind != ENTRY_DELETED_UNREAD &&
	    sum.worst->kind != ENTRY_WILL_DELETE)
		subject = sum.worst->group;
	name = watched_shown_name(subject ? subject : "");
	(void)advise((struct fix_case){s, FIX_DATA, (int)sum.worst->kind, name,
				       .entry = sum.worst});
	return expect_is(s->x, EXPECT_OF_HEALTH) ||
	       (uint64_t)j->value == entries_count(s->f, expect_counts(s->x));
}
