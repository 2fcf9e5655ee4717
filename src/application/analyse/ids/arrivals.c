
#include "application/analyse/clients/poisoned.h"
#include "application/analyse/ids/id_lookup.h"
#include "base/http_target.h"
#include "base/mem.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/log_starts.h"
#include "runner/analyse/common/records.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/records/retention.h"

uint64_t arrival_lost(const struct findings *f, const struct arrival_finding *a,
		      bool behind_topic)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[a->workload];
	uint64_t n = 0;

	for (size_t i = 0; i < w->n_arrives; i++)
		if ((stage_source(w, i) != FROM_REQUEST) == behind_topic)
			n += a->stages[i].lost;
	return n;
}

static struct message stage_default_name(const struct stage_plan *s)
{
	struct http_target to = {{0}, 0};

	switch (s->kind) {
	case STAGE_TOPIC: return MESSAGE(ARRIVAL_TOPIC, s->target);
	case STAGE_TABLE: return MESSAGE(ARRIVAL_TABLE, s->target);
	case STAGE_LOG: return MESSAGE(ARRIVAL_LOG, s->target);
	case STAGE_URL:
		return MESSAGE(ARRIVAL_URL,
			       http_target_parse(s->target, &to) ? "URL" : to.host);
	case STAGE_COMMAND: break;
	}
	return s->service ? MESSAGE(ARRIVAL_COMMAND_IN, s->service)
			  : MESSAGE_PLAIN(ARRIVAL_COMMAND);
}

struct message arrival_stage_name(const struct workload_plan *w, size_t stage)
{
	struct message name;
	size_t alike = 0;

	if (w->arrives[stage].name)
		return message_text(w->arrives[stage].name);
	name = stage_default_name(&w->arrives[stage]);
	for (size_t i = 0; i < w->n_arrives; i++) {
		struct message other = stage_default_name(&w->arrives[i]);

		alike += !w->arrives[i].name && strcmp(other.en, name.en) == 0;
	}
	return alike > 1 ? MESSAGE(ARRIVAL_NUMBERED, name, stage + 1) : name;
}

/* ---- what was recorded ---- */

static bool stage_is_beside(int stage)
{
	return stage >= ARRIVED_BESIDE && stage < ARRIVED_BESIDE + TOPICS_BESIDE_MAX;
}

static void lookup_read_rank(struct id_lookup *t, const struct arrived *row)
{
	bool is_key = row->stage >= ARRIVED_KEY && row->stage < ARRIVED_KEY + STAGES_MAX;

	if (!is_key &&
	    (row->stage < ARRIVED_RANK || row->stage >= ARRIVED_RANK + STAGES_MAX))
		return;
	if (!t->ranks)
		t->ranks = xcalloc(t->requests->n_seqs + 1, sizeof(*t->ranks));
	if (is_key)
		t->ranks[row->seq][row->stage - ARRIVED_KEY].key = row->count;
	else
		t->ranks[row->seq][row->stage - ARRIVED_RANK].rank = row->count;
}

static void lookup_read_rows(struct id_lookup *t)
{
	struct ledger_cursor at = {0};
	struct arrived row;

	t->counts = xcalloc(t->requests->n_seqs + 1, sizeof(*t->counts));
	t->beside = xcalloc(t->requests->n_seqs + 1, sizeof(*t->beside));
	t->marked_failed = xcalloc(t->requests->n_seqs + 1, sizeof(*t->marked_failed));
	t->is_uncommitted = xcalloc(t->requests->n_seqs + 1, sizeof(*t->is_uncommitted));
	for (const uint8_t *p;
	     (p = ledger_next_row(t->f->run, LEDGER_ARRIVED, ANY_WORKLOAD, &at));) {
		struct arrival_stage_finding *stage;

		arrived_unpack(&row, p);
		if (row.workload != t->out->workload || row.seq >= t->requests->n_seqs ||
		    row.count == 0)
			continue;
		lookup_read_rank(t, &row);
		t->is_uncommitted[row.seq] |= row.stage == ARRIVED_UNCOMMITTED;
		if (row.stage >= ARRIVED_AS_FAILED &&
		    row.stage < ARRIVED_AS_FAILED + STAGES_MAX)
			t->marked_failed[row.seq] |= 1U
						     << (row.stage - ARRIVED_AS_FAILED);
		if (stage_is_beside(row.stage))
			t->beside[row.seq] |= UINT64_C(1) << (row.stage - ARRIVED_BESIDE);
		if (row.stage >= t->plan->n_arrives)
			continue;
		stage = &t->out->stages[row.stage];
		t->counts[row.seq][row.stage] = row.count;
		if (stage->least_times == 0 || row.count < stage->least_times)
			stage->least_times = row.count;
	}
}

static void lookup_find_first(struct id_lookup *t, size_t stage)
{
	t->first_sent_ns[stage] = INT64_MAX;
	t->last_sent_ns[stage] = INT64_MIN;
	for (size_t i = 0; i < t->requests->len; i++) {
		const struct scheduled_record *r = &t->requests->items[i];

		if (!t->counts[r->seq][stage])
			continue;
		t->first_sent_ns[stage] = ns_min(t->first_sent_ns[stage], r->sent_ns);
		t->last_sent_ns[stage] = ns_max(t->last_sent_ns[stage], r->sent_ns);
	}
}

/* In a short run, a compacted topic mostly still has all its records. */
static void lookup_find_removals(struct id_lookup *t, size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];
	const struct event *ev = t->events[stage];
	bool is_topic = s->kind == STAGE_TOPIC;

	t->recreated_ns[stage] = is_topic ? topic_recreated_ns(t->f->run, s->target)
					  : NEVER;
	t->is_compacted[stage] = is_topic && ev && ev->end_offset > ev->read &&
				 topic_retention(t->f->run, s->target).is_compacted;
}

static bool application_restarts_between(const struct findings *f, int64_t from_ns,
					 int64_t to_ns)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_RESTARTS_APPLICATION &&
		    f->actions[i].requested_ns > from_ns &&
		    f->actions[i].requested_ns < to_ns && to_ns != INT64_MAX)
			return true;
	return false;
}

/* Has the database of the stage ended and come back? What it lacks then was not deleted by the application. */
static bool stage_store_has_died(const struct id_lookup *t, size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];
	const struct run *run = t->f->run;
	const struct node *n = s->service ? topology_any_by_name(&run->header.topology,
								 s->service)
					  : NULL;

	if (!n || s->role != STAGE_KEEPS || (s->kind != STAGE_TABLE && !n->is_store))
		return false;
	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_ENGINE && ev->node == n->id && ev->name &&
		    strcmp(ev->name, "die") == 0 && ev->at_ns > t->f->begin_ns &&
		    ev->at_ns < t->f->end_ns &&
		    ev->at_ns - ID_OUTLIVES_STORE_NS < t->first_sent_ns[stage] &&
		    !application_restarts_between(t->f, ev->at_ns,
						  t->first_sent_ns[stage]))
			return true;
	}
	return false;
}

/* A list in memory, or a table that is created at each start, has nothing of the time before a restart. */
bool stage_was_emptied(const struct id_lookup *t, size_t stage)
{
	const struct findings *f = t->f;

	if (t->plan->arrives[stage].kind == STAGE_TOPIC ||
	    t->plan->arrives[stage].kind == STAGE_LOG ||
	    !f->run->header.plan.tests_application || stage_store_has_died(t, stage))
		return false;
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_RESTARTS_APPLICATION)
			return t->first_sent_ns[stage] != INT64_MAX &&
			       t->first_sent_ns[stage] >
				       ns_max(f->first_fault_ns,
					      f->actions[i].requested_ns -
						      ID_OUTLIVES_STORE_NS);
	return false;
}

/* A stage without any id may be the wrong place, or have gone with a process that has crashed. */
static bool stage_is_due_to_have_ids(const struct id_lookup *t, size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];

	if (s->role != STAGE_KEEPS || s->whole_from == UINT32_MAX)
		return false;
	return stage_store_has_died(t, stage) ||
	       (s->kind == STAGE_TABLE && !t->f->n_exits);
}

/* The stage lacks an id that it had before the first fault, and has kept an older one. So any row may be deleted. */
static bool stage_deletes_any_row(const struct id_lookup *t, size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];

	for (size_t i = 0; i < t->requests->len; i++) {
		const struct scheduled_record *r = &t->requests->items[i];

		if (r->seq >= s->seen_from && r->seq < s->seen_until &&
		    r->outcome == OUTCOME_ACKED && !t->counts[r->seq][stage] &&
		    r->sent_ns > t->first_sent_ns[stage])
			return true;
	}
	return false;
}

/* An outbox or a table of jobs that is cleaned once a minute still had its rows before the first fault. Without a role, any row may be deleted. */
static int64_t stage_purged_ns(const struct id_lookup *t, size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];
	bool lacks_oldest = false;

	if (s->is_role_given || s->kind != STAGE_TABLE || stage_store_has_died(t, stage))
		return 0;
	if (stage_deletes_any_row(t, stage))
		return INT64_MAX;
	if (!stage_may_be_outbox(t->plan, stage))
		return s->role == STAGE_KEEPS && t->first_sent_ns[stage] != INT64_MAX
			       ? t->first_sent_ns[stage]
			       : 0;

	for (size_t i = 0; i < t->plan->n_arrives; i++)
		lacks_oldest |= (stage_parent(t->plan, i) == (int)stage ||
				 stage_source(t->plan, stage) == FROM_REQUEST) &&
				t->first_sent_ns[i] < t->first_sent_ns[stage];
	if (!lacks_oldest)
		return 0;
	return s->role == STAGE_KEEPS ? t->first_sent_ns[stage] : INT64_MAX;
}

/* The events are written after all rows. */
static void lookup_find_events(struct id_lookup *t)
{
	const struct timeline *all = &t->f->run->timeline;

	for (size_t i = 0; i < all->len; i++) {
		const struct event *ev = &all->at[i];

		if (ev->kind != EVENT_ARRIVAL || !ev->name ||
		    strcmp(ev->name, t->plan->name) != 0)
			continue;
		if (ev->member >= 0 && (size_t)ev->member < t->plan->n_arrives)
			t->events[ev->member] = ev;
		else if (stage_is_beside(ev->member) && ev->topic && ev->complete)
			t->beside_events[ev->member - ARRIVED_BESIDE] = ev;
		else if (ev->topic)
			t->unread_beside = ev;
	}
}

static void lookup_read_events(struct id_lookup *t)
{
	int64_t saved_ns = INT64_MAX;

	lookup_find_events(t);
	t->is_drained = true;
	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		const struct event *ev = t->events[i];

		t->is_drained = t->is_drained && ev && ev->up;
		t->is_read[i] = ev &&
				(ev->complete ||
				 (ev->offset > 0 && findings_poison_ns(t->f) != NEVER));
		if (t->is_read[i] && !ev->complete)
			saved_ns = ns_min(saved_ns, ev->offset);
		lookup_find_first(t, i);
		lookup_find_removals(t, i);
	}
	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		struct arrival_stage_finding *s = &t->out->stages[i];

		s->is_emptied = t->is_read[i] &&
				t->plan->arrives[i].role == STAGE_PASSES_ON;
		s->is_observed = t->is_read[i] && !s->is_emptied &&
				 !stage_was_emptied(t, i) &&
				 (s->least_times > 0 || stage_is_due_to_have_ids(t, i));
		t->purged_ns[i] = stage_purged_ns(t, i);
	}
	t->horizon_ns = poison_horizon_ns(t->f, ns_max(t->plan->every_ns, 1), saved_ns);
}

/* ---- all ---- */

static int arrival_group_compare(const void *x, const void *y)
{
	const struct arrival_group *a = x, *b = y;

	if (a->damage.kind != b->damage.kind)
		return a->damage.kind == DAMAGE_LOST ? -1 : 1;
	if (a->stage != b->stage)
		return a->stage < b->stage ? -1 : 1;
	return (a->first_seq > b->first_seq) - (a->first_seq < b->first_seq);
}

static void lookup_workload(struct id_lookup *t)
{
	struct arrival_finding *a = t->out;

	a->stages = xcalloc(t->plan->n_arrives, sizeof(*a->stages));
	lookup_read_rows(t);
	lookup_read_events(t);
	lookup_find_usual(t);
	for (size_t seq = 0; seq < t->requests->n_seqs; seq++) {
		const struct scheduled_record *r = records_find(t->requests,
								(uint32_t)seq);

		if (r && r->error != REQUEST_NEVER_SENT)
			lookup_request(t, r);
	}
	lookup_join_groups(t);
	lookup_order(t);
	lookup_find_letter_shares(t);
	lookup_doubts(t);
	if (a->n_groups > 1)
		qsort(a->groups, a->n_groups, sizeof(*a->groups), arrival_group_compare);
	free(t->counts);
	free(t->ranks);
	free(t->beside);
	free(t->is_uncommitted);
	free(t->marked_failed);
}

void find_arrivals(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		struct id_lookup t = {.f = f,
				      .plan = &plan->workloads[i],
				      .requests = &records[i],
				      .damaged = &f->damaged};

		if (!t.plan->n_arrives)
			continue;
		t.out = GROW(f->arrivals, f->n_arrivals);
		t.out->workload = i;
		lookup_workload(&t);
	}
}

void arrivals_release(struct findings *f)
{
	for (size_t i = 0; i < f->n_arrivals; i++) {
		free(f->arrivals[i].stages);
		free(f->arrivals[i].groups);
		text_list_release(&f->arrivals[i].dead_letter_topics);
	}
	free(f->arrivals);
}
