/* history_application.c - the history of a request to the application, and that of a record that it has written. */
#include "runner/analyse/history/history_steps.h"

#include "application/analyse/steps.h"
#include "model/plan/assigned_ids.h"
#include "runner/analyse/common/record_names.h"

/* ---- requests ---- */

static const struct event *history_stage_event(const struct history_draft *d,
					       size_t stage)
{
	for (size_t i = d->run->timeline.len; i-- > 0;) {
		const struct event *ev = &d->run->timeline.at[i];

		if (ev->kind == EVENT_ARRIVAL && ev->member == (int)stage && ev->name &&
		    strcmp(ev->name, d->plan->name) == 0)
			return ev;
	}
	return NULL;
}

static void history_add_found(struct history_draft *d, struct message place,
			      uint32_t count)
{
	history_add(d, HISTORY_AT_END, HISTORY_FOUND,
		    count > 1 ? MESSAGE(HISTORY_FOUND_TIMES, place, count)
			      : MESSAGE(HISTORY_FOUND_IN, place));
}

/* The latest request with its key that the topic has before it; none: no later one is there. */
static struct record_ref history_find_overtaker(const struct history_draft *d,
						size_t stage, uint32_t key, uint32_t rank)
{
	struct record_ref latest = {0};
	struct ledger_cursor at = {0};
	struct arrived row, before = {0};

	/* The row of a rank follows that of its key. */
	for (const uint8_t *p;
	     key && (p = ledger_next_row(d->run, LEDGER_ARRIVED, ANY_WORKLOAD, &at));
	     before = row) {
		arrived_unpack(&row, p);
		if (row.workload == d->out.ref.workload &&
		    row.stage == ARRIVED_RANK + stage && before.count == key &&
		    row.count < rank && row.seq > d->out.ref.number &&
		    row.seq > latest.number)
			latest = record_ref_of(row.workload, row.seq);
	}
	return latest;
}

/* `counts`: its rows, by their stage. */
static struct message history_stage_name(const struct history_draft *d, size_t stage,
					 const uint32_t *counts)
{
	struct message name = arrival_stage_name(d->plan, stage);
	struct record_ref later = history_find_overtaker(
		d, stage, counts[ARRIVED_KEY + stage], counts[ARRIVED_RANK + stage]);
	char *other = later.kind ? record_name(d->run, later) : NULL;

	if (other)
		name = MESSAGE(HISTORY_OVERTAKEN, name, other);
	free(other);
	return name;
}

static void history_add_stage(struct history_draft *d, size_t stage,
			      const uint32_t *counts, bool has_ids)
{
	const struct event *ev = history_stage_event(d, stage);
	struct message name = history_stage_name(d, stage, counts);
	uint32_t count = counts[stage];

	if (count && count < (uint32_t)d->plan->arrives[stage].times)
		history_add(d, HISTORY_AT_END, HISTORY_MISSING,
			    MESSAGE(HISTORY_TOO_FEW, name, count,
				    d->plan->arrives[stage].times));
	else if (count)
		history_add_found(d, name, count);
	else if (d->plan->arrives[stage].role == STAGE_PASSES_ON)
		history_add(d, HISTORY_AT_END, HISTORY_NOTE,
			    MESSAGE(HISTORY_PASSES_ON, name));
	else if (!has_ids && d->plan->arrives[stage].role != STAGE_KEEPS)
		history_add(d, HISTORY_AT_END, HISTORY_UNVERIFIED,
			    MESSAGE(HISTORY_NO_IDS, name));
	else if (ev && (ev->complete || ev->offset > d->out.under_way.to_ns))
		history_add(d, HISTORY_AT_END, HISTORY_MISSING,
			    MESSAGE(HISTORY_MISSING, name));
	else
		history_add(d, HISTORY_AT_END, HISTORY_UNVERIFIED,
			    MESSAGE(HISTORY_UNVERIFIED, name));
}

static void history_add_stages(struct history_draft *d)
{
	uint32_t counts[ARRIVED_RANK + STAGES_MAX] = {0};
	bool has_ids[STAGES_MAX] = {false};
	struct ledger_cursor at = {0};
	struct arrived row;

	for (const uint8_t *p;
	     (p = ledger_next_row(d->run, LEDGER_ARRIVED, ANY_WORKLOAD, &at));) {
		arrived_unpack(&row, p);
		if (row.workload == d->out.ref.workload && row.stage < STAGES_MAX)
			has_ids[row.stage] = true;
		if (row.workload == d->out.ref.workload && row.seq == d->out.ref.number &&
		    row.stage < ARRAY_LEN(counts))
			counts[row.stage] = row.count;
	}
	for (size_t i = 0; i < d->plan->n_arrives && i < STAGES_MAX; i++)
		history_add_stage(d, i, counts, has_ids[i]);
	for (size_t i = ARRIVED_BESIDE; i < ARRIVED_BESIDE + TOPICS_BESIDE_MAX; i++) {
		const struct event *ev = counts[i] ? history_stage_event(d, i) : NULL;

		if (ev && ev->topic)
			history_add_found(d, MESSAGE(HISTORY_BESIDE, ev->topic),
					  counts[i]);
	}
	if (counts[ARRIVED_UNCOMMITTED])
		history_add(d, HISTORY_AT_END, HISTORY_UNREAD,
			    MESSAGE_PLAIN(HISTORY_UNCOMMITTED));
}

void history_of_request(struct history_draft *d)
{
	const char *assigned = request_assigned_id(d->run, d->out.ref);
	struct message accepted;
	struct produced row;

	if (!history_find_row(d, LEDGER_REQUESTS, &row))
		return;
	d->out.title = MESSAGE(HISTORY_OF_REQUEST, d->out.name);
	if (row.error == REQUEST_NEVER_SENT) {
		d->out.under_way = (struct span){row.due_ns, row.due_ns};
		history_add(d, row.due_ns, HISTORY_REJECTED,
			    MESSAGE_PLAIN(HISTORY_NOT_SENT));
		return;
	}
	accepted = MESSAGE_PLAIN(HISTORY_ACCEPTED);
	if (d->plan->ask == OPERATION_HTTP)
		message_append(&accepted, ": ",
			       message_textf("HTTP %lld", (long long)row.offset));
	if (assigned)
		message_append(&accepted, ", ", MESSAGE(HISTORY_ASSIGNED, assigned));
	if (assigned && strlen(assigned) >= LONG_ID_LEAST)
		text_list_add(&d->words, assigned);
	history_add(d, row.sent_ns, HISTORY_SENT,
		    MESSAGE(HISTORY_ASKED, d->plan->name, operation_name(d->plan->ask)));
	history_add_outcome(d, &row, accepted);
	history_add_stages(d);
}

/* ---- captured records ---- */

static void history_add_attempt(struct history_draft *d, const struct traced_send *s)
{
	const struct captured_write *w = &s->batch;
	struct produced row = {
		.sent_ns = w->sent_ns, .done_ns = w->done_ns, .error = w->error};
	struct message accepted = MESSAGE(
		HISTORY_ACKNOWLEDGED_BY, history_node(d, s->node),
		history_place(s->topic, w->partition, s->offset));

	if (w->outcome != WRITE_UNANSWERED)
		row.outcome = w->outcome == WRITE_ACKNOWLEDGED ? OUTCOME_ACKED
							       : OUTCOME_REJECTED;
	if (w->flags & WRITE_TRANSACTIONAL)
		message_append(&accepted, "; ",
			       s->is_committed ? MESSAGE_PLAIN(HISTORY_COMMITTED)
					       : MESSAGE_PLAIN(HISTORY_NO_COMMIT));
	history_add(d, w->sent_ns, HISTORY_SENT,
		    MESSAGE(HISTORY_SENT, s->client->name,
			    MESSAGE(HISTORY_ON_NODE,
				    history_place(s->topic, w->partition, -1),
				    history_node(d, s->node)),
			    w->acks < 0 ? message_text("all")
					: message_number((uint64_t)w->acks)));
	history_add_outcome(d, &row, accepted);
	d->topic = s->topic;
	d->partition = w->partition;
	d->offset = s->offset;
}

void history_of_captured(struct history_draft *d)
{
	const struct capture_findings *all = d->f->capture;
	const struct traced_send *first = NULL, *stored = NULL;
	bool is_unknown = false;

	for (size_t i = 0; all && d->out.ref.kind && i < all->n_traced; i++) {
		const struct traced_send *s = &all->traced[i];

		if (s->record != d->out.ref.number)
			continue;
		first = first ? first : s;
		history_add_attempt(d, s);
		is_unknown |= s->is_stored == TRUTH_UNKNOWN;
		if (s->is_stored != TRUTH_YES ||
		    (stored && stored->offset == s->offset &&
		     stored->batch.partition == s->batch.partition))
			continue;
		stored = s;
		history_add(
			d, HISTORY_AT_END, HISTORY_FOUND,
			MESSAGE(HISTORY_FOUND_AT,
				history_place(s->topic, s->batch.partition, s->offset)));
	}
	if (!first)
		return;
	d->out.title = MESSAGE(HISTORY_OF_RECORD, d->out.name);
	d->out.under_way.from_ns = first->batch.sent_ns;
	if (!stored && is_unknown)
		history_add(d, HISTORY_AT_END, HISTORY_UNVERIFIED,
			    MESSAGE(HISTORY_UNVERIFIED,
				    history_place(d->topic, d->partition, -1)));
	else if (!stored)
		history_add(d, HISTORY_AT_END, HISTORY_MISSING,
			    MESSAGE(HISTORY_MISSING,
				    history_place(d->topic, d->partition, -1)));
}
