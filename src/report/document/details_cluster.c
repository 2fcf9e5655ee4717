/* details_cluster.c - answers about the cluster, its data, and recovery. */
#include "report/cluster_story.h"
#include "report/document/sections.h"
#include "report/records_story.h"

#include "base/mem.h"

/* ---- controller, leaders, replicas, nodes, logs ---- */

void details_controller(struct writer *w, const struct answer_query *q)
{
	w_sentence(w, w->f->observed ? sentence_controllers(w->f, q->s)
				     : MESSAGE_PLAIN(NOT_OBSERVED));
}

static bool answer_covers_topic(const struct writer *w, const struct answer_query *q,
				size_t i)
{
	return !q->answer->of || strcmp(q->answer->of, w->plan->topics[i].name) == 0;
}

void details_leaders(struct writer *w, const struct answer_query *q)
{
	if (!w->f->observed)
		w_item(w, MSG_NOT_OBSERVED, NULL);
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++)
		if (answer_covers_topic(w, q, i))
			write_leaders(w, i, q->s);
}

static void details_topic_isr(struct writer *w, const struct answer_query *q, size_t i)
{
	const struct topic_finding *t = &w->f->topics[i];
	const struct isr_step *a = isr_step_at(t, q->s.from_ns + 1);
	const struct isr_step *b = isr_step_at(t, q->s.to_ns);
	const char *topic = w_name(w, w->plan->topics[i].name);

	if (!a || !b)
		return;
	w_item(w, MSG_ISR_TOPIC,
	       VALUES(topic, w_number(w, a->in_sync), w_number(w, a->replicas),
		      w_number(w, b->in_sync), w_number(w, b->replicas)));
	if (b->leaderless)
		w_item(w, MSG_LEADERLESS, VALUES(w_number(w, b->leaderless)));
	if (b->stale)
		w_item(w, MSG_ISR_STALE, VALUES(topic));
}

void details_isr(struct writer *w, const struct answer_query *q)
{
	if (!w->f->observed) {
		w_item(w, MSG_NOT_OBSERVED, NULL);
		return;
	}
	for (size_t i = 0; i < w->plan->n_topics; i++)
		if (answer_covers_topic(w, q, i))
			details_topic_isr(w, q, i);
	if (w->f->phases[q->last].controller_end < 0)
		w_item(w, MSG_ISR_FROZEN, NULL);
}

/* Of the user's topics and Kafka's own, as kafka-topics would list them. */
void details_nodes(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	size_t in_sync = 0, replicas = 0;

	if (!d)
		return;
	for (size_t i = 0; i < d->n_topics; i++)
		for (size_t k = 0; k < d->topics[i].n_partitions; k++) {
			in_sync += d->topics[i].partitions[k].isr.len;
			replicas += d->topics[i].partitions[k].replicas.len;
		}
	w_item(w, MSG_A_ACTIVE,
	       VALUES(w_node_name(w, d->leader), w_number(w, in_sync),
		      w_number(w, replicas)));
	strbuf_addch(w->out, '\n');
	w_paragraph(w, MSG_A_NODES, VALUES(w_when(w, d->at_ns)));
	write_nodes_table(w, d);
}

void details_sizes(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; d && i < d->n_nodes; i++)
		if (d->nodes[i].is_broker)
			message_append(
				&all, ", ",
				sentence_disk(w->f, d->nodes[i].id, d->nodes[i].bytes));
	if (all.en)
		w_sentence(w,
			   MESSAGE(A_SIZES, message_at(d->at_ns - w->f->begin_ns), all));
}

void details_settings(struct writer *w, UNUSED const struct answer_query *q)
{
	w_sentence(w, sentence_quorum(w->f));
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		w_sentence(w, sentence_tolerance(w->f, i));
	w_item(w, MSG_A_BEAR_SAID, NULL);
}

/* Did its process run from beginning to end? */
static bool ran_all_the_time(const struct writer *w, size_t node, struct span s)
{
	for (size_t i = 0; i < w->f->n_node_spans; i++) {
		const struct node_span *n = &w->f->node_spans[i];

		if (n->node == node && n->from_ns < s.to_ns && n->to_ns > s.from_ns &&
		    (n->state == NODE_STOPPED || n->state == NODE_PAUSED))
			return false;
	}
	return true;
}

static void details_node_log(struct writer *w, const struct node *n, struct span s)
{
	const char *who = w_name(w, n->name);
	size_t before;

	w_item(w, MSG_A_LOG, VALUES(who));
	strbuf_addch(w->out, '\n');
	before = w->out->len;
	if (write_log_rows(w, s, n->id) == 0) {
		w->out->len = before;
		w_paragraph(w, MSG_A_LOG_NONE, VALUES(who));
	}
}

void details_log(struct writer *w, const struct answer_query *q)
{
	const struct topology *t = &w->f->run->header.topology;
	const char *of = q->answer->of;
	size_t n_written = 0;

	for (size_t i = 0; i < t->len; i++) {
		if (of ? strcmp(of, t->nodes[i].name) != 0
		       : !ran_all_the_time(w, i, q->s))
			continue;
		details_node_log(w, &t->nodes[i], q->s);
		n_written++;
	}
	if (!n_written && of)
		w_item(w, MSG_A_LOG_UNKNOWN, VALUES(w_name(w, of)));
	else if (!n_written)
		w_item(w, MSG_A_LOG_NOBODY, NULL);
}

/* ---- records, replicas, groups, expectations ---- */

void details_reconciliation(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->f->n_reconciliations; i++)
		if (answer_means(w, q, w->f->reconciliations[i].workload))
			write_reconciliation(w, &w->f->reconciliations[i]);
}

void details_replicas(struct writer *w, const struct answer_query *q)
{
	const struct replicas_finding *r = &w->f->replicas;

	(void)q;
	w_sentences(w, story_replicas(w->f));
	for (size_t i = 0; r->len && r->same == r->len && i < w->plan->n_topics; i++)
		w_item(w, MSG_A_ON_ALL,
		       VALUES(w_name(w, w->plan->topics[i].name),
			      w_number(w, (uint64_t)w->plan->topics[i].replication)));
}

void details_group(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];
		uint64_t rebalances = 0, again = 0;

		if (!answer_means(w, q, i) || p->kind != WORKLOAD_CONSUME || !p->group)
			continue;
		for (size_t k = 0; k < q->n_phases; k++) {
			rebalances += w->f->workloads[i].phases[q->phase[k]].rebalances;
			again += w->f->workloads[i].phases[q->phase[k]].redelivered;
		}
		w_item(w, MSG_A_GROUP,
		       VALUES(w_workload_name(w, i), w_number(w, rebalances),
			      w_number(w, again)));
	}
}

static bool is_asked(const struct answer_query *q, int phase)
{
	for (size_t i = 0; i < q->n_phases; i++)
		if (phase == (int)q->phase[i])
			return true;
	return q->is_whole;
}

void details_expectations(struct writer *w, const struct answer_query *q)
{
	const struct verdicts *v = &w->loaded->v;
	size_t n = 0, held = 0;

	for (size_t i = 0; i < v->len; i++)
		if (is_asked(q, v->expect_result[i].expect->phase)) {
			n++;
			held += v->expect_result[i].verdict == VERDICT_PASS;
		}
	if (n == 0) {
		w_item(w, MSG_A_EXPECT_NONE, NULL);
		return;
	}
	w_item(w, MSG_A_EXPECT, VALUES(w_number(w, held), w_number(w, n)));
	for (size_t i = 0; i < v->len; i++)
		if (is_asked(q, v->expect_result[i].expect->phase))
			w_item(w, MSG_A_EXPECT_ROW,
			       VALUES(w_quote(w, v->expect_result[i].expect->text),
				      w_take(w, sentence_verdict(
							v->expect_result[i].verdict)),
				      w_message(w, &v->expect_result[i].observed)));
}

/* ---- recovery: when nodes, controller, replicas and workloads were available again ---- */

static bool falls_in(struct span s, int64_t at_ns)
{
	return at_ns > s.from_ns && at_ns <= s.to_ns;
}

static size_t details_recovered_nodes(struct writer *w, struct span s)
{
	const struct topology *t = &w->f->run->header.topology;
	const char *back[64];
	size_t n = 0;

	for (size_t i = 0; i < w->f->n_node_spans && n < 64; i++) {
		const struct node_span *x = &w->f->node_spans[i];

		if (x->state == NODE_UP && falls_in(s, x->from_ns))
			back[n++] = w_text(w, MSG_A_BACK_NODE,
					   VALUES(w_name(w, t->nodes[x->node].name),
						  w_when(w, x->from_ns)));
	}
	if (n)
		w_item(w, MSG_A_BACK_NODES, VALUES(w_joined(w, back, n)));
	return n;
}

static size_t details_recovered_controller(struct writer *w, struct span s)
{
	for (size_t i = 1; w->f->observed && i < w->f->n_controllers; i++) {
		const struct controller_span *c = &w->f->controllers[i];

		if (c->node < 0 || c[-1].node >= 0 || !falls_in(s, c->from_ns))
			continue;
		w_item(w, MSG_A_BACK_CONTROLLER,
		       VALUES(w_when(w, c->from_ns), w_node_name(w, c->node)));
		return 1;
	}
	return 0;
}

/* The last time that a topic's replicas became complete, and stayed so to the end of the stretch. */
static size_t details_recovered_replicas(struct writer *w, size_t topic, struct span s)
{
	const struct topic_finding *t = &w->f->topics[topic];
	const char *who = w_name(w, w->plan->topics[topic].name);
	bool full;
	int64_t since = topic_in_sync_since_ns(t, s.to_ns, &full);

	if (!full)
		w_item(w, MSG_A_NOT_BACK_ISR, VALUES(who));
	else if (since != NEVER && falls_in(s, since))
		w_item(w, MSG_A_BACK_ISR, VALUES(who, w_when(w, since)));
	return !full || (since != NEVER && falls_in(s, since));
}

static size_t details_recovered_workload(struct writer *w, size_t workload, struct span s)
{
	struct period *p;
	size_t i = availability_periods(w->f, workload, &p);

	while (i > 1 && !(availability_is_reduced(p[i - 2].state) &&
			  !availability_is_reduced(p[i - 1].state) &&
			  falls_in(s, p[i - 1].from_ns)))
		i--;
	if (i > 1)
		w_item(w, MSG_A_BACK_SERVED,
		       VALUES(w_workload_name(w, workload), w_when(w, p[i - 1].from_ns)));
	free(p);
	return i > 1;
}

void details_recovery(struct writer *w, const struct answer_query *q)
{
	size_t n_written = details_recovered_nodes(w, q->s) +
			   details_recovered_controller(w, q->s);

	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++)
		n_written += details_recovered_replicas(w, i, q->s);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		n_written += details_recovered_workload(w, i, q->s);
	if (!n_written)
		w_item(w, MSG_A_BACK_NOTHING, NULL);
}
