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

/* An id that has waited in an outbox comes to its reader much later. Its place in the topic tells when. */
static struct span request_at_reader(const struct id_lookup *t, struct span under_way,
				     size_t stage)
{
	int source = stage_source(t->plan, stage);
	const struct watch_finding *w =
		source == FROM_REQUEST
			? NULL
			: findings_watch(t->f, t->plan->arrives[source].target, false);
	int64_t there_ns = w ? topic_grown_ns(w, t->passed[source]) : NEVER;

	return there_ns > under_way.to_ns + ID_IN_CLIENT_NS
		       ? (struct span){there_ns, there_ns}
		       : under_way;
}

/* Behind a topic, errors of the reader's work come first, then its end. Of other faults, an earlier one counts however
 * long ago it ended, because an application may never recover. */
static struct blame request_find_fault(const struct id_lookup *t,
				       const struct scheduled_record *r,
				       enum damage_kind kind, size_t stage)
{
	struct span under_way = {r->sent_ns,
				 r->done_ns == NEVER ? r->sent_ns : r->done_ns};
	const char *topic = stage_topic_before(t->plan, stage);

	if (kind == DAMAGE_LOST && request_was_wiped(t, r, stage) &&
	    stage_next_fault(t, r, stage) >= 0)
		return (struct blame){stage_next_fault(t, r, stage), false};
	if (topic) {
		struct stage_source reader = {topic, ns_max(t->plan->every_ns, 1)};
		struct span at_reader = request_at_reader(t, under_way, stage);
		int end = fault_behind(t->f,
				       (struct symptom){.onset = at_reader,
							.reach = action_reaches_reader,
							.subject = &reader})
				  .action;
		struct blame error = fault_behind(
			t->f, (struct symptom){.onset = at_reader,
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
						   .later_ns = ID_IN_CLIENT_NS});
}

void lookup_add_damage(struct id_lookup *t, const struct scheduled_record *r,
		       enum damage_kind kind, size_t stage, uint64_t count)
{
	struct arrival_finding *a = t->out;
	struct blame blame = request_find_fault(t, r, kind, stage);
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
			return;
		}
	}
	*GROW(a->groups, a->n_groups) = (struct arrival_group){more, stage, r->seq,
							       blame.is_during};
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
			a->groups[k].first_seq = a->groups[i].first_seq;
			a->groups[i] = a->groups[--a->n_groups];
			break;
		}
}
