#include "runner/load/drivers/delivery_outcomes.h"

#include "base/mem.h"

void delivery_outcomes_init(struct delivery_outcomes *f, struct stream *rows,
			    uint32_t first)
{
	*f = (struct delivery_outcomes){.rows = rows, .low = first, .next = first};
	f->at = xcalloc(DELIVERY_OUTCOMES_MAX, sizeof(*f->at));
	f->kinds = xcalloc(DELIVERY_OUTCOME_KINDS, sizeof(*f->kinds));
	f->kinds[f->n_kinds++] = (struct delivery_outcome){0, OUTCOME_ACKED};
}

void delivery_outcomes_release(struct delivery_outcomes *f)
{
	free(f->at);
	free(f->kinds);
	*f = (struct delivery_outcomes){0};
}

/* There are few error codes. If there are too many, the last entry is used for the rest: its outcome is right, its
 * code is not. */
static uint16_t delivery_outcome_index(struct delivery_outcomes *f, enum outcome outcome,
				       int error)
{
	size_t i = 0;

	while (i < f->n_kinds &&
	       (f->kinds[i].outcome != outcome || f->kinds[i].error != error))
		i++;
	if (i == f->n_kinds && f->n_kinds < DELIVERY_OUTCOME_KINDS)
		f->kinds[f->n_kinds++] = (struct delivery_outcome){(int16_t)error,
								   (uint8_t)outcome};
	else if (i == f->n_kinds)
		for (i = 0; f->kinds[i].outcome != outcome;)
			i++;
	return (uint16_t)(i + 1);
}

bool delivery_outcomes_set(struct delivery_outcomes *f, uint32_t seq,
			   enum outcome outcome, int error)
{
	uint16_t *at = &f->at[seq % DELIVERY_OUTCOMES_MAX];

	if (seq - f->low >= f->next - f->low || *at)
		return false;
	*at = outcome == OUTCOME_ACKED && error == 0
		      ? 1
		      : delivery_outcome_index(f, outcome, error);
	return true;
}

uint32_t delivery_outcomes_abandon(struct delivery_outcomes *f, int error)
{
	uint32_t n = 0;

	for (uint32_t seq = f->low; seq != f->next; seq++)
		n += delivery_outcomes_set(f, seq, OUTCOME_UNKNOWN, error);
	return n;
}

static void end_run(struct delivery_outcomes *f)
{
	if (f->run.count > 0)
		stream_outcome(f->rows, &f->run);
	f->run.count = 0;
}

static void extend_run(struct delivery_outcomes *f, uint32_t seq,
		       const struct delivery_outcome *kind)
{
	if (f->run.count > 0 && f->run.outcome == kind->outcome &&
	    f->run.error == kind->error) {
		f->run.count++;
		return;
	}
	end_run(f);
	f->run = (struct perf_outcome){
		.from = seq, .count = 1, .error = kind->error, .outcome = kind->outcome};
}

void delivery_outcomes_write(struct delivery_outcomes *f)
{
	for (; f->low != f->next && f->at[f->low % DELIVERY_OUTCOMES_MAX]; f->low++)
		extend_run(f, f->low,
			   &f->kinds[f->at[f->low % DELIVERY_OUTCOMES_MAX] - 1]);
	end_run(f);
}
