#include "application/analyse/clients/problem_signs.h"

#include "application/analyse/clients/application_times.h"
#include "runner/analyse/subjects/durations.h"

/* The records of a problem to which one fault did the same. */
struct sign_case {
	const struct findings *f;
	const struct application_client *c;
	const struct client_problem *p;
	const struct damage *damage;
	/* NULL: there is none. */
	const struct action_finding *fault;
	/* It was in effect while one of their requests was under way. */
	bool is_during;
};

/* ---- the end of a process ---- */

static bool action_ends_client(const struct action_finding *a,
			       const struct application_client *c)
{
	return a->traits & ACTION_STOPS_CLIENTS ||
	       (ids_has(&a->nodes, c->service) &&
		action_effect(a->kind) == ACTION_TAKES_DOWN);
}

/* A restart kills the readers one after the other, and an id may be put down to any of these steps. */
static bool restart_ends_client(const struct findings *f, size_t step,
				const struct application_client *c)
{
	size_t first = step;

	while (first > 0 && f->actions[first].is_inner)
		first--;
	if (!(f->actions[first].traits & ACTION_RESTARTS_APPLICATION))
		return action_ends_client(&f->actions[step], c);
	for (size_t i = first; i < f->n_actions && (i == first || f->actions[i].is_inner);
	     i++)
		if (action_ends_client(&f->actions[i], c))
			return true;
	return false;
}

bool client_ended_with_ids(const struct findings *f, const struct application_client *c,
			   const struct damage *ids)
{
	struct span soon = {ids->from_ns, ns_min(ids->to_ns + ID_IN_QUEUE_NS, f->end_ns)};

	/* Errors of its work come first, unless it ended of them. */
	if (ids->action >= 0 && action_fails_processing(&f->actions[ids->action]))
		return client_exit_in(
			f, c, (struct span){ids->from_ns, ids->to_ns + CLIENT_REACTS_NS});
	return client_exit_in(f, c, soon) ||
	       client_next_touched_ns(f, c, soon.from_ns) < soon.to_ns ||
	       (ids->action >= 0 && restart_ends_client(f, (size_t)ids->action, c));
}

/* ---- signs ---- */

static bool sign_of_end(const struct sign_case *x)
{
	return client_ended_with_ids(x->f, x->c, x->damage);
}

static bool sign_of_refusal(const struct sign_case *x)
{
	return x->fault && x->fault->traits & ACTION_REFUSES_WRITES;
}

static bool fault_hits_kafka(const struct action_finding *a)
{
	return a && a->nodes.len && !is_aux_service(a->nodes.id[0]);
}

static bool sign_of_kafka_fault(const struct sign_case *x)
{
	return x->is_during && fault_hits_kafka(x->fault);
}

static bool sign_of_silence(const struct sign_case *x)
{
	for (size_t i = 0; x->c->seen && i < x->c->seen->n_pauses; i++) {
		const struct client_pause *p = &x->c->seen->pauses[i];

		if (!p->is_of_fetches && p->outage.from_ns <= x->damage->to_ns &&
		    p->outage.to_ns >= x->damage->from_ns)
			return true;
	}
	return false;
}

/* A fault of another client of Kafka does not make the work of this one fail. */
static bool sign_of_failed_work(const struct sign_case *x)
{
	const struct node *n = x->fault && x->fault->nodes.len
				       ? topology_any_by_id(&x->f->run->header.topology,
							    x->fault->nodes.id[0])
				       : NULL;
	bool is_client = false;

	for (size_t i = 0; n && i < x->f->application->n_clients; i++)
		is_client |= x->f->application->clients[i].service == n->id;
	return x->fault && (action_fails_processing(x->fault) ||
			    (n && is_aux_service(n->id) && !is_client));
}

static bool sign_of_log(const struct sign_case *x)
{
	return x->p->log_line.en != NULL;
}

static bool sign_of_no_acks(const struct sign_case *x)
{
	return x->c->seen->acks & USED_ACKS_0;
}

/* What a damaged log or a deleted topic loses, acks=all loses, too. */
static bool sign_of_lone_leader(const struct sign_case *x)
{
	return fault_hits_kafka(x->fault) && !(x->fault->traits & ACTION_DAMAGES_LOGS);
}

static bool sign_of_repetition(const struct sign_case *x)
{
	return x->c->seen->records.duplicated || x->c->seen->rewritten;
}

/* Where equal records are usual, only the ids show a repetition. */
static bool sign_of_possible_retry(const struct sign_case *x)
{
	return x->c->seen->is_duplicated_open || x->c->seen->records.maybe_duplicated;
}

/* Of those that hold, the screen names the one with the most records, and then the earlier row. */
static const struct sign_row {
	/* in results.json */
	const char *name;
	bool (*holds)(const struct sign_case *x);
	enum problem_kind kind;
	/* MSG_COUNT: the quoted line says it. */
	enum msg_id seen;
} sign_rows[] = {
	{"refused", sign_of_refusal, PROBLEM_UNCHECKED_SEND, MSG_SEEN_REFUSED},
	{"ended", sign_of_end, PROBLEM_UNCHECKED_SEND, MSG_SEEN_WRITER_ENDED},
	{"kafka-fault", sign_of_kafka_fault, PROBLEM_UNCHECKED_SEND,
	 MSG_SEEN_KAFKA_FAULT},
	{"unacknowledged", sign_of_silence, PROBLEM_UNCHECKED_SEND, MSG_SEEN_SILENCE},
	{"failed-work", sign_of_failed_work, PROBLEM_UNCHECKED_WRITE,
	 MSG_SEEN_STORE_FAILED},
	{"ended", sign_of_end, PROBLEM_UNCHECKED_WRITE, MSG_SEEN_WRITER_ENDED},
	{"ended", sign_of_end, PROBLEM_EARLY_COMMIT, MSG_SEEN_READER_ENDED},
	{"failed-work", sign_of_failed_work, PROBLEM_SKIPPED, MSG_SEEN_WORK_FAILED},
	{"logged", sign_of_log, PROBLEM_SKIPPED, MSG_COUNT},
	{"no-acks", sign_of_no_acks, PROBLEM_ACKS, MSG_SEEN_NO_ACKS},
	{"leader-failed", sign_of_lone_leader, PROBLEM_ACKS, MSG_SEEN_LONE_LEADER},
	{"repeated", sign_of_repetition, PROBLEM_RETRIES, MSG_SEEN_REPEATED},
	{"equal-records", sign_of_possible_retry, PROBLEM_RETRIES, MSG_SEEN_IDS_REPEATED},
};

/* ---- the records of a problem ---- */

static struct sign_case sign_case_with(struct sign_case x, const struct damage *d,
				       bool is_during)
{
	x.damage = d;
	x.fault = d->action >= 0 ? &x.f->actions[d->action] : NULL;
	x.is_during = is_during;
	return x;
}

/* Those of its stage, or else those that the capture saw. False: there is no such case. `damage` NULL: it is of another kind. */
static bool sign_case_at(struct sign_case *x, size_t i)
{
	enum damage_kind kind = problem_anomaly(x->p->kind) == ANOMALY_LOST
					? DAMAGE_LOST
					: DAMAGE_DUPLICATED;
	const struct arrival_finding *ids = x->p->ids;

	x->damage = NULL;
	if (i >= (ids ? ids->n_groups : x->c->seen ? x->c->seen->n_damages : 0))
		return false;
	if (ids && ids->groups[i].stage == x->p->stage &&
	    ids->groups[i].damage.kind == kind)
		*x = sign_case_with(*x, &ids->groups[i].damage, ids->groups[i].is_during);
	else if (!ids && client_damage_is(x->c->seen, &x->c->seen->damages[i], kind))
		*x = sign_case_with(*x, &x->c->seen->damages[i].damage, true);
	return true;
}

struct sign_weight {
	uint64_t records;
	/* the fault of the largest part; or NULL */
	const struct action_finding *fault;
};

static struct sign_weight sign_weigh(const struct sign_row *row, struct sign_case x)
{
	struct sign_weight w = {0};
	uint64_t largest = 0;
	bool has_damage = false;

	for (size_t i = 0; sign_case_at(&x, i); i++) {
		has_damage |= x.damage != NULL;
		if (!x.damage || !row->holds(&x))
			continue;
		w.records += x.damage->records;
		if (x.damage->records > largest)
			w.fault = x.fault;
		largest = x.damage->records > largest ? x.damage->records : largest;
	}
	/* Duplicates that a later stage removes are not dated, and their signs need no time. */
	if (!has_damage && problem_anomaly(row->kind) == ANOMALY_DUPLICATED &&
	    row->holds(&x))
		w.records = x.p->count;
	return w;
}

/* What it saw, without a cause. */
static struct message problem_unexplained_text(const struct client_problem *p)
{
	if (p->kind == PROBLEM_SKIPPED || p->kind == PROBLEM_EARLY_COMMIT)
		return MESSAGE(APP_PASSED_OVER, p->count);
	return MESSAGE_OF(problem_anomaly(p->kind) == ANOMALY_LOST ? MSG_APP_MISSING
								   : MSG_APP_SURPLUS,
			  p->count);
}

static void problem_find_sign(const struct findings *f,
			      const struct application_client *c,
			      struct client_problem *p)
{
	const struct sign_row *best = NULL;
	struct sign_weight most = {0};
	bool needs_sign = false;

	for (const struct sign_row *row = sign_rows;
	     row < sign_rows + ARRAY_LEN(sign_rows); row++) {
		struct sign_weight w = {0};

		needs_sign |= row->kind == p->kind;
		if (row->kind == p->kind)
			w = sign_weigh(row, (struct sign_case){.f = f, .c = c, .p = p});
		if (w.records > most.records) {
			best = row;
			most = w;
		}
	}
	p->is_unexplained = needs_sign && !best;
	if (p->is_unexplained)
		p->text = problem_unexplained_text(p);
	if (!best)
		return;
	p->sign = best->name;
	if (best->seen != MSG_COUNT)
		p->seen = message_make(best->seen, NULL);
	if (p->seen.en && most.fault)
		p->seen = message_in_phase(f, p->seen, most.fault->requested_ns);
}

void find_problem_signs(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < a->n_clients; i++)
		for (size_t k = 0; k < a->clients[i].n_problems; k++)
			if (a->clients[i].problems[k].count)
				problem_find_sign(f, &a->clients[i],
						  &a->clients[i].problems[k]);
}
