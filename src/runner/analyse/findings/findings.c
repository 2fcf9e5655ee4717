#include "runner/analyse/findings/findings.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "model/plan/action.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"
#include "runner/analyse/findings/analysis_step.h"

struct analysis_step analysis_steps[STEP_COUNT];

/* Any broker, or the application: "orders" of "http://orders:8080/new". */
static struct message findings_single_target(const struct workload_plan *w)
{
	struct http_target to = {{0}, 0};

	if (!operation_is_of_application(w->ask))
		return MESSAGE_PLAIN(ANY_BROKER);
	return w->target && !http_target_parse(w->target, &to)
		       ? message_text(to.host)
		       : message_text(operation_name(w->ask));
}

struct message findings_target(const struct findings *f, size_t workload, int32_t part)
{
	const struct run_header *h = &f->run->header;

	switch (operation_targets(f->workloads[workload].operation)) {
	case TARGETS_PARTITIONS: break;
	case TARGETS_NODES:
		return part >= 0 && (size_t)part < h->topology.len
			       ? message_text(h->topology.nodes[part].name)
			       : message_textf("node %d of the topology", part);
	case TARGETS_ONE: return findings_single_target(&h->plan.workloads[workload]);
	}
	return message_textf("%s/%d", h->plan.workloads[workload].topic, part);
}

char *findings_target_name(const struct findings *f, size_t workload, int32_t part)
{
	struct message name = findings_target(f, workload, part);
	char *text = xstrdup(name.en);

	return text;
}

char *action_outcome_text(const struct action_finding *a)
{
	const char *none = a->failed ? "no reason given" : "";

	return xasprintf("%s%s%s%s", a->proof && *a->proof ? a->proof : none,
			 a->code ? " [" : "", a->code ? a->code : "", a->code ? "]" : "");
}

const struct transactions_finding *findings_transactions(const struct findings *f,
							 size_t workload)
{
	for (size_t i = 0; i < f->n_transactions; i++)
		if (f->transactions[i].workload == workload)
			return &f->transactions[i];
	return NULL;
}

bool findings_lack_read_back(const struct findings *f)
{
	return f->n_reconciliations && !f->settled;
}

int64_t run_mark_ns(const struct findings *f, const char *text)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_RUN && t->at[i].text &&
		    strcmp(t->at[i].text, text) == 0)
			return t->at[i].at_ns;
	return NEVER;
}

const struct span *findings_pause_at(const struct findings *f, int64_t at_ns)
{
	const struct span *p = spans_first_until(&f->pauses, at_ns);

	return p && p->from_ns - RAREST_REQUESTS_NS <= at_ns ? p : NULL;
}

bool findings_replay_at(const struct findings *f, int64_t at_ns)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_REPLAYS && !f->actions[i].failed &&
		    at_ns >= f->actions[i].requested_ns && at_ns <= f->actions[i].done_ns)
			return true;
	return false;
}

int64_t findings_idle_ns(const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i + 1 < plan->n_phases; i++) {
		const struct phase_finding *p = &f->phases[i];

		if (plan_needs_traffic(plan, (int)i) && p->ended && !p[1].begun &&
		    p->ended_by == PHASE_END_TIMEOUT)
			return p->end_ns - p->begin_ns;
	}
	return 0;
}

bool findings_have_action(const struct findings *f, unsigned trait)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & trait && !f->actions[i].failed &&
		    f->actions[i].done_ns != NEVER)
			return true;
	return false;
}

int64_t findings_poison_ns(const struct findings *f)
{
	for (size_t i = f->n_actions; i-- > 0;)
		if (f->actions[i].is_fault)
			return f->actions[i].traits & ACTION_POISONS
				       ? f->actions[i].requested_ns
				       : NEVER;
	return NEVER;
}
