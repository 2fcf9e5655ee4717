#include "model/run/event.h"

#include "base/mem.h"

static const char *const event_names[] = {
#define EVENT_NAME(id, name) [EVENT_##id] = (name),
	EVENT_KINDS(EVENT_NAME)
#undef EVENT_NAME
};

const char *event_name(enum event_kind k)
{
	return event_names[k];
}

bool event_kind_from(const char *name, enum event_kind *out)
{
	for (unsigned k = 0; k < EVENT_COUNT; k++)
		if (strcmp(event_names[k], name) == 0) {
			*out = (enum event_kind)k;
			return true;
		}
	return false;
}

void event_set_fact(struct event *ev, struct fact fact)
{
	ev->fact = fact;
	ev->text = fact_sentence(&fact, LANG_EN);
}

void event_release(struct event *ev)
{
	free(ev->name);
	free(ev->text);
	free(ev->code);
	free(ev->topic);
	free(ev->voters);
	free(ev->offsets);
	free(ev->clients);
	for (size_t i = 0; i < ev->n_files; i++)
		free(ev->files[i].file);
	free(ev->files);
	effect_release(&ev->effect);
	fact_release(&ev->fact);
	ids_release(&ev->ids);
	ids_release(&ev->fenced);
	ids_release(&ev->others);
	ids_release(&ev->replicas);
	ids_release(&ev->isr);
	ids_release(&ev->elr);
	*ev = (struct event)EVENT(NOTE, 0);
}

void event_copy(struct event *to, const struct event *from)
{
	*to = *from;
	to->name = xstrdup_or_null(from->name);
	to->text = xstrdup_or_null(from->text);
	to->code = xstrdup_or_null(from->code);
	to->topic = xstrdup_or_null(from->topic);
	to->voters = from->n_voters ? xmemdup(from->voters,
					      from->n_voters * sizeof(*from->voters))
				    : NULL;
	to->offsets = from->n_offsets ? xmemdup(from->offsets,
						from->n_offsets * sizeof(*from->offsets))
				      : NULL;
	to->clients = xstrdup_or_null(from->clients);
	to->files = from->n_files ? xcalloc(from->n_files, sizeof(*from->files)) : NULL;
	for (size_t i = 0; i < from->n_files; i++)
		to->files[i] = (struct file_length){xstrdup_or_null(from->files[i].file),
						    from->files[i].length};
	to->fact = fact_copy(&from->fact);
	to->effect = (struct effect){0};
	effect_merge(&to->effect, &from->effect);
	ids_copy(&to->ids, &from->ids);
	ids_copy(&to->fenced, &from->fenced);
	ids_copy(&to->others, &from->others);
	ids_copy(&to->replicas, &from->replicas);
	ids_copy(&to->isr, &from->isr);
	ids_copy(&to->elr, &from->elr);
}

void timeline_release(struct timeline *t)
{
	for (size_t i = 0; i < t->len; i++)
		event_release(&t->at[i]);
	free(t->at);
	*t = (struct timeline){0};
}

struct event *timeline_add(struct timeline *t)
{
	return GROW(t->at, t->len);
}

/* Merges the sorted halves [0, mid) and [mid, n) of `from` into `to`. Events with equal times
 * keep their order. */
static void timeline_merge(struct event *to, const struct event *from, size_t mid,
			   size_t n)
{
	size_t a = 0, b = mid;

	for (size_t i = 0; i < n; i++) {
		bool left = a < mid && (b >= n || from[a].at_ns <= from[b].at_ns);

		to[i] = left ? from[a++] : from[b++];
	}
}

/* Merge sort, because events with equal times must keep their order. */
void timeline_sort(struct timeline *t)
{
	struct event *other, *at = t->at;
	size_t cap = 1;

	while (cap < t->len) /* GROW() requires a power of two */
		cap *= 2;
	other = xcalloc(cap, sizeof(*other));
	for (size_t width = 1; width < t->len; width *= 2) {
		struct event *swap = at;

		for (size_t i = 0; i < t->len; i += 2 * width) {
			size_t n = t->len - i < 2 * width ? t->len - i : 2 * width;

			timeline_merge(other + i, at + i, width < n ? width : n, n);
		}
		at = other;
		other = swap;
	}
	if (t->at != at)
		t->at = at;
	free(other);
}

enum phase_end phase_end_from(const struct fact *why)
{
	static const struct {
		enum fact_id id;
		enum phase_end end;
	} ends[] = {{FACT_TIME, PHASE_END_TIME},
		    {FACT_UNTIL, PHASE_END_UNTIL},
		    {FACT_TIMEOUT, PHASE_END_TIMEOUT},
		    {FACT_LEFT_OUT, PHASE_END_LEFT_OUT},
		    {FACT_INTERRUPTED, PHASE_END_INTERRUPTED},
		    {FACT_CLUSTER_REMOVED, PHASE_END_INTERRUPTED}};

	for (size_t i = 0; i < ARRAY_LEN(ends); i++)
		if (ends[i].id == fact_id(why))
			return ends[i].end;
	return PHASE_END_OTHER;
}

bool event_is_timeout(const struct event *ev)
{
	return ev->kind == EVENT_REACH && !ev->up &&
	       (!ev->text || fact_id(&ev->fact) == FACT_TIMED_OUT);
}
