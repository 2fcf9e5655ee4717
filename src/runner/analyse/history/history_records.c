/* history_records.c - the history of a record or a transaction of kchaos' producers, from their ledgers. */
#include "runner/analyse/history/history_steps.h"

#include "base/mem.h"
#include "base/spill.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/records/copies.h"
#include "runner/analyse/records/retention.h"

/* ---- the verification ---- */

/* Of the partition, or without one of the whole topic. *out_start: the highest first offset. */
static bool history_log_was_read(const struct history_draft *d, int64_t *out_start)
{
	bool has_any = false;

	for (size_t i = 0; i < d->run->timeline.len; i++) {
		const struct event *ev = &d->run->timeline.at[i];

		if (ev->kind != EVENT_SETTLED || !ev->topic ||
		    strcmp(ev->topic, d->plan->topic) != 0 ||
		    (d->partition >= 0 && ev->partition != d->partition))
			continue;
		if (!partition_was_read_to_end(d->run, ev))
			return false;
		*out_start = ns_max(*out_start, ev->begin_offset);
		has_any = true;
	}
	return has_any && (d->partition >= 0 || d->run->ended);
}

/* `detail` may be none. */
static void history_add_absence(struct history_draft *d, struct message detail)
{
	struct message m = history_place(d->plan->topic, d->partition, -1);
	int64_t start = 0;
	bool was_read = history_log_was_read(d, &start);

	m = was_read ? MESSAGE(HISTORY_MISSING, m) : MESSAGE(HISTORY_UNVERIFIED, m);
	if (start > 0 && start > d->offset)
		message_append(&m, "; ", MESSAGE(HISTORY_LOG_START, start));
	if (topic_retention(d->run, d->plan->topic).is_compacted)
		message_append(&m, "; ", MESSAGE_PLAIN(HISTORY_COMPACTED));
	if (detail.en)
		message_append(&m, "; ", detail);
	history_add(d, HISTORY_AT_END, was_read ? HISTORY_MISSING : HISTORY_UNVERIFIED,
		    m);
}

static struct message history_name(const struct history_draft *d, size_t workload,
				   uint64_t seq)
{
	char *name = record_name(d->run, record_ref_of(workload, seq));
	struct message m = message_text(name);

	free(name);
	return m;
}

/* Returns the record that has its offset now, or none. */
static struct message history_add_stored(struct history_draft *d)
{
	const struct record_ref ref = d->out.ref;
	size_t topic = plan_topic_index(&d->run->header.plan, d->plan->topic);
	struct message other = MESSAGE_NONE;
	struct ledger_cursor at = {0};
	struct readback_record row;
	uint64_t highest = 0;

	for (const uint8_t *p;
	     (p = ledger_next_row(d->run, LEDGER_READBACK, ANY_WORKLOAD, &at));) {
		readback_record_unpack(&row, p);
		if (row.topic != topic || row.producer >= d->run->header.plan.n_workloads)
			continue;
		if (row.producer == ref.workload && row.seq == ref.number) {
			struct message m = MESSAGE(
				HISTORY_FOUND_AT,
				history_place(d->topic, row.partition, row.offset));

			if (highest > ref.number)
				message_append(
					&m, ", ",
					MESSAGE(HISTORY_BEHIND,
						history_name(d, ref.workload, highest)));
			history_add(d, HISTORY_AT_END, HISTORY_FOUND, m);
		} else if (row.partition == d->partition && row.offset == d->offset &&
			   !other.en) {
			other = MESSAGE(HISTORY_OFFSET_TAKEN,
					history_name(d, row.producer, row.seq));
		}
		if (row.producer == ref.workload && row.partition == d->partition &&
		    row.seq > highest)
			highest = row.seq;
	}
	return other;
}

/* How many copies of the records from `first` to before `next` were read back. *out_seq: the first of them. */
static uint64_t history_count_stored(const struct run *run, struct record_ref first,
				     uint64_t next, uint64_t *out_seq)
{
	struct ledger_cursor at = {0};
	struct readback_record row;
	uint64_t n = 0;

	for (const uint8_t *p;
	     (p = ledger_next_row(run, LEDGER_READBACK, ANY_WORKLOAD, &at));) {
		readback_record_unpack(&row, p);
		if (row.producer == first.workload && row.seq >= first.number &&
		    row.seq < next && !n++)
			*out_seq = row.seq;
	}
	return n;
}

/* ---- readers ---- */

static void history_add_copy(struct history_draft *d, size_t copier, uint64_t receipt)
{
	uint64_t seq = copier_first_copy(d->run, copier) + receipt;

	history_add(
		d, HISTORY_AT_END, HISTORY_NOTE,
		history_count_stored(d->run, record_ref_of(copier, seq), seq + 1, &seq)
			? MESSAGE(HISTORY_COPY_FOUND, history_name(d, copier, seq))
			: MESSAGE(HISTORY_COPY_MISSING, history_name(d, copier, seq)));
}

static struct message history_reader(const struct history_draft *d,
				     const struct ledger *l)
{
	const struct workload_plan *w = &d->run->header.plan.workloads[l->workload];

	return w->members > 1 || l->member ? MESSAGE(HISTORY_MEMBER, w->name, l->member)
					   : message_text(w->name);
}

/* Returns whether it has received any of the records from `first` to before `next`. For a transaction, only the first one is reported. */
static bool history_add_receipts(struct history_draft *d, const struct ledger *l,
				 uint64_t first, uint64_t next)
{
	struct consumed row;
	bool has_any = false;

	for (size_t i = 0; i < l->len; i++, spill_step()) {
		consumed_unpack(&row, ledger_row(l, i));
		if (row.producer != d->out.ref.workload || row.seq < first ||
		    row.seq >= next)
			continue;
		has_any = true;
		if (d->out.ref.kind == REF_TRANSACTION) {
			history_add(d, row.received_ns, HISTORY_READ,
				    MESSAGE(HISTORY_READ_PART, history_reader(d, l),
					    workload_reads_committed(
						    &d->run->header.plan
							     .workloads[l->workload])
						    ? "read_committed"
						    : "read_uncommitted",
					    history_name(d, row.producer, row.seq)));
			break;
		}
		if (history_add(d, row.received_ns, HISTORY_READ,
				MESSAGE(HISTORY_READ, history_reader(d, l),
					history_place(d->plan->topic, row.partition,
						      row.offset))) &&
		    d->run->header.plan.workloads[l->workload].source)
			history_add_copy(d, l->workload, i);
	}
	return has_any;
}

static void history_add_readers(struct history_draft *d, uint64_t first, uint64_t next)
{
	const struct plan *plan = &d->run->header.plan;
	bool *has_read = xcalloc(plan->n_workloads, sizeof(*has_read));

	for (size_t i = 0; i < d->run->n_ledgers; i++) {
		const struct ledger *l = &d->run->ledgers[i];

		if (l->kind == LEDGER_CONSUMED && history_add_receipts(d, l, first, next))
			for (size_t w = 0; w < plan->n_workloads; w++)
				has_read[w] |= ledger_is_of(d->run, l, w);
	}
	for (size_t i = 0;
	     d->run->ended && workload_has_due_times(d->plan) && i < plan->n_workloads;
	     i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const char *topic = w->kind == WORKLOAD_CONSUME ? w->topic : w->source;

		if (!has_read[i] && topic && strcmp(topic, d->plan->topic) == 0)
			history_add(d, HISTORY_AT_END, HISTORY_UNREAD,
				    MESSAGE(HISTORY_UNREAD, w->name));
	}
	free(has_read);
}

static void history_add_unfinished(struct history_draft *d)
{
	for (size_t i = 0; i < d->run->timeline.len; i++) {
		const struct event *ev = &d->run->timeline.at[i];
		const struct workload_plan *w =
			ev->name && fact_id(&ev->fact) == FACT_UNFINISHED
				? plan_workload(&d->run->header.plan, ev->name)
				: NULL;

		if (w && w->topic && strcmp(w->topic, d->topic) == 0 &&
		    strtoll(fact_value(&ev->fact, "partition"), NULL, 10) ==
			    d->partition &&
		    strtoll(fact_value(&ev->fact, "offset"), NULL, 10) == d->offset)
			history_add(d, ev->at_ns, HISTORY_UNREAD,
				    MESSAGE(HISTORY_UNFINISHED, w->name));
	}
}

/* ---- transactions ---- */

/* Tells of the one that has the record. False: there is none. */
static bool history_add_transaction(struct history_draft *d, struct produced *t)
{
	static const enum msg_id ends[] = {[OUTCOME_UNKNOWN] = MSG_HISTORY_IN_DOUBT,
					   [OUTCOME_ACKED] = MSG_HISTORY_COMMITTED,
					   [OUTCOME_REJECTED] = MSG_HISTORY_ABORTED};
	struct ledger_cursor at = {0};
	struct message end;

	for (const uint8_t *p;
	     (p = ledger_next_row(d->run, LEDGER_REQUESTS, d->out.ref.workload, &at));) {
		produced_unpack(t, p);
		if (d->out.ref.number < t->seq || (int64_t)d->out.ref.number >= t->offset)
			continue;
		end = message_make(
			ends[t->outcome < ARRAY_LEN(ends) ? t->outcome : OUTCOME_UNKNOWN],
			NULL);
		if (t->error)
			message_append(&end, ": ",
				       message_text(kafka_error_name(t->error)));
		history_add(d, t->due_ns, HISTORY_TRANSACTION,
			    MESSAGE(HISTORY_BEGUN, t->seq, (uint64_t)t->offset - 1));
		history_add(d, t->sent_ns, HISTORY_TRANSACTION,
			    MESSAGE_PLAIN(HISTORY_ENDING));
		history_add(d, t->done_ns, HISTORY_TRANSACTION, end);
		return true;
	}
	return false;
}

void history_of_transaction(struct history_draft *d)
{
	struct produced t;
	uint64_t n, seq = 0;

	if (!history_add_transaction(d, &t))
		return;
	d->out.title = MESSAGE(HISTORY_OF_TRANSACTION, d->out.name);
	d->out.under_way = (struct span){t.due_ns, ns_max(t.due_ns, t.done_ns)};
	*GROW(d->words.items,
	      d->words.len) = workload_transactional_id(&d->run->header.plan, d->plan);
	history_add_readers(d, t.seq, (uint64_t)t.offset);
	n = history_count_stored(d->run, record_ref_of(d->out.ref.workload, t.seq),
				 (uint64_t)t.offset, &seq);
	if (n)
		history_add(d, HISTORY_AT_END, HISTORY_FOUND,
			    MESSAGE(HISTORY_FOUND_PART, n, (uint64_t)t.offset - t.seq,
				    history_name(d, d->out.ref.workload, seq)));
	else
		history_add_absence(d, MESSAGE_NONE);
}

/* ---- records ---- */

/* A workload without a schedule has rows for ranges of records, and no times. */
static void history_add_ranges(struct history_draft *d)
{
	struct ledger_cursor outcomes = {0}, copies = {0};
	uint64_t seq = d->out.ref.number;
	struct perf_outcome sent;
	struct perf_copies found;
	const uint8_t *p;

	while (!d->out.len && (p = ledger_next_row(d->run, LEDGER_OUTCOMES,
						   d->out.ref.workload, &outcomes))) {
		perf_outcome_unpack(&sent, p);
		if (seq >= sent.from && seq - sent.from < sent.count)
			history_add_outcome(d,
					    &(struct produced){.sent_ns = NEVER,
							       .done_ns = NEVER,
							       .outcome = sent.outcome,
							       .error = sent.error},
					    MESSAGE(HISTORY_ACKNOWLEDGED, d->topic));
	}
	while ((p = ledger_next_row(d->run, LEDGER_COPIES, ANY_WORKLOAD, &copies))) {
		perf_copies_unpack(&found, p);
		if (found.producer == d->out.ref.workload && seq >= found.from &&
		    seq - found.from < found.count)
			history_add(d, HISTORY_AT_END, HISTORY_FOUND,
				    found.again ? MESSAGE_PLAIN(HISTORY_FOUND_AGAIN)
						: MESSAGE(HISTORY_FOUND_IN, d->topic));
	}
}

static void history_add_sending(struct history_draft *d, struct produced row)
{
	struct stamp stamp = {d->run->header.run_id, (uint16_t)d->out.ref.workload,
			      row.seq, row.partition, 0};
	char text[STAMP_MAX + 1];
	struct produced transaction;

	d->partition = row.partition;
	d->offset = row.offset;
	text[stamp_write(text, &stamp)] = '\0';
	*strrchr(text, ':') = '\0';
	text_list_add(&d->words, text);
	history_add(d, row.sent_ns, HISTORY_SENT,
		    MESSAGE(HISTORY_SENT, d->plan->name,
			    history_place(d->topic, row.partition, -1),
			    d->plan->acks == ACKS_NONE     ? "0"
			    : d->plan->acks == ACKS_LEADER ? "1"
							   : "all"));
	if (d->plan->acks == ACKS_NONE && row.outcome == OUTCOME_ACKED)
		row.outcome = OUTCOME_UNKNOWN;
	if (history_add_transaction(d, &transaction) &&
	    produced_is_aborted_on_purpose(&row))
		row.outcome = OUTCOME_ACKED;
	history_add_outcome(d, &row,
			    MESSAGE(HISTORY_ACKNOWLEDGED,
				    history_place(d->topic, row.partition, row.offset)));
}

static bool history_has_later_row(const struct history_draft *d)
{
	struct ledger_cursor at = {0};
	struct produced row = {0};

	for (const uint8_t *p;
	     row.seq <= d->out.ref.number &&
	     (p = ledger_next_row(d->run, LEDGER_PRODUCED, d->out.ref.workload, &at));)
		produced_unpack(&row, p);
	return row.seq > d->out.ref.number;
}

void history_of_record(struct history_draft *d)
{
	struct message other;
	struct produced row;

	d->topic = d->plan->topic;
	d->out.title = MESSAGE(HISTORY_OF_RECORD, d->out.name);
	if (history_find_row(d, LEDGER_PRODUCED, &row))
		history_add_sending(d, row);
	else if (history_has_later_row(d))
		history_add(d, NEVER, HISTORY_NOTE, MESSAGE_PLAIN(HISTORY_NO_ROW));
	history_add_unfinished(d);
	history_add_ranges(d);
	other = history_add_stored(d);
	if (d->out.len)
		history_add_readers(d, d->out.ref.number, d->out.ref.number + 1);
	if (d->out.len && !history_count(d, HISTORY_FOUND))
		history_add_absence(d, other);
}
