/* application_poison.c - the readers that died of a poison record, or are stuck on it. */
#include "analyse/application/application_times.h"
#include "analyse/application/poisoned.h"
#include "analyse/cluster/exits.h"
#include "model/plan/program.h"

/* Longer than the longest usual fetch, which is kafka-go's. */
#define READER_SILENCE_NS (10 * NS_PER_S)

bool client_sets_poison_aside(const struct findings *f,
			      const struct captured_client *seen)
{
	for (size_t i = 0; i < f->capture->n_clients; i++)
		if (f->capture->clients[i].has_passed_poison_on &&
		    clients_share_origin(&f->capture->clients[i], seen))
			return true;
	return false;
}

/* A group that commits rarely shows no stall in time, but its member stops to fetch. A reader that skips a record
 * need not commit it, so one record of lag proves nothing. */
static bool reader_is_stuck(const struct findings *f, const struct application_client *c,
			    const struct watch_finding *g)
{
	int64_t end_ns = run_mark_ns(f, g->stopped_program ? MARK_STOPPING : MARK_READ);

	if (!client_is_member(c, g->name) || !group_stops_at_poison(f, g) ||
	    client_sets_poison_aside(f, c->seen))
		return false;
	return (g->unended && g->end_partition_lag > 1) ||
	       (end_ns != NEVER && c->seen->last_success_ns < end_ns - READER_SILENCE_NS);
}

static struct message reader_poison_text(const struct findings *f,
					 const struct application_client *c,
					 struct span after)
{
	const struct exit_finding *x = client_exit_in(f, c, after);

	if (x) {
		struct message m = MESSAGE(APP_POISON_DIED, exit_message(f, x));

		if (x->cause)
			message_append(&m, "; ",
				       MESSAGE(EXIT_CAUSE, message_text(x->cause)));
		return m;
	}
	if (client_finished_ns(f, c, after) != NEVER)
		return MESSAGE_PLAIN(APP_POISON_ENDED);
	for (size_t i = 0; i < f->n_watches; i++)
		if (reader_is_stuck(f, c, &f->watches[i]))
			return MESSAGE(APP_POISON_STUCK, watch_name(&f->watches[i]));
	return MESSAGE_NONE;
}

void find_poisoned_readers(const struct findings *f, struct application *a)
{
	struct span after = {findings_poison_ns(f), INT64_MAX};

	for (size_t i = 0; after.from_ns != NEVER && i < a->n_clients; i++) {
		struct application_client *c = &a->clients[i];
		struct message text;

		/* A restart may have replaced it by a client with another id. */
		if (!c->seen || !c->seen->fetches || c->is_poisoned ||
		    c->seen->last_success_ns < ns_max(client_restarted_ns(f, c),
						      after.from_ns - READER_SILENCE_NS))
			continue;
		text = reader_poison_text(f, c, after);
		if (!text.en)
			continue;
		client_add_problem(c, PROBLEM_POISON, 0, text)->is_risk = true;
		for (size_t k = 0; k < a->n_clients; k++)
			a->clients[k].is_poisoned |= a->clients[k].seen &&
						     clients_share_origin(
							     a->clients[k].seen, c->seen);
	}
}
