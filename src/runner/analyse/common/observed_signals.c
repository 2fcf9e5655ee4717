/* observed_signals.c - what the clients have reported about themselves, as spans of time. */
#include "runner/analyse/common/observations.h"

#include "base/mem.h"
#include "base/spill.h"

/* The last one of the workload about the same partition, or else the same node; NULL: none. */
static struct observation *signal_last(struct observations *all,
				       enum observation_kind kind, size_t workload,
				       const struct event *ev)
{
	for (size_t i = all->of[kind].len; i-- > 0;) {
		struct observation *x = &all->of[kind].at[i];

		if (x->workload == workload &&
		    (kind == SEEN_SOURCE ? x->number == ev->partition
					 : x->node == ev->node))
			return x;
	}
	return NULL;
}

static void signal_add(struct observations *all, enum observation_kind kind,
		       size_t workload, const struct event *ev, int64_t to_ns)
{
	struct observation *x = observations_add(all, kind, ev->at_ns, to_ns);

	x->workload = workload;
	x->node = ev->node;
	x->number = kind == SEEN_SOURCE || kind == SEEN_NO_OFFSET ? ev->partition
								  : ev->member;
}

/* A full queue and a throttling broker let some records pass now and then. */
static void signal_continue(struct observations *all, enum observation_kind kind,
			    size_t workload, const struct event *ev, int64_t to_ns)
{
	struct observation *last = signal_last(all, kind, workload, ev);

	if (last && ev->at_ns - 2 * SIGNAL_BAR_NS <= last->to_ns)
		last->to_ns = ns_max(last->to_ns, to_ns);
	else
		signal_add(all, kind, workload, ev, to_ns);
}

static void signal_end(struct observations *all, enum observation_kind kind,
		       size_t workload, const struct event *ev)
{
	struct observation *last = signal_last(all, kind, workload, ev);

	if (last && last->to_ns == NOT_ENDED)
		last->to_ns = ev->at_ns;
}

static void observe_signal(struct observations *all, size_t workload,
			   const struct event *ev)
{
	switch (ev->signal) {
	case SIGNAL_QUEUE_FULL:
		signal_continue(all, SEEN_QUEUE_FULL, workload, ev, NOT_ENDED);
		break;
	case SIGNAL_QUEUE_FREE: signal_end(all, SEEN_QUEUE_FULL, workload, ev); break;
	case SIGNAL_THROTTLED:
		signal_continue(all, SEEN_THROTTLING, workload, ev,
				ev->at_ns + ev->late_ns);
		break;
	case SIGNAL_READS_FROM:
		signal_end(all, SEEN_SOURCE, workload, ev);
		signal_add(all, SEEN_SOURCE, workload, ev, NOT_ENDED);
		break;
	case SIGNAL_NO_OFFSET:
		signal_add(all, SEEN_NO_OFFSET, workload, ev, NOT_ENDED);
		break;
	case SIGNAL_POLL_OVERDUE:
		signal_add(all, SEEN_POLL_OVERDUE, workload, ev, ev->at_ns);
		break;
	}
}

void observations_find_signals(struct observations *all, const struct run *run)
{
	const struct plan *plan = &run->header.plan;

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];
		const struct workload_plan *w = ev->kind == EVENT_SIGNAL && ev->name
							? plan_workload(plan, ev->name)
							: NULL;

		if (w)
			observe_signal(all, (size_t)(w - plan->workloads), ev);
	}
}

struct spans observations_spans(const struct observations *all,
				enum observation_kind kind, size_t workload)
{
	struct spans found = {0};

	FOR_EACH_OBSERVATION (x, all, kind)
		if (x->workload == workload)
			*GROW(found.at, found.len) = (struct span){x->from_ns, x->to_ns};
	spans_join(&found);
	return found;
}

void records_mark_full_queues(struct records *records, const struct run *run)
{
	struct observations seen = {0};

	observations_find_signals(&seen, run);
	for (size_t w = 0; w < run->header.plan.n_workloads; w++) {
		struct spans full = observations_spans(&seen, SEEN_QUEUE_FULL, w);

		for (size_t i = 0; full.len && i < records[w].len; i++, spill_step()) {
			struct scheduled_record *it = &records[w].items[i];
			const struct span *s = spans_first_until(&full, it->due_ns);

			if (s &&
			    s->from_ns <= ns_min(it->sent_ns, it->due_ns + SIGNAL_BAR_NS))
				it->flags |= RECORD_NO_ROOM;
		}
		free(full.at);
	}
	observations_release(&seen);
}
