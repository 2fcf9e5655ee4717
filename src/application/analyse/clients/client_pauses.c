/* client_pauses.c - which pauses of a captured client are outages, and when another client has ended them. */
#include "application/analyse/clients/client_returns.h"

#include "model/run/client_habits.h"

/* ---- the work of a client ---- */

static bool topics_are_covered(const struct text_list *old, const struct text_list *now)
{
	for (size_t i = 0; i < old->len; i++)
		if (text_list_has(now, old->items[i]))
			return true;
	return old->len == 0;
}

bool client_does_work_of(const struct captured_client *s,
			 const struct captured_client *old)
{
	return clients_share_origin(s, old) &&
	       topics_are_covered(&old->topics_written, &s->topics_written) &&
	       topics_are_covered(&old->topics_read, &s->topics_read);
}

int64_t client_successor_ns(const struct application *a,
			    const struct captured_client *old, int64_t after_ns)
{
	int64_t first = INT64_MAX;

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct captured_client *s = a->clients[i].seen;

		if (s && s->n_connections && s->first_success_ns != NEVER &&
		    s->connections[0].opened_ns > after_ns && client_does_work_of(s, old))
			first = ns_min(first, s->connections[0].opened_ns);
	}
	return first == INT64_MAX ? NEVER : first;
}

bool client_began_late(const struct findings *f, const struct captured_client *seen)
{
	enum { STEADY_RECORDS = 5 };

	for (size_t i = 0; i < f->n_actions; i++)
		if (action_fails_processing(&f->actions[i]) &&
		    f->actions[i].requested_ns < seen->first_success_ns)
			return false;
	return seen->records.sent >= STEADY_RECORDS;
}

/* Did the client write, or fetch, before the first fault, and go on with that? The producer of a registry does not: it works
 * only at its start. Nor does a writer of dead letters, which works only after errors. */
static bool client_is_regular(const struct findings *f,
			      const struct application_client *c, bool is_of_fetches)
{
	int64_t first_ns = f->first_fault_ns;

	if (!c->seen || !(is_of_fetches ? c->seen->fetches : c->seen->produces) ||
	    c->seen->first_success_ns == NEVER)
		return false;
	if (c->seen->first_success_ns > first_ns)
		return !is_of_fetches && client_began_late(f, c->seen);
	for (size_t i = 0; i < c->seen->n_pauses; i++) {
		const struct client_pause *p = &c->seen->pauses[i];

		if (p->is_of_fetches == is_of_fetches &&
		    p->outage.from_ns < first_ns - START_ONLY_NS &&
		    p->outage.to_ns >= client_next_touched_ns(f, c, first_ns))
			return false;
	}
	return true;
}

/* ---- one pause ---- */

struct pause_case {
	const struct findings *f;
	const struct application *a;
	const struct application_client *c;
	const struct client_pause *pause;
	/* client_successor_ns() from the start of the pause on */
	int64_t successor_ns;
};

/* Neither the client nor one that it has replaced did this work regularly. If nothing at all is written, every writer counts. */
static bool work_is_occasional(const struct pause_case *x)
{
	const struct captured_client *seen = x->c->seen;
	const struct plan *plan = &x->f->run->header.plan;
	bool of_fetches = x->pause->is_of_fetches, has_traffic = of_fetches;

	for (size_t i = 0; i < plan->n_workloads; i++)
		has_traffic |= plan->workloads[i].ask == OPERATION_RECORD;
	for (size_t i = 0; i < x->a->n_clients; i++) {
		const struct captured_client *s = x->a->clients[i].seen;

		if (!client_is_regular(x->f, &x->a->clients[i], of_fetches))
			continue;
		if (clients_share_origin(s, seen) &&
		    (of_fetches ? topics_are_covered(&s->topics_read, &seen->topics_read)
				: topics_are_covered(&s->topics_written,
						     &seen->topics_written)))
			return false;
		has_traffic = true;
	}
	return has_traffic;
}

/* A consumer without a group has read its topic to the end, as one does that fills a cache at the start. */
static bool reader_has_read_once(const struct pause_case *x)
{
	return x->pause->is_of_fetches && !x->c->seen->n_groups &&
	       x->c->seen->has_read_to_end && work_is_occasional(x);
}

/* A writer such as that of dead letters is silent, and no request of it has failed. */
static bool writer_is_occasional(const struct pause_case *x)
{
	return !x->pause->is_of_fetches && x->pause->outage.may_be_idle &&
	       work_is_occasional(x);
}

/* The application has replaced the client for good, as producer-1 by producer-2. */
static bool client_has_successor(const struct pause_case *x)
{
	return x->pause->outage.open && x->successor_ns != NEVER;
}

/* The same, but a restart by kchaos then brought the id producer-1 back, which seems to end a long pause. */
static bool client_had_successor_until_restart(const struct pause_case *x)
{
	const struct outage *o = &x->pause->outage;
	int64_t touched_ns = client_next_touched_ns(x->f, x->c, o->from_ns);

	return !o->open && touched_ns < o->to_ns && x->successor_ns != NEVER &&
	       x->successor_ns < touched_ns;
}

/* The client is that producer-2, whose work the restart has given back to producer-1. */
static bool client_gave_way_at_restart(const struct pause_case *x)
{
	const struct captured_client *seen = x->c->seen;
	int64_t restarted_ns = client_restarted_ns(x->f, x->c);

	if (!x->pause->outage.open || restarted_ns <= x->pause->outage.from_ns ||
	    seen->first_success_ns <= x->f->first_fault_ns)
		return false;
	for (size_t i = 0; i < x->a->n_clients; i++) {
		const struct captured_client *s = x->a->clients[i].seen;

		if (s && s != seen && s->last_success_ns > restarted_ns &&
		    s->first_success_ns < seen->first_success_ns &&
		    client_does_work_of(s, seen))
			return true;
	}
	return false;
}

enum pause_outcome {
	PAUSE_IS_BY_DESIGN,
	PAUSE_ENDS_WITH_SUCCESSOR,
	PAUSE_ENDS_WITH_RESTART,
	PAUSE_IS_AS_SEEN
};

static const struct pause_rule {
	struct judge_rule rule;
	bool (*holds)(const struct pause_case *x);
	enum pause_outcome outcome;
} pause_rules[] = {
	{RULE(reader_has_read_once, "planted-clients, edited"), PAUSE_IS_BY_DESIGN},
	{RULE(writer_is_occasional, "design-dead-letters"), PAUSE_IS_BY_DESIGN},
	{RULE(client_has_successor, "planted-clients, edited"),
	 PAUSE_ENDS_WITH_SUCCESSOR},
	{RULE(client_had_successor_until_restart, "planted-clients, edited"),
	 PAUSE_ENDS_WITH_SUCCESSOR},
	{RULE(client_gave_way_at_restart, "planted-clients, edited"),
	 PAUSE_ENDS_WITH_RESTART},
	{OTHERWISE, PAUSE_IS_AS_SEEN},
};
const struct judge_rule_table pause_rule_table = RULE_TABLE(pause_rules);

void client_judge_pauses(const struct findings *f, struct application *a,
			 struct application_client *c)
{
	const struct captured_client *seen = c->seen;
	bool is_idle = false;

	for (size_t i = 0; i < seen->n_pauses; i++) {
		struct outage o = seen->pauses[i].outage;
		const struct pause_case x = {f, a, c, &seen->pauses[i],
					     client_successor_ns(a, seen, o.from_ns)};
		const struct pause_rule *row = pause_rules;

		while (RULE_PASSES(f, row, &x))
			row++;
		if (row->outcome == PAUSE_IS_BY_DESIGN) {
			is_idle |= o.open;
			continue;
		}
		if (row->outcome != PAUSE_IS_AS_SEEN) {
			o.to_earliest_ns = o.to_ns =
				row->outcome == PAUSE_ENDS_WITH_SUCCESSOR
					? x.successor_ns
					: client_restarted_ns(f, c) + 1;
			o.open = false;
		}
		/* A consumer fetches also when there is nothing to read. */
		o.may_be_idle &= !x.pause->is_of_fetches;
		if (o.to_ns > f->first_fault_ns)
			client_judge_outage(f, c, &o, NULL);
	}
	if (is_idle && c->comeback == COMEBACK_YES && seen->produces != seen->fetches)
		c->comeback = COMEBACK_UNTESTED;
}
