#include "runner/analyse/cluster/clocks.h"

#include "base/mem.h"
#include "runner/analyse/findings/findings.h"

/* A stretch from one measurement of a clock to the next; the ends may be missing. */
struct clock_interval {
	const struct event *before, *after;
};

static const char *node_host_name(const struct findings *f, int32_t node)
{
	const struct topology *t = &f->run->header.topology;
	const struct node *n = topology_any_by_id(t, node);
	const struct host *h = n ? topology_host(t, n) : NULL;

	return h ? h->name : "";
}

static bool is_clock_of(const struct event *ev, const char *host)
{
	return ev->kind == EVENT_CLOCK && ev->name && strcmp(ev->name, host) == 0;
}

static struct clock_interval clock_interval_at(const struct findings *f, const char *host,
					       int64_t at_ns)
{
	const struct timeline *t = &f->run->timeline;
	struct clock_interval s = {0};

	for (size_t i = 0; i < t->len && !s.after; i++) {
		if (!is_clock_of(&t->at[i], host))
			continue;
		if (t->at[i].at_ns <= at_ns || !s.before)
			s.before =
				&t->at[i]; /* of what was before the first, that is the nearest */
		else
			s.after = &t->at[i];
	}
	return s;
}

static int64_t distance(int64_t a, int64_t b)
{
	return a > b ? a - b : b - a;
}

/* There is a measurement before. */
static int64_t clock_interval_error_ns(const struct clock_interval *s)
{
	int64_t unsure = s->before ? s->before->unsure_ns : 0;
	int64_t by_next = s->before && s->after
				  ? distance(s->before->offset, s->after->offset) +
					    s->after->unsure_ns
				  : 0;

	return by_next > unsure ? by_next : unsure;
}

/* The one engine's clock is ours, unless it was seen not to be. */
static bool clock_interval_has_offset(const struct clock_interval *s)
{
	return s->before->offset || (s->after && s->after->offset);
}

int64_t clock_unsure_ns(const struct findings *f, int32_t node, int64_t at_ns)
{
	const char *host = node_host_name(f, node);
	struct clock_interval s = clock_interval_at(f, host, at_ns);

	if (!s.before)
		return *host ? NEVER : 0;
	return *host || clock_interval_has_offset(&s) ? clock_interval_error_ns(&s) : 0;
}

struct message clock_caveat(const struct findings *f, int32_t node, int64_t at_ns)
{
	const char *host = node_host_name(f, node);
	struct clock_interval s = clock_interval_at(f, host, at_ns);
	struct message of;

	if (!s.before && !*host)
		return MESSAGE_NONE;
	if (s.before && ((!*host && !clock_interval_has_offset(&s)) ||
			 clock_interval_error_ns(&s) <= CLOCK_BEARS_NS))
		return MESSAGE_NONE;
	of = *host ? MESSAGE(CLOCK_OF_HOST, host) : MESSAGE_PLAIN(CLOCK_OF_ENGINE);
	if (!s.before)
		return MESSAGE(CLOCK_NOT_MEASURED, of);
	if (!s.after)
		return MESSAGE(CLOCK_INEXACT, of, message_duration(s.before->unsure_ns));
	return MESSAGE(CLOCK_MOVED, of,
		       message_duration(distance(s.before->offset, s.after->offset)),
		       message_at(s.before->at_ns - f->begin_ns),
		       message_at(s.after->at_ns - f->begin_ns),
		       message_duration(clock_interval_error_ns(&s)),
		       message_duration(CLOCK_BEARS_NS));
}

static struct clock_finding *clock_finding_get(struct findings *f, const struct event *ev)
{
	struct clock_finding *c;

	for (size_t i = 0; i < f->n_clocks; i++)
		if (strcmp(f->clocks[i].host, ev->name) == 0)
			return &f->clocks[i];
	c = GROW(f->clocks, f->n_clocks);
	*c = (struct clock_finding){.host = ev->name,
				    .first_ns = ev->offset,
				    .last_ns = ev->offset,
				    .unsure_ns = ev->unsure_ns};
	return c;
}

static void clock_finding_update(struct clock_finding *c, const struct clock_interval *s)
{
	int64_t unsure = clock_interval_error_ns(s), moved;

	c->unsure_ns = unsure > c->unsure_ns ? unsure : c->unsure_ns;
	if (!s->before || !s->after)
		return;
	moved = distance(s->before->offset, s->after->offset);
	c->moved_ns = ns_max(c->moved_ns, moved);
}

static void clock_finding_remove(struct findings *f, size_t i)
{
	f->clocks[i] = f->clocks[--f->n_clocks];
	if (f->n_clocks == 0) { /* for GROW(), which changes the length */
		free(f->clocks);
		f->clocks = NULL;
	}
}

static bool clock_finding_is_relevant(const struct clock_finding *c)
{
	return *c->host || c->first_ns || c->last_ns || c->moved_ns;
}

void find_clocks(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];
		struct clock_finding *c;
		struct clock_interval s;

		if (ev->kind != EVENT_CLOCK || !ev->name)
			continue;
		c = clock_finding_get(f, ev);
		s = clock_interval_at(f, ev->name, ev->at_ns);
		c->measured++;
		c->last_ns = ev->offset;
		clock_finding_update(c, &s);
	}
	for (size_t i = f->n_clocks; i-- > 0;)
		if (!clock_finding_is_relevant(&f->clocks[i]))
			clock_finding_remove(f, i);
}
