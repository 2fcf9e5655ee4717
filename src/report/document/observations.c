/* observations.c - observations in a part of the run: controller, leaders, replicas, availability, throughput, logs. */
#include "report/document/sections.h"
#include "report/sentences.h"

/* ---- when a period of unavailability is really over ---- */

bool is_open_span(const struct writer *w, size_t workload, struct span s)
{
	const struct workload_finding *f = &w->f->workloads[workload];

	if (s.to_ns >= w->f->end_ns)
		return true;
	for (size_t i = 0; i < f->n_windows; i++) {
		const struct window *x = &f->windows[i];

		if (x->open && window_start_ns(x) < s.to_ns &&
		    window_end_ns(x) >= s.to_ns)
			return true;
	}
	return false;
}

/* ---- workloads without a schedule ---- */

void write_latency(struct writer *w, enum msg_id id, const char *first,
		   const struct hist *h)
{
	w_item(w, id,
	       VALUES(first, w_length(w, hist_percentile(h, 5000)),
		      w_length(w, hist_percentile(h, 9500)),
		      w_length(w, hist_percentile(h, 9900)),
		      w_length(w, hist_percentile(h, 9990)),
		      w_length(w, hist_percentile(h, 10000)), w_number(w, h->count)));
}

static void document_write_perf(struct writer *w, size_t i, const struct perf_finding *b)
{
	const struct workload_plan *p = &w->plan->workloads[i];
	double all_ns = (double)(b->to_ns - b->from_ns);

	w_item(w, MSG_BULK_LINE,
	       VALUES(w_name(w, p->name), w_number(w, b->acked),
		      w_length(w, b->to_ns - b->from_ns), w_decimal(w, b->per_s, 0),
		      w_decimal(w, workload_mib_per_s(p, b->per_s), 2),
		      w_decimal(w, b->peak_per_s, 0),
		      w_decimal(w, workload_mib_per_s(p, b->peak_per_s), 2)));
	if (b->latency && b->latency->count)
		write_latency(w, MSG_BULK_LATENCY,
			      w_length(w, (int64_t)(b->latency->sum_ns /
						    (double)b->latency->count)),
			      b->latency);
	if (b->generator_bound)
		w_item(w, MSG_BULK_GENERATOR, NULL);
	else if (all_ns > 0)
		w_item(w, MSG_BULK_FULL,
		       VALUES(w_decimal(w, 100 * (double)b->full_ns / all_ns, 0)));
}

void write_perf_results(struct writer *w, size_t workload)
{
	const struct perf_finding *b = w->f->workloads[workload].perf;

	if (b->from_ns == NEVER)
		w_item(w, MSG_BULK_NOT_BEGUN, VALUES(w_workload_name(w, workload)));
	else if (b->acked == 0)
		w_item(w, MSG_BULK_NO_ACK,
		       VALUES(w_workload_name(w, workload), w_number(w, b->sent)));
	else
		document_write_perf(w, workload, b);
}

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
			w_paragraph(w, MSG_LOGS, NULL);
		if (n == 1)
			HEAD(w, MSG_T_WHEN, MSG_T_NODE, MSG_T_SAYS, MSG_T_LINES);
		w_table_row(w, VALUES(r->count > 1 ? w_keepf(w, "%s … %s",
							     w_when(w, r->first_ns),
							     w_when(w, r->last_ns))
						   : w_when(w, r->first_ns),
				      w_node_name(w, r->node), w_message(w, &r->words),
				      w_number(w, r->count)));
	}
	if (n)
		strbuf_addch(w->out, '\n');
	if (n > LOGS_SHOWN)
		w_paragraph(w, MSG_LEFT_OUT, VALUES(w_number(w, n - LOGS_SHOWN)));
	return n;
}

/* ---- a phase ---- */

static bool controller_span_clip(const struct controller_span *c, struct span s,
				 struct span *out)
{
	out->from_ns = c->from_ns > s.from_ns ? c->from_ns : s.from_ns;
	out->to_ns = c->to_ns < s.to_ns ? c->to_ns : s.to_ns;
	return out->from_ns < out->to_ns;
}

static const char *controller_span_text(struct writer *w, const struct controller_span *c,
					struct span part)
{
	if (c->node >= 0)
		return w_text(
			w, MSG_CONTROLLER_SPAN,
			VALUES(w_node_name(w, c->node), w_keepf(w, "%d", c->epoch)));
	if (part.to_ns >= w->f->end_ns)
		return w_text(w, MSG_CONTROLLER_OPEN_GAP,
			      VALUES(w_when(w, part.from_ns)));
	return w_text(w, MSG_CONTROLLER_GAP,
		      VALUES(w_length(w, part.to_ns - part.from_ns)));
}

/* "kafka1 (epoch 4), then nobody for 2.31 s, then kafka2 (epoch 5)" */
static void write_controllers(struct writer *w, struct span s)
{
	const struct controller_span *only = NULL;
	struct strbuf all = STRBUF_INIT;
	size_t n = 0;

	for (size_t i = 0; i < w->f->n_controllers; i++) {
		const struct controller_span *c = &w->f->controllers[i];
		struct span part;

		if (!controller_span_clip(c, s, &part))
			continue;
		only = c;
		if (n++)
			phrase_add(&all, MSG_THEN, w->lang, NULL);
		strbuf_addstr(&all, controller_span_text(w, c, part));
	}
	if (n == 1 && only->node >= 0)
		w_item(w, MSG_CONTROLLER_SAME,
		       VALUES(w_node_name(w, only->node), w_keepf(w, "%d", only->epoch)));
	else if (n == 1)
		w_item(w, MSG_CONTROLLER_NONE, NULL);
	else if (n > 1)
		w_item(w, MSG_CONTROLLER_WAS, VALUES(strbuf_text(&all)));
	strbuf_release(&all);
}

static bool is_move(const struct leader_step *l, struct span s)
{
	return !l->first && l->from != l->node && l->at_ns >= s.from_ns &&
	       l->at_ns < s.to_ns;
}

static bool same_move(const struct leader_step *a, const struct leader_step *b)
{
	return a->from == b->from && a->node == b->node;
}

/* Is it part of an earlier row? */
static bool leader_move_is_listed(const struct topic_finding *t, size_t i, struct span s)
{
	for (size_t k = 0; k < i; k++)
		if (is_move(&t->leaders[k], s) &&
		    same_move(&t->leaders[k], &t->leaders[i]))
			return true;
	return false;
}

static const char *leader_move_text(struct writer *w, const struct topic_finding *t,
				    size_t i, struct span s)
{
	const struct leader_step *l = &t->leaders[i];
	struct strbuf list = STRBUF_INIT;
	const char *partitions;
	size_t n = 0;

	for (size_t k = i; k < t->n_leaders; k++)
		if (is_move(&t->leaders[k], s) && same_move(l, &t->leaders[k]))
			strbuf_addf(&list, "%s%d", n++ ? ", " : "",
				    t->leaders[k].partition);
	partitions = w_keep(w, strbuf_detach(&list));
	if (l->node < 0 || l->from < 0)
		return w_text(w, l->node < 0 ? MSG_LEADERS_GONE : MSG_LEADERS_CAME,
			      VALUES(w_node_name(w, l->node < 0 ? l->from : l->node),
				     w_number(w, n), partitions, w_when(w, l->at_ns)));
	return w_text(w, MSG_LEADERS_MOVE,
		      VALUES(w_node_name(w, l->from), w_node_name(w, l->node),
			     w_number(w, n), partitions, w_when(w, l->at_ns)));
}

enum { MOVES_SHOWN = 20 };

void write_leaders(struct writer *w, size_t topic, struct span s)
{
	const struct topic_finding *t = &w->f->topics[topic];
	const char *moves[MOVES_SHOWN];
	size_t n = 0, left = 0;

	for (size_t i = 0; i < t->n_leaders; i++) {
		if (!is_move(&t->leaders[i], s) || leader_move_is_listed(t, i, s))
			continue;
		if (n < MOVES_SHOWN)
			moves[n++] = leader_move_text(w, t, i, s);
		else
			left++;
	}
	if (n == 0 && t->n_leaders)
		w_item(w, MSG_LEADERS_STAYED,
		       VALUES(w_name(w, w->plan->topics[topic].name)));
	else if (n)
		w_item(w, MSG_LEADERS_MOVED,
		       VALUES(w_name(w, w->plan->topics[topic].name),
			      w_joined(w, moves, n)));
	if (left)
		w_item(w, MSG_LEFT_OUT, VALUES(w_number(w, left)));
}

const struct isr_step *isr_step_at(const struct topic_finding *t, int64_t at_ns)
{
	const struct isr_step *last = NULL;

	for (size_t i = 0; i < t->n_steps && t->steps[i].at_ns < at_ns; i++)
		last = &t->steps[i];
	return last;
}

void write_isr_frozen(struct writer *w, const struct phase_finding *p)
{
	if (p->controller_end < 0)
		w_item(w, MSG_ISR_FROZEN, NULL);
}

static void write_isr(struct writer *w, const struct phase_finding *p)
{
	const struct isr_count *a = &p->isr_begin, *b = &p->isr_end;
	bool same = a->in_sync == b->in_sync && a->replicas == b->replicas;

	if (b->replicas == 0)
		return;
	w_item(w, same ? MSG_ISR_SAME : MSG_ISR_CHANGED,
	       VALUES(w_number(w, a->in_sync), w_number(w, a->replicas),
		      w_number(w, b->in_sync), w_number(w, b->replicas)));
	if (b->leaderless)
		w_item(w, MSG_LEADERLESS, VALUES(w_number(w, b->leaderless)));
	write_isr_frozen(w, p);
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
		w_item(w, MSG_NODES_DOWN, VALUES(w_node_names(w, &down)));
	if (unknown.len)
		w_item(w, MSG_NODES_UNKNOWN, VALUES(w_node_names(w, &unknown)));
	ids_release(&down);
	ids_release(&unknown);
}

static const char *document_percentile(struct writer *w, const struct hist *h,
				       unsigned permyriad)
{
	return h && h->count ? w_length(w, hist_percentile(h, permyriad)) : "—";
}

static const char *document_duration(struct writer *w, int64_t ns)
{
	return ns > 0 ? w_length(w, ns) : "—";
}

static void served_row(struct writer *w, size_t i, const struct scheduled_load *d)
{
	w_table_row(
		w,
		VALUES(w_workload_name(w, i),
		       operation_name(w->f->workloads[i].operation), w_number(w, d->due),
		       d->due ? w_share(w, d->served, d->due) : "—", w_number(w, d->late),
		       w_number(w, d->rejected), w_number(w, d->unknown),
		       d->longest_ns > 0
			       ? w_length_bar(w, d->longest_ns, d->longest_bar_ns)
			       : "—",
		       document_duration(w, d->any_ns), document_duration(w, d->all_ns),
		       document_percentile(w, d->latency, 5000),
		       document_percentile(w, d->latency, 9900),
		       document_percentile(w, d->latency, 10000)));
}

static void served_table(struct writer *w, size_t phase)
{
	bool any = false;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		if (!workload_is_scheduled(&w->f->workloads[i]))
			continue;
		if (!any) {
			strbuf_addch(w->out, '\n');
			HEAD(w, MSG_T_WORKLOAD, MSG_T_PLANE, MSG_T_DUE, MSG_T_SERVED,
			     MSG_T_LATE, MSG_T_REJECTED, MSG_T_UNKNOWN, MSG_T_LONGEST,
			     MSG_T_ANY, MSG_T_ALL, MSG_T_P50, MSG_T_P99, MSG_T_MAX);
		}
		any = true;
		served_row(w, i, &w->f->workloads[i].phases[phase]);
	}
	strbuf_addch(w->out, '\n');
}

static void phase_write_unmeasured(struct writer *w, size_t phase)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_finding *x = &w->f->workloads[i];

		if (x->perf && w->plan->workloads[i].begin_phase == (int)phase)
			write_perf_results(w, i);
		else if (!x->measurable && !x->perf)
			w_item(w, MSG_NOT_MEASURABLE, VALUES(w_workload_name(w, i)));
		if (x->phases[phase].stale)
			w_item(w, MSG_STALE_ANSWERS,
			       VALUES(w_number(w, x->phases[phase].stale),
				      w_workload_name(w, i)));
	}
}

void write_seen(struct writer *w, size_t phase)
{
	const struct phase_finding *p = &w->f->phases[phase];
	struct span s = {p->begin_ns, p->end_ns};

	w_paragraph(w, MSG_SEEN, NULL);
	if (w->f->observed) {
		write_controllers(w, s);
		for (size_t i = 0; i < w->plan->n_topics; i++)
			write_leaders(w, i, s);
		write_isr(w, p);
		/* ISRs that no broker confirmed at the end are the last reported ones. */
		for (size_t i = 0; i < w->plan->n_topics; i++) {
			const struct isr_step *last = isr_step_at(&w->f->topics[i],
								  p->end_ns);

			if (last && last->stale)
				w_item(w, MSG_ISR_STALE,
				       VALUES(w_name(w, w->plan->topics[i].name)));
		}
	}
	nodes_down(w, p->end_ns);
	phase_write_unmeasured(w, phase);
	served_table(w, phase);
}
