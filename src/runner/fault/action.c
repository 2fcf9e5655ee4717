/* action.c - runs an action: selects its nodes, writes the undo journal, makes the change and confirms the
 * effect. */
#include "runner/fault/action.h"

#include "base/log.h"
#include "model/plan/action_schedule.h"
#include "model/plan/action_sentence.h"
#include "runner/fault/action_exec.h"
#include "runner/fault/job.h"
#include "runner/fault/known_faults.h"
#include "runner/fault/node_data.h"
#include "runner/fault/undo.h"

#include <assert.h>

void action_result_release(struct action_result *r)
{
	ids_release(&r->nodes);
	free(r->text);
	free(r->numbers);
	effect_release(&r->effect);
	*r = (struct action_result){0};
}

/* Completes the event, and releases it. */
static void action_exec_send(const struct action_exec *exec, struct event *ev,
			     const char *text)
{
	ev->phase = exec->ctx->phase;
	ev->action = exec->ctx->action;
	ev->name = xstrdup(exec->row->type.name);
	ev->text = xstrdup(text);
	ev->effect.flags |= EFFECT_IS_RECORDED;
	if (exec->ctx->plan)
		ev->listed = plan_listed_number(exec->ctx->plan, ev->phase, exec->plan);
	if (exec->ctx->emit)
		exec->ctx->emit(exec->ctx->arg, ev);
	event_release(ev);
}

/* A step of the whole action. `why`: for STEP_FAILED; else NULL. */
static void action_exec_emit(const struct action_exec *exec, enum step step,
			     int64_t at_ns, const struct ids *ids, const char *text,
			     const struct err *why)
{
	struct event ev = EVENT(ACTION, at_ns);

	ev.step = step;
	ev.code = why ? xstrdup(code_text(why->code)) : NULL;
	if (ids)
		ids_copy(&ev.ids, ids);
	if (step == STEP_REQUESTED && action_text(exec->plan, "from"))
		ids_copy(&ev.others, &exec->others);
	if (step == STEP_EFFECTIVE)
		effect_merge(&ev.effect, &exec->result->effect);
	action_exec_send(exec, &ev, text);
}

/* ---- the nodes, each in its own thread ---- */

struct node_task {
	struct action_exec *action_exec;
	struct node_job job;
	pthread_t thread;
	struct err err;
	int rc;
	bool started, finished, reported;
};

static int action_write_undo(struct action_exec *exec, struct node_task *t, struct err *e)
{
	struct strbuf detail = STRBUF_INIT;
	int rc = 0;

	if (exec->row->lock)
		node_lock(exec->row->lock, t->job.node->id);
	if (exec->row->detail)
		rc = exec->row->detail(&t->job, &detail, e);
	if (rc == 0)
		rc = job_add_undo(&t->job, exec->row->undo, strbuf_text(&detail), e);
	if (exec->row->lock)
		node_unlock(exec->row->lock, t->job.node->id);
	strbuf_release(&detail);
	return rc;
}

/* If this fails, the entries stay pending. Reverting them then inspects the node and has nothing to do. */
static void action_mark_applied(struct node_task *t)
{
	const struct action_row *row = t->action_exec->row;
	struct journal *j = t->job.ctx->journal;
	struct err why = {0};
	int rc = 0;

	for (size_t i = 0; i < t->job.n_numbers && rc == 0; i++)
		rc = journal_applied(j, t->job.numbers[i], &why);
	for (int u = UNDO_NONE + 1; u < UNDO_COUNT; u++)
		if (row->reverts & (1U << u))
			journal_reverted(j, (enum undo)u, t->job.node->id);
	if (rc < 0)
		log_warning(CODE_JOURNAL_BEHIND, "fault",
			    "%s, continuing; the undo journal is incomplete", why.msg);
}

static void *action_node_thread(void *arg)
{
	struct node_task *t = arg;
	const struct action_row *row = t->action_exec->row;
	struct err why = {0};
	int rc;

	if (row->lock)
		node_lock(row->lock, t->job.node->id);
	rc = row->node(&t->job, &why);
	if (row->lock)
		node_unlock(row->lock, t->job.node->id);
	if (rc == 0)
		action_mark_applied(t);
	(void)pthread_mutex_lock(&t->action_exec->lock);
	t->rc = rc;
	t->err = why;
	t->finished = true;
	(void)pthread_cond_signal(&t->action_exec->news);
	(void)pthread_mutex_unlock(&t->action_exec->lock);
	return NULL;
}

static void start_tasks(struct action_exec *exec)
{
	for (size_t i = 0; i < exec->targets.len; i++) {
		struct node_task *t = &exec->tasks[i];

		t->job.requested_ns = exec->result->requested_ns;
		t->started = pthread_create(&t->thread, NULL, action_node_thread, t) == 0;
		if (t->started)
			continue;
		t->finished = true;
		t->rc = err_set(&t->err, CODE_NO_RESOURCE, "cannot start a thread for %s",
				node_short_name(t->job.node).text);
	}
}

/* Waits for the next finished task that was not reported. NULL: all were. */
static struct node_task *next_finished(struct action_exec *exec)
{
	struct node_task *found = NULL;
	size_t reported;

	(void)pthread_mutex_lock(&exec->lock);
	for (;;) {
		reported = 0;
		for (size_t i = 0; i < exec->targets.len && !found; i++) {
			reported += exec->tasks[i].reported;
			if (exec->tasks[i].finished && !exec->tasks[i].reported)
				found = &exec->tasks[i];
		}
		if (found || reported == exec->targets.len)
			break;
		(void)pthread_cond_wait(&exec->news, &exec->lock);
	}
	(void)pthread_mutex_unlock(&exec->lock);
	return found;
}

static void action_report_task(struct action_exec *exec, struct node_task *t,
			       struct err *e)
{
	struct event ev = EVENT(ACTION, t->job.effective_ns);

	t->reported = true;
	for (size_t i = 0; i < t->job.n_numbers; i++)
		*GROW(exec->result->numbers, exec->result->n_numbers) = t->job.numbers[i];
	if (t->rc < 0) {
		if (e->kind == ERR_NONE)
			*e = t->err;
		return;
	}
	strbuf_addf(&exec->text, "; %s %s", node_short_name(t->job.node).text,
		    strbuf_text(&t->job.proof));
	if (exec->result->effective_ns == NEVER ||
	    t->job.effective_ns > exec->result->effective_ns)
		exec->result->effective_ns = t->job.effective_ns;
	ev.step = STEP_EFFECTIVE;
	ev.node = t->job.node->id;
	ids_add(&ev.ids, ev.node);
	effect_merge(&ev.effect, &t->job.effect);
	action_exec_send(exec, &ev, strbuf_text(&t->job.proof));
}

static int finish_tasks(struct action_exec *exec, struct err *e)
{
	struct err first = {0};
	struct node_task *t;

	while ((t = next_finished(exec)))
		action_report_task(exec, t, &first);
	for (size_t i = 0; i < exec->targets.len; i++)
		if (exec->tasks[i].started)
			(void)pthread_join(exec->tasks[i].thread,
					   NULL); /* it has finished */
	if (first.kind == ERR_NONE)
		return 0;
	*e = first;
	return -1;
}

static int action_exec_run(struct action_exec *exec, struct err *e)
{
	size_t n = exec->targets.len;
	int rc = 0;

	exec->tasks = xcalloc(n, sizeof(*exec->tasks));
	for (size_t i = 0; i < n; i++) {
		exec->tasks[i].action_exec = exec;
		exec->tasks[i].job = (struct node_job){
			.ctx = exec->ctx,
			.plan = exec->plan,
			.node = topology_any_by_id(exec->ctx->topology,
						   exec->targets.id[i]),
			.group = &exec->result->nodes,
			.others = &exec->others,
			.effective_ns = NEVER};
	}
	for (size_t i = 0; rc == 0 && i < n && exec->row->undo != UNDO_NONE; i++)
		rc = action_write_undo(exec, &exec->tasks[i], e);
	if (rc == 0) {
		exec->result->requested_ns = clock_now(exec->ctx->clock);
		action_exec_emit(exec, STEP_REQUESTED, exec->result->requested_ns,
				 exec->row->targets ? &exec->result->nodes
						    : &exec->targets,
				 strbuf_text(&exec->text), NULL);
		(void)pthread_mutex_init(&exec->lock, NULL); /* these cannot fail */
		(void)pthread_cond_init(&exec->news, NULL);
		start_tasks(exec);
		rc = finish_tasks(exec, e);
		(void)pthread_cond_destroy(&exec->news);
		(void)pthread_mutex_destroy(&exec->lock);
	}
	for (size_t i = 0; i < n; i++) {
		strbuf_release(&exec->tasks[i].job.proof);
		effect_release(&exec->tasks[i].job.effect);
	}
	free(exec->tasks);
	return rc;
}

/* ---- the action ---- */

/* Its events name no node: see model/plan/action_unneeded.h. */
static int action_exec_unneeded(struct action_exec *exec)
{
	struct action_result *r = exec->result;

	ids_release(&r->nodes);
	strbuf_clear(&exec->text);
	strbuf_addf(&exec->text, "the previous kill has already taken '%s'",
		    action_text(exec->plan, "node"));
	r->requested_ns = r->effective_ns = clock_now(exec->ctx->clock);
	action_exec_emit(exec, STEP_REQUESTED, r->requested_ns, NULL, "", NULL);
	action_exec_emit(exec, STEP_EFFECTIVE, r->effective_ns, NULL,
			 strbuf_text(&exec->text), NULL);
	return 0;
}

static int action_exec_on_nodes(struct action_exec *exec, struct err *e)
{
	int rc = action_exec_select_nodes(exec, e);

	if (rc == 0 && !exec->targets.len)
		return action_exec_unneeded(exec);
	rc = rc == 0 ? action_exec_run(exec, e) : rc;
	if (rc != 0 || exec->missed.kind == ERR_NONE)
		return rc;
	*e = exec->missed;
	return -1;
}

static int action_exec_on_cluster(struct action_exec *exec, struct err *e)
{
	struct action_result *r = exec->result;
	int rc;

	r->requested_ns = clock_now(exec->ctx->clock);
	action_exec_emit(exec, STEP_REQUESTED, r->requested_ns, NULL, "", NULL);
	rc = exec->row->on_cluster(exec->ctx, exec->plan, r, &exec->text, e);
	if (rc == 0 && r->effective_ns == NEVER)
		r->effective_ns = clock_now(exec->ctx->clock);
	if (rc == 0)
		action_exec_emit(exec, STEP_EFFECTIVE, r->effective_ns, &r->nodes,
				 strbuf_text(&exec->text), NULL);
	return rc;
}

/* The result has the changed nodes, not the selected ones. For a fault between two sides it keeps the selected ones,
 * because the packets may be dropped on either side. */
static void action_exec_finish(struct action_exec *exec, int rc, const struct err *e)
{
	struct action_result *r = exec->result;

	r->done_ns = clock_now(exec->ctx->clock);
	if (exec->targets.len && !exec->row->targets) {
		ids_release(&r->nodes);
		ids_copy(&r->nodes, &exec->targets);
	}
	if (rc < 0)
		action_exec_emit(exec, STEP_FAILED, r->done_ns, &r->nodes, e->msg, e);
	else if (rc == 0)
		action_exec_emit(exec, STEP_DONE, r->done_ns, &r->nodes,
				 strbuf_text(&exec->text), NULL);
	r->text = strbuf_detach(&exec->text);
	ids_release(&exec->targets);
	ids_release(&exec->others);
	ids_release(&exec->away);
}

/* Also after a failure, because the fault may be active on some nodes. */
static void action_exec_schedule_undo(const struct action_exec *exec)
{
	const struct action_result *r = exec->result;
	int64_t ns = schedule_revert_after(exec->plan);
	struct deferred_undo l = {.phase = exec->ctx->phase,
				  .action = exec->ctx->action,
				  .name = exec->row->type.name,
				  .nodes = &r->nodes,
				  .numbers = r->numbers,
				  .n = r->n_numbers,
				  .clients = r->reverts_clients ? &r->clients : NULL};

	if (ns <= 0 || !(r->n_numbers || l.clients) || !exec->ctx->undo_at)
		return;
	l.at_ns = (r->effective_ns == NEVER ? r->done_ns : r->effective_ns) + ns;
	exec->ctx->undo_at(exec->ctx->arg, &l);
}

int action_run(const struct action_row *row, struct action_ctx *ctx,
	       const struct action_plan *a, struct action_result *r, struct err *e)
{
	struct action_exec exec = {.row = row, .ctx = ctx, .plan = a, .result = r};
	int rc;

	*r = (struct action_result){
		.requested_ns = NEVER, .effective_ns = NEVER, .done_ns = NEVER};
	rc = deviation_check(ctx, row, e);
	if (rc == 0)
		rc = row->on_cluster ? action_exec_on_cluster(&exec, e)
				     : action_exec_on_nodes(&exec, e);
	action_exec_finish(&exec, rc, e);
	action_exec_schedule_undo(&exec);
	return rc;
}

/* ---- is the action possible here? Checked before the first phase ---- */

/* Checks a selector again, because a service may have been left out since the scenario was
 * checked. */
static int action_check_selector(const struct action_ctx *ctx,
				 const struct action_row *row, const char *text,
				 struct err *e)
{
	struct ids may = {0};
	struct selector_place place;
	struct selector s = {0};
	struct err why = {0};
	int rc = selector_parse(text, &s, &place, &why);

	if (rc == 0)
		rc = selector_check(&s, ctx->topology, ctx->plan, &place, &why);
	if (rc == 0 && row->suits) {
		selector_may_select(&s, ctx->topology, &may);
		rc = row->suits(row, ctx->topology, &may, &why);
	}
	ids_release(&may);
	selector_release(&s);
	return rc < 0 ? err_set(e, CODE_PICKED_NOBODY, "%s", why.msg) : 0;
}

static int check_targets(const struct action_ctx *ctx, const struct action_row *row,
			 const struct action_plan *a, struct err *e)
{
	for (const struct field *f = row->type.fields; f->name; f++) {
		const char *text = action_text(a, f->name);

		if (f->type == FIELD_SELECTOR && text && !field_has_keyword(f, text) &&
		    action_check_selector(ctx, row, text, e) < 0)
			return -1;
	}
	return 0;
}

/* With the host's network, a network fault would affect the whole host. */
static int action_check_networks(const struct action_ctx *ctx,
				 const struct action_row *row, struct err *e)
{
	for (size_t i = 0; i < ctx->topology->len && row->in_network; i++) {
		const struct node *n = &ctx->topology->nodes[i];

		if (cluster_shares_network(ctx->cluster, n))
			return err_set(
				e, CODE_NETWORK_FAULT,
				"%s uses its host's network, and '%s' would affect the whole host: give the nodes a separate network (%s)",
				node_title(n).text, row->type.name,
				ctx->topology->hosts.len
					? "'network: overlay'"
					: "without 'network_mode: host'");
	}
	return 0;
}

int action_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e)
{
	const struct action_row *row = action_find(a->kind);

	assert(row); /* the scenario has no others */
	if (row->not_adopted && cluster_is_adopted(ctx->cluster))
		return err_set(
			e, CODE_NOT_ADOPTED,
			"project '%s' is adopted, and %s; let kchaos start its own cluster for this action, without --adopt",
			ctx->topology->project, row->not_adopted);
	if (action_check_networks(ctx, row, e) < 0 || check_targets(ctx, row, a, e) < 0)
		return -1;
	if (row->possible && row->possible(ctx, a, e) < 0)
		return -1;
	/* This asks every node, which takes longer than a kill. `kchaos up` has done it. */
	return ctx->is_single ? 0 : action_check_data_survives(ctx, a, e);
}
