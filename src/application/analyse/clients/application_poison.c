/* application_poison.c - the readers that died of a poison record, or are stuck on it. */
#include "application/analyse/clients/application_times.h"
#include "application/analyse/clients/poisoned.h"
#include "model/plan/program.h"
#include "runner/analyse/cluster/exits.h"

const struct captured_client *poison_writer_beside(const struct findings *f,
						   const struct captured_client *seen)
{
	for (size_t i = 0; i < f->capture->n_clients; i++)
		if (f->capture->clients[i].has_passed_poison_on &&
		    clients_share_origin(&f->capture->clients[i], seen))
			return &f->capture->clients[i];
	return NULL;
}

/* May `g` be the reader of the retries or dead letters of `other`? */
static bool group_follows(const struct captured_client *writer,
			  const struct watch_finding *g,
			  const struct watch_finding *other)
{
	for (size_t i = 0; i < g->topics.len; i++)
		if (text_list_has(&other->topics, g->topics.items[i]) ||
		    !text_list_has(&writer->topics_written, g->topics.items[i]))
			return false;
	return true;
}

static bool group_runs_beside(const struct findings *f, const struct watch_finding *g,
			      const struct captured_client *writer)
{
	for (size_t i = 0; g->is_group && i < f->capture->n_clients; i++)
		if (clients_share_origin(&f->capture->clients[i], writer) &&
		    captured_is_member(&f->capture->clients[i], g->name))
			return true;
	return false;
}

enum truth group_sets_poison_aside(const struct findings *f,
				   const struct captured_client *member,
				   const struct watch_finding *g)
{
	const struct captured_client *writer = poison_writer_beside(f, member);
	enum truth does = writer ? TRUTH_YES : TRUTH_NO;

	for (size_t i = 0; writer && does != TRUTH_NO && i < f->n_watches; i++) {
		const struct watch_finding *other = &f->watches[i];

		if (other != g && group_runs_beside(f, other, writer) &&
		    !group_follows(writer, other, g))
			does = other->drained == WATCH_YES &&
					       !group_follows(writer, g, other)
				       ? TRUTH_NO
				       : TRUTH_UNKNOWN;
	}
	return does;
}

/* A group that commits rarely shows no stall in time, but its member stops to fetch. A reader that skips a record
 * need not commit it, so one record of lag proves nothing. */
static bool reader_is_stuck(const struct findings *f, const struct application_client *c,
			    const struct watch_finding *g)
{
	int64_t end_ns = run_mark_ns(f, g->stopped_program ? MARK_STOPPING : MARK_READ);

	if (!client_is_member(c, g->name) || !group_stops_at_poison(f, g) ||
	    group_sets_poison_aside(f, c->seen, g) != TRUTH_NO)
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
			message_append(&m, "; ", MESSAGE(EXIT_CAUSE, x->cause));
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
