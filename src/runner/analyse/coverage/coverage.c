#include "runner/analyse/coverage/coverage.h"

#include "base/mem.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/analyse/findings/phase_name.h"

struct coverage_item *coverage_add(struct coverage *c, enum covered_kind kind,
				   const char *name, struct message what)
{
	struct coverage_item *x = GROW(c->items, c->len);

	*x = (struct coverage_item){
		.kind = kind, .name = xstrdup_or_null(name), .what = what};
	return x;
}

void coverage_leave_out(struct coverage_item *x, struct message why, struct message how)
{
	x->state = COVERAGE_NOT_CHECKED;
	x->why = why;
	x->how = how;
}

/* These texts have their reasons in them. */
static void cover_cluster(const struct findings *f, struct coverage *c)
{
	if (f->end_ns > f->begin_ns && !partitions_were_observed(f))
		coverage_add(c, COVERED_CLUSTER, NULL, MESSAGE_PLAIN(UNKNOWN_PARTITIONS))
			->state = COVERAGE_NOT_CHECKED;
	for (size_t i = 0; i < f->design.n_unknown; i++)
		coverage_add(c, COVERED_CLUSTER, NULL, f->design.unknown[i])->state =
			COVERAGE_NOT_CHECKED;
}

/* NULL: the phase was not left out. */
static const char *phase_obstacle(const struct findings *f, size_t i)
{
	return f->phases[i].ended_by == PHASE_END_LEFT_OUT
		       ? fact_value(f->phases[i].end_fact, "why")
		       : NULL;
}

/* "the phases 'a', 'b'": those that were left out for the reason of this one. None if it is not the first of them. */
static struct message phases_left_out_like(const struct findings *f, size_t phase)
{
	const struct plan *p = &f->run->header.plan;
	struct message names = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < p->n_phases; i++) {
		const char *why = phase_obstacle(f, i), *own = phase_obstacle(f, phase);

		if (!why || !own || strcmp(why, own) != 0)
			continue;
		if (i < phase)
			break;
		message_append(&names, ", ",
			       MESSAGE(QUOTED_PHASE, message_phase_name(&p->phases[i])));
		n++;
	}
	return n ? MESSAGE(LEFT_OUT_PHASES, names, n) : names;
}

/* Those of an application are among what it has not seen. */
static void cover_left_out_phases(const struct findings *f, struct coverage *c)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		struct message phases = phases_left_out_like(f, i);
		struct coverage_item *x;

		if (!phases.en)
			continue;
		x = coverage_add(c, f->application ? COVERED_APPLICATION : COVERED_FAULT,
				 NULL, phases);
		x->state = f->application ? COVERAGE_NOT_SEEN : COVERAGE_NOT_TRIED;
		x->why = message_recorded(phase_obstacle(f, i));
	}
}

/* The verdict's sentence has the reasons. */
static void cover_left_out_services(const struct findings *f, struct coverage *c)
{
	const struct run_header *h = &f->run->header;

	for (size_t i = 0; i < h->topology.n_aux_services; i++) {
		const struct node *n = &h->topology.aux_services[i];
		struct coverage_item *x;

		if (!n->left_out || plan_ignores(&h->plan, n->name))
			continue;
		x = coverage_add(c, COVERED_APPLICATION, n->name,
				 MESSAGE(COVERED_SERVICE, n->name));
		coverage_leave_out(x, MESSAGE_PLAIN(UNCHECKED_NOT_STARTED), MESSAGE_NONE);
	}
}

static void cover_consumers(const struct plan *p, struct coverage *c)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].kind == WORKLOAD_CONSUME)
			(void)coverage_add(
				c, COVERED_GROUP, p->workloads[i].name,
				MESSAGE(COVERED_RECEIVED, p->workloads[i].name));
}

void find_coverage(struct findings *f)
{
	struct coverage *c = f->coverage = xcalloc(1, sizeof(*c));

	if (!f->cluster_too_small && !findings_idle_ns(f)) {
		STEP_CALL(STEP_READERS, cover, f, c);
		cover_consumers(&f->run->header.plan, c);
		STEP_CALL(STEP_IDS, cover, f, c);
		cover_producers(f, c);
	}
	cover_topics(f, c);
	if (f->health) {
		STEP_CALL(STEP_HEALTH, cover, f, c);
		STEP_CALL(STEP_USER_DATA, cover, f, c);
	} else {
		cover_cluster(f, c);
	}
	cover_left_out_services(f, c);
	if (f->application && findings_idle_ns(f))
		return;
	if (f->application)
		STEP_CALL(STEP_APPLICATION, cover, f, c);
	cover_left_out_phases(f, c);
}

void coverage_release(struct findings *f)
{
	struct coverage *c = f->coverage;

	if (!c)
		return;
	for (size_t i = 0; i < c->len; i++)
		free(c->items[i].name);
	text_list_release(&c->last_topics);
	text_list_release(&c->last_logs);
	free(c->items);
	free(c);
	f->coverage = NULL;
}

/* ---- views ---- */

const struct coverage_item *coverage_next(const struct findings *f,
					  enum coverage_state state,
					  const struct coverage_item *after)
{
	const struct coverage *c = f->coverage;

	for (size_t i = c && after ? (size_t)(after - c->items) + 1 : 0; c && i < c->len;
	     i++)
		if (c->items[i].state == state)
			return &c->items[i];
	return NULL;
}

static bool coverage_items_are_alike(const struct coverage_item *a,
				     const struct coverage_item *b)
{
	return (a->what.id == MSG_UNCHECKED_TOPICS || a->what.id == MSG_COVERED_ROWS) &&
	       a->what.id == b->what.id && a->state == b->state &&
	       (a->what.id != MSG_COVERED_ROWS || !a->why.en || !b->why.en ||
		strcmp(a->why.en, b->why.en) == 0) &&
	       (!a->how.en || strcmp(a->how.en, b->how.en) == 0);
}

struct message coverage_what(const struct findings *f, const struct coverage_item *x)
{
	const struct coverage *c = f->coverage;
	struct text_list names = {0};
	struct message m;

	if (x > c->items && coverage_items_are_alike(x - 1, x))
		return MESSAGE_NONE;
	for (const struct coverage_item *next = x;
	     next < c->items + c->len && coverage_items_are_alike(x, next); next++)
		text_list_add(&names, next->name);
	if (!names.len)
		return x->what;
	m = message_of_names(&names);
	m = x->what.id == MSG_COVERED_ROWS ? MESSAGE(COVERED_ROWS, m, names.len)
					   : MESSAGE(UNCHECKED_TOPICS, m);
	text_list_release(&names);
	return m;
}

struct message coverage_unchecked(const struct findings *f, size_t most)
{
	struct message all = MESSAGE_NONE, last = MESSAGE_NONE;
	size_t n = 0;

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(f, COVERAGE_NOT_CHECKED, x));) {
		struct message what = coverage_what(f, x);

		if (!what.en || n++ >= most)
			continue;
		if (last.en)
			message_append(&all, ", ", last);
		last = what;
	}
	if (n <= most)
		return all.en ? MESSAGE(COVERAGE_AND, all, last) : last;
	message_append(&all, ", ", last);
	return MESSAGE(COVERAGE_MORE, all, n - most);
}

struct message coverage_sentence(const struct findings *f)
{
	enum { UNCHECKED_SHOWN = 3 };
	struct message all = coverage_unchecked(f, UNCHECKED_SHOWN);

	return all.en ? MESSAGE(NOT_CHECKED, all) : all;
}

struct message coverage_boundary(const struct findings *f)
{
	const struct coverage *c = f->coverage;
	struct message m = MESSAGE_NONE;

	if (c && c->last_topics.len)
		m = MESSAGE(COVERAGE_UP_TO, message_of_names(&c->last_topics),
			    c->last_topics.len);
	if (c && c->last_logs.len)
		message_append(&m, ", ",
			       MESSAGE(COVERAGE_UP_TO_LOG,
				       message_of_names(&c->last_logs),
				       c->last_logs.len));
	return m;
}
