/* id_faults.c - the fault that has lost or duplicated an id. */
#include "application/analyse/ids/id_lookup.h"

#include "base/mem.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/programs/stalls.h"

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

/* Refused writes hit a reader only if it writes to a topic. */
static bool action_fails_stage(const struct action_finding *a,
			       const struct stage_plan *stage)
{
	return action_fails_processing(a) &&
	       (stage->kind == STAGE_TOPIC ||
		!(a->traits & (ACTION_REFUSES_WRITES | ACTION_CONFIGURES_TOPIC)));
}

/* A reader gets a record a moment after its request, unless the fault before has met it. */
static bool action_reaches_processing(const struct findings *f,
				      const struct action_finding *a, const void *stage,
				      struct span *out)
{
	if (!action_fails_stage(a, stage))
		return false;
	out->from_ns -= ID_REACHES_READER_NS;
	for (const struct action_finding *b = f->actions; b < a; b++)
		if (action_fails_stage(b, stage) &&
		    b->in_effect.to_ns <= a->requested_ns &&
		    b->in_effect.to_ns > a->requested_ns - ADJACENT_FAULTS_NS)
			out->from_ns = a->requested_ns;
	return true;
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
	const struct action_finding *deployment = deployment_around(f, a);
	struct span before;
	int64_t most = (f->end_ns - f->begin_ns) / reader->request_every_ns,
		backlog_ns = 0;

	if (!action_ends_application(f, a))
		return false;
	before = (struct span){a->requested_ns - LAG_SAMPLE_NS, a->requested_ns};
	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];
		int64_t lag = g->is_group && text_list_has(&g->topics, reader->topic)
				      ? watch_lag_within(g, before)
				      : 0;

		backlog_ns = ns_max(backlog_ns,
				    (lag < most ? lag : most) * reader->request_every_ns);
	}
	out->from_ns -= ID_IN_CLIENT_NS + 2 * backlog_ns;
	for (const struct action_finding *b = f->actions; b < a; b++)
		if (b->traits & ACTION_RESTARTS_APPLICATION &&
		    b->done_ns < a->requested_ns)
			out->from_ns = ns_max(out->from_ns, b->done_ns);
	out->to_ns = a->effective_ns == NEVER ? a->requested_ns : a->effective_ns;
	if (deployment) /* its second instances join before the stop, and end after it */
		*out = (struct span){ns_min(out->from_ns, deployment->requested_ns),
				     deployment->done_ns};
	return true;
}

/* The first fault that hit the service of a stage after the request; -1: none did. */
static int stage_next_fault(const struct id_lookup *t, const struct scheduled_record *r,
			    size_t stage)
{
	const char *service = t->plan->arrives[stage].service;
	const struct node *n = service ? topology_any_by_name(&t->f->run->header.topology,
							      service)
				       : NULL;

	for (size_t i = 0; n && i < t->f->n_actions; i++) {
		const struct action_finding *a = &t->f->actions[i];

		if (a->is_fault && ids_has(&a->nodes, n->id) && a->done_ns > r->sent_ns)
			return (int)i;
	}
	return -1;
}

/* One that its ids may have passed, or NULL. */
static const char *stage_topic_before(const struct workload_plan *w, size_t stage)
{
	int source = stage_source(w, stage);

	if (source != FROM_REQUEST)
		return w->arrives[source].target;
	return w->arrives[stage].is_unplaced ? path_first_topic(w) : NULL;
}

/* When the topic reached this number of records; NEVER: it did not. */
static int64_t topic_grown_ns(const struct watch_finding *w, int64_t records)
{
	size_t low = 0, high = w->n_growth;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (w->growth[middle].records + w->records_before < records)
			low = middle + 1;
		else
			high = middle;
	}
	return low < w->n_growth ? w->growth[low].at_ns : NEVER;
}

static int64_t topic_records_at(const struct watch_finding *w, int64_t at_ns)
{
	size_t low = 0, high = w->n_growth;

	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		if (w->growth[middle].at_ns <= at_ns)
			low = middle + 1;
		else
			high = middle;
	}
	return w->records_before + (low ? w->growth[low - 1].records : 0);
}

/* The time before the group's commits reached this number of its topic's records, since its commit before. Empty: it was
 * not behind them at `since_ns`, or reads other topics, too. */
static struct span group_reading_time(const struct watch_finding *g,
				      const struct watch_finding *topic, int64_t records,
				      int64_t since_ns)
{
	struct span reading = {0};
	int64_t committed = INT64_MAX;

	for (size_t i = 0; g->topics.len == 1 && i < g->n_lags; i++) {
		const struct lag_sample *s = &g->lags[i];
		const int64_t before = committed;

		if (s->at_ns < since_ns)
			continue;
		committed = topic_records_at(topic, s->at_ns) - s->records;
		if (committed >= records)
			return reading.from_ns ? (struct span){reading.from_ns, s->at_ns}
					       : reading;
		if (committed > before)
			reading.from_ns = s->at_ns;
	}
	return (struct span){0};
}

/* The only group that reads it; else nullptr. */
static const struct watch_finding *topic_only_group(const struct findings *f,
						    const char *topic)
{
	const struct watch_finding *only = nullptr;

	for (size_t i = 0; i < f->n_watches; i++) {
		if (!f->watches[i].is_group ||
		    !text_list_has(&f->watches[i].topics, topic))
			continue;
		if (only)
			return nullptr;
		only = &f->watches[i];
	}
	return only;
}

/* An id that has waited in an outbox or in a backlog comes to its reader much later. Its place in the topic tells when. */
static struct span request_in_hand(const struct id_lookup *t,
				   const struct scheduled_record *r, size_t stage)
{
	const int source = stage_source(t->plan, stage);
	struct span when = {r->sent_ns, r->done_ns == NEVER ? r->sent_ns : r->done_ns};
	const struct watch_finding *topic, *group;
	struct span reading = {0};
	int64_t there_ns;

	if (source == FROM_REQUEST)
		return when;
	topic = findings_watch(t->f, t->plan->arrives[source].target, false);
	if (!topic)
		return when;
	there_ns = topic_grown_ns(topic, t->passed[source]);
	if (there_ns > when.to_ns + ID_IN_CLIENT_NS)
		when = (struct span){there_ns, there_ns};
	group = topic_only_group(t->f, topic->name);
	if (group)
		reading = group_reading_time(group, topic, t->passed[source], when.to_ns);
	return reading.from_ns > when.to_ns + ID_IN_CLIENT_NS ? reading : when;
}

/* Behind a topic, errors of the reader's work come first, then its end. Of other faults, an earlier one counts however
 * long ago it ended, because an application may never recover. */
static struct blame request_find_fault(const struct id_lookup *t,
				       const struct scheduled_record *r,
				       struct span in_hand, enum damage_kind kind,
				       size_t stage)
{
	const char *topic = stage_topic_before(t->plan, stage);

	if (kind == DAMAGE_LOST && request_was_wiped(t, r, stage) &&
	    stage_next_fault(t, r, stage) >= 0)
		return (struct blame){stage_next_fault(t, r, stage), false};
	if (topic) {
		struct stage_source reader = {topic, ns_max(t->plan->every_ns, 1)};
		int end = fault_behind(t->f,
				       (struct symptom){.onset = in_hand,
							.reach = action_reaches_reader,
							.subject = &reader})
				  .action;
		struct blame error = fault_behind(
			t->f, (struct symptom){.onset = in_hand,
					       .reach = action_reaches_processing,
					       .subject = &t->plan->arrives[stage]});

		if (kind == DAMAGE_LOST && error.action >= 0)
			return error;
		if (end >= 0)
			return (struct blame){end, t->f->actions[end].requested_ns <=
							   in_hand.to_ns};
	}
	return fault_behind(t->f, (struct symptom){.onset = in_hand,
						   .earlier_ns = HOWEVER_LONG,
						   .later_ns = ID_IN_CLIENT_NS});
}

static struct span span_around(struct span a, struct span b)
{
	return (struct span){ns_min(a.from_ns, b.from_ns), ns_max(a.to_ns, b.to_ns)};
}

void lookup_add_damage(struct id_lookup *t, const struct scheduled_record *r,
		       enum damage_kind kind, size_t stage, uint64_t count)
{
	struct arrival_finding *a = t->out;
	const struct span in_hand = request_in_hand(t, r, stage);
	struct blame blame = request_find_fault(t, r, in_hand, kind, stage);
	struct damage more = {kind, count, r->sent_ns, r->sent_ns, blame.action};

	damaged_add(t->damaged, t->f,
		    (struct damaged_records){damage_anomaly(kind),
					     a->workload,
					     count,
					     {r->sent_ns, r->sent_ns},
					     record_ref_of(a->workload, r->seq)});
	for (size_t i = a->n_groups; i-- > 0;) {
		struct arrival_group *g = &a->groups[i];

		if (g->stage == stage && g->damage.kind == kind &&
		    g->damage.action == blame.action) {
			damage_add(&g->damage, &more);
			g->is_during |= blame.is_during;
			g->in_hand = span_around(g->in_hand, in_hand);
			return;
		}
	}
	*GROW(a->groups, a->n_groups) = (struct arrival_group){more, stage, r->seq,
							       blame.is_during, in_hand};
}

static bool group_leads_into(const struct id_lookup *t, const struct arrival_group *g,
			     const struct arrival_group *next)
{
	int64_t gap_ns = next->damage.from_ns - g->damage.to_ns;

	return g->damage.kind == DAMAGE_LOST && next->damage.kind == DAMAGE_LOST &&
	       g->stage == next->stage && !g->is_during && next->is_during &&
	       gap_ns > 0 && gap_ns < 2 * t->plan->every_ns &&
	       g->damage.to_ns - g->damage.from_ns < ID_IN_CLIENT_NS;
}

void lookup_join_groups(struct id_lookup *t)
{
	struct arrival_finding *a = t->out;

	for (size_t i = a->n_groups; i-- > 0;)
		for (size_t k = 0; k < a->n_groups; k++) {
			if (!group_leads_into(t, &a->groups[i], &a->groups[k]))
				continue;
			damage_add(&a->groups[k].damage, &a->groups[i].damage);
			a->groups[k].in_hand = span_around(a->groups[k].in_hand,
							   a->groups[i].in_hand);
			a->groups[k].first_seq = a->groups[i].first_seq;
			a->groups[i] = a->groups[--a->n_groups];
			break;
		}
}
