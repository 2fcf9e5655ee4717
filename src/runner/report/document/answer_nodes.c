/* answer_nodes.c - answers about the nodes: their state, disks and logs, and their recovery. */
#include "runner/report/document/answers.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/records_story.h"

#include "base/mem.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/programs/programs.h"

/* Of the user's topics and Kafka's own, as kafka-topics would list them. */
void answer_nodes(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	size_t in_sync = 0, replicas = 0;
	struct message_list leads = {0};

	for (size_t i = 0; d && d->topics_told && i < d->n_nodes; i++) {
		struct described_share s = described_share(d, d->nodes[i].id);

		if (!d->nodes[i].is_broker)
			continue;
		in_sync += s.in_sync;
		replicas += s.replicas;
		message_list_add(&leads,
				 MESSAGE(R_BROKER_LEADS,
					 sentence_node(w->f, d->nodes[i].id), s.leads));
	}
	if (d && !question_has_answer(q, ANSWER_CONTROLLER))
		w_say(w, MESSAGE(CONTROLLER_WAS, sentence_node(w->f, d->leader)));
	if (leads.len) {
		w_say(w, MESSAGE(R_LEADS, message_list_and(&leads)));
		w_say(w, MESSAGE_OF(in_sync == replicas ? MSG_R_ALL_IN_SYNC
							: MSG_R_SOME_IN_SYNC,
				    in_sync, replicas));
	}
	evidence_nodes(w, q);
}

void answer_sizes(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	struct message all = MESSAGE_NONE;

	/* Beside the comparison of replicas, their sizes are a detail. */
	if (!w->is_verbose && w->f->replicas.len &&
	    question_has_answer(q, ANSWER_REPLICAS))
		return;
	for (size_t i = 0; d && i < d->n_nodes; i++)
		if (d->nodes[i].is_broker)
			message_append(
				&all, ", ",
				sentence_disk(w->f, d->nodes[i].id, d->nodes[i].bytes));
	if (all.en)
		w_say(w, WORDED(w, MSG_A_SIZES, w_when(w, d->at_ns), all));
}

/* ---- is all well? ---- */

static void faults_add_nodes(struct writer *w, struct message_list *faults, int64_t at_ns)
{
	const struct topology *t = &w->f->run->header.topology;
	struct message_list nodes = {0};

	for (size_t i = 0; i < t->len; i++) {
		enum node_condition state = node_state_before(w->f, i, at_ns);

		if (state != NODE_UP && state != NODE_UNKNOWN)
			message_list_add(&nodes, message_text(t->nodes[i].name));
	}
	if (nodes.len)
		message_list_add(faults, MESSAGE(R_NODES_NOT_UP, message_list_and(&nodes),
						 name_form(nodes.len)));
}

static void faults_add_clients(struct writer *w, struct message_list *faults,
			       struct span s)
{
	struct message_list out = {0};

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (availability_is_out(availability_at_end(w->f, i, s)))
			message_list_add(&out, w_client(w, i));
	if (out.len)
		message_list_add(faults, MESSAGE(R_STILL_OUT, message_list_and(&out),
						 name_form(out.len)));
}

static void faults_add_users(struct writer *w, struct message_list *faults, struct span s)
{
	const size_t most = faults->len + NAMES_SHOWN;

	for (size_t i = 0; w->f->programs && i < w->plan->n_programs; i++)
		if (program_state_at(&w->f->programs[i], s.to_ns - 1) ==
		    PROGRAM_HAS_EXITED)
			message_list_add(
				faults, MESSAGE(B_PROGRAM_EXITED,
						message_code(w->plan->programs[i].name)));
	for (struct subject x = {0};
	     faults->len < most && subject_next_watched(w->f, &x);)
		if (subject_has_stopped(w->f, &x, s))
			message_list_add(faults, MESSAGE(B_STALLED_AT_END,
							 subject_name(w->f, &x)));
	if (w->f->health) {
		struct episode_filter which = episodes_of_run(w->f, EPISODES_NEW,
							      health_told_ns(w->f));

		which.within = (struct span){s.to_ns - 1, s.to_ns};
		message_list_add(faults, ailments_text(&which, WEIGHT_OUTAGE));
	}
}

/* What was seen to be wrong at the end of the question's phases. */
static struct message_list health_faults(struct writer *w, const struct answer_query *q)
{
	const struct controller_span *active = controller_at_end(w->f, q->s);
	const struct isr_count *isr = &w->f->phases[q->last].isr_end;
	struct message_list faults = {0};

	faults_add_nodes(w, &faults, q->s.to_ns);
	if (active && active->node < 0)
		message_list_add(&faults, MESSAGE_PLAIN(R_NO_CONTROLLER));
	if (w->f->observed && isr->in_sync < isr->replicas)
		message_list_add(&faults,
				 MESSAGE(R_OUT_OF_SYNC, isr->replicas - isr->in_sync,
					 isr->replicas));
	faults_add_clients(w, &faults, q->s);
	faults_add_users(w, &faults, q->s);
	return faults;
}

enum verdict health_at_end(struct writer *w, const struct answer_query *q)
{
	if (health_faults(w, q).len)
		return VERDICT_FAIL;
	for (size_t i = 0; i < w->f->run->header.topology.len; i++)
		if (node_state_before(w->f, i, q->s.to_ns) == NODE_UNKNOWN)
			return VERDICT_INCONCLUSIVE;
	return controller_at_end(w->f, q->s) && w->f->phases[q->last].isr_end.replicas
		       ? VERDICT_PASS
		       : VERDICT_INCONCLUSIVE;
}

/* A node that has returned leads nothing at first. */
static void leadership_say_uneven(struct writer *w, const struct description *d)
{
	size_t all = 0, not_preferred = 0, most = 0;
	int32_t busiest = -1;

	for (size_t i = 0; i < d->n_topics; i++)
		for (size_t k = 0; k < d->topics[i].n_partitions; k++, all++) {
			const struct described_partition *p = &d->topics[i].partitions[k];

			not_preferred += p->replicas.len &&
					 p->leader != p->replicas.id[0];
		}
	for (size_t i = 0; i < d->n_nodes; i++) {
		size_t leads = described_share(d, d->nodes[i].id).leads;

		if (leads > most) {
			most = leads;
			busiest = d->nodes[i].id;
		}
	}
	if (not_preferred && most)
		w_say(w, WORDED(w, MSG_R_UNEVEN, sentence_node(w->f, busiest), most, all,
				not_preferred));
}

void answer_health(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	struct message when = w_when(w, q->s.to_ns);
	struct message_list faults = health_faults(w, q);

	if (q->question && q->last + 1 == w->plan->n_phases)
		(void)w_first_time(w, "health at the end");

	if (faults.len) {
		w_say(w,
		      WORDED(w, MSG_R_UNHEALTHY, when, message_list_join(&faults, "; ")));
	} else if (health_at_end(w, q) == VERDICT_PASS) {
		w_say(w,
		      WORDED(w, MSG_R_HEALTHY, when,
			     sentence_node(w->f, controller_at_end(w->f, q->s)->node)));
		if (d && q->question)
			leadership_say_uneven(w, d);
	}
	evidence_nodes(w, q);
}

/* ---- logs ---- */

enum { LINES_QUOTED = 3, LINES_QUOTED_BRIEFLY = 2 };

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

bool answer_means_node(const struct writer *w, const struct answer_query *q,
		       const struct answer_plan *a, size_t node)
{
	return a->of ? strcmp(a->of, w->f->run->header.topology.nodes[node].name) == 0
		     : ran_all_the_time(w, node, q->s);
}

/* Adds those that one answer is about; says so if there are none. */
static void log_add_nodes(struct writer *w, const struct answer_query *q,
			  const struct answer_plan *a, struct ids *nodes)
{
	const struct topology *t = &w->f->run->header.topology;
	bool any = false;

	for (size_t i = 0; i < t->len; i++)
		if (answer_means_node(w, q, a, i)) {
			ids_add_once(nodes, t->nodes[i].id);
			any = true;
		}
	if (!any)
		w_say(w, MESSAGE_OF(a->of ? MSG_A_LOG_UNKNOWN : MSG_A_LOG_NOBODY, a->of));
}

/* The most telling line of each of the most telling subjects. */
static void log_quote_lines(struct writer *w, const struct answer_query *q,
			    const struct ids *nodes)
{
	const struct log_pattern_row *best[LOG_SUBJECTS] = {NULL};
	size_t n = 0;

	for (size_t i = 0; i < w->f->n_log_patterns; i++) {
		const struct log_pattern_row *r = &w->f->log_patterns[i];

		if (ids_has(nodes, r->node) && log_row_is_in(r, q->s) &&
		    (!best[r->subject] || r->rank < best[r->subject]->rank))
			best[r->subject] = r;
	}
	for (size_t i = 0; i < LOG_SUBJECTS &&
			   n < (w->is_verbose ? LINES_QUOTED : LINES_QUOTED_BRIEFLY);
	     i++)
		if (best[i]) {
			evidence_log_line(w, q, best[i], q->s);
			n++;
		}
	if (!n)
		w_say(w, MESSAGE(A_LOG_NONE, w_node_names(w, nodes)));
}

void answer_log(struct writer *w, const struct answer_query *q)
{
	struct ids nodes = {0};

	for (size_t i = 0; i < q->question->n_answers; i++)
		if (answer_find(q->question->answers[i].kind) == ANSWER_LOG)
			log_add_nodes(w, q, &q->question->answers[i], &nodes);
	if (nodes.len)
		log_quote_lines(w, q, &nodes);
	ids_release(&nodes);
}

/* ---- recovery: when nodes, controller, replicas and workloads were available again ---- */

static bool falls_in(struct span s, int64_t at_ns)
{
	return at_ns > s.from_ns && at_ns <= s.to_ns;
}

static void recovery_add_nodes(struct writer *w, struct timed_texts *steps, struct span s)
{
	const struct topology *t = &w->f->run->header.topology;

	for (size_t i = 0; i < w->f->n_node_spans; i++) {
		const struct node_span *x = &w->f->node_spans[i];

		if (x->state == NODE_UP && falls_in(s, x->from_ns))
			timed_texts_add(steps, x->from_ns,
					MESSAGE(E_NODE_UP, t->nodes[x->node].name));
	}
}

static void recovery_add_controllers(struct writer *w, struct timed_texts *steps,
				     struct span s)
{
	for (size_t i = 1; w->f->observed && i < w->f->n_controllers; i++) {
		const struct controller_span *c = &w->f->controllers[i];

		if (c->node >= 0 && c[-1].node < 0 && falls_in(s, c->from_ns))
			timed_texts_add(
				steps, c->from_ns,
				MESSAGE(STORY_CONTROLLER, sentence_node(w->f, c->node)));
	}
}

/* The last time that a topic's replicas became complete, and stayed so to the end of the stretch. */
static void recovery_add_replicas(struct writer *w, struct timed_texts *steps,
				  size_t topic, struct span s)
{
	struct message who = message_text(w->plan->topics[topic].name);
	bool full;
	int64_t since = topic_in_sync_since_ns(&w->f->topics[topic], s.to_ns, &full);

	if (!full)
		w_say(w, MESSAGE(A_NOT_BACK_ISR, who));
	else if (since != NEVER && falls_in(s, since))
		timed_texts_add(steps, since, MESSAGE(A_BACK_ISR, who));
}

static void recovery_add_workload(struct writer *w, struct timed_texts *steps,
				  size_t workload, struct span s)
{
	struct period *p;
	size_t i = availability_periods(w->f, workload, &p);

	while (i > 1 && !(availability_is_reduced(p[i - 2].state) &&
			  !availability_is_reduced(p[i - 1].state) &&
			  falls_in(s, p[i - 1].from_ns)))
		i--;
	if (i > 1)
		timed_texts_add(steps, p[i - 1].from_ns,
				MESSAGE(E_SERVED, w_client(w, workload)));
	free(p);
}

void answer_recovery(struct writer *w, const struct answer_query *q)
{
	struct timed_texts steps = {0};
	size_t said = w->said.len;

	recovery_add_nodes(w, &steps, q->s);
	recovery_add_controllers(w, &steps, q->s);
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++)
		recovery_add_replicas(w, &steps, i, q->s);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		recovery_add_workload(w, &steps, i, q->s);
	if (steps.len) {
		timed_texts_sort(&steps);
		w_say(w, MESSAGE(A_BACK_STEPS, w_when(w, steps.at[0].at_ns),
				 w_when(w, steps.at[steps.len - 1].at_ns)));
		timed_texts_write(w, &steps);
	} else if (w->said.len == said) {
		w_say(w, MESSAGE_PLAIN(A_BACK_NOTHING));
	}
}
