#include "runner/load/sent_records.h"

#include "base/format.h"
#include "base/mem.h"

void sent_records_init(struct sent_records *s, struct client *c)
{
	*s = (struct sent_records){.client = c,
				   .acked = &c->control->acked[c->team->topic]};
	s->partitions = s->acked->len;
	s->gets_partitions = plan_most_partitions(
				     c->control->plan,
				     &c->control->plan->topics[c->team->topic]) >
			     s->partitions;
	s->warmth = xcalloc((size_t)s->partitions, sizeof(*s->warmth));
}

void sent_records_release(struct sent_records *s)
{
	inflight_release(&s->inflight);
	free(s->warmth);
}

void sent_records_set_cold(struct sent_records *s, int partition)
{
	s->warmth[partition] = COLD;
	atomic_fetch_add(&s->client->cold, 1);
}

void sent_records_add(struct sent_records *s, const struct sent_record *sent)
{
	struct live_counters *t = s->client->counters;

	inflight_add(&s->inflight, sent);
	counter_increment(&t->sent);
	counter_set(&t->oldest_due_ns, inflight_oldest_due(&s->inflight));
	if (!sent->warm)
		counter_set(&t->lag_ns, sent->sent_ns - sent->due_ns);
}

static void sent_records_note_warmth(struct sent_records *s, const struct produced *row)
{
	if (row->partition < 0 || row->partition >= s->partitions ||
	    s->warmth[row->partition] == WARM)
		return;
	s->warmth[row->partition] = row->error ? COLD : WARM;
	if (row->error)
		s->warm_again_ns = control_now(s->client->control) + WARM_AGAIN_NS;
	else
		client_note_warm(s->client);
}

static void sent_records_write(struct sent_records *s, const struct sent_record *sent,
			       struct produced *row)
{
	struct live_counters *t = s->client->counters;

	row->due_ns = sent->due_ns;
	row->sent_ns = sent->sent_ns;
	row->warm = sent->warm;
	if (row->partition < 0)
		row->partition = sent->partition;
	stream_produced(s->client->rows, row);
	client_count_outcome(t,
			     produced_is_aborted_on_purpose(row)
				     ? OUTCOME_ACKED
				     : (enum outcome)row->outcome,
			     row->error, row->done_ns);
	counter_set(&t->oldest_due_ns, inflight_oldest_due(&s->inflight));
	if (row->outcome == OUTCOME_ACKED)
		marks_raise(s->acked, row->partition, row->offset + 1);
	if (row->warm)
		sent_records_note_warmth(s, row);
}

void sent_records_answer(struct sent_records *s, struct produced *row)
{
	struct sent_record sent;

	if (inflight_take(&s->inflight, row->seq, &sent))
		sent_records_write(s, &sent, row);
}

struct produced sent_records_unanswered(const struct sent_records *s, uint32_t seq,
					enum outcome outcome, int error)
{
	return (struct produced){.done_ns = control_now(s->client->control),
				 .offset = -1,
				 .seq = seq,
				 .partition = -1,
				 .error = (int16_t)error,
				 .outcome = (uint8_t)outcome};
}

int64_t sent_records_abandon(struct sent_records *s, int error)
{
	int64_t n = s->inflight.n_open;
	struct sent_record sent;
	uint32_t seq;

	while (inflight_take_oldest(&s->inflight, &seq, &sent)) {
		struct produced row = sent_records_unanswered(s, seq, OUTCOME_UNKNOWN,
							      error);

		sent_records_write(s, &sent, &row);
	}
	return n;
}

void sent_records_disown(struct sent_records *s, int64_t ended_ns)
{
	struct inflight *f = &s->inflight;

	for (uint32_t seq = f->oldest; seq != f->next; seq++) {
		struct inflight_slot *slot = &f->slots[seq & (f->cap - 1)];

		if (slot->is_answered ||
		    ended_ns - slot->sent.due_ns <= s->client->plan->late_after_ns)
			slot->sent.warm = true;
	}
}

void sent_records_describe(const struct sent_records *s, int64_t ended_ns,
			   struct strbuf *out)
{
	const struct workload_plan *w = s->client->plan;
	int64_t due_ns = inflight_oldest_due(&s->inflight);

	strbuf_addf(out, "%lld records in flight", (long long)s->inflight.n_open);
	if (due_ns != NEVER && ended_ns - due_ns > w->late_after_ns)
		strbuf_addf(out, ", for up to %s without an error: %s had not run out",
			    DURATION_TEXT(ended_ns - due_ns),
			    workload_is_java(w) ? "delivery.timeout.ms"
						: "message.timeout.ms");
}
