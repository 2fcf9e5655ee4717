/* answer_load.c - answers about the workloads: errors, throughput, latency, consumer groups. */
#include "model/kafka/kafka_error.h"
#include "runner/report/document/answers.h"
#include "runner/report/sections/workload_story.h"

struct scheduled_load answer_load_sum(const struct writer *w,
				      const struct answer_query *q, size_t workload)
{
	struct scheduled_load sum = {0};

	for (size_t i = 0; i < q->n_phases; i++) {
		const struct scheduled_load *d =
			&w->f->workloads[workload].phases[q->phase[i]];

		sum.due += d->due;
		sum.served += d->served;
		sum.late += d->late;
		sum.rejected += d->rejected;
		sum.unknown += d->unknown;
		sum.rebalances += d->rebalances;
		sum.redelivered += d->redelivered;
	}
	return sum;
}

/* ---- errors ---- */

size_t answer_collect_errors(const struct writer *w, const struct answer_query *q,
			     size_t workload, struct error_share all[ERRORS_MOST])
{
	size_t n = 0;

	for (size_t i = 0; i < q->n_phases; i++) {
		const struct scheduled_load *d =
			&w->f->workloads[workload].phases[q->phase[i]];

		for (size_t k = 0; k < WINDOW_ERRORS && d->errors[k].count; k++) {
			size_t at = 0;

			while (at < n && all[at].code != d->errors[k].code)
				at++;
			if (at == ERRORS_MOST)
				continue;
			if (at == n)
				all[n++] = (struct error_share){d->errors[k].code, 0};
			all[at].count += d->errors[k].count;
		}
	}
	return n;
}

static bool errors_are_asked(const struct writer *w, const struct answer_query *q,
			     size_t workload)
{
	return question_means(w, q, ANSWER_ERRORS, workload) &&
	       workload_is_scheduled(&w->f->workloads[workload]) &&
	       (w->is_verbose || !workload_stands_in(w, workload, q->s));
}

/* The most frequent error of all workloads in a sentence; if there are others, all in a table. */
static void errors_say_received(struct writer *w, const struct answer_query *q)
{
	struct error_share all[ERRORS_MOST], most = {0};
	size_t n_rows = 0, table_at = w->tree->len, whose = 0;

	HEAD(w, MSG_T_CLIENT, MSG_T_ERROR, MSG_T_TIMES, MSG_T_SAYS);
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		size_t n = errors_are_asked(w, q, i) ? answer_collect_errors(w, q, i, all)
						     : 0;

		for (size_t k = 0; k < n; k++, n_rows++) {
			w_table_row(w, VALUES(w_client(w, i),
					      message_code(kafka_error_name(all[k].code)),
					      all[k].count,
					      error_meaning(&w->plan->workloads[i],
							    all[k].code)));
			if (all[k].count > most.count) {
				most = all[k];
				whose = i;
			}
		}
	}
	if (n_rows < 2)
		tree_cut(w->tree, table_at);
	if (n_rows)
		w_say(w,
		      MESSAGE(R_ERROR,
			      w_clients(w, &(struct ids){&(int32_t){(int32_t)whose}, 1}),
			      message_code(kafka_error_name(most.code)), most.count,
			      error_meaning(&w->plan->workloads[whose], most.code)));
}

static void errors_say_none(struct writer *w, const struct answer_query *q)
{
	struct error_share all[ERRORS_MOST];
	struct message_list who = {0};
	uint64_t late = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		struct scheduled_load load;

		if (!errors_are_asked(w, q, i) || answer_collect_errors(w, q, i, all))
			continue;
		load = answer_load_sum(w, q, i);
		if (load.due)
			message_list_add(&who, w_client(w, i));
		if (w->plan->workloads[i].kind == WORKLOAD_PRODUCE)
			late += load.late;
	}
	/* Without details, the answer about its outage has said enough. */
	if (who.len && (w->is_verbose || !question_has_answer(q, ANSWER_OUTAGE)))
		w_say(w, WORDED(w, late ? MSG_R_RETRIED : MSG_R_NO_ERRORS,
				message_list_and(&who), late));
}

/* Only writes with acks=all are refused for a small ISR. */
static bool refusal_is_asked(const struct writer *w, const struct answer_query *q,
			     const struct log_pattern_row *r)
{
	for (struct subject x = {0};
	     r->topic && programs_next_subject(w, q->s, KIND_BIT(SUBJECT_TOPIC), &x);)
		if (strcmp(x.watch->name, r->topic) == 0)
			return true;
	for (size_t i = 0; r->topic && i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];

		if (errors_are_asked(w, q, i) && p->kind == WORKLOAD_PRODUCE &&
		    p->acks == ACKS_ALL && strcmp(p->topic, r->topic) == 0)
			return true;
	}
	return false;
}

/* A client library hides the errors after which it retries; the brokers log them. */
static void errors_say_refused(struct writer *w, const struct answer_query *q)
{
	struct message exception = message_code("NotEnoughReplicasException");
	const struct log_pattern_row *first = NULL, *last = NULL;
	bool began_before = false;
	struct ids nodes = {0};
	uint64_t count = 0;

	for (size_t i = 0; i < w->f->n_log_patterns; i++) {
		const struct log_pattern_row *r = &w->f->log_patterns[i];

		if (!refusal_is_asked(w, q, r))
			continue;
		began_before |= r->first_ns < q->s.from_ns;
		if (!last || r->last_ns > last->last_ns)
			last = r;
		if (!log_row_is_in(r, q->s))
			continue;
		first = first ? first : r;
		ids_add_once(&nodes, r->node);
		count += r->count;
	}
	if (first && began_before && log_row_is_in(last, q->s)) {
		w_say(w,
		      WORDED(w, MSG_R_REFUSED_LAST, exception,
			     sentence_node(w->f, last->node), w_when(w, last->last_ns)));
	} else if (first) {
		w_say(w, WORDED(w, MSG_R_REFUSED, name_form(nodes.len),
				w_node_names(w, &nodes), count, exception));
		if (w->is_verbose)
			evidence_log_line(w, q, first, q->s);
	}
	ids_release(&nodes);
}

void answer_errors(struct writer *w, const struct answer_query *q)
{
	programs_say_errors(w, q);
	errors_say_received(w, q);
	errors_say_none(w, q);
	errors_say_refused(w, q);
}

/* ---- throughput and latency ---- */

static struct message percentile_text(const struct hist *h, unsigned permyriad)
{
	return message_duration(hist_percentile(h, permyriad));
}

static void load_test_write_table(struct writer *w, size_t workload)
{
	const struct perf_finding *p = w->f->workloads[workload].perf;
	const struct hist *h = p->latency;

	HEAD(w, MSG_T_PER_SECOND, MSG_T_BEST_SECOND, MSG_T_MIB_PER_SECOND,
	     MSG_T_MEAN_LATENCY, MSG_T_P50, MSG_T_P95, MSG_T_P99, MSG_T_MAX);
	w_table_row(
		w,
		VALUES(message_decimal(p->per_s, 0), message_decimal(p->peak_per_s, 0),
		       message_decimal(workload_mib_per_s(&w->plan->workloads[workload],
							  p->per_s),
				       2),
		       message_duration((int64_t)(h->sum_ns / (double)h->count)),
		       percentile_text(h, 5000), percentile_text(h, 9500),
		       percentile_text(h, 9900), percentile_text(h, 10000)));
}

/* At this share of the time, a thread that wants a CPU hardly ever finds one free. */
#define CPUS_SATURATED 0.8

static void load_test_say_machine(struct writer *w, size_t workload)
{
	int phase = w->plan->workloads[workload].begin_phase;
	double waited = phase >= 0 ? w->f->phases[phase].contended : -1;

	if (waited >= CPUS_SATURATED)
		w_say(w, MESSAGE(R_CPU_BOUND, message_decimal(100 * waited, 0)));
}

/* With what its figures mean. */
static void load_test_say(struct writer *w, const struct answer_query *q, size_t i)
{
	const struct perf_finding *p = w->f->workloads[i].perf;

	if (!w_first_time(w, "load test %p %zu", (const void *)q->question, i))
		return;
	if (p->from_ns == NEVER || !p->acked || !p->latency || !p->latency->count ||
	    p->to_ns <= p->from_ns) {
		w_say_all(w, story_throughput(w->f, i, false));
		return;
	}
	w_say(w,
	      MESSAGE(R_THROUGHPUT,
		      w_clients(w, &(struct ids){&(int32_t){(int32_t)i}, 1}), p->acked,
		      message_duration(p->to_ns - p->from_ns),
		      message_decimal(p->per_s, 0),
		      message_decimal(
			      workload_mib_per_s(&w->plan->workloads[i], p->per_s), 2)));
	if (p->rejected + p->unknown)
		w_say(w, MESSAGE(BULK_FAILED, p->rejected + p->unknown));
	w_say(w,
	      WORDED(w,
		     !w->is_verbose && p->full_ns && !p->generator_bound ? MSG_B_IN_QUEUE
									 : MSG_R_LATENCY,
		     percentile_text(p->latency, 5000),
		     percentile_text(p->latency, 9900)));
	if (p->generator_bound || p->full_ns)
		w_say(w,
		      WORDED(w,
			     p->generator_bound ? MSG_BULK_GENERATOR : MSG_R_QUEUE_FULL,
			     message_decimal(100 * (double)p->full_ns /
						     (double)(p->to_ns - p->from_ns),
					     0)));
	load_test_say_machine(w, i);
	load_test_write_table(w, i);
}

static void rate_say(struct writer *w, const struct answer_query *q, size_t i)
{
	struct scheduled_load load = answer_load_sum(w, q, i);
	int64_t ns = 0;

	for (size_t k = 0; k < q->n_phases; k++)
		ns += w->f->phases[q->phase[k]].end_ns -
		      w->f->phases[q->phase[k]].begin_ns;
	if (load.due && ns > 0)
		w_say(w, MESSAGE(A_RATE, w_workload_name(w, i),
				 message_decimal((double)load.served / ns_to_s(ns), 1),
				 message_decimal((double)load.due / ns_to_s(ns), 1)));
}

void answer_throughput(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		if (!question_means(w, q, ANSWER_THROUGHPUT, i) ||
		    w->plan->workloads[i].kind != WORKLOAD_PRODUCE)
			continue;
		if (w->f->workloads[i].perf)
			load_test_say(w, q, i);
		else if (w->f->workloads[i].measurable)
			rate_say(w, q, i);
	}
}

/* `phase` none: of the whole run. */
static void latency_say(struct writer *w, size_t workload, struct message phase,
			const struct hist *h)
{
	struct message who = w_workload_name(w, workload);

	if (phase.en)
		who = MESSAGE_FILL("{0} ({1})", who, phase);
	if (!h || h->count == 0)
		w_say(w, MESSAGE(A_LATENCY_NONE, who));
	else
		w_say(w, MESSAGE(A_LATENCY, who, percentile_text(h, 5000),
				 percentile_text(h, 9900), percentile_text(h, 10000)));
}

/* Of the whole run, or of each phase: percentiles of several do not add up. */
void answer_latency(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_finding *f = &w->f->workloads[i];

		if (!question_means(w, q, ANSWER_LATENCY, i) || !f->measurable)
			continue;
		if (f->perf)
			load_test_say(w, q, i);
		else if (q->is_whole)
			latency_say(w, i, MESSAGE_NONE, f->run.latency);
		else
			for (size_t k = 0; k < q->n_phases; k++)
				latency_say(w, i,
					    q->n_phases > 1 ? w_phase_name(w, q->phase[k])
							    : MESSAGE_NONE,
					    f->phases[q->phase[k]].latency);
	}
}

void answer_group(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];
		struct scheduled_load load;

		if (!question_means(w, q, ANSWER_GROUP, i) ||
		    p->kind != WORKLOAD_CONSUME || !p->group)
			continue;
		load = answer_load_sum(w, q, i);
		w_say(w, MESSAGE(A_GROUP, w_client(w, i), load.rebalances,
				 load.redelivered));
	}
}
