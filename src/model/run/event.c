#include "model/run/event.h"

#include "base/mem.h"
#include "base/sort.h"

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
	for (size_t i = 0; i < ev->n_files; i++) {
		free(ev->files[i].file);
		free(ev->files[i].crc32c);
	}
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
		to->files[i] = (struct file_length){
			xstrdup_or_null(from->files[i].file), from->files[i].length,
			xstrdup_or_null(from->files[i].crc32c)};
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

static int event_time_compare(const void *a, const void *b)
{
	const struct event *x = a, *y = b;

	return (x->at_ns > y->at_ns) - (x->at_ns < y->at_ns);
}

/* Events with equal times must keep their order. */
void timeline_sort(struct timeline *t)
{
	sort_nearly(t->at, t->len, sizeof(*t->at), event_time_compare);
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
		    {FACT_CUT_SHORT, PHASE_END_INTERRUPTED},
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
