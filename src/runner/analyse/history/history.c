#include "runner/analyse/history/history_steps.h"

#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/analyse/subjects/captured_clients.h"

#include <inttypes.h>

enum { HISTORY_MOST_OF_KIND = 12 };

const char *history_kind_name(enum history_kind kind)
{
	static const char *const names[] = {
#define HISTORY_NAME(id, name) name,
		HISTORY_KINDS(HISTORY_NAME)
#undef HISTORY_NAME
	};

	return names[kind];
}

size_t history_count(const struct history_draft *d, enum history_kind kind)
{
	size_t n = 0;

	for (size_t i = 0; i < d->out.len; i++)
		n += d->out.steps[i].kind == kind;
	return n;
}

struct history_step *history_add(struct history_draft *d, int64_t at_ns,
				 enum history_kind kind, struct message text)
{
	struct history_step *s;

	if (kind != HISTORY_NOTE && history_count(d, kind) == HISTORY_MOST_OF_KIND) {
		d->left_out++;
		return NULL;
	}
	for (s = GROW(d->out.steps, d->out.len); s > d->out.steps && s[-1].at_ns > at_ns;
	     s--)
		*s = s[-1];
	*s = (struct history_step){.at_ns = at_ns, .kind = kind, .text = text};
	return s;
}

struct message history_place(const char *topic, int32_t partition, int64_t offset)
{
	if (partition < 0)
		return message_text(topic);
	return offset < 0
		       ? message_textf("%s/%d", topic, (int)partition)
		       : message_textf("%s/%d@%" PRId64, topic, (int)partition, offset);
}

struct message history_node(const struct history_draft *d, int32_t id)
{
	const char *name = topology_name(&d->run->header.topology, id);

	return name ? message_text(name) : message_textf("%d", (int)id);
}

void history_add_outcome(struct history_draft *d, const struct produced *row,
			 struct message accepted)
{
	int64_t at_ns = ns_max(row->sent_ns, row->done_ns);
	bool is_rejected = row->outcome == OUTCOME_REJECTED;
	struct message m;

	d->out.under_way = (struct span){row->sent_ns, at_ns};
	if (row->outcome == OUTCOME_ACKED) {
		history_add(d, at_ns, HISTORY_ACKNOWLEDGED, accepted);
		return;
	}
	m = is_rejected ? MESSAGE_PLAIN(HISTORY_REJECTED)
			: MESSAGE_PLAIN(HISTORY_UNANSWERED);
	if (row->error)
		message_append(&m, ": ", message_text(kafka_error_name(row->error)));
	history_add(d, at_ns, is_rejected ? HISTORY_REJECTED : HISTORY_UNANSWERED, m);
}

bool history_find_row(const struct history_draft *d, enum ledger_kind kind,
		      struct produced *out)
{
	struct ledger_cursor at = {0};

	for (const uint8_t *p;
	     (p = ledger_next_row(d->run, kind, d->out.ref.workload, &at));) {
		produced_unpack(out, p);
		if (out->seq == d->out.ref.number)
			return true;
	}
	return false;
}

struct history history_make(const struct findings *f, struct record_ref ref)
{
	struct history_draft d = {.f = f,
				  .run = f->run,
				  .out = {.ref = ref,
					  .name = record_name(f->run, ref),
					  .under_way = {NEVER, NEVER}},
				  .partition = -1,
				  .offset = -1};

	if (ref.kind == REF_RECORD || ref.kind == REF_TRANSACTION)
		d.plan = &f->run->header.plan.workloads[ref.workload];
	if (!d.plan)
		STEP_CALL(STEP_CAPTURE, trace, &d);
	else if (ref.kind == REF_TRANSACTION)
		history_of_transaction(&d);
	else if (d.plan->kind == WORKLOAD_PRODUCE)
		history_of_record(&d);
	else
		STEP_CALL(STEP_IDS, trace, &d);
	if (d.out.under_way.from_ns != NEVER)
		history_add_context(&d);
	if (d.left_out)
		history_add(&d, HISTORY_AT_END, HISTORY_NOTE,
			    MESSAGE(HISTORY_LEFT_OUT, d.left_out));
	text_list_release(&d.words);
	return d.out;
}

void history_release(struct history *h)
{
	free(h->steps);
	free(h->name);
	*h = (struct history){0};
}

struct record_refs records_asked_for(const struct findings *f,
				     const struct record_query *q)
{
	struct record_refs all = {0};

	if (!q->ref.kind)
		all = records_at_place(f->run, q);
	else if (q->ref.kind != REF_CAPTURED)
		record_refs_add(&all, q->ref);
	for (size_t i = 0; f->capture && i < f->capture->n_traced; i++)
		if (f->capture->traced[i].is_asked)
			record_refs_add(
				&all, (struct record_ref){REF_CAPTURED, OF_CAPTURE,
							  f->capture->traced[i].record});
	return all;
}
