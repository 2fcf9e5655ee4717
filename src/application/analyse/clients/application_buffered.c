/* application_buffered.c - requests that the application accepted while none of its records reached Kafka. */
#include "application/analyse/clients/application_times.h"
#include "runner/analyse/common/records.h"
#include "runner/analyse/subjects/acceptance.h"

enum { BUFFERED_LEAST = 10 };

/* The pause of its writes that includes `s`; or NULL. */
static const struct outage *writer_pause_around(const struct captured_client *seen,
						struct span s)
{
	for (size_t i = 0;
	     i < seen->n_pauses && seen->pauses[i].outage.from_ns <= s.from_ns; i++)
		if (!seen->pauses[i].is_of_fetches &&
		    seen->pauses[i].outage.to_ns >= s.to_ns)
			return &seen->pauses[i].outage;
	return NULL;
}

/* A writer that waited for Kafka during a request, if no other one was acknowledged; else NULL. */
static struct application_client *application_waiting_writer(
	struct application *a, const struct scheduled_record *r)
{
	struct span s = {r->sent_ns - ACK_TO_RESPONSE_NS,
			 r->done_ns + ACK_TO_RESPONSE_NS};
	struct application_client *waiting = NULL;

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct captured_client *seen = a->clients[i].seen;
		const struct outage *o;

		if (!seen || !seen->produces || seen->first_success_ns == NEVER ||
		    seen->first_success_ns > s.to_ns)
			continue;
		o = writer_pause_around(seen, s);
		if (!o)
			return NULL;
		if (!o->may_be_idle && !waiting)
			waiting = &a->clients[i];
	}
	return waiting;
}

/* Without an outbox, a writer that accepts requests while Kafka is away does not wait for its sends. */
static void writer_note_buffering(const struct workload_plan *w,
				  struct application_client *c)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (stage_may_be_outbox(w, i))
			return;
	for (size_t i = 0; i < c->n_problems; i++)
		c->problems[i].has_usual_fix &= c->problems[i].kind !=
						PROBLEM_UNCHECKED_SEND;
}

/* The ids were seen in a table before their first topic. */
static bool path_has_outbox(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC &&
		    stage_source(w, i) == FROM_REQUEST &&
		    stage_parent(w, i) != FROM_REQUEST)
			return true;
	return false;
}

/* Losses make the question needless, unless they are accepted as another bug. */
static bool losses_outweigh_buffering(const struct findings *f,
				      const struct arrival_finding *ids,
				      const struct application_client *writer)
{
	return arrival_lost(f, ids, false) &&
	       (client_has_problem(writer, PROBLEM_UNCHECKED_SEND) ||
		!findings_accept_problems(f, ANOMALY_LOST));
}

static void workload_judge_buffering(const struct findings *f, size_t workload,
				     const struct records *requests,
				     struct application *a)
{
	const struct arrival_finding *ids = findings_arrivals(f, workload);
	struct application_client *writer = NULL;
	uint64_t n = 0;

	for (size_t i = 0; i < requests->len; i++) {
		struct application_client *c = requests->items[i].outcome == OUTCOME_ACKED
						       ? application_waiting_writer(
								 a, &requests->items[i])
						       : NULL;

		n += c != NULL;
		writer = writer ? writer : c;
	}
	if (!writer || n < BUFFERED_LEAST)
		return;
	writer_note_buffering(&f->run->header.plan.workloads[workload], writer);
	if (ids && (losses_outweigh_buffering(f, ids, writer) ||
		    client_was_killed_in_hang(f, writer)))
		return;
	a->buffered = MESSAGE(APP_BUFFERED, n,
			      ids ? MESSAGE_PLAIN(APP_BUFFERED_NOT_KILLED)
				  : MESSAGE_PLAIN(APP_BUFFERED_NO_IDS));
	/* A mirror has them in another Kafka. */
	if (!replacement_has(&f->run->header.replacement, REPLACED_OTHER_KAFKA, NULL) &&
	    !path_has_outbox(&f->run->header.plan.workloads[workload]))
		client_add_problem(writer, PROBLEM_UNCHECKED_SEND, 0, a->buffered)
			->is_risk = true;
}

void find_buffered_requests(const struct findings *f, const struct records *records,
			    struct application *a)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_workloads && !a->buffered.en; i++)
		if (workload_operation(&plan->workloads[i]) == OPERATION_HTTP ||
		    (plan->workloads[i].ask == OPERATION_COMMAND &&
		     plan->tests_application))
			workload_judge_buffering(f, i, &records[i], a);
}
