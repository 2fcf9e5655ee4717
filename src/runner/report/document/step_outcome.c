/* step_outcome.c - the outcome of a step for a workload: an outage during a failover is no final state. */
#include "runner/report/document/answers.h"

/* Until when nothing was done that could have helped. The stop of another node cannot. */
static int64_t step_left_alone_until_ns(const struct findings *f, int64_t from_ns)
{
	int64_t until_ns = same_nodes_down(f, from_ns).to_ns;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->requested_ns >= from_ns &&
		    !(a->traits &
		      (ACTION_WAITS | ACTION_STOPS_GRACEFULLY | ACTION_KILLS)))
			until_ns = ns_min(until_ns, a->requested_ns);
		if (a->undone_ns != NEVER && a->undone_ns >= from_ns)
			until_ns = ns_min(until_ns, a->undone_ns);
	}
	return until_ns;
}

static bool step_is_served_within(const struct findings *f, size_t workload,
				  struct span s)
{
	struct period *all;
	size_t len = availability_periods(f, workload, &all);
	bool is = false;

	for (size_t i = 0; i < len && all[i].from_ns < s.to_ns; i++)
		is |= all[i].to_ns > s.from_ns &&
		      (all[i].state == AVAILABILITY_SERVED ||
		       all[i].state == AVAILABILITY_BROKER_SILENT);
	free(all);
	return is;
}

struct step_outcome step_outcome_of(const struct findings *f, size_t workload,
				    struct span s)
{
	enum availability end = availability_at_end(f, workload, s);
	struct span after = {s.to_ns, step_left_alone_until_ns(f, s.to_ns)};

	if ((!availability_is_out(end) && end != AVAILABILITY_NOTHING_TO_READ) ||
	    !failover_holds_up(f, workload, s.to_ns))
		return (struct step_outcome){.state = end};
	if (step_is_served_within(f, workload, after))
		return (struct step_outcome){.state = AVAILABILITY_SERVED,
					     .came_later = true};
	return (struct step_outcome){.state = AVAILABILITY_NOT_MEASURED,
				     .is_cut_short = true};
}

void step_say_cut_short(struct writer *w, int64_t end_ns)
{
	w_say(w, MESSAGE_OF(failover_goes_on(w->f, end_ns) ? MSG_R_CUT_SHORT
							   : MSG_R_CLIENTS_CUT_SHORT,
			    message_duration(end_ns -
					     same_nodes_down(w->f, end_ns).from_ns)));
}
