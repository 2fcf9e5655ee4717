#include "runner/analyse/programs/wait_replay.h"

#include "base/mem.h"

struct subject_replay *replay_find_subject(const struct wait_replay *r, const char *name,
					   bool is_group)
{
	for (size_t i = 0; i < r->len; i++)
		if (r->subjects[i].found.is_group == is_group &&
		    strcmp(r->subjects[i].found.name, name) == 0)
			return &r->subjects[i];
	return NULL;
}

struct subject_replay *replay_subject(struct wait_replay *r, const char *name,
				      bool is_group, int64_t at_ns)
{
	struct subject_replay *s = replay_find_subject(r, name, is_group);

	if (s)
		return s;
	*GROW(r->subjects,
	      r->len) = (struct subject_replay){.found = {.name = xstrdup(name),
							  .is_group = is_group,
							  .usual_ns = -1,
							  .repeated_ns = -1,
							  .moved_ns = NEVER},
						.joined_ns = NEVER,
						.unseen_since_ns = at_ns};
	return &r->subjects[r->len - 1];
}

static bool wait_is_of_rehearsal(const struct wait_replay *r, struct span wait)
{
	return r->resumed_ns != NEVER && wait.from_ns < r->resumed_ns &&
	       wait.to_ns < r->f->first_fault_ns;
}

void subject_add_wait(const struct wait_replay *r, struct watch_finding *w,
		      struct span begin, struct span end, bool is_open)
{
	const struct span *paused = findings_pause_at(r->f, begin.to_ns);
	int64_t earliest_ns = ns_max(r->f->begin_ns, paused ? paused->to_ns : NEVER);
	struct outage s = {.from_ns = ns_max(begin.from_ns, earliest_ns),
			   .from_latest_ns = ns_max(begin.to_ns, earliest_ns),
			   .to_ns = end.to_ns,
			   .open = is_open,
			   .action = -1};

	s.to_earliest_ns = ns_max(s.from_latest_ns, end.from_ns);
	if (span_ns(outage_possible(&s)) >= WAIT_KEPT_NS &&
	    (is_open || !wait_is_of_rehearsal(r, outage_possible(&s))))
		*GROW(w->waits, w->n_waits) = s;
}

void subject_add_usual(const struct wait_replay *r, struct watch_finding *w,
		       struct span wait)
{
	if (wait.to_ns < r->f->first_fault_ns && !wait_is_of_rehearsal(r, wait) &&
	    !spans_covered(r->f->pauses.at, r->f->pauses.len, wait))
		w->usual_ns = ns_max(w->usual_ns, span_ns(wait));
}

void subject_add_unseen(const struct wait_replay *r, struct watch_finding *w,
			struct span s)
{
	s = (struct span){ns_max(s.from_ns, r->f->begin_ns),
			  ns_min(s.to_ns, r->f->end_ns)};
	if (span_ns(s) >= WAIT_KEPT_NS)
		*GROW(w->unseen.at, w->unseen.len) = s;
}
