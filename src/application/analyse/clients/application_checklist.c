/* application_checklist.c - for each known bug and client: was it found, not found, or not tried? */
#include "application/analyse/clients/application_times.h"
#include "application/analyse/clients/poisoned.h"
#include "application/analyse/clients/readers.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/action.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/subject.h"

/* The run would have shown the bug. Any other message says why it would not. */
#define TRIED MSG_COUNT

typedef enum msg_id bug_trial_fn(const struct findings *f, const struct application *a);

static enum msg_id trial_of_settings(UNUSED const struct findings *f,
				     const struct application *a)
{
	enum msg_id why = MSG_TRY_NO_WRITER;

	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].seen && a->clients[i].seen->produces)
			why = TRIED;
	return why;
}

/* Those of readers, or else those of acks=1. */
static uint64_t application_explained_losses(const struct application *a, bool of_readers)
{
	uint64_t n = 0;

	for (size_t i = 0; i < a->n_clients; i++)
		for (size_t k = 0; k < a->clients[i].n_problems; k++) {
			const struct client_problem *p = &a->clients[i].problems[k];

			if (of_readers ? p->kind == PROBLEM_EARLY_COMMIT ||
						 p->kind == PROBLEM_SKIPPED ||
						 p->kind == PROBLEM_WIPED
				       : p->kind == PROBLEM_ACKS &&
						 a->clients[i].seen->acks == USED_ACKS_1)
				n += p->count;
		}
	return n;
}

static bool path_has_writer(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC &&
		    !stage_is_written_by_kchaos(w, i))
			return true;
	return w->ask != OPERATION_RECORD;
}

/* Ids count as followed if all stages were observed, and problems explain every loss. `beyond`: past the first topic. */
static enum msg_id trial_of_ids(const struct findings *f, const struct application *a,
				bool beyond)
{
	enum msg_id why = f->n_arrivals ? MSG_TRY_MORE_IDS : MSG_TRY_IDS;
	uint64_t lost = 0;

	for (size_t i = 0; i < f->n_arrivals; i++) {
		const struct arrival_finding *ids = &f->arrivals[i];
		const struct workload_plan *w =
			&f->run->header.plan.workloads[ids->workload];
		bool has_topic = path_first_topic(w) != NULL;

		if (beyond ? !path_has_reader(w) : !path_has_writer(w))
			continue;
		if (ids->doubt.en)
			return MSG_TRY_UNCLEAR;
		why = TRIED;
		lost += arrival_lost(f, ids, beyond && has_topic);
	}
	return lost > application_explained_losses(a, beyond) ? MSG_TRY_UNCLEAR : why;
}

static enum msg_id trial_of_send(const struct findings *f, const struct application *a)
{
	enum msg_id why = trial_of_settings(f, a);

	why = why == TRIED ? trial_of_ids(f, a, false) : why;
	if (why != TRIED)
		return why;
	return findings_have_action(f, ACTION_REFUSES_WRITES) ? TRIED : MSG_TRY_REFUSED;
}

static enum msg_id trial_of_reading(const struct application *a)
{
	bool has_reader = false;

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct application_client *c = &a->clients[i];

		if (!c->seen || !c->seen->fetches)
			continue;
		if (c->comeback == COMEBACK_NO)
			return MSG_TRY_READER_GONE;
		has_reader = true;
	}
	return has_reader ? TRIED : MSG_TRY_NO_READER;
}

static enum msg_id trial_of_results(const struct findings *f, const struct application *a)
{
	enum msg_id why = trial_of_reading(a);

	return why == TRIED ? trial_of_ids(f, a, true) : why;
}

/* A pool may wait for a database that is stopped, so that its reader meets no error. */
static bool database_was_stopped(const struct findings *f, const struct action_finding *a)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; a->traits & ACTION_FAILS_DATABASE && i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_ENGINE && ev->name &&
		    strcmp(ev->name, "die") == 0 && ids_has(&a->nodes, ev->node) &&
		    ev->at_ns >= a->in_effect.from_ns && ev->at_ns <= a->in_effect.to_ns)
			return true;
	}
	return false;
}

static enum msg_id trial_of_errors(const struct findings *f, const struct application *a)
{
	enum msg_id why = trial_of_results(f, a);

	if (why != TRIED)
		return why;
	for (size_t i = 0; i < f->n_actions; i++)
		if (database_was_stopped(f, &f->actions[i]))
			return MSG_TRY_ONLY_STOPPED;
	for (size_t i = 0; i < f->run->timeline.len; i++)
		if (f->run->timeline.at[i].effect.flags & EFFECT_BYPASSED)
			return MSG_TRY_BYPASSED;
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].has_met_failing_database)
			return TRIED;
	return findings_have_action(f, ACTION_FAILS_DATABASE) ? MSG_TRY_TOPIC
							      : MSG_TRY_DATABASE;
}

static enum msg_id trial_of_poison(const struct findings *f, const struct application *a)
{
	enum msg_id why = trial_of_reading(a);

	if (why != TRIED)
		return why;
	return findings_have_action(f, ACTION_POISONS) ? TRIED : MSG_TRY_POISON;
}

static enum msg_id trial_of_crash(const struct findings *f, const struct application *a)
{
	bool any = false;

	for (size_t i = 0; i < a->n_clients; i++) {
		if (a->clients[i].is_excused ||
		    client_has_problem(&a->clients[i], PROBLEM_EXIT))
			return MSG_TRY_UNCLEAR;
		any |= a->clients[i].comeback != COMEBACK_UNTESTED;
	}
	return any && f->exits_observed ? TRIED : MSG_TRY_UNCLEAR;
}

static enum msg_id trial_of_return(const struct findings *f, const struct application *a)
{
	struct doubt d = findings_comeback_doubt(f);

	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].comeback == COMEBACK_NO)
			return MSG_TRY_UNCLEAR;
	return d.code ? MSG_TRY_UNCLEAR : trial_of_crash(f, a);
}

static enum msg_id trial_of_bootstrap(const struct findings *f,
				      UNUSED const struct application *a)
{
	return f->run->header.replacement.nodes ? MSG_TRY_BROKERS : TRIED;
}

static bool plan_has_assigned_ids(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].id_from)
			return true;
	return false;
}

static enum msg_id trial_of_dual_write(const struct findings *f,
				       UNUSED const struct application *a)
{
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].is_dual_write_tried)
			return f->arrivals[i].doubt.en ? MSG_TRY_UNCLEAR : TRIED;
	return plan_has_assigned_ids(&f->run->header.plan) ? MSG_TRY_OWN_IDS
							   : MSG_TRY_TWO_PLACES;
}

static enum msg_id trial_of_order(const struct findings *f,
				  UNUSED const struct application *a)
{
	enum msg_id why = MSG_TRY_IDS;

	for (size_t i = 0; i < f->n_arrivals && why != TRIED; i++) {
		why = arrival_order_obstacle(f, &f->arrivals[i]);
		if (why == TRIED && f->arrivals[i].doubt.en)
			return MSG_TRY_UNCLEAR;
	}
	return why;
}

static enum msg_id trial_of_replay(const struct findings *f,
				   UNUSED const struct application *a)
{
	return findings_have_action(f, ACTION_REPLAYS) ? TRIED : MSG_TRY_REPLAY;
}

/* These are listed only for a scenario that aims at them. */
static bool bug_is_listed(const struct findings *f, enum problem_kind kind)
{
	if (kind == PROBLEM_OUT_OF_ORDER)
		return f->n_arrivals;
	if (kind == PROBLEM_NOT_IDEMPOTENT)
		return plan_replays(&f->run->header.plan);
	if (kind == PROBLEM_DUAL_WRITE)
		return plan_counts(&f->run->header.plan, ANOMALY_DUAL_WRITE) ||
		       plan_has_assigned_ids(&f->run->header.plan);
	return kind != PROBLEM_NO_FAILOVER || findings_try_failover(f);
}

/* ---- for one client, in a run that tries the bug ---- */

struct client_trial {
	const struct findings *f;
	const struct application *a;
	struct application_readers readers;
	/* It was captured. */
	const struct application_client *c;
};

/* The bug is not one that this client can have. */
#define NOT_ITS MSG_APP_UNTESTED

typedef enum msg_id client_trial_fn(const struct client_trial *t);

/* A writer with acks=0 has no idempotence either, but never retries. */
static enum msg_id client_trial_of_retries(const struct client_trial *t)
{
	if (!t->c->seen->produces)
		return NOT_ITS;
	return t->c->seen->acks == USED_ACKS_0 ? MSG_TRY_UNCLEAR : TRIED;
}

/* Older Java clients split a refused batch and send it again, so that the application sees no error. */
static bool client_met_refusal(const struct captured_client *c)
{
	return client_was_refused(c) && (c->family != FAMILY_JAVA ||
					 c->records.abandoned || c->has_refused_record);
}

/* A client that has taken its place runs the same code. One that writes only after errors is not judged. */
static enum msg_id client_trial_of_send(const struct client_trial *t)
{
	const struct captured_client *seen = t->c->seen;
	bool is_followed = false, is_refused = false;

	for (size_t i = 0; i < seen->topics_written.len; i++)
		is_followed |= plan_follows_ids_in(&t->f->run->header.plan,
						   seen->topics_written.items[i]);
	for (size_t i = 0; i < t->f->n_arrivals; i++)
		is_followed |= !path_first_topic(
			&t->f->run->header.plan.workloads[t->f->arrivals[i].workload]);
	for (size_t i = 0; i < t->a->n_clients; i++) {
		const struct captured_client *twin = t->a->clients[i].seen;

		is_refused |= twin && client_does_work_of(twin, seen) &&
			      client_met_refusal(twin);
	}
	if (!seen->produces ||
	    (!is_followed && (t->c->comeback == COMEBACK_UNTESTED ||
			      seen->first_success_ns > t->f->first_fault_ns)))
		return NOT_ITS;
	if (!is_followed)
		return t->f->n_arrivals ? MSG_TRY_MORE_IDS : MSG_TRY_IDS;
	if (!is_refused)
		return MSG_TRY_NOT_REFUSED;
	return client_was_killed_in_hang(t->f, t->c) && !t->a->buffered.en ? TRIED
									   : MSG_TRY_KILL;
}

static enum msg_id client_trial_of_results(const struct client_trial *t, bool needs_store)
{
	enum msg_id why = NOT_ITS;

	for (size_t i = 0; i < t->readers.len; i++) {
		const struct application_reader *r = &t->readers.at[i];

		if (!r->has_work || !reader_has_client(r, t->c->seen))
			continue;
		if (r->only_log)
			return MSG_TRY_ONLY_LOGGED;
		if (r->unfollowed || (needs_store && !r->has_store))
			return r->unfollowed ? MSG_TRY_MORE_IDS : MSG_TRY_NO_STORE;
		why = TRIED;
	}
	return why;
}

static enum msg_id client_trial_of_restart(const struct client_trial *t)
{
	enum msg_id why = client_trial_of_results(t, false);

	return why == TRIED && client_restarted_ns(t->f, t->c) == NEVER ? MSG_TRY_KILL
									: why;
}

/* Workers overtake each other only in a backlog. A single one is between its commit and its work only while Kafka hangs. */
static enum msg_id client_trial_of_early_commit(const struct client_trial *t)
{
	enum msg_id why = client_trial_of_restart(t);

	if (why != TRIED)
		return why;
	if (!client_note(t->f, t->c, FACT_KILLED_IN_BACKLOG))
		return MSG_TRY_BACKLOG;
	return client_note(t->f, t->c, FACT_KILLED_IN_HAND) ? TRIED : MSG_TRY_IN_HAND;
}

static enum msg_id client_trial_of_replay(const struct client_trial *t)
{
	const struct fact *spared = client_note(t->f, t->c, FACT_NOT_REPLAYED);
	const struct fact *replayed = client_note(t->f, t->c, FACT_REPLAYED);

	if (!t->c->seen->n_groups ||
	    (!spared && client_trial_of_results(t, false) == NOT_ITS))
		return NOT_ITS;
	if (!spared && replayed && !str_is(fact_value(replayed, "records"), "0"))
		return TRIED;
	if (!spared)
		return MSG_TRY_NOT_REPLAYED;
	if (strcmp(fact_value(spared, "why"), "transactions") == 0)
		return MSG_TRY_TRANSACTIONS;
	if (strcmp(fact_value(spared, "why"), "busy") == 0)
		return MSG_TRY_BUSY;
	return strcmp(fact_value(spared, "why"), "unread") == 0 ? MSG_TRY_STORE_UNREAD
								: MSG_TRY_NOT_REPLAYED;
}

static enum msg_id client_trial_of_errors(const struct client_trial *t)
{
	return client_trial_of_results(t, true);
}

static enum msg_id client_trial_of_poison(const struct client_trial *t)
{
	if (!t->c->seen->fetches)
		return NOT_ITS;
	for (size_t i = 0; i < t->f->n_watches; i++) {
		const struct watch_finding *g = &t->f->watches[i];

		if (g->is_group && g->drained != WATCH_YES &&
		    client_is_member(t->c, g->name) &&
		    group_sets_poison_aside(t->f, t->c->seen, g) != TRUTH_YES)
			return MSG_TRY_NO_COMMIT;
	}
	return t->c->seen->n_groups || poison_writer_beside(t->f, t->c->seen)
		       ? TRIED
		       : MSG_TRY_POISON;
}

static enum msg_id client_trial_of_bootstrap(const struct client_trial *t)
{
	if (t->c->comeback != COMEBACK_YES)
		return NOT_ITS;
	return t->c->is_bootstrap_tried ? TRIED : MSG_TRY_BOOTSTRAP;
}

static enum msg_id client_trial_of_failover(const struct client_trial *t)
{
	if (t->c->comeback != COMEBACK_YES ||
	    t->c->seen->first_success_ns > t->f->first_fault_ns)
		return NOT_ITS;
	return t->c->is_failover_tried ? TRIED : MSG_TRY_OTHER_BROKER;
}

/* ---- the list ---- */

static const struct known_bug {
	enum problem_kind kind;
	enum msg_id name;
	/* What the run needs, and what each client needs; NULL: nothing. */
	bug_trial_fn *trial;
	client_trial_fn *of_client;
} known_bugs[] = {
	{PROBLEM_UNCHECKED_SEND, MSG_BUG_UNCHECKED_SEND, trial_of_send,
	 client_trial_of_send},
	{PROBLEM_ACKS, MSG_BUG_ACKS, trial_of_settings, NULL},
	{PROBLEM_RETRIES, MSG_BUG_RETRIES, trial_of_settings, client_trial_of_retries},
	{PROBLEM_EARLY_COMMIT, MSG_BUG_EARLY_COMMIT, trial_of_results,
	 client_trial_of_early_commit},
	{PROBLEM_REPROCESSED, MSG_BUG_REPROCESSED, trial_of_results,
	 client_trial_of_restart},
	{PROBLEM_SKIPPED, MSG_BUG_SKIPPED, trial_of_errors, client_trial_of_errors},
	{PROBLEM_POISON, MSG_BUG_POISON, trial_of_poison, client_trial_of_poison},
	{PROBLEM_CRASH, MSG_BUG_CRASH, trial_of_crash, NULL},
	{PROBLEM_NEVER_BACK, MSG_BUG_NEVER_BACK, trial_of_return, NULL},
	{PROBLEM_ONE_BOOTSTRAP, MSG_BUG_ONE_BOOTSTRAP, trial_of_bootstrap,
	 client_trial_of_bootstrap},
	{PROBLEM_NO_FAILOVER, MSG_BUG_NO_FAILOVER, NULL, client_trial_of_failover},
	{PROBLEM_DUAL_WRITE, MSG_BUG_DUAL_WRITE, trial_of_dual_write, NULL},
	{PROBLEM_OUT_OF_ORDER, MSG_BUG_OUT_OF_ORDER, trial_of_order, NULL},
	{PROBLEM_NOT_IDEMPOTENT, MSG_BUG_NOT_IDEMPOTENT, trial_of_replay,
	 client_trial_of_replay},
};

/* Requests that were only seen to be buffered may be safe in an outbox. */
static bool client_has_bug(const struct application_client *c, enum problem_kind kind)
{
	for (size_t i = 0; i < c->n_problems; i++)
		if (c->problems[i].kind == kind &&
		    !(kind == PROBLEM_UNCHECKED_SEND && c->problems[i].is_risk))
			return true;
	return false;
}

static enum msg_id bug_trial_of_client(const struct known_bug *bug, struct client_trial t,
				       size_t client)
{
	t.c = &t.a->clients[client];
	if (client_has_bug(t.c, bug->kind) ||
	    (bug->kind == PROBLEM_POISON && t.c->is_poisoned))
		return TRIED;
	return t.c->seen ? bug->of_client(&t) : NOT_ITS;
}

/* Returns the reason of the first client for which it was not tried. */
static enum msg_id checklist_try_clients(struct checklist_item *item,
					 const struct known_bug *bug,
					 const struct client_trial *t)
{
	enum msg_id first = TRIED;
	bool is_any_tried = false;

	for (size_t i = 0; i < t->a->n_clients; i++)
		is_any_tried |= bug_trial_of_client(bug, *t, i) == TRIED;
	for (size_t i = 0; i < t->a->n_clients; i++) {
		enum msg_id why = bug_trial_of_client(bug, *t, i);

		if (why == TRIED || why == NOT_ITS)
			continue;
		first = first == TRIED ? why : first;
		if (is_any_tried)
			*GROW(item->untried_clients,
			      item->n_untried_clients) = t->a->clients[i].name;
	}
	return first == TRIED && !is_any_tried ? MSG_TRY_UNCLEAR : first;
}

static enum msg_id bug_trial_of_run(const struct known_bug *bug,
				    const struct client_trial *t)
{
	const struct findings *f = t->f;

	if (!f->run->ended || !f->phases[f->run->header.plan.n_phases - 1].ended)
		return MSG_TRY_UNCLEAR;
	return bug->trial ? bug->trial(f, t->a) : TRIED;
}

static struct checklist_item checklist_item_make(const struct known_bug *bug,
						 const struct client_trial *t)
{
	struct checklist_item item = {.kind = bug->kind,
				      .name = message_make(bug->name, NULL)};
	enum msg_id why = bug_trial_of_run(bug, t);

	if (why == TRIED && bug->of_client)
		why = checklist_try_clients(&item, bug, t);
	item.state = why == TRIED ? BUG_NOT_FOUND : BUG_NOT_TRIED;
	for (size_t i = 0; i < t->a->n_clients; i++)
		if (client_has_bug(&t->a->clients[i], bug->kind))
			item.state = BUG_FOUND;
	if (item.state == BUG_NOT_TRIED || item.n_untried_clients)
		item.hint = message_make(why, NULL);
	return item;
}

void find_checklist(const struct findings *f, struct application *a)
{
	struct client_trial t = {f, a, findings_readers(f), NULL};

	for (size_t i = 0;
	     findings_have_fault(f) && a->n_clients && i < ARRAY_LEN(known_bugs); i++)
		if (bug_is_listed(f, known_bugs[i].kind))
			*GROW(a->checklist,
			      a->n_checklist) = checklist_item_make(&known_bugs[i], &t);
	free(t.readers.at);
}

static bool bug_was_tried_in(const struct known_bug *bug, const struct client_trial *t,
			     const char *service)
{
	bool any = !bug->of_client;

	if (bug_trial_of_run(bug, t) != TRIED)
		return false;
	for (size_t i = 0; bug->of_client && i < t->a->n_clients; i++) {
		enum msg_id why = bug_trial_of_client(bug, *t, i);

		if (why == NOT_ITS || !client_is_called(&t->a->clients[i], service))
			continue;
		if (why != TRIED)
			return false;
		any = true;
	}
	return any;
}

/* Would the run have shown it in each client of that service? */
static bool accepted_bug_was_tried(const struct findings *f,
				   const struct accepted_finding *x)
{
	struct client_trial t = {f, f->application, findings_readers(f), NULL};
	bool was = false;

	for (size_t i = 0; findings_have_fault(f) && i < ARRAY_LEN(known_bugs); i++)
		if (strcmp(problem_kind_name(known_bugs[i].kind), x->kind) == 0)
			was = bug_was_tried_in(&known_bugs[i], &t, x->service);
	free(t.readers.at);
	return was;
}

static enum acceptance_state acceptance_judge(const struct findings *f,
					      const struct accepted_finding *x)
{
	bool is_known = false;

	for (struct subject s = {0}; subject_next_client(f, &s);) {
		is_known |= client_is_called(s.client, x->service);
		for (size_t i = 0; i < s.client->n_problems; i++)
			if (acceptance_fits(&f->run->header.plan, x, s.client,
					    &s.client->problems[i]))
				return ACCEPTANCE_FOUND;
	}
	if (!is_known)
		return ACCEPTANCE_NO_CLIENT;
	return accepted_bug_was_tried(f, x) ? ACCEPTANCE_NOT_FOUND : ACCEPTANCE_NOT_TRIED;
}

void find_acceptances(const struct findings *f, struct application *a)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_accepted; i++) {
		const struct accepted_finding *x = &plan->accepted[i];

		if (x->kind && x->service)
			*GROW(a->acceptances, a->n_acceptances) = (struct acceptance){
				*x, acceptance_judge(f, x)};
	}
}
