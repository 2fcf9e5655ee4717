#include "application/arrival/drain.h"

#include "base/hash.h"
#include "base/mem.h"
#include "model/plan/path.h"

#define DRAIN_PAUSE_NS (1 * NS_PER_S)
/* The longest pause of a running group: the delay of a retry topic, or the session of a dead member. */
#define READER_PATIENCE_NS (50 * NS_PER_S)

struct drain_stage {
	struct stage_reader reader;
	/* of the counts, when it was last read completely */
	uint64_t digest;
	/* Why the last reading proves nothing; code 0: it does. */
	struct err failure;
	bool is_away;
	size_t missing;
	/* How much it had in the middle of the quiet time. */
	int64_t read_when_quiet;
	/* It has the counts of a reading that began then; 0: its own. */
	int64_t as_of_ns;
};

struct drain {
	const struct stage_context *context;
	const struct workload_plan *plan;
	struct sent_requests requests;
	struct places beside;
	uint64_t ids_beside;
	/* by sequence number: it is missing, and a group has not committed it or an outbox still has it */
	bool *is_uncommitted;
	/* Such a group has members. */
	bool awaits_reader, is_poisoned;
	struct drain_stage stages[STAGES_MAX];
	/* see drain_keep_counts(); NULL: none */
	const struct drain *kept;
	int64_t began_ns, changed_ns, ended_ns;
	bool is_over, is_drained;
};

struct drain *drain_new(const struct stage_context *context,
			const struct workload_plan *plan, struct sent_requests requests)
{
	struct drain *d = xcalloc(1, sizeof(*d));

	d->context = context;
	d->plan = plan;
	d->requests = requests;
	d->beside = (struct places){.context = context, .requests = &d->requests};
	d->is_uncommitted = xcalloc(requests.len + 1, sizeof(*d->is_uncommitted));
	d->began_ns = d->changed_ns = clock_now(context->clock);
	for (size_t i = 0; i < plan->n_arrives; i++) {
		stage_reader_init(&d->stages[i].reader, context, &plan->arrives[i],
				  &requests.series, requests.len);
		d->stages[i].reader.assigned = &d->requests.assigned;
		d->stages[i].reader.aliases = requests.aliases;
	}
	return d;
}

void drain_free(struct drain *d)
{
	if (!d)
		return;
	for (size_t i = 0; i < d->plan->n_arrives; i++)
		stage_reader_release(&d->stages[i].reader);
	places_release(&d->beside);
	sent_requests_release(&d->requests);
	free(d->is_uncommitted);
	free(d);
}

/* ---- waiting ---- */

/* What a stage has passed on is missed at those after it. */
static bool drain_lacks(const struct drain *d, const struct drain_stage *s, size_t seq)
{
	const struct stage_plan *plan = s->reader.plan;

	return d->requests.at[seq].is_accepted &&
	       s->reader.counts[seq] < (uint32_t)plan->times &&
	       plan->role != STAGE_PASSES_ON;
}

/* Returns a number that changes with any count, and is 0 without ids. */
static uint64_t drain_tally(const struct drain *d, struct drain_stage *s)
{
	const struct stage_reader *r = &s->reader;
	uint64_t digest = 0;

	s->missing = 0;
	for (size_t seq = 0; seq < r->n_seqs; seq++) {
		digest = hash_number(digest, r->counts[seq]);
		s->missing += drain_lacks(d, s, seq);
	}
	return digest;
}

/* Does it lack an id that is in its topic, but could not be recognized by an alias? */
static bool drain_lacks_alias(const struct drain *d, const struct drain_stage *s)
{
	int source = stage_source(d->plan, (size_t)(s - d->stages));

	if (!s->reader.plan->has_aliases || !d->requests.aliases ||
	    source == FROM_REQUEST)
		return false;
	for (uint32_t seq = 0; seq < d->requests.len; seq++)
		if (drain_lacks(d, s, seq) && d->stages[source].reader.counts[seq] &&
		    !id_aliases_identify(d->requests.aliases, seq))
			return true;
	return false;
}

static void drain_restore_counts(const struct drain *d, struct drain_stage *s)
{
	const struct stage_reader *then = d->kept ? &d->kept->stages[s - d->stages].reader
						  : NULL;

	for (size_t seq = 0; then && seq < then->n_seqs && seq < s->reader.n_seqs; seq++)
		s->reader.counts[seq] = then->counts[seq];
}

/* Has anything changed? So it has if the stage is back: nothing could arrive while it was away. */
static bool drain_read_stage(const struct drain *d, struct drain_stage *s)
{
	uint64_t before = s->digest;
	bool was_away = s->is_away;

	s->failure = (struct err){0};
	s->is_away = stage_read(&s->reader, d->plan->drain_timeout_ns, &s->failure) < 0;
	if (s->is_away)
		return false;
	drain_restore_counts(d, s);
	s->digest = drain_tally(d, s);
	if (d->requests.assigned.has_repetitions)
		(void)err_set(&s->failure, CODE_NOT_READ,
			      "the server gave several requests the same id");
	else if (drain_lacks_alias(d, s))
		(void)err_set(&s->failure, CODE_NOT_READ,
			      "some records have no unique key or header");
	else if (s->missing && stage_transience(&s->reader))
		(void)err_set(&s->failure, CODE_NOT_READ, "%s",
			      stage_transience(&s->reader));
	else if (s->missing && stage_is_trimmed(&s->reader))
		(void)err_set(
			&s->failure, CODE_NOT_READ,
			"its oldest records were deleted, and %zu ids are not in the others",
			s->missing);
	return was_away || s->digest != before;
}

/* A table that has begun to delete its rows only during the faults may be an outbox, too. */
static bool drain_has_in_outbox(const struct drain *d, size_t stage, size_t seq)
{
	const struct stage_reader *r = &d->stages[stage].reader;
	bool is_awaited = false;
	size_t first = 0;

	if (!r->counts[seq] || !stage_may_be_outbox(d->plan, stage))
		return false;
	while (first < seq && !d->requests.at[first].is_accepted)
		first++;
	for (size_t i = stage + 1; i < d->plan->n_arrives; i++)
		is_awaited |= stage_parent(d->plan, i) == (int)stage &&
			      !d->stages[i].reader.counts[seq];
	return r->plan->role == STAGE_PASSES_ON ||
	       (!r->plan->is_role_given && is_awaited && !r->counts[first]);
}

static void drain_find_uncommitted(struct drain *d, const struct watched *w, size_t seq)
{
	size_t n = d->plan->n_arrives;
	bool is_missing = false;

	for (size_t i = 0; i < n; i++)
		is_missing = is_missing || drain_lacks(d, &d->stages[i], seq);
	d->is_uncommitted[seq] = false;
	for (size_t i = 0; is_missing && i < n + d->beside.len; i++) {
		const struct watched_group *g = stage_awaits_group(
			i < n ? &d->stages[i].reader : &d->beside.at[i - n]->reader, w,
			seq);
		bool is_in_outbox = i < n && drain_has_in_outbox(d, i, seq);

		d->is_uncommitted[seq] |= g || is_in_outbox;
		d->awaits_reader |= (g && g->members > 0) || is_in_outbox;
	}
}

/* A topic of dead letters may not exist before it gets one. */
static void drain_add_dead_letters(struct drain *d, const struct watched *w)
{
	for (size_t i = 0; i < d->plan->n_dead_letters; i++) {
		const struct stage_plan *s = &d->plan->dead_letters[i];

		if (s->kind != STAGE_TOPIC || !d->context->watches_all_topics ||
		    watched_topic(w, s->target))
			places_add(&d->beside, s);
	}
}

/* `w` is older than the readings, so that an id is not missed between two topics. */
static void drain_read_beside(struct drain *d, const struct watched *w, bool is_whole)
{
	uint64_t before = d->ids_beside;

	if (!is_whole) {
		drain_add_dead_letters(d, w);
		places_add_topics(&d->beside, w, d->plan);
		d->ids_beside = places_read(&d->beside);
	}
	if (d->ids_beside != before)
		d->changed_ns = clock_now(d->context->clock);
	d->awaits_reader = false;
	for (size_t seq = 0; seq < d->requests.len; seq++)
		drain_find_uncommitted(d, w, seq);
}

/* Only a reading that began after the quiet time shows that nothing changed in it. */
void drain_read_stages(struct drain *d)
{
	const struct stage_context *c = d->context;
	struct watched *w = c->copy_watched ? c->copy_watched(c->arg) : NULL;
	int64_t quiet_ns = d->plan->drain_quiet_ns;
	int64_t from_ns = clock_now(d->context->clock);
	bool is_whole = true;

	for (size_t i = 0; i < d->plan->n_arrives; i++) {
		struct drain_stage *s = &d->stages[i];

		if (drain_read_stage(d, s))
			d->changed_ns = clock_now(d->context->clock);
		if (from_ns - d->changed_ns < quiet_ns / 2)
			s->read_when_quiet = s->reader.read;
		is_whole = is_whole && !s->failure.code && !s->missing;
	}
	drain_read_beside(d, w, is_whole);
	watched_free(w);
	if (d->awaits_reader && !d->is_poisoned && quiet_ns < READER_PATIENCE_NS)
		quiet_ns = READER_PATIENCE_NS;
	d->ended_ns = clock_now(d->context->clock);
	d->is_drained = from_ns - d->changed_ns >= quiet_ns ||
			(is_whole && from_ns - d->changed_ns >= DRAIN_CALM_NS);
	d->is_over = d->is_drained ||
		     d->ended_ns - d->began_ns >= d->plan->drain_timeout_ns;
}

/* Ids that were lost earlier do not come any more. But the last ones may wait for a relay that polls rarely. */
static bool drain_lacks_last(const struct drain *d)
{
	size_t seq = d->requests.len;
	bool lacks = false;

	while (seq > 0 && !d->requests.at[seq - 1].is_accepted)
		seq--;
	for (size_t i = 0; seq && i < d->plan->n_arrives; i++)
		lacks |= drain_lacks(d, &d->stages[i], seq - 1);
	for (size_t i = 0; lacks && i < d->beside.len; i++)
		lacks = !d->beside.at[i]->reader.counts[seq - 1];
	return lacks;
}

bool drain_catch_up(struct drain *d, bool is_thorough)
{
	int64_t from_ns = clock_now(d->context->clock);
	bool is_whole = true;

	drain_read_stages(d);
	for (size_t i = 0; i < d->plan->n_arrives; i++)
		is_whole = is_whole && !d->stages[i].missing;
	return is_whole || d->is_over ||
	       (!is_thorough && !d->awaits_reader && d->changed_ns < from_ns &&
		!drain_lacks_last(d));
}

bool drain_has_finished(const struct drain *d)
{
	bool has = !d->is_over || d->is_drained;

	for (size_t i = 0; i < d->plan->n_arrives; i++)
		has &= !d->stages[i].is_away;
	for (size_t seq = 0; seq < d->requests.len; seq++)
		has &= !d->is_uncommitted[seq];
	return has;
}

void drain_keep_counts(struct drain *d, const struct drain *earlier)
{
	d->kept = earlier;
}

void drain_note_poison(struct drain *d)
{
	d->is_poisoned = true;
}

void drain_all(struct drain *const *all, size_t n, int64_t since_ns)
{
	for (size_t i = 0; i < n; i++) {
		all[i]->began_ns = clock_now(all[i]->context->clock);
		all[i]->is_over = false;
		if (all[i]->changed_ns < since_ns)
			all[i]->changed_ns = since_ns;
	}
	while (n > 0 && !atomic_load(all[0]->context->cancel)) {
		bool is_over = true;

		for (size_t i = 0; i < n; i++) {
			if (!all[i]->is_over)
				drain_read_stages(all[i]);
			is_over = is_over && all[i]->is_over;
		}
		if (is_over)
			return;
		stage_pause(all[0]->context, DRAIN_PAUSE_NS);
	}
}

void drain_fall_back(struct drain *d, const struct drain *earlier)
{
	for (size_t i = 0; i < d->plan->n_arrives; i++) {
		const struct drain_stage *then = &earlier->stages[i];
		struct drain_stage *s = &d->stages[i];

		if (!s->is_away || then->failure.code ||
		    d->plan->arrives[i].kind == STAGE_TOPIC)
			continue;
		for (size_t seq = 0; seq < then->reader.n_seqs && seq < s->reader.n_seqs;
		     seq++) {
			s->reader.counts[seq] = then->reader.counts[seq];
			if (s->reader.is_marked_failed)
				s->reader.is_marked_failed[seq] =
					then->reader.is_marked_failed[seq];
		}
		s->as_of_ns = earlier->began_ns;
	}
}

/* ---- recording ---- */

static void drain_write_row(const struct drain *d, struct stream *rows, size_t stage,
			    size_t seq, uint32_t count)
{
	if (count)
		stream_arrived(rows,
			       &(struct arrived){
				       .seq = (uint32_t)seq,
				       .count = count,
				       .workload = (uint16_t)d->requests.series.workload,
				       .stage = (uint16_t)stage});
}

struct drain_keyed {
	uint64_t key;
	size_t seq;
};

static int drain_compare_keys(const void *left, const void *right)
{
	const struct drain_keyed *a = left, *b = right;

	return a->key != b->key ? (a->key > b->key) - (a->key < b->key)
				: (a->seq > b->seq) - (a->seq < b->seq);
}

/* The number of a key is that of its first request, so nothing of the key is recorded. */
static void drain_write_ranks(const struct drain *d, struct stream *rows, size_t stage)
{
	const struct stage_reader *r = &d->stages[stage].reader;
	struct drain_keyed *all = xcalloc(r->n_seqs + 1, sizeof(*all));
	size_t n = 0;

	for (size_t seq = 0; r->ranks && seq < r->n_seqs; seq++)
		if (r->counts[seq] && r->ranks[seq].key)
			all[n++] = (struct drain_keyed){r->ranks[seq].key, seq};
	qsort(all, n, sizeof(*all), drain_compare_keys);
	for (size_t i = 0, first = 0; i < n; i++) {
		first = all[i].key == all[first].key ? first : i;
		if (first == i && (i + 1 == n || all[i + 1].key != all[i].key))
			continue;
		drain_write_row(d, rows, ARRIVED_KEY + stage, all[i].seq,
				(uint32_t)all[first].seq + 1);
		drain_write_row(d, rows, ARRIVED_RANK + stage, all[i].seq,
				(uint32_t)r->ranks[all[i].seq].ordinal);
	}
	free(all);
}

void drain_write_rows(const struct drain *d, struct stream *rows)
{
	for (size_t i = 0; i < d->plan->n_arrives; i++)
		drain_write_ranks(d, rows, i);
	for (size_t seq = 0; seq < d->requests.len; seq++) {
		for (size_t i = 0; i < d->plan->n_arrives; i++) {
			const struct stage_reader *r = &d->stages[i].reader;

			drain_write_row(d, rows, i, seq, r->counts[seq]);
			drain_write_row(d, rows, ARRIVED_AS_FAILED + i, seq,
					r->is_marked_failed && r->is_marked_failed[seq]);
		}
		for (size_t i = 0; i < d->beside.len; i++)
			drain_write_row(d, rows, ARRIVED_BESIDE + i, seq,
					d->beside.at[i]->reader.counts[seq]);
		drain_write_row(d, rows, ARRIVED_UNCOMMITTED, seq,
				d->is_uncommitted[seq]);
	}
}

static struct event *drain_add_event(const struct drain *d, size_t stage,
				     const struct stage_reader *r,
				     const struct err *failure, struct timeline *out)
{
	struct event *ev = timeline_add(out);

	*ev = (struct event)EVENT(ARRIVAL, clock_now(d->context->clock));
	ev->name = xstrdup(d->plan->name);
	ev->member = (int)stage;
	ev->read = r->read;
	ev->dead_letters = r->dead_letters;
	ev->complete = !failure->code;
	ev->text = xstrdup_or_null(failure->code ? failure->msg : r->log_doubt);
	ev->up = d->is_drained;
	ev->late_ns = d->ended_ns - d->began_ns;
	return ev;
}

void drain_add_events(const struct drain *d, struct timeline *out)
{
	for (size_t i = 0; i < d->beside.len; i++) {
		const struct place *p = d->beside.at[i];

		drain_add_event(d, ARRIVED_BESIDE + i, &p->reader, &p->failure, out)
			->topic = stage_beside_name(&p->plan);
	}
	for (size_t i = 0; i < d->plan->n_arrives; i++) {
		const struct drain_stage *s = &d->stages[i];
		struct event *ev = drain_add_event(d, i, &s->reader, &s->failure, out);

		ev->offset = s->as_of_ns;
		ev->end_offset = stage_offsets_read(&s->reader);
		if (s->missing && s->reader.read > s->read_when_quiet)
			ev->foreign = s->reader.read - s->read_when_quiet;
	}
}
