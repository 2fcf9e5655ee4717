/* observations.c - observations in a part of the run: controller, leaders, replicas, availability, throughput, logs. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/workload_story.h"

/* ---- logs of the nodes ---- */

enum { LOGS_SHOWN = 16 };

size_t write_log_rows(struct writer *w, struct span s, int32_t node)
{
	size_t n = 0;

	for (size_t i = 0; i < w->f->n_log_patterns; i++) {
		const struct log_pattern_row *r = &w->f->log_patterns[i];

		if (r->first_ns < s.from_ns || r->first_ns >= s.to_ns ||
		    (node != ANY_NODE && r->node != node) || n++ >= LOGS_SHOWN)
			continue;
		if (n == 1 && node == ANY_NODE)
			w_paragraph(w, MESSAGE_PLAIN(LOGS));
		if (n == 1)
			HEAD(w, MSG_T_WHEN, MSG_T_NODE, MSG_T_SAYS, MSG_T_LINES);
		w_table_row(w, VALUES(r->count > 1 ? MESSAGE_FILL("{0} … {1}",
								  w_when(w, r->first_ns),
								  w_when(w, r->last_ns))
						   : w_when(w, r->first_ns),
				      sentence_node(w->f, r->node), r->words, r->count));
	}
	if (n > LOGS_SHOWN)
		w_paragraph(w, MESSAGE(LEFT_OUT, n - LOGS_SHOWN));
	return n;
}

/* ---- a phase ---- */

/* Releases its partitions. */
static struct message leader_move_text(struct writer *w, struct leader_move *m)
{
	const struct leader_step *l = m->step;
	const char *partitions = message_pool_keep(strbuf_detach(&m->partitions));

	if (l->node < 0 || l->from < 0)
		return MESSAGE_OF(l->node < 0 ? MSG_LEADERS_GONE : MSG_LEADERS_CAME,
				  sentence_node(w->f, l->node < 0 ? l->from : l->node),
				  m->n, partitions, w_when(w, l->at_ns));
	return MESSAGE(LEADERS_MOVE, sentence_node(w->f, l->from),
		       sentence_node(w->f, l->node), m->n, partitions,
		       w_when(w, l->at_ns));
}

enum { MOVES_SHOWN = 20 };

void write_leaders(struct writer *w, size_t topic, struct span s)
{
	const struct topic_finding *t = &w->f->topics[topic];
	struct leader_move found[MOVES_SHOWN];
	size_t all = leader_moves_find(t, s, false, found, MOVES_SHOWN);
	size_t n = all < MOVES_SHOWN ? all : MOVES_SHOWN;
	struct message moves[MOVES_SHOWN];

	for (size_t i = 0; i < n; i++)
		moves[i] = leader_move_text(w, &found[i]);
	if (n == 0 && t->n_leaders)
		w_item(w, MESSAGE(LEADERS_STAYED, w->plan->topics[topic].name));
	else if (n)
		w_item(w, MESSAGE(LEADERS_MOVED, w->plan->topics[topic].name,
				  message_list_and(&(struct message_list){moves, n})));
	if (all > n)
		w_item(w, MESSAGE(LEFT_OUT, all - n));
}

static void nodes_down(struct writer *w, int64_t end_ns)
{
	const struct topology *t = &w->f->run->header.topology;
	struct ids down = {0}, unknown = {0};

	for (size_t i = 0; i < w->f->n_node_spans; i++) {
		const struct node_span *n = &w->f->node_spans[i];

		if (n->from_ns < end_ns && n->to_ns >= end_ns && n->state != NODE_UP)
			ids_add(n->state == NODE_UNKNOWN ? &unknown : &down,
				t->nodes[n->node].id);
	}
	if (down.len)
		w_item(w, MESSAGE(NODES_DOWN, w_node_names(w, &down)));
	if (unknown.len)
		w_item(w, MESSAGE(NODES_UNKNOWN, w_node_names(w, &unknown)));
	ids_release(&down);
	ids_release(&unknown);
}

static void served_table(struct writer *w, size_t phase)
{
	struct table t = load_table(MSG_T_WORKLOAD, false, false, w->lang);
	size_t n_titles = t.len;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_finding *x = &w->f->workloads[i];

		if (workload_is_scheduled(x))
			load_add_row(&t,
				     message_textf("%s (%s)", w->plan->workloads[i].name,
						   operation_name(x->operation))
					     .en,
				     &x->phases[phase], false, NULL);
	}
	if (t.len > n_titles)
		w_table(w, &t);
	table_clear(&t);
}

static void phase_write_unmeasured(struct writer *w, size_t phase)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_finding *x = &w->f->workloads[i];

		if (x->perf && w->plan->workloads[i].begin_phase == (int)phase)
			w_sentences(w, story_throughput(w->f, i, true));
		else if (!x->measurable && !x->perf)
			w_item(w, MESSAGE(NOT_MEASURABLE, w_workload_name(w, i)));
		w_sentence(w, sentence_stale_responses(&w->plan->workloads[i],
						       &x->phases[phase]));
	}
}

void write_seen(struct writer *w, size_t phase)
{
	const struct phase_finding *p = &w->f->phases[phase];
	struct span s = {p->begin_ns, p->end_ns};

	w_paragraph(w, MESSAGE_PLAIN(SEEN));
	if (w->f->observed) {
		w_sentence(w, sentence_controllers(w->f, s));
		for (size_t i = 0; i < w->plan->n_topics; i++)
			write_leaders(w, i, s);
		w_sentences(w, story_isr(w->f, phase));
		/* ISRs that no broker confirmed at the end are the last reported ones. */
		for (size_t i = 0; i < w->plan->n_topics; i++) {
			const struct isr_step *last = isr_step_at(&w->f->topics[i],
								  p->end_ns);

			if (last && last->stale)
				w_item(w, MESSAGE(ISR_STALE, w->plan->topics[i].name));
		}
	}
	nodes_down(w, p->end_ns);
	w_item(w, MESSAGE(S_STATES, phase_states_text(w, phase, true)));
	phase_write_unmeasured(w, phase);
	served_table(w, phase);
}
