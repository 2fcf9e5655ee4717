/* details_served.c - the details of answers about workloads: outages and their reasons, errors, latencies. */
#include "model/kafka/kafka_error.h"
#include "runner/report/document/sections.h"
#include "runner/report/sections/workload_story.h"

struct load_sum {
	uint64_t due, served, late;
	struct setbacks worst;
};

/* Demand counts in each phase; the longest window is looked for in each, too, for phases need not follow each
 * other. */
static struct load_sum details_sum_load(const struct writer *w,
					const struct answer_query *q, size_t workload)
{
	struct scheduled_load load = answer_load_sum(w, q, workload);
	struct load_sum s = {.due = load.due, .served = load.served, .late = load.late};

	for (size_t i = 0; i < q->n_phases; i++) {
		const struct phase_finding *p = &w->f->phases[q->phase[i]];

		if (q->phase[i] == q->first || q->phase[i] != q->phase[i - 1] + 1) {
			size_t k = i;

			while (k + 1 < q->n_phases && q->phase[k + 1] == q->phase[k] + 1)
				k++;
			setbacks_add(&s.worst, w->f, workload,
				     (struct span){p->begin_ns,
						   w->f->phases[q->phase[k]].end_ns});
		}
	}
	return s;
}

/* Only the part of an outage that is in the question's phases has been counted. */
static void details_outage_extent(struct writer *w, const struct setbacks *s)
{
	struct message from = w_when(w, s->extent.from_ns),
		       to = w_when(w, s->extent.to_ns);
	int64_t whole_ns = s->extent.to_ns - s->extent.from_ns;
	bool is_open = s->outage.window->outage.open &&
		       s->extent.to_ns == outage_end_ns(&s->outage.window->outage);

	if (s->outage.ns >= whole_ns)
		w_say(w, MESSAGE_OF(is_open ? MSG_A_OUT_OPEN : MSG_A_OUT_FROM, from, to));
	else if (is_open)
		w_say(w, MESSAGE(A_OUT_WHOLE_OPEN, from));
	else
		w_say(w, MESSAGE(A_OUT_WHOLE, message_duration(whole_ns), from, to));
}

/* The reason, and the evidence for it. */
static void details_outage_reasons(struct writer *w, const struct window *x)
{
	tree_open(w->tree);
	w_item(w, MESSAGE(A_REASON, sentence_reason(x->why.reason),
			  reason_meaning_in(x->why.reason, w->lang)));
	tree_close(w->tree);
	write_outage_evidence(w, x);
}

/* Of several partitions: whether there was always one that was served. */
static void details_total_outage(struct writer *w, const struct answer_query *q,
				 size_t workload)
{
	const struct workload_finding *f = &w->f->workloads[workload];
	int64_t all_ns = 0;

	if (f->n_partitions < 2 || operation_targets(f->operation) != TARGETS_PARTITIONS)
		return;
	for (size_t i = 0; i < q->n_phases; i++)
		all_ns += f->phases[q->phase[i]].all_ns;
	if (all_ns > 0)
		w_say(w, MESSAGE(A_ALL_OUT, message_duration(all_ns)));
	else
		w_say(w, MESSAGE_PLAIN(A_NEVER_ALL));
}

static void details_longest_outage(struct writer *w, const struct answer_query *q,
				   struct message who, const char *operation,
				   const struct load_sum *s)
{
	const struct window *x = s->worst.outage.window;
	struct message how_long = message_outage(s->worst.outage.ns,
						 s->worst.outage.bar_ns, OUTAGE_WITH_BAR);

	if (s->due == 0)
		w_say(w, MESSAGE(A_OUT_IDLE, who, operation, how_long));
	else if (s->served == 0)
		w_say(w, MESSAGE(A_SERVED_NONE, who, operation, s->due, how_long));
	else
		w_say(w, MESSAGE_OF(operation_targets(x->operation) == TARGETS_NODES
					    ? MSG_A_ALL_SILENT
					    : MSG_A_SERVED_SOME,
				    who, operation, s->served, s->due, how_long));
	details_outage_extent(w, &s->worst);
	details_total_outage(w, q, x->workload);
	w_said_item(w);
	details_outage_reasons(w, x);
}

static void details_workload_outage(struct writer *w, const struct answer_query *q,
				    size_t i)
{
	struct message who = w_workload_name(w, i);
	const char *operation = operation_name(w->f->workloads[i].operation);
	struct load_sum s = details_sum_load(w, q, i);
	struct message lesser = sentence_lesser_setbacks(w->f, &s.worst);

	if (s.worst.outage.window)
		details_longest_outage(w, q, who, operation, &s);
	else if (lesser.en && s.due)
		w_item(w, MESSAGE(A_SERVED_WHEN_DUE, who, operation, s.served, s.due));
	else if (s.due)
		w_item(w,
		       MESSAGE_OF(s.served == s.due            ? MSG_A_SERVED_ALL
				  : s.served + s.late == s.due ? MSG_A_SERVED_LATE
							       : MSG_A_SERVED_NO_WINDOW,
				  who, operation, s.served, s.due));
	if (!lesser.en)
		return;
	w_sentence(w, MESSAGE(STORY_WHY,
			      message_textf("%s (%s)", w->plan->workloads[i].name,
					    operation),
			      lesser));
	if (s.worst.silence.window)
		details_outage_reasons(w, s.worst.silence.window);
}

void details_outage(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		if (!answer_means(w, q, i))
			continue;
		if (workload_is_scheduled(&w->f->workloads[i]))
			details_workload_outage(w, q, i);
	}
}

static void no_errors(struct writer *w, size_t workload, struct load_sum s)
{
	struct message who = w_workload_name(w, workload);

	if (s.late && w->plan->workloads[workload].kind == WORKLOAD_PRODUCE)
		w_item(w, MESSAGE(A_ERRORS_LATE, who, s.late));
	else if (s.due)
		w_item(w, MESSAGE(A_ERRORS_NONE, who));
}

void write_errors(struct writer *w, const struct answer_query *q, size_t workload)
{
	struct error_share all[ERRORS_MOST];
	struct message texts[ERRORS_MOST];
	size_t n = answer_collect_errors(w, q, workload, all);

	for (size_t i = 0; i < n; i++)
		texts[i] = MESSAGE(
			A_ERROR, all[i].count, kafka_error_name(all[i].code),
			error_meaning(&w->plan->workloads[workload], all[i].code));
	if (n)
		w_item(w, MESSAGE(A_ERRORS, w_workload_name(w, workload),
				  message_list_and(&(struct message_list){texts, n})));
	else
		no_errors(w, workload, details_sum_load(w, q, workload));
}

void details_errors(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (answer_means(w, q, i) && workload_is_scheduled(&w->f->workloads[i]))
			write_errors(w, q, i);
}

static void details_workload_latency(struct writer *w, size_t workload,
				     const struct hist *h)
{
	if (h && h->count)
		w_sentence(w,
			   sentence_latency(
				   MSG_A_LATENCY_ALL,
				   message_text(w->plan->workloads[workload].name), h));
}

/* Of the whole run, or of each phase: percentiles of several do not add up. */
void details_latency(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_finding *f = &w->f->workloads[i];

		if (!answer_means(w, q, i) || !f->measurable)
			continue;
		if (f->perf)
			w_sentences(w, story_throughput(w->f, i, true));
		else if (q->is_whole)
			details_workload_latency(w, i, f->run.latency);
		else
			for (size_t p = 0; p < q->n_phases; p++)
				details_workload_latency(w, i,
							 f->phases[q->phase[p]].latency);
	}
}
