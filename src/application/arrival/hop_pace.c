#include "application/arrival/hop_pace.h"

#include "base/clock.h"

/* The pace is measured over at least this time. */
#define HOP_WINDOW_NS (4 * NS_PER_S)
/* The delay has to grow by so much in it, and by a tenth of it. */
#define HOP_FALLS_BEHIND_NS (500 * NS_PER_MS)

/* The last request that had arrived by then, and the last arrival; NEVER: none. */
static struct hop_passage hop_front_at(const struct hop_passage *all, size_t n,
				       int64_t at_ns)
{
	struct hop_passage front = {NEVER, NEVER};

	for (size_t i = 0; i < n; i++)
		if (all[i].arrived_ns <= at_ns) {
			front.sent_ns = all[i].sent_ns > front.sent_ns ? all[i].sent_ns
								       : front.sent_ns;
			front.arrived_ns = all[i].arrived_ns > front.arrived_ns
						   ? all[i].arrived_ns
						   : front.arrived_ns;
		}
	return front;
}

/* A batch that is under way has not caught up yet, so the delay must have grown in each half of the window. */
double hop_overload(const struct hop_passage *all, size_t n)
{
	struct hop_passage last = hop_front_at(all, n, INT64_MAX), middle, first;
	int64_t took_ns, covered_ns;

	if (last.arrived_ns == NEVER)
		return 0;
	middle = hop_front_at(all, n, last.arrived_ns - HOP_WINDOW_NS / 2);
	if (middle.arrived_ns == NEVER)
		return 0;
	first = hop_front_at(all, n, middle.arrived_ns - HOP_WINDOW_NS / 2);
	if (first.arrived_ns == NEVER ||
	    last.arrived_ns - last.sent_ns <= middle.arrived_ns - middle.sent_ns ||
	    middle.arrived_ns - middle.sent_ns <= first.arrived_ns - first.sent_ns)
		return 0;
	took_ns = last.arrived_ns - first.arrived_ns;
	covered_ns = last.sent_ns - first.sent_ns;
	if (covered_ns <= 0 || took_ns - covered_ns < HOP_FALLS_BEHIND_NS ||
	    10 * (took_ns - covered_ns) < took_ns)
		return 0;
	return (double)took_ns / (double)covered_ns;
}
