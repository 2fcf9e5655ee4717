/* captured_traces.c - keeps the attempts of the few records whose history may be told. */
#include "application/analyse/capture/captured_sends.h"

#include "base/mem.h"

static uint64_t send_row(const struct send *s)
{
	return s->batch->row.first_record + (uint64_t)(s - s->batch->sends);
}

static const struct send *send_repetition(const struct send *s)
{
	return s->is_doubtful ? NULL : s->again;
}

bool record_is_asked(const struct captured_run *run, const struct send *first)
{
	const struct record_query *q = run->asked;

	for (const struct send *s = first; q && s; s = send_repetition(s))
		if (q->ref.kind == REF_CAPTURED
			    ? q->ref.number == send_row(s)
			    : record_query_is_place(q, s->batch->topic,
						    s->batch->row.partition, s->offset))
			return true;
	return false;
}

static enum truth send_is_stored(const struct send *s)
{
	if (s->place == PLACE_NONE)
		return TRUTH_NO;
	return s->place == PLACE_STORED || s->place == PLACE_SHARED ? TRUTH_YES
								    : TRUTH_UNKNOWN;
}

struct record_ref record_keep_trace(const struct captured_run *run,
				    const struct send *first)
{
	struct capture_findings *out = run->out;
	struct record_ref ref = {REF_CAPTURED, OF_CAPTURE, send_row(first)};
	bool is_asked = record_is_asked(run, first);

	if (out->n_traced && out->traced[out->n_traced - 1].record == ref.number)
		return ref;
	for (const struct send *s = first; s; s = send_repetition(s))
		*GROW(out->traced, out->n_traced) = (struct traced_send){
			.record = ref.number,
			.client = s->batch->connection->client,
			.topic = s->batch->topic,
			.batch = s->batch->row,
			.offset = s->offset,
			.node = (int32_t)s->batch->connection->opened->node,
			.is_stored = send_is_stored(s),
			.is_committed = s->batch->is_acknowledged,
			.is_asked = is_asked};
	return ref;
}
