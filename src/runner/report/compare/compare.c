#include "runner/report/compare/compare.h"

#include "base/mem.h"
#include "runner/report/compare/parts.h"

#include <inttypes.h>

/* ---- one number against another ---- */

/* Of a share of which more is better, the rest counts. */
static bool compared_is_tolerated(const struct compared *c, const struct value *low,
				  const struct value *high)
{
	return c->sense == SENSE_MORE ? 1 - low->hi <= (1 - high->lo) * (1 + c->tolerance)
				      : high->lo <= low->hi * (1 + c->tolerance);
}

enum difference compared_difference(const struct compared *c, size_t i)
{
	const struct value *a = &c->of[0], *b = &c->of[i];

	if (!a->there || !b->there)
		return DIFFERENCE_NONE;
	if (a->caveat || b->caveat)
		return DIFFERENCE_CAVEAT;
	if (!(a->at < b->at) && !(a->at > b->at))
		return DIFFERENCE_SAME;
	if (c->sense == SENSE_CHANCE)
		return DIFFERENCE_CHANCE;
	if (a->lo <= b->hi && b->lo <= a->hi)
		return DIFFERENCE_WITHIN;
	if (c->sense == SENSE_NEITHER)
		return DIFFERENCE_OTHER;
	if (a->at < b->at ? compared_is_tolerated(c, a, b)
			  : compared_is_tolerated(c, b, a))
		return DIFFERENCE_CHANCE;
	return (b->at < a->at) == (c->sense == SENSE_LESS) ? DIFFERENCE_BETTER
							   : DIFFERENCE_WORSE;
}

size_t compare_count_differences(const struct comparison *c, enum difference d,
				 size_t run)
{
	size_t n = 0;

	for (size_t p = 0; p < c->n_parts; p++)
		for (size_t r = 0; r < c->parts[p].len; r++)
			n += compared_difference(&c->parts[p].rows[r], run) == d;
	return n;
}

bool compare_is_worse(const struct comparison *c)
{
	for (size_t i = 1; i < c->len; i++)
		if (compare_count_differences(c, DIFFERENCE_WORSE, i))
			return true;
	return false;
}

const char *compare_letter(char *buf, size_t cap, size_t run)
{
	if (run < 26)
		(void)snprintf(buf, cap, "%c", (char)('A' + run));
	else
		(void)snprintf(buf, cap, "%zu", run + 1);
	return buf;
}

static int compare_find_phase(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_phases; i++)
		if (strcmp(p->phases[i].name, name) == 0)
			return (int)i;
	return NOT_THERE;
}

/* Of the same name it may be another thing: one that reads is not compared with one that writes. */
int compare_find_workload(const struct plan *p, const struct workload_plan *like)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (strcmp(p->workloads[i].name, like->name) == 0 &&
		    workload_operation(&p->workloads[i]) == workload_operation(like))
			return (int)i;
	return NOT_THERE;
}

/* ---- rows ---- */

static void release_row(struct compared *row, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(row->of[i].text);
	free(row->of);
}

/* Kept if the first run and another have it. */
static void compare_add_row(const struct comparison *c, struct compared_part *part,
			    const struct metric *m, struct metric_scope *scopes)
{
	struct compared row = {m->what, m->sense, xcalloc(c->len, sizeof(*row.of)),
			       c->tolerance};
	size_t n = 0;

	for (size_t i = 0; i < c->len; i++) {
		scopes[i].of = m->of;
		if (scopes[i].phase != NOT_THERE && scopes[i].workload != NOT_THERE)
			row.of[i] = m->measure(&scopes[i]);
		n += row.of[i].there;
	}
	if (row.of[0].there && n > 1)
		*GROW(part->rows, part->len) = row;
	else
		release_row(&row, c->len);
}

/* Takes the title; a part without rows is none. */
static void add_part(struct comparison *c, char *title, const struct metric *first,
		     const struct metric *second, struct metric_scope *scopes)
{
	struct compared_part part = {.title = title};

	for (const struct metric *m = first; m->what; m++)
		compare_add_row(c, &part, m, scopes);
	for (const struct metric *m = second; m && m->what; m++)
		compare_add_row(c, &part, m, scopes);
	if (part.len)
		*GROW(c->parts, c->n_parts) = part;
	else
		free(title);
}

/* ---- what is compared ---- */

static const struct plan *compare_run_plan(const struct comparison *c, size_t i)
{
	return &c->runs[i].run.header.plan;
}

/* The same phase in every run; `phase` is the first run's. */
static struct metric_scope *scopes_of(const struct comparison *c, int phase)
{
	struct metric_scope *s = xcalloc(c->len, sizeof(*s));

	for (size_t i = 0; i < c->len; i++) {
		s[i] = (struct metric_scope){&c->runs[i], phase, NO_WORKLOAD, 0};
		if (phase >= 0)
			s[i].phase = compare_find_phase(
				compare_run_plan(c, i),
				compare_run_plan(c, 0)->phases[phase].name);
		if (s[i].phase >= 0 && !c->runs[i].f.phases[s[i].phase].begun)
			s[i].phase = NOT_THERE;
	}
	return s;
}

static void compare_workloads(struct comparison *c, const char *where,
			      struct metric_scope *scopes)
{
	const struct plan *plan = compare_run_plan(c, 0);

	for (size_t w = 0; w < plan->n_workloads; w++) {
		for (size_t i = 0; i < c->len; i++)
			scopes[i].workload = compare_find_workload(compare_run_plan(c, i),
								   &plan->workloads[w]);
		add_part(
			c,
			xasprintf("%s, %s %s", where,
				  operation_name(workload_operation(&plan->workloads[w])),
				  plan->workloads[w].name),
			workload_metrics,
			scopes[0].phase == WHOLE_RUN ? reconciliation_metrics : NULL,
			scopes);
	}
}

static void compare_scope(struct comparison *c, int phase)
{
	const char *where = phase < 0 ? "whole run"
				      : compare_run_plan(c, 0)->phases[phase].name;
	struct metric_scope *scopes = scopes_of(c, phase);

	add_part(c, xstrdup(where), phase < 0 ? run_metrics : phase_metrics,
		 phase < 0 ? phase_metrics : NULL, scopes);
	compare_workloads(c, where, scopes);
	free(scopes);
}

/* ---- what is not ---- */

PRINTF_LIKE(2, 3)
static void compare_add_unshared(struct comparison *c, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	*GROW(c->unshared, c->n_unshared) = strbuf_detach(&text);
}

/* What `run` has and `other` has not. */
static void compare_list_missing(struct comparison *c, size_t run, size_t other)
{
	const struct plan *p = compare_run_plan(c, run), *q = compare_run_plan(c, other);

	for (size_t i = 0; i < p->n_phases; i++)
		if (compare_find_phase(q, p->phases[i].name) == NOT_THERE)
			compare_add_unshared(c, "phase '%s' is in %s and not in %s",
					     p->phases[i].name, LETTER(run),
					     LETTER(other));
	for (size_t i = 0; i < p->n_workloads; i++)
		if (compare_find_workload(q, &p->workloads[i]) == NOT_THERE)
			compare_add_unshared(
				c, "workload '%s' (%s) is in %s and not in %s",
				p->workloads[i].name,
				operation_name(workload_operation(&p->workloads[i])),
				LETTER(run), LETTER(other));
}

static void compare_list_unmeasured(struct comparison *c, size_t run)
{
	const struct plan *p = compare_run_plan(c, run);
	const struct findings *f = &c->runs[run].f;

	for (size_t i = 0; i < p->n_workloads; i++)
		if (!f->workloads[i].measurable)
			compare_add_unshared(c,
					     "workload '%s' of %s was not measured: "
					     "acks=0 acknowledges nothing",
					     p->workloads[i].name, LETTER(run));
	for (size_t i = 0; i < p->n_workloads; i++)
		if (operation_is_of_application(workload_operation(&p->workloads[i])) &&
		    !workload_has_ids(&p->workloads[i]))
			compare_add_unshared(
				c,
				"workload '%s' of %s has no `arrives`: an application that "
				"loses requests may look better",
				p->workloads[i].name, LETTER(run));
	for (size_t i = 0; i < p->n_phases; i++)
		if (!f->phases[i].begun)
			compare_add_unshared(c, "phase '%s' of %s did not start",
					     p->phases[i].name, LETTER(run));
	if (!f->observed)
		compare_add_unshared(
			c, "%s has no monitoring data: its controllers are unknown",
			LETTER(run));
}

/* ---- all of it ---- */

void compare_make(struct comparison *c, const struct loaded_run *runs, size_t len,
		  double tolerance)
{
	*c = (struct comparison){.runs = runs, .len = len, .tolerance = tolerance};
	compare_settings(c);
	compare_list_unmeasured(c, 0);
	for (size_t i = 1; i < len; i++) {
		compare_list_missing(c, 0, i);
		compare_list_missing(c, i, 0);
		compare_list_unmeasured(c, i);
	}
	for (int p = WHOLE_RUN; p < (int)compare_run_plan(c, 0)->n_phases; p++)
		compare_scope(c, p);
}

static void release_part(struct compared_part *part, size_t n)
{
	while (part->len > 0)
		release_row(&part->rows[--part->len], n);
	free(part->rows);
	free(part->title);
}

void compare_release(struct comparison *c)
{
	compare_release_settings(c);
	for (size_t i = 0; i < c->n_parts; i++)
		release_part(&c->parts[i], c->len);
	free(c->parts);
	for (size_t i = 0; i < c->n_unshared; i++)
		free(c->unshared[i]);
	free(c->unshared);
	*c = (struct comparison){0};
}
