#include "runner/analyse/programs/programs.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/cluster/exits.h"

static void program_enter(struct program_finding *p, int64_t at_ns,
			  enum program_state state)
{
	struct program_span *last = p->n_spans ? &p->spans[p->n_spans - 1] : NULL;

	if (last && last->state == state)
		return;
	if (last)
		last->to_ns = at_ns;
	*GROW(p->spans, p->n_spans) = (struct program_span){at_ns, INT64_MAX, state};
	p->exits += state == PROGRAM_HAS_EXITED;
	if (state == PROGRAM_HAS_FINISHED && p->finished_ns == NEVER)
		p->finished_ns = at_ns;
}

enum program_state program_state_at(const struct program_finding *p, int64_t at_ns)
{
	for (size_t i = 0; i < p->n_spans; i++)
		if (p->spans[i].from_ns <= at_ns && at_ns < p->spans[i].to_ns)
			return p->spans[i].state;
	return PROGRAM_IS_STOPPED;
}

static bool program_may_end_with(const struct program_finding *p, int exit_code)
{
	return p->plan->is_finite && exit_code == 0;
}

/* ---- on this machine ---- */

static void program_follow_change(struct program_finding *p, const struct event *ev)
{
	enum fact_id id = fact_id(&ev->fact);

	p->ignored_stop |= id == FACT_STOP_IGNORED;
	if (fact_starts_client(&ev->fact) || id == FACT_RESUMED)
		program_enter(p, ev->at_ns, PROGRAM_RUNS);
	else if (id == FACT_PAUSED)
		program_enter(p, ev->at_ns, PROGRAM_IS_PAUSED);
	else if (fact_ends_client(&ev->fact) && id != FACT_HAD_ENDED)
		program_enter(p, ev->at_ns, PROGRAM_IS_STOPPED);
}

/* The exits stay in the order of time. */
static void program_add_exit(struct findings *f, const struct program_finding *p,
			     const struct event *ev, int64_t started_ns)
{
	size_t i = f->n_exits;

	if (findings_replay_at(f, ev->at_ns))
		return;
	(void)GROW(f->exits, f->n_exits);
	for (; i > 0 && f->exits[i - 1].at_ns > ev->at_ns; i--)
		f->exits[i] = f->exits[i - 1];
	f->exits[i] = (struct exit_finding){.node = NO_NODE,
					    .program = p->plan->name,
					    .at_ns = ev->at_ns,
					    .exit_code = ev->exit_code,
					    .started_ns = started_ns};
}

static bool event_is_of_program(const struct event *ev, enum event_kind kind,
				const struct program_finding *p)
{
	return ev->kind == kind && ev->name && strcmp(ev->name, p->plan->name) == 0;
}

static int64_t program_next_start_ns(const struct timeline *t, size_t i,
				     const struct program_finding *p)
{
	for (; i < t->len; i++)
		if (event_is_of_program(&t->at[i], EVENT_WORKLOAD, p) &&
		    fact_id(&t->at[i].fact) == FACT_RESTARTED)
			return t->at[i].at_ns;
	return NEVER;
}

static void program_follow(struct findings *f, struct program_finding *p)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (event_is_of_program(ev, EVENT_WORKLOAD, p) && ev->text)
			program_follow_change(p, ev);
		if (!event_is_of_program(ev, EVENT_PROGRAM, p))
			continue;
		if (program_may_end_with(p, ev->exit_code)) {
			program_enter(p, ev->at_ns, PROGRAM_HAS_FINISHED);
		} else {
			program_enter(p, ev->at_ns, PROGRAM_HAS_EXITED);
			program_add_exit(f, p, ev, program_next_start_ns(t, i, p));
		}
	}
	if (p->exits && f->run->dir)
		exits_read_program_log(f, p->plan->name);
}

/* ---- services ---- */

/* Why its container ended. */
static enum program_state service_end_state(const struct findings *f,
					    const struct program_finding *p,
					    const struct event *ev, bool was_signalled)
{
	for (size_t i = 0; i < f->n_exits; i++)
		if (f->exits[i].node == ev->node && f->exits[i].at_ns == ev->at_ns)
			return PROGRAM_HAS_EXITED;
	return !was_signalled && program_may_end_with(p, ev->exit_code)
		       ? PROGRAM_HAS_FINISHED
		       : PROGRAM_IS_STOPPED;
}

static void service_follow(const struct findings *f, struct program_finding *p)
{
	const struct timeline *t = &f->run->timeline;
	const struct node *n = topology_any_by_name(&f->run->header.topology,
						    p->plan->target);
	bool was_signalled = false;

	if (n && !n->left_out)
		program_enter(p, INT64_MIN / 2, PROGRAM_RUNS);
	for (size_t i = 0; n && i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_ENGINE || ev->node != n->id || !ev->name)
			continue;
		if (strcmp(ev->name, "start") == 0)
			was_signalled = false;
		was_signalled |= strcmp(ev->name, "kill") == 0;
		if (strcmp(ev->name, "start") == 0 || strcmp(ev->name, "unpause") == 0)
			program_enter(p, ev->at_ns, PROGRAM_RUNS);
		else if (strcmp(ev->name, "pause") == 0)
			program_enter(p, ev->at_ns, PROGRAM_IS_PAUSED);
		else if (strcmp(ev->name, "die") == 0)
			program_enter(p, ev->at_ns,
				      service_end_state(f, p, ev, was_signalled));
	}
}

static void program_read_output(const struct findings *f, struct program_finding *p)
{
	struct node n = {.name = program_is_service(p->plan)
					 ? xstrdup(p->plan->target)
					 : xasprintf("%s.program", p->plan->name)};
	struct node_log_line *lines = NULL;
	struct err unread = {0};
	size_t len = 0;

	if (!f->run->dir || run_container_log(f->run, &n, &lines, &len, &unread) < 0)
		*GROW(p->output.gaps.at, p->output.gaps.len) = (struct span){f->begin_ns,
									     f->end_ns};
	for (size_t i = 0; i < len; i++)
		program_output_add(&p->output, lines[i].at_ns, lines[i].text);
	run_log_lines_free(lines, len);
	free(n.name);
}

void find_programs(struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	f->programs = xcalloc(plan->n_programs + 1, sizeof(*f->programs));
	for (size_t i = 0; i < plan->n_programs; i++) {
		struct program_finding *p = &f->programs[i];

		*p = (struct program_finding){.plan = &plan->programs[i],
					      .finished_ns = NEVER};
		if (program_is_service(p->plan))
			service_follow(f, p);
		else
			program_follow(f, p);
		program_read_output(f, p);
	}
}

void release_programs(struct findings *f)
{
	for (size_t i = 0; f->programs && i < f->run->header.plan.n_programs; i++) {
		free(f->programs[i].spans);
		program_output_release(&f->programs[i].output);
	}
	free(f->programs);
}
