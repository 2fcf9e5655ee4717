/* application_records.c - why the application's clients lost or doubled records. */

#include "application/analyse/steps.h"
#include "runner/analyse/subjects/subject.h"

/* Only a verification can show that the risk has done no harm. */
static struct message risk_with_result(const struct findings *f, struct message risk,
				       enum msg_id harmless)
{
	if (!f->ended_early)
		message_append(&risk, "; ", message_make(harmless, NULL));
	return risk;
}

static void client_judge_losses(const struct findings *f, struct application_client *c)
{
	const struct captured_client *s = c->seen;
	const char *acks = s->acks & USED_ACKS_0 ? "0" : "1";
	uint64_t captured = s->records.lost +
			    (s->acks == USED_ACKS_0 ? s->records.abandoned : 0);
	uint64_t lost = captured + c->lost_unseen,
		 count = lost > c->lost_further_copies ? lost - c->lost_further_copies
						       : lost;

	if (c->lost_unseen)
		client_add_problem(c, PROBLEM_ACKS, count,
				   MESSAGE(APP_PARTLY_CAPTURED,
					   MESSAGE(APP_ACKS_LOST, acks, lost),
					   c->lost_unseen));
	else if (s->acks == USED_ACKS_ALL && lost)
		client_add_problem(c, PROBLEM_REPLICAS, count,
				   MESSAGE(APP_LOST_WITH_ALL, lost));
	else if (lost)
		client_add_problem(c, PROBLEM_ACKS, count,
				   MESSAGE(APP_ACKS_LOST, acks, lost));
	else if (s->acks & (USED_ACKS_0 | USED_ACKS_1))
		client_add_problem(c, PROBLEM_ACKS, 0,
				   risk_with_result(f, MESSAGE(APP_ACKS_RISK, acks),
						    MSG_APP_NO_SUCH_LOSS))
			->is_risk = true;
}

static struct message resent_text(const struct captured_client *s, uint64_t n)
{
	struct message m;

	if (s->renumbered && s->renumbered >= n)
		return MESSAGE(APP_RENUMBERED, n);
	m = MESSAGE(APP_RESENT, n - s->renumbered);
	if (s->renumbered)
		message_append(&m, "; ", MESSAGE(APP_RENUMBERED, s->renumbered));
	return m;
}

struct client_problem *client_add_duplicates(struct application_client *c, uint64_t n)
{
	if (c->seen->is_idempotent)
		return client_add_problem(c, PROBLEM_RESENT, n, resent_text(c->seen, n));
	return client_add_problem(c, PROBLEM_RETRIES, n, MESSAGE(APP_RETRIES, n));
}

/* Has the last stage of some ids more of them than it should? */
static bool ids_end_doubled(const struct findings *f)
{
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].tally.duplicated > f->arrivals[i].redelivered)
			return true;
	return false;
}

/* Has a stage duplicates, and no last one? They may still have changed a table without ids. */
static bool ids_lose_duplicates(const struct findings *f, const struct application *a)
{
	bool any = false;

	for (size_t i = 0; i < a->n_clients; i++)
		if (client_has_problem(&a->clients[i], PROBLEM_NOT_IDEMPOTENT))
			return false;
	for (size_t i = 0; i < f->n_arrivals; i++) {
		const struct arrival_finding *ids = &f->arrivals[i];

		if (ids->tally.duplicated)
			return false;
		for (size_t k = 0;
		     k < f->run->header.plan.workloads[ids->workload].n_arrives; k++)
			any |= ids->stages[k].duplicated > 0;
	}
	return any;
}

/* After the ids, which may show duplicates that the capture cannot prove. */
static void client_judge_duplicates(const struct findings *f,
				    struct application_client *c)
{
	const struct captured_client *s = c->seen;

	if (client_has_problem(c, s->is_idempotent ? PROBLEM_RESENT : PROBLEM_RETRIES))
		return;
	if (s->records.duplicated)
		client_add_duplicates(c, s->records.duplicated)->is_risk =
			client_allowed_duplicates(f, s) == s->records.duplicated &&
			!ids_end_doubled(f);
	else if (!s->is_idempotent && s->acks != USED_ACKS_0)
		client_add_problem(c, PROBLEM_RETRIES, 0,
				   risk_with_result(f, MESSAGE_PLAIN(APP_RETRIES_RISK),
						    MSG_APP_NO_SUCH_DUPLICATE))
			->is_risk = true;
}

/* The first record of its largest damage of that kind. */
static struct record_ref client_example(const struct application_client *c,
					const struct client_problem *p)
{
	enum damage_kind kind = p->kind == PROBLEM_ACKS || p->kind == PROBLEM_REPLICAS
					? DAMAGE_LOST
					: DAMAGE_DUPLICATED;
	const struct client_damage *best = NULL;

	for (size_t i = 0; i < c->seen->n_damages; i++) {
		const struct client_damage *d = &c->seen->damages[i];

		if (client_damage_is(c->seen, d, kind) &&
		    (!best || d->damage.records > best->damage.records))
			best = d;
	}
	return best ? best->example : c->unseen_example;
}

void find_record_problems(const struct findings *f, struct application *a)
{
	find_hop_problems(f, a);
	for (size_t i = 0; i < a->n_clients; i++) {
		struct application_client *c = &a->clients[i];

		if (!c->seen || !c->seen->produces)
			continue;
		client_judge_losses(f, c);
		client_judge_duplicates(f, c);
		for (size_t k = 0; k < c->n_problems; k++) {
			struct client_problem *p = &c->problems[k];

			p->has_usual_fix |= p->kind == PROBLEM_RESENT &&
					    ids_lose_duplicates(f, a);
			if (p->kind == PROBLEM_ACKS && c->lost_unseen) {
				p->ids = findings_arrivals(f, c->unseen_example.workload);
				p->stage = c->unseen_stage;
			}
			if (p->count && !p->example.kind)
				p->example = client_example(c, p);
		}
	}
}
