#include "arrival/drain.h"

#include "base/mem.h"

#define DRAIN_PAUSE_NS  (1 * NS_PER_S)
#define DRAIN_GLANCE_NS (20 * NS_PER_MS)

struct drain_stage {
	struct stage_reader reader;
	/* of the counts, when it was last read completely */
	uint64_t digest;
	/* Why the last reading proves nothing; code 0: it does. */
	struct err failure;
	bool is_away;
	size_t missing;
	/* It has the counts of a reading that began then; 0: its own. */
	int64_t as_of_ns;
};

struct drain {
	const struct stage_context *context;
	const struct workload_plan *plan;
	size_t workload;
	bool *is_accepted;
	struct drain_stage stages[STAGES_MAX];
	int64_t began_ns, changed_ns, ended_ns;
	bool is_over, is_drained;
};

struct drain *drain_new(const struct stage_context *context,
			const struct workload_plan *plan, const struct id_series *series,
			bool *is_accepted, size_t n_seqs)
{
	struct drain *d = xcalloc(1, sizeof(*d));

	d->context = context;
	d->plan = plan;
	d->workload = series->workload;
	d->is_accepted = is_accepted;
	d->began_ns = d->changed_ns = clock_now(context->clock);
	for (size_t i = 0; i < plan->n_arrives; i++)
		stage_reader_init(&d->stages[i].reader, context, &plan->arrives[i],
				  series, n_seqs);
	return d;
}

void drain_free(struct drain *d)
{
	if (!d)
		return;
	for (size_t i = 0; i < d->plan->n_arrives; i++)
		stage_reader_release(&d->stages[i].reader);
	free(d->is_accepted);
	free(d);
}

/* ---- waiting ---- */

/* Returns a number that changes with any count, and is 0 without ids. */
static uint64_t drain_tally(const struct drain *d, struct drain_stage *s)
{
	const struct stage_reader *r = &s->reader;
	uint64_t digest = 0;

	s->missing = 0;
	for (size_t seq = 0; seq < r->n_seqs; seq++) {
		digest = digest * UINT64_C(0x100000001b3) + r->counts[seq];
		s->missing += d->is_accepted[seq] &&
			      r->counts[seq] < (uint32_t)r->plan->times;
	}
	return digest;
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
	s->digest = drain_tally(d, s);
	if (s->missing && stage_is_trimmed(&s->reader))
		(void)err_set(
			&s->failure, CODE_NOT_READ,
			"its oldest records were deleted, and %zu ids are not in the others",
			s->missing);
	return was_away || s->digest != before;
}

/* Only a reading that began after the quiet time shows that nothing changed in it. */
void drain_read_stages(struct drain *d)
{
	int64_t from_ns = clock_now(d->context->clock);
	bool is_whole = true;

	for (size_t i = 0; i < d->plan->n_arrives; i++) {
		struct drain_stage *s = &d->stages[i];

		if (drain_read_stage(d, s))
			d->changed_ns = clock_now(d->context->clock);
		is_whole = is_whole && !s->failure.code && !s->missing;
	}
	d->ended_ns = clock_now(d->context->clock);
	d->is_drained = from_ns - d->changed_ns >= d->plan->drain_quiet_ns ||
			(is_whole && from_ns - d->changed_ns >= DRAIN_CALM_NS);
	d->is_over = d->is_drained ||
		     d->ended_ns - d->began_ns >= d->plan->drain_timeout_ns;
}

static void drain_pause(const struct stage_context *c)
{
	int64_t until_ns = clock_now(c->clock) + DRAIN_PAUSE_NS;

	while (!atomic_load(c->cancel) && clock_now(c->clock) < until_ns)
		clock_sleep_until(c->clock, clock_now(c->clock) + DRAIN_GLANCE_NS);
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
		drain_pause(all[0]->context);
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
		     seq++)
			s->reader.counts[seq] = then->reader.counts[seq];
		s->as_of_ns = earlier->began_ns;
	}
}

/* ---- recording ---- */

void drain_write_rows(const struct drain *d, struct stream *rows)
{
	for (size_t i = 0; i < d->plan->n_arrives; i++) {
		const struct stage_reader *r = &d->stages[i].reader;

		for (size_t seq = 0; seq < r->n_seqs; seq++)
			if (r->counts[seq])
				stream_arrived(rows,
					       &(struct arrived){
						       .seq = (uint32_t)seq,
						       .count = r->counts[seq],
						       .workload = (uint16_t)d->workload,
						       .stage = (uint16_t)i});
	}
}

struct event drain_stage_event(const struct drain *d, size_t stage)
{
	const struct drain_stage *s = &d->stages[stage];
	struct event ev = EVENT(ARRIVAL, clock_now(d->context->clock));

	ev.name = xstrdup(d->plan->name);
	ev.member = (int)stage;
	ev.read = s->reader.read;
	ev.complete = !s->failure.code;
	ev.text = s->failure.code ? xstrdup(s->failure.msg) : NULL;
	ev.offset = s->as_of_ns;
	ev.up = d->is_drained;
	ev.late_ns = d->ended_ns - d->began_ns;
	return ev;
}
