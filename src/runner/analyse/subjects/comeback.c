#include "runner/analyse/subjects/comeback.h"

#include "model/plan/action.h"

const char *comeback_name(enum comeback c)
{
	static const char *const names[] = {[COMEBACK_UNTESTED] = "untested",
					    [COMEBACK_YES] = "yes",
					    [COMEBACK_UNKNOWN] = "unknown",
					    [COMEBACK_NO] = "no"};

	return names[c];
}

/* Until when Kafka is whole from an instant on: that instant, if it is not. */
static int64_t cluster_whole_until(const struct findings *f, int64_t at_ns)
{
	int64_t until = f->end_ns;

	for (size_t i = 0; i < f->n_node_spans; i++)
		if (f->node_spans[i].state != NODE_UP && f->node_spans[i].to_ns > at_ns)
			until = ns_min(until, f->node_spans[i].from_ns);
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct action_type *type = action_type_find(a->kind);

		if (type && type->lasts && a->nodes.len &&
		    !is_aux_service(a->nodes.id[0]) && type->effect == ACTION_LEAVES_UP &&
		    a->effective_ns != NEVER &&
		    (a->undone_ns == NEVER || a->undone_ns > at_ns))
			until = ns_min(until, a->effective_ns);
	}
	return ns_max(until, at_ns);
}

int64_t cluster_whole_ns(const struct findings *f, struct span s)
{
	int64_t longest = 0;

	for (size_t i = 0; i < f->n_node_spans + f->n_actions; i++) {
		int64_t from = i < f->n_node_spans
				       ? f->node_spans[i].from_ns
				       : f->actions[i - f->n_node_spans].undone_ns;

		from = from == NEVER ? s.from_ns : ns_max(from, s.from_ns);
		longest = ns_max(longest,
				 ns_min(cluster_whole_until(f, from), s.to_ns) - from);
	}
	return longest;
}

enum comeback comeback_after(const struct findings *f, struct absence a)
{
	int64_t whole_ns = cluster_whole_ns(f, a.span), usual_ns = 3 * a.idle_ns;
	int64_t patience_ns = ns_max(ns_max(SILENCE_LIMIT_NS, usual_ns),
				     a.session_ns + CLIENT_REACTS_NS);
	int64_t silent_ns = a.span.to_ns >= f->end_ns ? span_ns(a.span) : whole_ns;

	if (a.may_be_idle) /* Without requests, it has nothing to write. */
		silent_ns = ns_min(silent_ns,
				   span_ns(a.span) - spans_covered(f->pauses.at,
								   f->pauses.len,
								   a.span));
	if (silent_ns <= ns_max(SILENCE_IGNORED_NS, a.has_lag ? a.commit_ns : usual_ns))
		return COMEBACK_YES;
	return a.may_be_idle || whole_ns < patience_ns ? COMEBACK_UNKNOWN : COMEBACK_NO;
}
