#include "application/analyse/clients/problem_signs.h"

#include "application/analyse/clients/application_times.h"
#include "base/str.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/subjects/durations.h"

/* The records of a problem to which one fault did the same. */
struct sign_case {
	const struct findings *f;
	const struct application_client *c;
	const struct client_problem *p;
	/* With the time in which the process had them in hand. No records: they are of another problem. */
	struct damage damage;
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

struct damage ids_in_hand(const struct arrival_group *g)
{
	struct damage d = g->damage;

	d.from_ns = g->in_hand.from_ns;
	d.to_ns = g->in_hand.to_ns;
	return d;
}

/* ---- signs ---- */

static bool sign_of_end(const struct sign_case *x)
{
	return client_ended_with_ids(x->f, x->c, &x->damage);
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

		if (!p->is_of_fetches && p->outage.from_ns <= x->damage.to_ns &&
		    p->outage.to_ns >= x->damage.from_ns)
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

/* Kafka has lost what it had acknowledged, so that is no send whose result was ignored. */
static uint64_t client_acknowledged_losses(const struct sign_case *x, int action)
{
	const struct captured_client *seen = x->c->seen;
	const struct stage_plan *stage = &x->f->run->header.plan
						  .workloads[x->p->ids->workload]
						  .arrives[x->p->stage];
	uint64_t n = 0;

	for (size_t i = 0;
	     seen && x->p->kind == PROBLEM_UNCHECKED_SEND && i < seen->n_damages; i++) {
		const struct client_damage *d = &seen->damages[i];

		if (d->damage.kind == DAMAGE_LOST && d->damage.action == action &&
		    str_is(stage->target, d->topic))
			n += d->damage.records;
	}
	return n;
}

/* Those of its stage, or else those that the capture saw. False: there is no such case. */
static bool sign_case_at(struct sign_case *x, size_t i)
{
	const enum damage_kind kind = problem_anomaly(x->p->kind) == ANOMALY_LOST
					      ? DAMAGE_LOST
					      : DAMAGE_DUPLICATED;
	const struct arrival_finding *ids = x->p->ids;
	const struct captured_client *seen = x->c->seen;

	x->damage = (struct damage){.action = -1};
	if (ids ? i >= ids->n_groups : !seen || i >= seen->n_damages)
		return false;
	if (ids && ids->groups[i].stage == x->p->stage &&
	    ids->groups[i].damage.kind == kind) {
		const uint64_t of_kafka = client_acknowledged_losses(
			x, ids->groups[i].damage.action);

		x->damage = ids_in_hand(&ids->groups[i]);
		x->damage.records -= of_kafka < x->damage.records ? of_kafka
								  : x->damage.records;
		x->is_during = ids->groups[i].is_during;
	} else if (!ids && client_damage_is(seen, &seen->damages[i], kind)) {
		x->damage = seen->damages[i].damage;
		x->is_during = true;
	}
	x->fault = x->damage.action >= 0 ? &x->f->actions[x->damage.action] : nullptr;
	return true;
}

/* A fault that is only the nearest one does not date them. */
static bool sign_case_is_dated(const struct sign_case *x)
{
	return x->fault && (x->is_during ||
			    restart_ends_client(x->f, (size_t)x->damage.action, x->c));
}

/* The records for which the sign holds; with `phase` >= 0 only those that are known to be of that phase. */
static uint64_t sign_count(const struct sign_row *row, struct sign_case x, int phase)
{
	uint64_t n = 0;

	for (size_t i = 0; sign_case_at(&x, i); i++)
		if (x.damage.records && row->holds(&x) &&
		    (phase < 0 || (sign_case_is_dated(&x) && x.fault->phase == phase)))
			n += x.damage.records;
	return n;
}

static uint64_t sign_weigh(const struct sign_row *row, struct sign_case x)
{
	for (size_t i = 0; sign_case_at(&x, i); i++)
		if (x.damage.records)
			return sign_count(row, x, -1);
	/* Duplicates that a later stage removes are not dated, and their signs need no time. */
	if (problem_anomaly(row->kind) == ANOMALY_DUPLICATED && row->holds(&x))
		return x.p->count;
	return 0;
}

/* With the phase that has most of the records, and their number if it has not all. */
static struct message sign_text(const struct sign_row *row, struct sign_case x)
{
	const struct plan *plan = &x.f->run->header.plan;
	struct message m = message_make(row->seen, nullptr);
	uint64_t most = 0;
	int phase = -1;

	for (int i = 0; i < (int)plan->n_phases; i++) {
		const uint64_t n = sign_count(row, x, i);

		if (n > most) {
			most = n;
			phase = i;
		}
	}
	if (phase >= 0)
		m = MESSAGE(APP_IN_PHASE, m, message_phase_name(&plan->phases[phase]));
	else
		most = sign_weigh(row, x);
	return most < x.p->count ? MESSAGE(SEEN_FOR_SOME, m, most) : m;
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
	const struct sign_case x = {.f = f, .c = c, .p = p};
	const struct sign_row *best = nullptr;
	uint64_t most = 0;
	bool needs_sign = false;

	for (const struct sign_row *row = sign_rows;
	     row < sign_rows + ARRAY_LEN(sign_rows); row++) {
		uint64_t n;

		if (row->kind != p->kind)
			continue;
		needs_sign = true;
		n = sign_weigh(row, x);
		if (n > most) {
			best = row;
			most = n;
		}
	}
	p->is_unexplained = needs_sign && !best;
	if (p->is_unexplained)
		p->text = problem_unexplained_text(p);
	if (!best)
		return;
	p->sign = best->name;
	if (best->seen != MSG_COUNT)
		p->seen = sign_text(best, x);
}

void find_problem_signs(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < a->n_clients; i++)
		for (size_t k = 0; k < a->clients[i].n_problems; k++)
			if (a->clients[i].problems[k].count)
				problem_find_sign(f, &a->clients[i],
						  &a->clients[i].problems[k]);
}
