/* cluster.c - next steps for the state of the cluster itself: nodes that exit, replicas, and the quorum. */
#include "advice/evidence.h"
#include "analyse/common/partition_history.h"
#include "base/mem.h"
#include "base/system_text.h"

/* By what Kafka or Java has logged: an error of the system, or else these words. */
static const struct {
	enum system_error error;
	enum msg_id remedy;
	const char *words;
} exit_remedies[] = {
	{SYSTEM_NO_SPACE, MSG_REMEDY_DISK_FULL, NULL},
	{SYSTEM_OVER_QUOTA, MSG_REMEDY_DISK_FULL, NULL},
	{SYSTEM_NO_ERROR, MSG_REMEDY_HEAP, "Java heap space"},
	{SYSTEM_TOO_MANY_FILES, MSG_REMEDY_OPEN_FILES, NULL},
	{SYSTEM_READ_ONLY, MSG_REMEDY_BAD_DISK, NULL},
	{SYSTEM_IO_ERROR, MSG_REMEDY_BAD_DISK, NULL},
	{SYSTEM_DENIED, MSG_REMEDY_BAD_DISK, "AccessDeniedException"},
	{SYSTEM_NO_ERROR, MSG_REMEDY_BAD_DISK, "all log dirs"},
	{SYSTEM_NO_ERROR, MSG_REMEDY_REGISTRATION,
	 "unable to register with the controller"},
};

static struct message remedy_for_exit(const struct exit_finding *x, const char *name)
{
	if (x->out_of_memory)
		return remedy_of(MSG_REMEDY_MEMORY_LIMIT, name);
	for (size_t i = 0; x->cause && i < ARRAY_LEN(exit_remedies); i++)
		if (system_error_in(x->cause, exit_remedies[i].error) ||
		    (exit_remedies[i].words && strstr(x->cause, exit_remedies[i].words)))
			return remedy_of(exit_remedies[i].remedy, name);
	return MESSAGE_NONE;
}

void advise_on_exits(struct advice_search *s)
{
	for (size_t i = 0;
	     i < s->f->n_exits && !s->found.len && !params_get(&s->x->params, "at_least");
	     i++) {
		const struct node *n = topology_by_id(&s->f->run->header.topology,
						      s->f->exits[i].node);

		if (n && expectation_counts_exit(s->f, s->x, &s->f->exits[i]))
			advise_in_words(s, remedy_for_exit(&s->f->exits[i], n->name));
	}
}

/* At the end of the scope. */
static enum node_condition advice_node_state(const struct advice_search *s, int32_t id)
{
	size_t node = topology_index(&s->f->run->header.topology, id);

	for (size_t i = 0; i < s->f->n_node_spans; i++) {
		const struct node_span *x = &s->f->node_spans[i];

		if (x->node == node && x->from_ns < s->scope.to_ns &&
		    x->to_ns >= s->scope.to_ns)
			return x->state;
	}
	return NODE_UNKNOWN;
}

static bool state_is_down(enum node_condition state)
{
	return state == NODE_STOPPED || state == NODE_PAUSED || state == NODE_HIT;
}

static void advise_on_partition(struct advice_search *s, const char *topic,
				const struct partition_step *p)
{
	if (p->leader < 0 && p->replicas.len == 1) {
		advise_replicas(s, ADVICE_REPLICAS_TO_SERVE, topic);
		return;
	}
	if (p->leader < 0)
		advise_on_no_leader(s, topic);
	for (size_t i = 0;
	     i < p->replicas.len && !s->found.len && !expect_is(s->x, EXPECT_OF_LEADERS);
	     i++) {
		int32_t id = p->replicas.id[i];
		const char *name = topology_name(&s->f->run->header.topology, id);
		enum node_condition state = advice_node_state(s, id);

		if (name && !ids_has(&p->isr, id) &&
		    (state == NODE_UP || state_is_down(state)))
			advise_in_words(s, remedy_of(state == NODE_UP
							     ? MSG_REMEDY_REPLICA_BEHIND
							     : MSG_REMEDY_REPLICA_DOWN,
						     name));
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

size_t advice_nodes_down(const struct advice_search *s, unsigned role)
{
	const struct topology *t = &s->f->run->header.topology;
	size_t down = 0;

	for (size_t i = 0; i < t->len; i++)
		down += t->nodes[i].roles & role &&
			state_is_down(advice_node_state(s, t->nodes[i].id));
	return down;
}

void advise_on_majority(struct advice_search *s)
{
	if (advice_nodes_down(s, ROLE_CONTROLLER) >
	    quorum_minority(topology_voters(&s->f->run->header.topology)))
		advise_in_words(s, MESSAGE_PLAIN(USUAL_NO_QUORUM));
}

/* No setting keeps a controller active whose process ends. */
void advise_on_elections(struct advice_search *s)
{
	const struct topology *t = &s->f->run->header.topology;

	for (size_t i = 0; i < s->f->n_node_spans; i++)
		if (s->f->node_spans[i].state == NODE_STOPPED &&
		    t->nodes[s->f->node_spans[i].node].roles & ROLE_CONTROLLER)
			return;
	if (s->f->exits_observed && !params_get(&s->x->params, "at_least"))
		advise_in_words(s, MESSAGE_PLAIN(REMEDY_ELECTIONS));
}
