#include "analyse/application/arrivals.h"

#include "analyse/application/poisoned.h"
#include "analyse/application/stalls.h"
#include "analyse/capture/captured_clients.h"
#include "analyse/common/faults.h"
#include "analyse/common/records.h"
#include "base/http_target.h"
#include "base/mem.h"

/* A record may wait in a client for a while before a fault loses it. */
#define FAULT_AHEAD_NS (5 * NS_PER_S)

/* One workload while it is judged. */
struct id_lookup {
	const struct findings *f;
	const struct workload_plan *plan;
	const struct records *requests;
	struct arrival_finding *out;
	/* by sequence number, then by stage */
	uint32_t (*counts)[STAGES_MAX];
	/* EVENT_ARRIVAL of each stage; NULL: it has none */
	const struct event *events[STAGES_MAX];
	/* It was read completely: at the end, or else before a poison record. */
	bool is_read[STAGES_MAX];
	/* When the first request that is there was sent; INT64_MAX: none is. */
	int64_t first_sent_ns[STAGES_MAX];
	/* see poison_horizon_ns() */
	int64_t horizon_ns;
	/* An id behind the poison record is older than another fault, which may have lost it. */
	bool has_old_backlog;
	bool is_drained;
};

const struct arrival_finding *findings_arrivals(const struct findings *f, size_t workload)
{
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].workload == workload)
			return &f->arrivals[i];
	return NULL;
}

static struct message stage_default_name(const struct stage_plan *s)
{
	struct http_target to = {{0}, 0};

	switch (s->kind) {
	case STAGE_TOPIC: return MESSAGE(ARRIVAL_TOPIC, message_text(s->target));
	case STAGE_URL:
		return MESSAGE(ARRIVAL_URL,
			       message_text(http_target_parse(s->target, &to) ? "URL"
									      : to.host));
	case STAGE_COMMAND: break;
	}
	return s->service ? MESSAGE(ARRIVAL_COMMAND_IN, message_text(s->service))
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
		message_release(&other);
	}
	return alike > 1 ? MESSAGE(ARRIVAL_NUMBERED, name, message_number(stage + 1))
			 : name;
}

/* ---- what was recorded ---- */

static void lookup_read_rows(struct id_lookup *t)
{
	struct ledger_cursor at = {0};
	struct arrived row;

	t->counts = xcalloc(t->requests->n_seqs + 1, sizeof(*t->counts));
	for (const uint8_t *p;
	     (p = ledger_next_row(t->f->run, LEDGER_ARRIVED, ANY_WORKLOAD, &at));) {
		struct arrival_stage_finding *stage;

		arrived_unpack(&row, p);
		if (row.workload != t->out->workload || row.stage >= t->plan->n_arrives ||
		    row.seq >= t->requests->n_seqs || row.count == 0)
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
	for (size_t i = 0; i < t->requests->len; i++) {
		const struct scheduled_record *r = &t->requests->items[i];

		if (t->counts[r->seq][stage])
			t->first_sent_ns[stage] = ns_min(t->first_sent_ns[stage],
							 r->sent_ns);
	}
}

/* A list in memory, or a table that is created at each start, has nothing of the time before a restart. */
static bool stage_was_emptied(const struct id_lookup *t, size_t stage)
{
	const struct findings *f = t->f;

	if (t->plan->arrives[stage].kind == STAGE_TOPIC ||
	    plan_start_phase(&f->run->header.plan) < 0)
		return false;
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_RESTARTS_APPLICATION)
			return t->first_sent_ns[stage] != INT64_MAX &&
			       t->first_sent_ns[stage] >
				       ns_max(f->actions[0].requested_ns,
					      f->actions[i].requested_ns -
						      2 * FAULT_AHEAD_NS);
	return false;
}

/* The events are written after all rows. */
static void lookup_read_events(struct id_lookup *t)
{
	const struct timeline *all = &t->f->run->timeline;
	int64_t saved_ns = INT64_MAX;

	for (size_t i = 0; i < all->len; i++) {
		const struct event *ev = &all->at[i];

		if (ev->kind == EVENT_ARRIVAL && ev->name &&
		    strcmp(ev->name, t->plan->name) == 0 && ev->member >= 0 &&
		    (size_t)ev->member < t->plan->n_arrives)
			t->events[ev->member] = ev;
	}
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
		t->out->stages[i].is_observed = t->is_read[i] &&
						t->out->stages[i].least_times > 0 &&
						!stage_was_emptied(t, i);
	}
	t->horizon_ns = poison_horizon_ns(t->f, ns_max(t->plan->every_ns, 1), saved_ns);
}

/* ---- the fault of a request ---- */

static bool action_ends_application(const struct findings *f,
				    const struct action_finding *a)
{
	const struct plan *plan = &f->run->header.plan;
	const struct action_plan *planned = plan_action(plan, a->phase, a->action);

	if (!a->is_fault || a->failed)
		return false;
	if (a->traits & ACTION_STOPS_CLIENTS)
		return !planned || !plan_workload(plan, params_text(&planned->params,
								    "workload", ""));
	return action_effect(a->kind) == ACTION_TAKES_DOWN && a->nodes.len &&
	       is_aux_service(a->nodes.id[0]);
}

bool action_fails_processing(const struct action_finding *a)
{
	return a->is_fault && a->traits & (ACTION_FAILS_DATABASE | ACTION_REFUSES_WRITES |
					   ACTION_POISONS | ACTION_RUNS_COMMAND |
					   ACTION_CONFIGURES_TOPIC);
}

/* A reader gets a record a moment after its request. Refused writes hit it only if it writes to a topic. */
static bool action_reaches_processing(UNUSED const struct findings *f,
				      const struct action_finding *a, const void *subject,
				      struct span *out)
{
	const struct stage_plan *stage = subject;

	out->from_ns -= NS_PER_S;
	return action_fails_processing(a) &&
	       (stage->kind == STAGE_TOPIC ||
		!(a->traits & (ACTION_REFUSES_WRITES | ACTION_CONFIGURES_TOPIC)));
}

struct stage_source {
	const char *topic;
	int64_t request_every_ns;
};

/* When a reader ends, it has the last records in hand, and its backlog. Partitions are not read evenly, so the backlog
 * may reach further back than its size says, though not beyond an earlier restart. */
static bool action_reaches_reader(const struct findings *f,
				  const struct action_finding *a, const void *subject,
				  struct span *out)
{
	const struct stage_source *reader = subject;
	struct span before;
	int64_t most = (f->end_ns - f->begin_ns) / reader->request_every_ns,
		backlog_ns = 0;

	if (!action_ends_application(f, a))
		return false;
	before = (struct span){a->requested_ns - NS_PER_S, a->requested_ns};
	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];
		int64_t lag = g->is_group && text_list_has(&g->topics, reader->topic)
				      ? watch_lag_within(g, before)
				      : 0;

		backlog_ns = ns_max(backlog_ns,
				    (lag < most ? lag : most) * reader->request_every_ns);
	}
	out->from_ns -= FAULT_AHEAD_NS + 2 * backlog_ns;
	for (const struct action_finding *b = f->actions; b < a; b++)
		if (b->traits & ACTION_RESTARTS_APPLICATION &&
		    b->done_ns < a->requested_ns)
			out->from_ns = ns_max(out->from_ns, b->done_ns);
	out->to_ns = a->effective_ns == NEVER ? a->requested_ns : a->effective_ns;
	return true;
}

/* Behind a topic, errors of the reader's work come first, then its end. Of other faults, an earlier one counts however
 * long ago it ended, because an application may never recover. */
static struct blame request_find_fault(const struct id_lookup *t,
				       const struct scheduled_record *r,
				       enum damage_kind kind, size_t stage)
{
	struct span under_way = {r->sent_ns,
				 r->done_ns == NEVER ? r->sent_ns : r->done_ns};

	if (stage > 0 && t->plan->arrives[stage - 1].kind == STAGE_TOPIC) {
		struct stage_source reader = {t->plan->arrives[stage - 1].target,
					      ns_max(t->plan->every_ns, 1)};
		int end = fault_behind(t->f,
				       (struct symptom){.onset = under_way,
							.reach = action_reaches_reader,
							.subject = &reader})
				  .action;
		struct blame error = fault_behind(
			t->f, (struct symptom){.onset = under_way,
					       .reach = action_reaches_processing,
					       .subject = &t->plan->arrives[stage]});

		if (kind == DAMAGE_LOST && error.action >= 0)
			return error;
		if (end >= 0)
			return (struct blame){end, t->f->actions[end].requested_ns <=
							   under_way.to_ns};
	}
	return fault_behind(t->f, (struct symptom){.onset = under_way,
						   .earlier_ns = HOWEVER_LONG,
						   .later_ns = FAULT_AHEAD_NS});
}

static void lookup_add_damage(struct id_lookup *t, const struct scheduled_record *r,
			      enum damage_kind kind, size_t stage, uint64_t count)
{
	struct arrival_finding *a = t->out;
	struct blame blame = request_find_fault(t, r, kind, stage);
	struct damage more = {kind, count, r->sent_ns, r->sent_ns, blame.action};

	for (size_t i = a->n_groups; i-- > 0;) {
		struct arrival_group *g = &a->groups[i];

		if (g->stage == stage && g->damage.kind == kind &&
		    g->damage.action == blame.action) {
			damage_add(&g->damage, &more);
			g->is_during |= blame.is_during;
			return;
		}
	}
	*GROW(a->groups, a->n_groups) = (struct arrival_group){more, stage, r->seq,
							       blame.is_during};
}

/* ---- one request ---- */

/* Occurrences beyond those that belong there; negative: too few. */
static int64_t lookup_excess(const struct id_lookup *t, size_t stage, uint32_t seq)
{
	return (int64_t)t->counts[seq][stage] - t->plan->arrives[stage].times;
}

static bool request_precedes_fault(const struct findings *f,
				   const struct scheduled_record *r)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].is_fault && !(f->actions[i].traits & ACTION_POISONS) &&
		    r->sent_ns < f->actions[i].requested_ns)
			return true;
	return false;
}

static bool request_meets_failing_database(const struct findings *f,
					   const struct scheduled_record *r)
{
	for (const struct action_finding *a = f->actions;
	     a && a < f->actions + f->n_actions; a++)
		if (a->traits & ACTION_FAILS_DATABASE && !a->failed &&
		    a->effective_ns != NEVER && r->sent_ns > a->effective_ns &&
		    r->done_ns < a->in_effect.to_ns - NS_PER_S)
			return true;
	return false;
}

/* Counts a missing id that no fault has lost. A reader may begin at the end of its topic. */
static bool lookup_excuse(struct id_lookup *t, const struct scheduled_record *r,
			  size_t stage)
{
	int start = plan_start_phase(&t->f->run->header.plan);

	if (stage == 0 && t->plan->arrives[0].kind == STAGE_TOPIC)
		return false;
	t->has_old_backlog |= r->sent_ns >= t->horizon_ns &&
			      request_precedes_fault(t->f, r);
	if (r->sent_ns >= t->horizon_ns)
		t->out->behind_poison++;
	else if (start >= 0 && r->sent_ns < t->f->phases[start].end_ns &&
		 r->sent_ns - NS_PER_S < t->first_sent_ns[stage])
		t->out->before_start++;
	else
		return false;
	return true;
}

static void lookup_accepted(struct id_lookup *t, const struct scheduled_record *r)
{
	bool is_everywhere = true, is_lost = false, is_known = t->is_drained;

	t->out->tally.acked++;
	t->out->has_met_failing_database |= request_meets_failing_database(t->f, r);
	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		struct arrival_stage_finding *stage = &t->out->stages[i];
		bool is_there = lookup_excess(t, i, r->seq) >= 0;

		stage->found += is_there;
		is_everywhere = is_everywhere && is_there;
		/* It may still wait at a stage that cannot be read. */
		is_known = is_known && t->is_read[i];
		if (is_there || is_lost || !is_known || !stage->is_observed)
			continue;
		is_known = !lookup_excuse(t, r, i);
		if (!is_known)
			continue;
		is_lost = true;
		stage->lost++;
		lookup_add_damage(t, r, DAMAGE_LOST, i, 1);
	}
	t->out->tally.found += is_everywhere;
	t->out->tally.lost += is_lost;
	t->out->tally.unverified += !is_lost && !is_everywhere;
}

static bool topic_has_doubling_writer(const struct findings *f, const char *topic)
{
	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++)
		if (f->capture->clients[i].records.duplicated &&
		    text_list_has(&f->capture->clients[i].topics_written, topic))
			return true;
	return false;
}

/* The part of an id's excess at the last stage that no writer explains. In topics that are no stage, the capture counts
 * the duplicates of writers. */
static uint64_t lookup_redelivered(const struct id_lookup *t, uint32_t seq,
				   int64_t excess)
{
	const struct stage_plan *stages = t->plan->arrives;
	size_t last = t->plan->n_arrives - 1;
	int64_t written = 0;

	if (!t->f->run->header.plan.allows_redelivery ||
	    t->out->stages[last].least_times > (uint32_t)stages[last].times)
		return 0;
	for (size_t i = 0; i <= last; i++)
		if (stages[i].kind == STAGE_TOPIC &&
		    (i == 0 || topic_has_doubling_writer(t->f, stages[i].target)))
			written = ns_max(written, lookup_excess(t, i, seq));
	return (uint64_t)ns_max(excess - written, 0);
}

static void lookup_duplicates(struct id_lookup *t, const struct scheduled_record *r)
{
	size_t since = 0;
	int64_t excess = 0;

	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		excess = lookup_excess(t, i, r->seq);
		if (excess > 0)
			t->out->stages[i].duplicated += (uint64_t)excess;
		else
			since = i + 1;
	}
	if (excess <= 0)
		return;
	t->out->tally.duplicated += (uint64_t)excess;
	t->out->redelivered += lookup_redelivered(t, r->seq, excess);
	lookup_add_damage(t, r, DAMAGE_DUPLICATED, since, (uint64_t)excess);
}

static void lookup_request(struct id_lookup *t, const struct scheduled_record *r)
{
	struct arrival_finding *a = t->out;
	bool is_found = false;

	for (size_t i = 0; i < t->plan->n_arrives; i++)
		is_found = is_found || t->counts[r->seq][i] > 0;
	a->tally.sent++;
	lookup_duplicates(t, r);
	if (r->outcome == OUTCOME_ACKED) {
		lookup_accepted(t, r);
	} else if (r->outcome == OUTCOME_REJECTED) {
		a->tally.rejected++;
		a->tally.rejected_found += is_found;
	} else {
		a->tally.unknown++;
		a->tally.unknown_found += is_found;
		a->before_up += !is_found && !a->tally.acked && t->f->n_actions &&
				r->sent_ns < t->f->actions[0].requested_ns;
	}
}

/* ---- what was not observed ---- */

static void lookup_doubt(struct id_lookup *t, enum code code, struct message why)
{
	if (t->out->doubt.en) {
		message_release(&why);
		return;
	}
	t->out->doubt = why;
	t->out->doubt_code = code;
}

static struct message stage_content_text(const struct stage_plan *s, int64_t read)
{
	if (read <= 0)
		return MESSAGE_PLAIN(ARRIVAL_IS_EMPTY);
	return s->kind == STAGE_TOPIC
		       ? MESSAGE(ARRIVAL_RECORDS_WITHOUT, message_number((uint64_t)read))
		       : MESSAGE(ARRIVAL_BYTES_WITHOUT, message_number((uint64_t)read));
}

static void lookup_doubt_stage(struct id_lookup *t, size_t i)
{
	const struct event *ev = t->events[i];
	const char *name = t->plan->name;

	if (!ev)
		lookup_doubt(t, CODE_STAGE_UNREAD,
			     MESSAGE(ARRIVAL_NOT_LOOKED_UP, message_text(name)));
	else if (!t->is_read[i])
		lookup_doubt(t, CODE_STAGE_UNREAD,
			     MESSAGE(ARRIVAL_UNREAD, arrival_stage_name(t->plan, i),
				     message_recorded(ev->text ? ev->text : "")));
	else if (stage_was_emptied(t, i))
		lookup_doubt(t, CODE_STAGE_UNREAD,
			     MESSAGE(ARRIVAL_EMPTIED, arrival_stage_name(t->plan, i)));
	else if (!t->out->stages[i].is_observed)
		lookup_doubt(t, CODE_NO_ID_ARRIVED,
			     MESSAGE(ARRIVAL_NONE_FOUND, message_text(name),
				     arrival_stage_name(t->plan, i),
				     stage_content_text(&t->plan->arrives[i], ev->read)));
}

static void lookup_doubts(struct id_lookup *t)
{
	const char *name = t->plan->name;

	if (t->out->tally.acked == 0)
		lookup_doubt(t, CODE_NO_DEMAND,
			     MESSAGE(ARRIVAL_NONE_ACCEPTED, message_text(name)));
	for (size_t i = 0; i < t->plan->n_arrives; i++)
		lookup_doubt_stage(t, i);
	if (t->has_old_backlog)
		lookup_doubt(t, CODE_NOT_DRAINED, MESSAGE_PLAIN(ARRIVAL_OLD_BACKLOG));
	if (!t->is_drained && t->events[0])
		lookup_doubt(t, CODE_NOT_DRAINED,
			     MESSAGE(ARRIVAL_STILL_MOVING, message_text(name),
				     message_duration(t->events[0]->late_ns)));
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
	for (size_t seq = 0; seq < t->requests->n_seqs; seq++) {
		const struct scheduled_record *r = records_find(t->requests,
								(uint32_t)seq);

		if (r && r->error != REQUEST_NEVER_SENT)
			lookup_request(t, r);
	}
	lookup_doubts(t);
	if (a->n_groups > 1)
		qsort(a->groups, a->n_groups, sizeof(*a->groups), arrival_group_compare);
	free(t->counts);
}

void find_arrivals(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		struct id_lookup t = {
			.f = f, .plan = &plan->workloads[i], .requests = &records[i]};

		if (!workload_has_ids(t.plan))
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
		message_release(&f->arrivals[i].doubt);
	}
	free(f->arrivals);
}
