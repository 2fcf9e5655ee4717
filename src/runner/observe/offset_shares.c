#include "runner/observe/offset_shares.h"

/* After such a silence, the start offset may rise once because the locks of a member have ended. */
#define SHARE_SILENCE_NS (2 * NS_PER_S)

static int64_t share_least_position(const struct share_answer *a)
{
	return a->end - a->lag > a->start ? a->end - a->lag : a->start;
}

/* An end that was asked for after an answer gives the most that the position was then. */
static bool share_was_before(const struct share_progress *p, int64_t position)
{
	for (size_t i = 0; i < p->n_answers; i++)
		for (size_t k = i + 1; k < p->n_answers; k++)
			if (p->answers[k].end_asked_ns >= p->answers[i].at_ns &&
			    p->answers[k].end - p->answers[i].lag < position)
				return true;
	return false;
}

static bool share_has_moved(struct share_progress *p, const struct share_answer *a)
{
	const struct share_answer *last = &p->answers[p->n_answers - 1];
	int64_t least = share_least_position(a);

	if (a->start > last->start) {
		if (p->has_start_risen || last->at_ns - p->moved_ns < SHARE_SILENCE_NS)
			return true;
		p->has_start_risen = true;
	}
	return a->lag < last->lag || (a->lag == 0 && least > p->position) ||
	       share_was_before(p, least);
}

bool share_progress_add(struct share_progress *p, struct share_answer a)
{
	/* An operator can reset the offsets. */
	bool is_new = !p->n_answers || a.start < p->answers[p->n_answers - 1].start;
	bool has_moved = is_new || share_has_moved(p, &a);
	int64_t least = share_least_position(&a);

	if (has_moved)
		*p = (struct share_progress){
			.position = is_new || least > p->position ? least : p->position,
			.moved_ns = a.at_ns};
	if (p->n_answers == SHARE_ANSWERS_KEPT)
		memmove(p->answers, p->answers + 1, --p->n_answers * sizeof(a));
	p->answers[p->n_answers++] = a;
	return has_moved;
}
