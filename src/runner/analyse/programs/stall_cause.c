#include "runner/analyse/programs/stall_cause.h"

#include "base/mem.h"
#include "model/run/coordinator.h"
#include "runner/analyse/common/roles.h"
#include "runner/analyse/programs/programs.h"

/* What is not on all in-sync replicas can neither be read nor committed. */
static bool watch_needs(const struct watch_finding *w, int32_t coordinator,
			const struct partition_outage *o)
{
	if (!w->is_group)
		return strcmp(o->topic, w->name) == 0;
	return text_list_has(&w->topics, o->topic) ||
	       (o->partition == coordinator && strcmp(o->topic, OFFSETS_TOPIC) == 0);
}

static const struct action_finding *stall_find_return(const struct findings *f,
						      struct span after)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->traits & ACTION_STARTS && a->nodes.len == 1 &&
		    a->requested_ns > after.from_ns + NODE_BOOTS_NS &&
		    a->requested_ns < after.to_ns &&
		    a->requested_ns > after.to_ns - NODE_BOOTS_NS)
			return a;
	}
	return NULL;
}

/* Of those that were away for most of the stall, the one whose return fits its end best. */
static struct stall_cause stall_find_absent(const struct findings *f,
					    const struct watch_finding *w,
					    struct span all)
{
	enum program_role other = w->is_group ? PROGRAM_PRODUCER : PROGRAM_CONSUMER;
	struct stall_cause c = {0};
	int64_t least_ns = INT64_MAX;

	for (size_t i = 0; f->programs && i < f->run->header.plan.n_programs; i++) {
		const struct program_finding *p = &f->programs[i];

		for (size_t k = 0; p->plan->program_role != other && k < p->n_spans;
		     k++) {
			const struct program_span *s = &p->spans[k];
			int64_t off_ns = llabs(ns_min(s->to_ns, f->end_ns) -
					       ns_min(all.to_ns, f->end_ns));

			if (s->state == PROGRAM_RUNS ||
			    llabs(s->from_ns - all.from_ns) > stall_threshold_ns(w) ||
			    off_ns >= least_ns || 2 * off_ns > span_ns(all))
				continue;
			least_ns = off_ns;
			c = (struct stall_cause){.absent = p->plan->name,
						 .absent_ns = s->from_ns};
		}
	}
	return c;
}

static struct stall_cause stall_find_shares(const struct findings *f,
					    const struct watch_finding *w,
					    const struct outage *stall)
{
	int32_t coordinator = w->is_group ? findings_coordinator_partition(
						    f, OFFSETS_TOPIC, w->name)
					  : -1;
	struct span all = outage_sure(stall), after = all;
	int64_t longest_ns = 0, doubt_ns = all.from_ns;
	struct spans unserved = {0};
	struct stall_cause c = {0};

	for (size_t i = 0; i < f->partition_outages.len; i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];
		struct span part = span_within((struct span){o->from_ns, o->to_ns}, all);

		if (!span_ns(part) || !watch_needs(w, coordinator, o))
			continue;
		doubt_ns = ns_max(doubt_ns, part.to_ns);
		if (o->state != PARTITION_OFFLINE && o->state != PARTITION_REFUSING)
			continue;
		*GROW(unserved.at, unserved.len) = part;
		after.from_ns = ns_max(after.from_ns, part.to_ns);
		c.longest = span_ns(part) > longest_ns ? o : c.longest;
		longest_ns = ns_max(longest_ns, span_ns(part));
	}
	spans_join(&unserved);
	c.cluster_ns = spans_covered(unserved.at, unserved.len, all);
	c.after_ns = span_ns(after);
	c.ended_by = stall->open ? NULL : stall_find_return(f, after);
	if (unserved.len && unserved.at[0].from_ns > all.from_ns + stall_threshold_ns(w))
		c.longest = NULL;
	free(unserved.at);
	if (doubt_ns > after.from_ns + WAIT_KEPT_NS)
		c.longest = NULL;
	return c;
}

struct stall_cause stall_cause_of(const struct findings *f, const struct watch_finding *w,
				  const struct outage *stall)
{
	struct stall_cause c = stall_find_absent(f, w, outage_sure(stall));

	return c.absent ? c : stall_find_shares(f, w, stall);
}

struct message stall_cause_message(const struct findings *f, const struct stall_cause *c)
{
	const struct node *back = c->ended_by
					  ? topology_any_by_id(&f->run->header.topology,
							       c->ended_by->nodes.id[0])
					  : NULL;
	struct message m;

	if (c->absent)
		return MESSAGE(STALL_WITH_PROGRAM, c->absent,
			       message_at(c->absent_ns - f->begin_ns));
	if (!c->longest)
		return MESSAGE_NONE;
	m = MESSAGE(STALL_SHARES, message_duration(c->cluster_ns),
		    message_textf("%s/%d", c->longest->topic, c->longest->partition),
		    partition_state_text(c->longest->state),
		    message_duration(c->after_ns));
	return back ? MESSAGE(STALL_UNTIL_RETURN, m, back->name) : m;
}
