#include "model/plan/action_schedule.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/str.h"
#include "model/plan/condition.h"

static int64_t schedule_now(const struct action_schedule *s)
{
	return s->ops->now(s->arg);
}

static int schedule_sleep(const struct action_schedule *s, int64_t until_ns,
			  struct err *e)
{
	return s->ops->sleep_until(s->arg, until_ns, e);
}

static int schedule_run(struct action_schedule *s, const struct action_plan *a,
			struct err *e)
{
	int rc = s->ops->run(s->arg, a, e);

	s->has_failed |= rc > 0;
	return rc < 0 ? -1 : 0;
}

int64_t schedule_revert_after(const struct action_plan *a)
{
	const struct action_type *type = action_type_find(a->kind);

	return type && type->lasts ? action_num(a, "for") : 0;
}

/* ---- wait ---- */

struct awaited_condition {
	const char *kind, *want; /* NULL: none */
	/* instead: this node is back after its restart, or the quorum can spare that one */
	const int32_t *restarted, *next;
};

/* `until: {isr: full}` gives the parameter "until:isr". */
static struct awaited_condition schedule_condition(const struct action_plan *a)
{
	for (size_t i = 0; i < a->params.len; i++) {
		const struct param *p = &a->params.item[i];
		const char *key = p->name;

		if (str_starts(key, "until:"))
			key += strlen("until:");
		if (condition_named(key) != CONDITION_NONE)
			return (struct awaited_condition){.kind = key, .want = p->text};
	}
	return (struct awaited_condition){};
}

const char *schedule_awaited(const struct action_plan *a)
{
	return schedule_condition(a).kind;
}

static bool schedule_holds(const struct action_schedule *s, struct awaited_condition c,
			   struct strbuf *seen)
{
	strbuf_clear(seen);
	if (c.next)
		return s->ops->is_spared(s->arg, *c.next, seen);
	return c.restarted ? s->ops->is_back(s->arg, *c.restarted, seen)
			   : s->ops->holds(s->arg, c.kind, c.want, seen);
}

static int schedule_await(const struct action_schedule *s, struct awaited_condition c,
			  int64_t limit_ns, struct strbuf *seen, struct err *e)
{
	int64_t until_ns = schedule_now(s) + limit_ns;

	while (!schedule_holds(s, c, seen)) {
		SCOPED(strbuf_release) struct strbuf why = STRBUF_INIT;

		if (s->ops->is_futile && s->ops->is_futile(s->arg, c.kind, c.want, &why))
			return err_set(e, CODE_IN_VAIN, "%s", strbuf_text(&why));
		if (schedule_now(s) >= until_ns)
			return err_set(e, CODE_IN_VAIN, "timed out after %s: %s",
				       DURATION_TEXT(limit_ns), strbuf_text(seen));
		if (schedule_sleep(s, schedule_now(s) + condition_look_ns(c.kind), e) < 0)
			return -1;
	}
	return 0;
}

int schedule_wait(struct action_schedule *s, const struct action_plan *a,
		  struct strbuf *seen, struct err *e)
{
	struct awaited_condition c = schedule_condition(a);

	return c.kind ? schedule_await(s, c, action_num(a, "timeout"), seen, e)
		      : schedule_sleep(s, schedule_now(s) + action_num(a, "for"), e);
}

/* ---- repeat, storm ---- */

/* Times and choices have their own random generator, so the result of one inner action, or
 * whether it is skipped, does not change the next ones. */
struct round_times {
	const struct action_plan *plan;
	struct rng rng;
	int64_t begin_ns, end_ns; /* without `for`, both are the same */
};

static struct round_times round_times_begin(const struct action_schedule *s,
					    const struct action_plan *a)
{
	struct round_times t = {.plan = a, .begin_ns = schedule_now(s)};

	t.end_ns = t.begin_ns + action_num(a, "for");
	rng_init(&t.rng, s->seed, "timetable");
	return t;
}

/* The start of round `n`, from 0. Takes one random number. */
static int64_t round_times_due(struct round_times *t, size_t n)
{
	uint64_t jitter_ns = (uint64_t)action_num(t->plan, "jitter");

	return t->begin_ns + (int64_t)n * action_num(t->plan, "every") +
	       (int64_t)rng_below(&t->rng, jitter_ns + 1);
}

/* 1: another round begins now. `times` and `for` are checked before waiting for it, a condition
 * when it is due. */
static int schedule_await_round(const struct action_schedule *s, struct round_times *t,
				struct strbuf *seen, struct err *e)
{
	struct awaited_condition until = schedule_condition(t->plan);
	int64_t due_ns = round_times_due(t, s->rounds),
		times = action_num(t->plan, "times");
	int64_t limit_ns = action_num(t->plan, "until:timeout");
	bool is_over = times ? (int64_t)s->rounds >= times
			     : due_ns >= t->end_ns || schedule_now(s) >= t->end_ns;

	if (!until.kind && is_over)
		return 0;
	if (schedule_sleep(s, due_ns, e) < 0)
		return -1;
	if (!until.kind || s->rounds == 0)
		return 1;
	if (schedule_holds(s, until, seen))
		return 0;
	if (schedule_now(s) - t->begin_ns < limit_ns)
		return 1;
	return err_set(e, CODE_IN_VAIN, "timed out after repeating for %g s: %s",
		       ns_to_s(limit_ns), strbuf_text(seen));
}

int schedule_repeat(struct action_schedule *s, const struct action_plan *a,
		    struct strbuf *seen, struct err *e)
{
	struct round_times t = round_times_begin(s, a);
	int more;

	for (; (more = schedule_await_round(s, &t, seen, e)) > 0; s->rounds++)
		for (size_t i = 0; i < a->n_inner; i++)
			if (schedule_run(s, &a->inner[i], e) < 0)
				return -1;
	return more < 0 ? -1 : schedule_sleep(s, t.end_ns, e);
}

static const struct action_plan *schedule_draw_fault(const struct action_plan *a,
						     struct rng *rng)
{
	uint64_t total = 0, at;
	size_t n;

	for (size_t i = 0; i < a->n_inner; i++)
		total += (uint64_t)a->inner[i].weight;
	at = rng_below(rng, total);
	for (n = 0; at >= (uint64_t)a->inner[n].weight; n++)
		at -= (uint64_t)a->inner[n].weight;
	return &a->inner[n];
}

int schedule_storm(struct action_schedule *s, const struct action_plan *a, struct err *e)
{
	struct round_times t = round_times_begin(s, a);
	int more;

	/* A storm has neither `times` nor `until`. */
	for (; (more = schedule_await_round(s, &t, NULL, e)) > 0; s->rounds++)
		if (schedule_run(s, schedule_draw_fault(a, &t.rng), e) < 0)
			return -1;
	return more < 0 ? -1 : schedule_sleep(s, t.end_ns, e);
}

size_t schedule_storm_limit(const struct action_plan *a, const struct topology *t)
{
	size_t minority = quorum_minority(topology_voters(t));
	int64_t n;

	if (action_text_is(a, "at_once", "all"))
		return 0;
	if (str_to_int(action_text(a, "at_once"), &n) && n > 0)
		return (size_t)n;
	return minority > 0 ? minority : 1;
}

/* ---- steps on given nodes ---- */

struct action_plan schedule_step(const struct action_plan *outer, const char *kind)
{
	struct action_plan step = {.kind = xstrdup(kind)};
	bool restarts = action_traits(kind) & ACTION_RESTARTS;

	for (size_t i = 0; restarts && i < outer->params.len; i++) {
		const struct param *p = &outer->params.item[i];

		if (strcmp(p->name, "down_for") == 0 || strcmp(p->name, "image") == 0 ||
		    strcmp(p->name, "new_address") == 0 || action_config_key(p))
			params_set(&step.params, p->name, p->text, p->num);
	}
	return step;
}

void schedule_step_release(struct action_plan *step)
{
	params_release(&step->params);
	free(step->kind);
}

/* Other services of the Compose file are selected by their names. */
static void schedule_add_to_selector(const struct action_schedule *s, int32_t id,
				     struct strbuf *out)
{
	strbuf_addstr(out, out->len ? ", " : "");
	if (is_aux_service(id))
		strbuf_addstr(out, topology_any_by_id(s->topology, id)->name);
	else
		strbuf_addf(out, "node %d", id);
}

static int schedule_run_step(struct action_schedule *s, const struct action_plan *outer,
			     const char *kind, const char *selector, struct err *e)
{
	SCOPED(schedule_step_release)
	struct action_plan step = schedule_step(outer, kind);

	params_set(&step.params, "target", selector, 0);
	return schedule_run(s, &step, e);
}

/* ---- crash-loop ---- */

/* Starts the nodes that are down, or kills the others, if there are any. */
static int crash_loop_step(struct action_schedule *s, const struct action_plan *a,
			   const struct ids *nodes, bool starts, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf selector = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; rc >= 0 && i < nodes->len; i++) {
		rc = s->ops->is_down(s->arg, nodes->id[i], e);
		if (rc == (int)starts)
			schedule_add_to_selector(s, nodes->id[i], &selector);
	}
	if (rc >= 0 && selector.len)
		rc = schedule_run_step(s, a, starts ? "start" : "kill",
				       strbuf_text(&selector), e);
	return rc < 0 ? -1 : 0;
}

static int crash_loop_sleep(const struct action_schedule *s, int64_t ns, int64_t end_ns,
			    struct err *e)
{
	int64_t until_ns = schedule_now(s) + ns;

	return schedule_sleep(s, until_ns < end_ns ? until_ns : end_ns, e);
}

int schedule_crash_loop(struct action_schedule *s, const struct action_plan *a,
			const struct ids *nodes, struct err *e)
{
	int64_t end_ns = schedule_now(s) + action_num(a, "for");

	do {
		if (crash_loop_step(s, a, nodes, false, e) < 0)
			return -1;
		s->rounds += !s->has_failed;
		if (crash_loop_sleep(s, action_num(a, "down_for"), end_ns, e) < 0 ||
		    crash_loop_step(s, a, nodes, true, e) < 0 ||
		    crash_loop_sleep(s, action_num(a, "after"), end_ns, e) < 0)
			return -1;
	} while (schedule_now(s) < end_ns && !s->has_failed);
	return crash_loop_step(s, a, nodes, true, e);
}

/* ---- rolling-restart ---- */

/* Of the nodes from `first` on, the active controller is restarted last, so that the controller changes only once. */
static int rolling_put_controller_last(const struct action_schedule *s, struct ids *nodes,
				       size_t first, struct err *e)
{
	int32_t controller = -1;
	size_t kept = first;

	if (s->ops->controller(s->arg, &controller, e) < 0)
		return -1;
	for (size_t i = first; i < nodes->len; i++)
		if (nodes->id[i] != controller)
			nodes->id[kept++] = nodes->id[i];
	if (kept < nodes->len)
		nodes->id[kept] = controller;
	return 0;
}

static int rolling_await(const struct action_schedule *s, const struct action_plan *a,
			 struct awaited_condition c, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;

	return action_text_is(a, "wait", "isr")
		       ? schedule_await(s, c, action_num(a, "timeout"), &seen, e)
		       : 0;
}

static int rolling_restart_one(struct action_schedule *s, const struct action_plan *a,
			       int32_t id, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf selector = STRBUF_INIT;
	int rc;

	if (rolling_await(s, a, (struct awaited_condition){.next = &id}, e) < 0)
		return err_wrap(e, "before node %d's restart", id);
	schedule_add_to_selector(s, id, &selector);
	rc = schedule_run_step(s, a, "restart", strbuf_text(&selector), e);
	if (rc == 0 && !s->has_failed &&
	    rolling_await(s, a, (struct awaited_condition){.restarted = &id}, e) < 0)
		rc = err_wrap(e, "after node %d's restart", id);
	return rc;
}

/* Ends at the first failure, so that no further node is restarted. */
int schedule_rolling_restart(struct action_schedule *s, const struct action_plan *a,
			     struct ids *nodes, struct err *e)
{
	for (size_t i = 0; i < nodes->len && !s->has_failed; i++) {
		bool looks = i + 1 < nodes->len &&
			     (i == 0 || action_text_is(a, "wait", "isr"));

		if (looks && rolling_put_controller_last(s, nodes, i, e) < 0)
			return -1;
		if (rolling_restart_one(s, a, nodes->id[i], e) < 0)
			return -1;
		s->rounds += !s->has_failed;
	}
	return 0;
}
