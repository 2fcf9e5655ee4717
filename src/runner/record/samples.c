#include "runner/record/samples.h"

#include "base/sort.h"
#include "base/spill.h"
#include "runner/record/event_json.h"
#include "runner/record/reader.h"
#include "runner/record/upgrade.h"

struct event_sample {
	int64_t at_ns;
	size_t order;
	enum event_kind kind;
	int32_t node;
	union {
		int64_t metadata_offset;
		struct {
			int64_t late_ns, cpu_ns, rss_kib, contended_ns;
		} second;
		/* It has lists, so it is parsed again. */
		struct {
			const char *line;
			size_t len;
		} claim;
	};
};

void event_samples_reserve(struct event_samples *s)
{
	size_t lines = 0, n;
	const char *line;

	for (size_t i = 0; i < s->n_files; i++)
		for (size_t at = 0; mapped_json_line(&s->files[i], &at, &line, &n);)
			lines++;
	s->at = spill_new(lines, sizeof(*s->at));
}

bool event_samples_add(struct event_samples *s, const struct event *ev, const char *line,
		       size_t n)
{
	struct event_sample x = {.at_ns = ev->at_ns,
				 .order = ev->order,
				 .kind = ev->kind,
				 .node = ev->node};

	if (ev->kind == EVENT_METADATA) {
		x.metadata_offset = ev->offset;
	} else if (ev->kind == EVENT_INSTRUMENT) {
		x.second.late_ns = ev->late_ns;
		x.second.cpu_ns = ev->cpu_ns;
		x.second.rss_kib = ev->rss_kib;
		x.second.contended_ns = ev->contended_ns;
	} else if (ev->kind == EVENT_CLAIM) {
		x.claim.line = line;
		x.claim.len = n;
	} else {
		return false;
	}
	s->at[s->len++] = x;
	return true;
}

static struct event event_of_sample(const struct event_sample *x)
{
	struct event ev = EVENT(NOTE, x->at_ns);

	ev.kind = x->kind;
	ev.node = x->node;
	if (x->kind == EVENT_METADATA) {
		ev.offset = x->metadata_offset;
	} else if (x->kind == EVENT_INSTRUMENT) {
		ev.late_ns = x->second.late_ns;
		ev.cpu_ns = x->second.cpu_ns;
		ev.rss_kib = x->second.rss_kib;
		ev.contended_ns = x->second.contended_ns;
	} else {
		struct err e = {0};

		(void)event_from_json(&ev, x->claim.line, x->claim.len,
				      &e); /* run_open() could */
		event_upgrade(&ev);
	}
	return ev;
}

static int event_sample_compare(const void *a, const void *b)
{
	const struct event_sample *x = a, *y = b;

	return (x->at_ns > y->at_ns) - (x->at_ns < y->at_ns);
}

void event_samples_sort(struct event_samples *s)
{
	sort_nearly(s->at, s->len, sizeof(*s->at), event_sample_compare);
}

void event_samples_release(struct event_samples *s)
{
	for (size_t i = 0; i < s->n_files; i++)
		mapped_release(&s->files[i]);
	free(s->files);
	spill_free(s->at);
	*s = (struct event_samples){0};
}

/* ---- both in their order ---- */

struct next_event {
	bool is_sample;
	enum event_kind kind;
	int64_t at_ns;
};

static bool event_sample_is_before(const struct event_sample *x, const struct event *ev)
{
	return x->at_ns == ev->at_ns ? x->order < ev->order : x->at_ns < ev->at_ns;
}

static bool event_cursor_peek(const struct event_cursor *c, struct next_event *out)
{
	const struct timeline *t = &c->run->timeline;
	const struct event_samples *s = &c->run->samples;
	bool has_event = c->event < t->len;

	spill_step();
	if (c->sample < s->len &&
	    (!has_event || event_sample_is_before(&s->at[c->sample], &t->at[c->event])))
		*out = (struct next_event){true, s->at[c->sample].kind,
					   s->at[c->sample].at_ns};
	else if (has_event)
		*out = (struct next_event){false, t->at[c->event].kind,
					   t->at[c->event].at_ns};
	else
		return false;
	return true;
}

static struct event event_cursor_take(struct event_cursor *c, struct next_event next)
{
	return next.is_sample ? event_of_sample(&c->run->samples.at[c->sample++])
			      : c->run->timeline.at[c->event++];
}

static bool event_cursor_seek(struct event_cursor *c, enum event_kind kind,
			      struct next_event *out)
{
	while (event_cursor_peek(c, out)) {
		if (out->kind == kind)
			return true;
		c->sample += out->is_sample;
		c->event += !out->is_sample;
	}
	return false;
}

void event_cursor_release(struct event_cursor *c)
{
	timeline_release(&c->parsed);
	free(c->instant.at);
	c->instant = (struct timeline){0};
}

bool event_cursor_next_instant(struct event_cursor *c)
{
	struct next_event next;

	event_cursor_release(c);
	while (event_cursor_peek(c, &next) &&
	       (!c->instant.len || next.at_ns == c->instant.at[0].at_ns)) {
		struct event ev = event_cursor_take(c, next);

		*timeline_add(&c->instant) = ev;
		if (next.is_sample)
			*timeline_add(&c->parsed) = ev;
	}
	return c->instant.len > 0;
}

bool event_cursor_next_second(struct event_cursor *c, struct event *out)
{
	struct next_event next;

	if (!event_cursor_seek(c, EVENT_INSTRUMENT, &next))
		return false;
	*out = event_cursor_take(c, next);
	return true;
}

bool run_has_event(const struct run *run, enum event_kind kind)
{
	struct next_event next;

	return event_cursor_seek(&(struct event_cursor){.run = run}, kind, &next);
}

int64_t run_last_event_ns(const struct run *run)
{
	const struct timeline *t = &run->timeline;
	const struct event_samples *s = &run->samples;
	int64_t last_ns = t->len ? t->at[t->len - 1].at_ns : 0;

	return s->len && (!t->len || s->at[s->len - 1].at_ns > last_ns)
		       ? s->at[s->len - 1].at_ns
		       : last_ns;
}
