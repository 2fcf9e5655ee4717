/*
 * client.c - decides the intervals of an outage for which no reason was observed in the cluster: it counts the errors
 * of the client in them, and asks the rules again.
 */
#include "base/mem.h"
#include "base/spill.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/common/errors.h"
#include "runner/analyse/reasons/outage_reasons.h"

enum { REQUEST_TIMED_OUT = 7 };

/* The errors in all undecided intervals of one kind. */
struct mix {
	uint64_t of[REASON_COUNT]; /* by the reason that their code indicates */
	struct error_mix sum;
};

/* Three kinds of intervals are still undecided: no broker reported the state (UNREPORTED), the cluster could
 * serve and had no obstacle before (SO_FAR), it could serve again after one (AGAIN). */
enum kind { KIND_UNREPORTED, KIND_SO_FAR, KIND_AGAIN, KINDS, KIND_DECIDED = KINDS };

static enum kind reason_interval_kind(const struct reason_interval *p, bool was_bad)
{
	if (p->reason != REASON_UNKNOWN)
		return KIND_DECIDED;
	if (!p->moment || p->moment->state == STATE_UNREPORTED)
		return KIND_UNREPORTED;
	return was_bad ? KIND_AGAIN : KIND_SO_FAR;
}

static void error_mix_add(struct mix *m, int code)
{
	if (!code)
		return;
	m->sum.all++;
	m->of[reason_of_error(code)]++;
	m->sum.timed_out += code == CLIENT_ERR_TIMED_OUT || code == REQUEST_NEVER_SENT ||
			    code == REQUEST_TIMED_OUT;
}

static const struct reason_interval *reason_interval_at(
	const struct reason_intervals *reason_intervals, int64_t at_ns)
{
	for (size_t i = reason_intervals->len; i-- > 0;)
		if (reason_intervals->at[i].from_ns <= at_ns)
			return &reason_intervals->at[i];
	return reason_intervals->len ? reason_intervals->at : NULL;
}

static void error_mix_add_record(const struct reason_intervals *reason_intervals,
				 const enum kind *kinds,
				 const struct scheduled_record *it, struct mix *mixes)
{
	const struct reason_interval *p =
		it->done_ns == NEVER ? NULL
				     : reason_interval_at(reason_intervals, it->done_ns);

	if (!p || !(it->flags & RECORD_SCHEDULED) ||
	    kinds[p - reason_intervals->at] == KIND_DECIDED)
		return;
	error_mix_add(&mixes[kinds[p - reason_intervals->at]], it->error);
}

/* Consumers receive no errors. */
static void count_errors(const struct reason_ctx *reason_ctx,
			 const struct state_history *c,
			 const struct reason_intervals *reason_intervals,
			 const enum kind *kinds, struct mix *mixes)
{
	const struct window *w = c->window;
	const struct records *r = &reason_ctx->records[w->workload];
	const struct scheduled_record *items;
	size_t n, first, end;

	if (w->partition < 0 || (size_t)w->partition >= r->n_partitions)
		return;
	items = r->items + r->first[w->partition];
	n = r->first[w->partition + 1] - r->first[w->partition];
	first = items_from(items, n, w->outage.from_ns);
	end = items_from(items, n, w->outage.to_ns);
	for (size_t i = first; i < end; i++, spill_step())
		error_mix_add_record(reason_intervals, kinds, &items[i], mixes);
}

/* The most frequent reason that the errors indicate. */
static enum reason error_mix_main_reason(const struct mix *m)
{
	enum reason best = REASON_UNKNOWN;

	for (unsigned r = 0; r < REASON_UNKNOWN; r++)
		if (m->of[r] > (best == REASON_UNKNOWN ? 0 : m->of[best]))
			best = (enum reason)r;
	return best;
}

/* Does the client have to react to what interval `i` and the one before it show? A backlog that a slow node leaves
 * is not the client's. */
static bool reason_interval_is_change(const struct reason_intervals *all, size_t i)
{
	const struct reason_interval *p = &all->at[i];

	if (i > 0 && p[-1].moment && p->moment && p[-1].moment->leader != NO_NODE &&
	    p[-1].moment->leader != p->moment->leader)
		return true;
	return p->reason != REASON_UNKNOWN && p->reason != REASON_SLOWED;
}

/* The undecided intervals in a row of which `i` is one. */
static struct span undecided_span(const struct reason_intervals *all,
				  const enum kind *kinds, size_t i)
{
	size_t first = i, last = i;

	while (first > 0 && kinds[first - 1] != KIND_DECIDED)
		first--;
	while (last + 1 < all->len && kinds[last + 1] != KIND_DECIDED)
		last++;
	return (struct span){all->at[first].from_ns, all->at[last].to_ns};
}

void decide_open_intervals(const struct reason_ctx *reason_ctx,
			   const struct state_history *c,
			   struct reason_intervals *reason_intervals)
{
	enum kind *kinds = xcalloc(reason_intervals->len + 1, sizeof(*kinds));
	struct mix mixes[KINDS] = {0};
	bool was_bad = state_history_changed_ns(reason_ctx, c) != NEVER;

	for (size_t i = 0; i < reason_intervals->len; i++) {
		was_bad |= reason_interval_is_change(reason_intervals, i);
		kinds[i] = reason_interval_kind(&reason_intervals->at[i], was_bad);
	}
	count_errors(reason_ctx, c, reason_intervals, kinds, mixes);
	for (size_t k = 0; k < KINDS; k++)
		mixes[k].sum.reason = error_mix_main_reason(&mixes[k]);
	for (size_t i = 0; i < reason_intervals->len; i++)
		if (kinds[i] != KIND_DECIDED)
			reason_interval_decide(
				&reason_intervals->at[i],
				(struct moment){.ctx = reason_ctx,
						.history = c,
						.errors = &mixes[kinds[i]].sum,
						.open = undecided_span(reason_intervals,
								       kinds, i),
						.is_after_change = kinds[i] ==
								   KIND_AGAIN});
	free(kinds);
}
