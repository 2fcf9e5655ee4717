/* captured_records.c - the records of captured clients: acknowledged, lost, stored twice, abandoned. */
#include "application/analyse/capture/captured_sends.h"
#include "base/mem.h"
#include "base/sort.h"
#include "model/plan/path.h"
#include "runner/analyse/common/faults.h"

/* A record that was acknowledged this shortly before a fault is taken for its victim. */
#define BEFORE_FAULT_NS (2 * NS_PER_S)

/* Requests to several brokers that are this close may be of one call. */
#define ONE_CALL_NS (100 * NS_PER_MS)

/* ---- loading ---- */

static int transaction_ends_compare(const void *left, const void *right)
{
	const struct capture_note *a = left, *b = right;

	if (a->value != b->value)
		return ORDER_OF(a->value, b->value);
	return a->other != b->other ? ORDER_OF(a->other, b->other)
				    : ORDER_OF(a->at_ns, b->at_ns);
}

/* By the next end of a transaction of its producer that succeeded. */
static bool write_was_committed(const struct captured_write *w,
				const struct capture_note *ends, size_t n)
{
	struct capture_note key = {
		.value = w->producer_id, .other = w->epoch, .at_ns = w->sent_ns};
	size_t low = 0, high = n;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (transaction_ends_compare(&ends[middle], &key) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low < n && ends[low].value == key.value && ends[low].other == key.other &&
	       ends[low].count;
}

static void batches_find_acknowledged(struct sends *sends,
				      const struct captured_files *files)
{
	struct capture_note *ends = NULL;
	size_t n = 0;

	for (size_t i = 0; i < files->n_notes; i++)
		if (files->notes[i].kind == NOTED_TRANSACTION)
			*GROW(ends, n) = files->notes[i];
	sort_nearly(ends, n, sizeof(*ends), transaction_ends_compare);
	for (size_t i = 0; i < sends->n_batches; i++) {
		const struct captured_write *w = &sends->batches[i].row;

		sends->batches[i].is_acknowledged = w->outcome == WRITE_ACKNOWLEDGED &&
						    (!(w->flags & WRITE_TRANSACTIONAL) ||
						     write_was_committed(w, ends, n));
	}
	free(ends);
}

/* kafkajs distributes all records of a call anew if one of its requests fails. The libraries that
 * are known to repeat only the batch are left alone. */
static void batches_mark_beside_failures(struct sends *sends,
					 const struct capture_findings *out,
					 bool is_backwards)
{
	const struct sent_batch **failed = xcalloc(out->n_clients + 1,
						   sizeof(const struct sent_batch *));

	for (size_t i = 0; i < sends->n_batches; i++) {
		struct sent_batch *b =
			&sends->batches[is_backwards ? sends->n_batches - 1 - i : i];
		const struct captured_client *c = b->connection->client;
		const struct sent_batch **last = &failed[c - out->clients];

		if (c->family != FAMILY_KAFKAJS && c->family != FAMILY_UNKNOWN)
			continue;
		if (b->row.outcome != WRITE_ACKNOWLEDGED)
			*last = b;
		else if (*last &&
			 llabs((*last)->row.sent_ns - b->row.sent_ns) <= ONE_CALL_NS)
			b->row.flags |= WRITE_BESIDE_ERROR;
	}
	free(failed);
}

static bool is_within_span_most(int64_t v)
{
	return v >= -SPAN_MOST && v <= SPAN_MOST;
}

static bool write_may_be_corrupted(const struct captured_run *run,
				   const struct captured_write *w)
{
	FOR_EACH_OBSERVATION (fault, &run->faults, SEEN_FAULT)
		if (fault->from_ns <= w->done_ns && w->sent_ns <= fault->to_ns &&
		    fault_corrupts_packets(run, fault))
			return true;
	return false;
}

static void batches_load(struct sends *sends, struct captured_run *run)
{
	const struct mapped *rows = &run->files.writes;
	size_t n_records = run->files.records.len / CAPTURED_RECORD_BYTES;

	for (size_t at = 0; at + CAPTURED_WRITE_BYTES <= rows->len;
	     at += CAPTURED_WRITE_BYTES) {
		struct sent_batch b = {0};

		captured_write_unpack(&b.row, rows->bytes + at);
		b.connection = captured_connection(run, b.row.connection);
		b.topic = captured_topic(run, b.row.topic);
		if (b.row.records > n_records - sends->len ||
		    b.row.first_record > n_records - b.row.records ||
		    !is_within_span_most(b.row.offset) ||
		    !is_within_span_most(b.row.sent_ns) ||
		    !is_within_span_most(b.row.done_ns)) {
			run->is_incomplete = true;
		} else if (b.topic && b.connection && b.connection->client &&
			   !write_may_be_corrupted(run, &b.row)) {
			b.topic_index = run->topics[b.row.topic - 1];
			*GROW(sends->batches, sends->n_batches) = b;
			sends->len += b.row.records;
		}
	}
}

static int batches_compare(const void *left, const void *right)
{
	const struct captured_write *a = &((const struct sent_batch *)left)->row,
				    *b = &((const struct sent_batch *)right)->row;

	return a->sent_ns != b->sent_ns ? ORDER_OF(a->sent_ns, b->sent_ns)
					: ORDER_OF(a->first_record, b->first_record);
}

static void sends_load(struct sends *sends, struct captured_run *run)
{
	const struct observation_list *faults = &run->faults.of[SEEN_FAULT];
	struct send *next;

	batches_load(sends, run);
	sort_nearly(sends->batches, sends->n_batches, sizeof(*sends->batches),
		    batches_compare);
	batches_find_acknowledged(sends, &run->files);
	batches_mark_beside_failures(sends, run->out, false);
	batches_mark_beside_failures(sends, run->out, true);
	next = sends->all = xcalloc(sends->len + 1, sizeof(*sends->all));
	for (size_t k = 0; k < sends->n_batches; k++) {
		struct sent_batch *b = &sends->batches[k];

		b->sends = next;
		b->is_after_fault = faults->len &&
				    b->row.sent_ns >= faults->at[0].from_ns;
		for (uint64_t i = b->row.first_record;
		     i < b->row.first_record + b->row.records; i++) {
			struct captured_record row;

			captured_record_unpack(&row, run->files.records.bytes +
							     i * CAPTURED_RECORD_BYTES);
			*next++ = (struct send){.batch = b,
						.hash = row.hash,
						.timestamp_ms = row.timestamp_ms};
		}
	}
}

static void client_note_settings(struct captured_client *c, const struct sent_batch *b)
{
	c->is_idempotent = (c->is_idempotent || !c->acks) && b->row.producer_id >= 0;
	c->acks |= b->row.acks == 0   ? USED_ACKS_0
		   : b->row.acks == 1 ? USED_ACKS_1
				      : USED_ACKS_ALL;
	c->is_transactional = c->is_transactional || b->row.flags & WRITE_TRANSACTIONAL;
	c->has_passed_poison_on |= b->row.flags & WRITE_OF_POISON && b->is_acknowledged;
	c->has_refused_record |= b->row.error == REFUSED_AS_TOO_LARGE &&
				 b->row.records == 1;
	if (!text_list_has(&c->topics_written, b->topic))
		text_list_add(&c->topics_written, b->topic);
}

/* ---- one record: a send and its repetitions ---- */

struct record_fate {
	const struct send *first, *last;
	/* the last one that was acknowledged; one whose place is unknown; or NULL */
	const struct send *acknowledged, *unknown;
	/* in the log, and perhaps there */
	uint64_t copies, unknown_copies;
	/* not among `copies`, because they may be older than the run */
	uint64_t old_copies;
	bool is_stored, is_deleted;
};

static struct record_fate record_fate_of(const struct send *first)
{
	struct record_fate fate = {.first = first};

	for (const struct send *s = first; s; s = s->is_doubtful ? NULL : s->again) {
		bool is_unknown = s->place == PLACE_REMOVED || s->place == PLACE_NOT_READ;
		bool is_recognised = s->again && pair_is_one_write(s);

		fate.last = s;
		if (s->batch->is_acknowledged || !fate.acknowledged)
			fate.is_deleted = s->place == PLACE_DELETED;
		fate.acknowledged = s->batch->is_acknowledged ? s : fate.acknowledged;
		fate.unknown = is_unknown ? s : fate.unknown;
		fate.copies += s->place == PLACE_STORED && !s->may_be_older;
		fate.old_copies += s->may_be_older && !is_recognised;
		fate.unknown_copies += is_unknown && !is_recognised;
		fate.is_stored = fate.is_stored || s->place == PLACE_STORED ||
				 s->place == PLACE_SHARED;
	}
	return fate;
}

static void client_add_damage(const struct captured_run *run, enum damage_kind kind,
			      const struct send *first, const struct send *s,
			      uint64_t records)
{
	struct captured_client *c = s->batch->connection->client;
	const struct captured_write *w = &s->batch->row;
	struct symptom symptom = {.onset = {w->sent_ns, w->sent_ns},
				  .later_ns = w->done_ns - w->sent_ns + BEFORE_FAULT_NS};
	struct damage more = {kind, records, w->sent_ns, w->sent_ns,
			      fault_behind(run->f, symptom).action};

	for (struct client_damage *d = c->damages; d && d < c->damages + c->n_damages;
	     d++)
		if (d->topic == s->batch->topic && d->damage.kind == kind &&
		    d->damage.action == more.action) {
			damage_add(&d->damage, &more);
			return;
		}
	*GROW(c->damages, c->n_damages) = (struct client_damage){
		more, s->batch->topic, w->partition, s->offset,
		record_keep_trace(run, first)};
}

/* Records of a client whose place decides a count and is unknown. */
struct unknown_places {
	/* by enum send_place */
	struct {
		const struct send *first;
		uint64_t records;
		unsigned open;
	} of[PLACE_NOT_READ + 1];
	/* Copies that may be other events, in topics whose duplicates count. */
	uint64_t equals;
};

static void unknown_places_add(struct unknown_places *all, const struct send *s,
			       unsigned open)
{
	all->of[s->place].first = all->of[s->place].first ? all->of[s->place].first : s;
	all->of[s->place].records++;
	all->of[s->place].open |= open;
}

/* Was the client through with it, and has not taken it back by aborting a transaction? */
static bool record_is_abandoned(const struct captured_run *run,
				const struct record_fate *fate)
{
	const struct captured_write *last = &fate->last->batch->row;

	return !fate->unknown && !fate->last->again &&
	       !(last->flags & WRITE_TRANSACTIONAL) && last->done_ns < run->f->end_ns;
}

/* The send that left the first copy. */
static const struct send *record_first_copy(const struct send *s)
{
	while (s->place != PLACE_STORED)
		s = s->again;
	return s;
}

static bool record_may_be_stored(const struct record_fate *fate)
{
	return fate->is_stored || fate->unknown;
}

/* A library that has lost track of its sequence numbers raises its epoch, and sends what was in flight as new. */
static uint64_t record_count_renumbered(const struct record_fate *fate)
{
	const struct send *copy = record_first_copy(fate->first);
	uint64_t n = 0;

	for (const struct send *s = copy; s != fate->last;) {
		s = s->again;
		if (s->place != PLACE_STORED)
			continue;
		n += s->batch->row.producer_id == copy->batch->row.producer_id &&
		     s->batch->row.epoch > copy->batch->row.epoch &&
		     !(s->batch->row.flags & WRITE_TRANSACTIONAL) &&
		     s->timestamp_ms == copy->timestamp_ms;
		copy = s;
	}
	return n;
}

static void record_count_copies(const struct captured_run *run,
				const struct record_fate *fate, struct tally *n)
{
	if (fate->copies > 1) {
		n->duplicated += fate->copies - 1;
		fate->first->batch->connection->client->renumbered +=
			record_count_renumbered(fate);
		client_add_damage(run, DAMAGE_DUPLICATED, fate->first,
				  record_first_copy(fate->first), fate->copies - 1);
	}
	if (fate->old_copies)
		n->maybe_duplicated += fate->old_copies - !fate->copies;
	if (fate->last->again && record_may_be_stored(fate)) {
		struct record_fate next = record_fate_of(fate->last->again);

		/* it may have been stored only when it was tried once more */
		n->maybe_duplicated += record_may_be_stored(&next) || next.last->again;
	}
}

static void record_count(const struct captured_run *run, const struct send *first,
			 struct unknown_places *unknown)
{
	struct tally *n = &first->batch->connection->client->records;
	uint64_t equals_before = n->maybe_duplicated;
	struct record_fate fate = record_fate_of(first);
	unsigned open = fate.unknown_copies && fate.copies + fate.unknown_copies > 1
				? OPEN_DUPLICATED
				: 0;

	first->batch->connection->client->rewritten += first->is_rewritten &&
						       fate.is_stored;
	if (record_is_asked(run, first))
		(void)record_keep_trace(run, first);
	n->sent++;
	n->acked += fate.acknowledged != NULL;
	if (fate.is_stored) {
		*(fate.acknowledged ? &n->found : &n->unknown_found) += 1;
	} else if (fate.is_deleted) {
		n->found += fate.acknowledged != NULL;
	} else if (fate.acknowledged && fate.unknown) {
		n->unverified++;
		open |= OPEN_LOST;
	} else if (fate.acknowledged) {
		n->lost++;
		client_add_damage(run, DAMAGE_LOST, first, fate.acknowledged, 1);
	} else if (record_is_abandoned(run, &fate)) {
		n->abandoned++;
		client_add_damage(run, DAMAGE_ABANDONED, first, first, 1);
	}
	record_count_copies(run, &fate, n);
	if (n->maybe_duplicated > equals_before &&
	    !(topic_stage_places(&run->f->run->header.plan, first->batch->topic) &
	      STAGE_ON_THE_WAY))
		unknown->equals += n->maybe_duplicated - equals_before;
	if (open)
		unknown_places_add(unknown, fate.unknown, open);
}

/* ---- a client ---- */

static struct message not_read_text(const struct sent_batch *b)
{
	if (!b->log)
		return MESSAGE_PLAIN(UNSEEN_NO_READ_BACK);
	return MESSAGE(UNSEEN_NOT_READ, b->topic, message_recorded(b->log->text));
}

static struct message removed_text(const struct sent_batch *b, uint64_t records)
{
	struct message n = message_number(records), topic = message_text(b->topic);

	return b->is_before_recreation ? MESSAGE(UNSEEN_RECREATED, n, topic)
				       : MESSAGE(UNSEEN_REMOVED, n, topic);
}

static void client_add_doubts(struct captured_run *run, struct captured_client *c,
			      const struct unknown_places *unknown)
{
	const struct send *not_read = unknown->of[PLACE_NOT_READ].first,
			  *removed = unknown->of[PLACE_REMOVED].first;

	if (c->acks & USED_ACKS_0)
		captured_add_unobserved(run, c, OPEN_LOST | OPEN_DUPLICATED,
					MESSAGE_PLAIN(UNSEEN_ACKS_0));
	if (not_read)
		captured_add_unobserved(run, c, unknown->of[PLACE_NOT_READ].open,
					not_read_text(not_read->batch));
	if (removed)
		captured_add_unobserved(
			run, c, unknown->of[PLACE_REMOVED].open,
			removed_text(removed->batch, unknown->of[PLACE_REMOVED].records));
	if (unknown->equals && !client_may_send_again(run->f, c))
		captured_add_unobserved(run, c, OPEN_DUPLICATED,
					MESSAGE(UNSEEN_EQUAL, unknown->equals));
}

static int damages_compare(const void *left, const void *right)
{
	const struct client_damage *a = left, *b = right;

	return a->damage.kind != b->damage.kind
		       ? ORDER_OF(a->damage.kind, b->damage.kind)
		       : ORDER_OF(a->damage.from_ns, b->damage.from_ns);
}

static void sends_find_returns(const struct sends *sends, const struct findings *f)
{
	int64_t down_ns = INT64_MAX;

	for (size_t i = 0;
	     i < f->n_actions && !(f->actions[i].traits & ACTION_RESTARTS_APPLICATION);
	     i++) {
		const struct action_finding *a = &f->actions[i];

		if (action_effect(a->kind) == ACTION_TAKES_DOWN && a->nodes.len &&
		    !is_aux_service(a->nodes.id[0]) && a->done_ns != NEVER)
			down_ns = a->done_ns;
	}
	for (size_t i = 0; i < sends->len; i++) {
		const struct captured_write *w = &sends->all[i].batch->row;
		int64_t *first_ns =
			&sends->all[i].batch->connection->client->stored_again_ns;

		if (!w->acks && sends->all[i].place == PLACE_STORED &&
		    w->sent_ns > down_ns && (!*first_ns || w->sent_ns < *first_ns))
			*first_ns = w->sent_ns;
	}
}

void captured_check_records(struct captured_run *run)
{
	struct capture_findings *out = run->out;
	struct unknown_places *unknown = xcalloc(out->n_clients + 1, sizeof(*unknown));
	struct sends sends = {0};

	sends_load(&sends, run);
	sends_find_places(&sends, run);
	sends_find_repeats(&sends);
	sends_find_returns(&sends, run->f);
	sends_find_left_partitions(&sends, run);
	for (size_t i = 0; i < sends.n_batches; i++)
		client_note_settings(sends.batches[i].connection->client,
				     &sends.batches[i]);
	for (const struct send *s = sends.all; s < sends.all + sends.len; s++)
		if (!s->is_repetition)
			record_count(
				run, s,
				&unknown[s->batch->connection->client - out->clients]);
	for (size_t i = 0; i < out->n_clients; i++) {
		struct captured_client *c = &out->clients[i];

		client_add_doubts(run, c, &unknown[i]);
		text_list_sort(&c->topics_written);
		sort_nearly(c->damages, c->n_damages, sizeof(*c->damages),
			    damages_compare);
		if (!c->is_unjudged)
			tally_add(&out->total, &c->records);
	}
	free(sends.all);
	free(sends.batches);
	free(unknown);
}
