#include "runner/load/inflight.h"

#include "base/mem.h"

enum { FIRST_CAP = 64 };

static struct inflight_slot *slot(const struct inflight *f, uint32_t seq)
{
	return &f->slots[seq & (f->cap - 1)];
}

void inflight_release(struct inflight *f)
{
	free(f->slots);
	*f = (struct inflight){0};
}

static void inflight_grow(struct inflight *f)
{
	struct inflight bigger = {.cap = f->cap ? f->cap * 2 : FIRST_CAP};

	bigger.slots = xcalloc(bigger.cap, sizeof(*bigger.slots));
	for (uint32_t seq = f->oldest; seq != f->next; seq++)
		*slot(&bigger, seq) = *slot(f, seq);
	free(f->slots);
	f->slots = bigger.slots;
	f->cap = bigger.cap;
}

void inflight_add(struct inflight *f, const struct sent_record *s)
{
	if (f->next - f->oldest == f->cap)
		inflight_grow(f);
	*slot(f, f->next) = (struct inflight_slot){.sent = *s, .is_open = true};
	f->next++;
	f->n_open++;
}

static bool is_in_ring(const struct inflight *f, uint32_t seq)
{
	return seq - f->oldest < f->next - f->oldest;
}

static void inflight_advance(struct inflight *f)
{
	while (f->oldest != f->next && !slot(f, f->oldest)->is_open)
		f->oldest++;
	if ((int32_t)(f->oldest_unanswered - f->oldest) < 0)
		f->oldest_unanswered = f->oldest;
	while (f->oldest_unanswered != f->next &&
	       (!slot(f, f->oldest_unanswered)->is_open ||
		slot(f, f->oldest_unanswered)->is_answered))
		f->oldest_unanswered++;
}

const struct sent_record *inflight_find(const struct inflight *f, uint32_t seq)
{
	return is_in_ring(f, seq) && slot(f, seq)->is_open ? &slot(f, seq)->sent : NULL;
}

bool inflight_answer(struct inflight *f, uint32_t seq)
{
	if (!inflight_find(f, seq) || slot(f, seq)->is_answered)
		return false;
	slot(f, seq)->is_answered = true;
	inflight_advance(f);
	return true;
}

bool inflight_take(struct inflight *f, uint32_t seq, struct sent_record *out)
{
	const struct sent_record *sent = inflight_find(f, seq);

	if (!sent)
		return false;
	*out = *sent;
	slot(f, seq)->is_open = false;
	f->n_open--;
	inflight_advance(f);
	return true;
}

bool inflight_take_oldest(struct inflight *f, uint32_t *out_seq, struct sent_record *out)
{
	*out_seq = f->oldest;
	return inflight_take(f, f->oldest, out);
}

int64_t inflight_oldest_due(const struct inflight *f)
{
	return f->oldest_unanswered != f->next
		       ? slot(f, f->oldest_unanswered)->sent.due_ns
		       : NEVER;
}
