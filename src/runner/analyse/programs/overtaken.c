#include "runner/analyse/programs/overtaken.h"

#include "base/str.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"
#include "runner/analyse/common/log_starts.h"
#include "runner/analyse/subjects/durations.h"

void overtaken_add_offset(struct overtaken *o, int64_t offset, int64_t at_ns)
{
	if (offset < 0 || (o->n_offsets && o->offsets[o->n_offsets - 1].offset == offset))
		return;
	if (!o->n_offsets)
		o->first_ns = at_ns;
	if (o->n_offsets == OVERTAKEN_OFFSETS_KEPT)
		memmove(o->offsets, o->offsets + 1, --o->n_offsets * sizeof(*o->offsets));
	o->offsets[o->n_offsets++] = (struct timed_offset){at_ns, offset};
}

void overtaken_add_log_start(struct overtaken *o, const struct run *run,
			     const struct event *ev)
{
	int64_t from = o->offsets[0].offset;

	if (!o->n_offsets || topic_is_trimmed_by_streams(ev->topic) ||
	    !watched_offset_is_valid(
		    &(struct partition_offset){ev->partition, ev->offset}))
		return;
	for (size_t i = 1;
	     i < o->n_offsets && o->offsets[i].at_ns <= ev->at_ns - DELETION_SEEN_NS; i++)
		from = o->offsets[i].offset;
	if (!o->log_start)
		o->log_start = log_start_at(run, ev->topic, ev->partition, o->first_ns);
	if (from < o->log_start)
		from = o->log_start;
	if (ev->offset > from)
		o->records += ev->offset - from;
	if (ev->offset > o->log_start)
		o->log_start = ev->offset;
}
