/* id_usual.c - what is usual for the ids of a workload, by the requests before the first fault. */
#include "application/analyse/ids/id_lookup.h"

enum { LATEST_IDS = 10 };

bool request_is_undisturbed(const struct id_lookup *t, const struct scheduled_record *r)
{
	return r->outcome == OUTCOME_ACKED &&
	       r->sent_ns + ID_ARRIVES_NS < t->f->first_fault_ns;
}

int64_t lookup_excess(const struct id_lookup *t, size_t stage, uint32_t seq)
{
	const struct arrival_stage_finding *s = &t->out->stages[stage];
	int64_t n = t->counts[seq][stage];

	return n < s->least_due ? n - s->least_due : ns_max(n - s->most_due, 0);
}

/* The most copies that one of the last ids at the stage has. */
static uint32_t lookup_latest_times(const struct id_lookup *t, size_t stage)
{
	uint32_t most = 0;

	for (size_t k = t->requests->len, seen = 0; k-- > 0 && seen < LATEST_IDS;) {
		uint32_t n = t->counts[t->requests->items[k].seq][stage];

		seen += n > 0;
		most = n > most ? n : most;
	}
	return most;
}

/* How often an id belongs at a stage. A table of order items, for example, has three rows for each request, and a reader's
 * audit table has one for each delivery. */
static void lookup_find_times(struct id_lookup *t, size_t i)
{
	struct arrival_stage_finding *s = &t->out->stages[i];
	bool is_found = t->plan->finds_path && (t->plan->arrives[i].kind == STAGE_TOPIC ||
						t->plan->arrives[i].kind == STAGE_TABLE);
	size_t all = 0, with_more = 0;
	uint32_t most = 0, fewest = UINT32_MAX;

	s->least_due = s->most_due = (uint32_t)t->plan->arrives[i].times;
	for (size_t k = 0; is_found && k < t->requests->len; k++) {
		const struct scheduled_record *r = &t->requests->items[k];
		uint32_t n = t->counts[r->seq][i];

		if (!request_is_undisturbed(t, r))
			continue;
		all++;
		with_more += n > s->least_due;
		fewest = n && n < fewest ? n : fewest;
		most = n > most ? n : most;
	}
	/* Further copies are usual if a tenth of the ids have them. A few may have been repeated while the application started. */
	if (10 * with_more > all)
		s->most_due = most;
	if (is_found && t->plan->arrives[i].kind == STAGE_TABLE &&
	    plan_replays(&t->f->run->header.plan) &&
	    table_only_keeps_trail(t->plan->arrives[i].target) &&
	    stage_source(t->plan, i) != FROM_REQUEST) {
		s->most_due = UINT32_MAX;
		t->may_be_replayed[i] = false;
		return;
	}
	t->may_be_replayed[i] = s->most_due > s->least_due && fewest > s->least_due &&
				fewest > lookup_latest_times(t, i);
}

static bool service_is_named(const struct findings *f, int32_t id, const char *name)
{
	const char *own = topology_name(&f->run->header.topology, id);

	return own && strcmp(own, name) == 0;
}

bool exit_is_of(const struct findings *f, const struct exit_finding *x,
		const char *origin)
{
	return x->program ? strcmp(x->program, origin) == 0
			  : service_is_named(f, x->node, origin);
}

/* How often a service or program may have been killed or stopped, or has crashed. */
static size_t origin_count_ends(const struct findings *f, const char *origin)
{
	size_t n = 0;

	for (size_t i = 0; i < f->n_exits; i++)
		n += exit_is_of(f, &f->exits[i], origin);
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct action_plan *planned = plan_action(&f->run->header.plan,
								a->phase, a->action);
		bool is_hit = a->traits & ACTION_STOPS_CLIENTS &&
			      (!planned ||
			       strcmp(params_text(&planned->params, "workload", origin),
				      origin) == 0);

		for (size_t k = 0; a->traits & (ACTION_KILLS | ACTION_STOPS_GRACEFULLY) &&
				   k < a->nodes.len;
		     k++)
			is_hit |= service_is_named(f, a->nodes.id[k], origin);
		n += is_hit && !a->failed;
	}
	return n;
}

static bool log_may_print_late(const struct id_lookup *t, size_t stage)
{
	int parent = stage_parent(t->plan, stage);
	size_t missing = 0;

	if (t->plan->arrives[stage].kind != STAGE_LOG || parent == FROM_REQUEST)
		return false;
	for (size_t k = 0; k < t->requests->len; k++) {
		const struct scheduled_record *r = &t->requests->items[k];

		missing += t->counts[r->seq][parent] && !t->counts[r->seq][stage] &&
			   !t->is_uncommitted[r->seq] &&
			   r->sent_ns >= t->first_sent_ns[stage] &&
			   r->sent_ns <= ns_min(t->last_sent_ns[stage], t->horizon_ns);
	}
	return missing &&
	       missing <= origin_count_ends(t->f, t->plan->arrives[stage].target);
}

void lookup_find_usual(struct id_lookup *t)
{
	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		lookup_find_times(t, i);
		t->may_print_late[i] = log_may_print_late(t, i);
		t->retried_copies[i] = 0;
	}
	lookup_find_dead_letters(t);
	for (size_t k = 0; k < t->requests->len; k++) {
		const struct scheduled_record *r = &t->requests->items[k];

		if (request_is_undisturbed(t, r))
			t->usually_failed |= t->marked_failed[r->seq];
	}
}
