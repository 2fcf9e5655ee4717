#include "runner/fault/job.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"

#include <assert.h>

#define POLL_NS (20 * NS_PER_MS)
#define VIEW_NS (2 * NS_PER_S)

/* Docker's clock may differ from the clock of kchaos. */
#define CLOCK_SLACK_NS (50 * NS_PER_MS)

static const char *state_name(const struct node_state *s)
{
	if (!s->exists)
		return "gone";
	switch (s->state) {
	case PROCESS_RUNNING: return "running";
	case PROCESS_PAUSED: return "paused";
	case PROCESS_EXITED: return "not running";
	case PROCESS_UNKNOWN: break;
	}
	return "in an unknown state";
}

static bool node_is_in_state(const struct node_state *s, enum process_state want)
{
	return s->exists && s->state == want;
}

int job_verify(struct node_job *job, enum process_state want, int rc,
	       const struct err *said, struct node_state *out, struct err *e)
{
	if (cluster_inspect(job->ctx->cluster, job->node, out, e) < 0)
		return err_wrap(e, "no proof of an effect on %s",
				node_short_name(job->node).text);
	/* Silence alone does not prove that a failed command has worked. */
	if (node_is_in_state(out, want) &&
	    (rc == 0 || !topology_is_external(job->ctx->topology)))
		return 0;
	if (rc < 0) {
		*e = *said;
		return -1;
	}
	return err_set(e, CODE_NO_EFFECT, "no effect: %s is %s%s%s",
		       node_title(job->node).text, state_name(out),
		       *out->error ? ": " : "", out->error);
}

int job_call(struct node_job *job,
	     int (*call)(struct cluster *c, const struct node *node, struct err *e),
	     enum process_state want, struct node_state *out, struct err *e)
{
	struct err said = {0};
	int rc = call(job->ctx->cluster, job->node, &said);

	job->effective_ns = clock_now(job->ctx->clock);
	return job_verify(job, want, rc, &said, out, e);
}

int job_stop(struct node_job *job, struct node_state *out, struct err *e)
{
	struct err said = {0};
	int rc = cluster_stop(job->ctx->cluster, job->node,
			      action_num_or(job->plan, "timeout", -1), &said);

	return job_verify(job, PROCESS_EXITED, rc, &said, out, e);
}

int job_kill(struct node_job *job, struct err *e)
{
	struct err said = {0};
	struct node_state s;
	int rc = cluster_kill(job->ctx->cluster, job->node, "SIGKILL", &said);

	if (job_verify(job, PROCESS_EXITED, rc, &said, &s, e) < 0)
		return -1;
	job_effect(job, s.finished_wall_ns, "killed");
	return 0;
}

int job_add_undo(struct node_job *job, enum undo undo, const char *detail, struct err *e)
{
	int64_t number = journal_add_undo(job->ctx->journal, undo, job->node, detail, e);

	if (number < 0)
		return -1;
	assert(job->n_numbers < ARRAY_LEN(job->numbers));
	job->numbers[job->n_numbers++] = number;
	return 0;
}

int result_add_undo(struct action_result *r, struct journal *j, enum undo undo,
		    const struct node *node, const char *detail, struct err *e)
{
	int64_t number = journal_add_undo(j, undo, node, detail, e);

	if (number < 0)
		return -1;
	*GROW(r->numbers, r->n_numbers) = number;
	return 0;
}

int action_sleep(const struct action_ctx *ctx, int64_t until_ns, struct err *e)
{
	while (clock_now(ctx->clock) < until_ns) {
		int64_t next = clock_now(ctx->clock) + POLL_NS;

		if (job_cancelled(ctx))
			return err_set(e, CODE_INTERRUPTED, "interrupted");
		clock_sleep_until(ctx->clock, next < until_ns ? next : until_ns);
	}
	return 0;
}

void action_await_view(const struct action_ctx *ctx,
		       bool (*shows)(const struct view *v, const void *arg),
		       const void *arg)
{
	int64_t until = clock_now(ctx->clock) + VIEW_NS;

	while (!job_cancelled(ctx) && clock_now(ctx->clock) < until) {
		struct view view = {0};
		bool is_over;

		ctx->copy_view(ctx->arg, &view);
		is_over = view_freshest(&view) < 0 || shows(&view, arg);
		view_release(&view);
		if (is_over)
			return;
		clock_sleep_until(ctx->clock, clock_now(ctx->clock) + POLL_NS);
	}
}

struct live_traffic action_copy_traffic(const struct action_ctx *ctx)
{
	return ctx->copy_traffic ? ctx->copy_traffic(ctx->arg) : (struct live_traffic){0};
}

void action_note(const struct action_ctx *ctx, struct fact fact)
{
	struct event ev = EVENT(NOTE, clock_now(ctx->clock));

	event_set_fact(&ev, fact);
	if (ctx->emit)
		ctx->emit(ctx->arg, &ev);
	event_release(&ev);
}

bool job_cancelled(const struct action_ctx *ctx)
{
	return ctx->cancel && atomic_load(ctx->cancel);
}

int job_wait(struct node_job *job, enum process_state want, int64_t limit_ns,
	     struct node_state *out, struct err *e)
{
	const struct clock *clock = job->ctx->clock;
	int64_t until = clock_now(clock) + limit_ns;

	for (;;) {
		if (cluster_inspect(job->ctx->cluster, job->node, out, e) < 0)
			return -1;
		if (node_is_in_state(out, want))
			return 0;
		if (job_cancelled(job->ctx))
			return err_set(e, CODE_INTERRUPTED, "interrupted");
		if (clock_now(clock) >= until)
			return err_set(e, CODE_NO_EFFECT, "no effect: %s is %s after %s",
				       node_title(job->node).text, state_name(out),
				       DURATION_TEXT(limit_ns));
		clock_sleep_until(clock, clock_now(clock) + POLL_NS);
	}
}

/* Docker's time if it is between the request and now, else now. */
static int64_t effect_at(const struct node_job *job, int64_t wall_ns)
{
	const struct action_ctx *ctx = job->ctx;
	int64_t now = clock_now(ctx->clock), at = now;

	if (wall_ns != NEVER)
		at = ctx->time_from_wall
			     ? ctx->time_from_wall(ctx->arg, job->node->id, wall_ns)
			     : clock_from_wall(ctx->clock, wall_ns);
	if (at > now || at < job->requested_ns - CLOCK_SLACK_NS)
		at = now;
	return at < job->requested_ns ? job->requested_ns : at;
}

void job_effect(struct node_job *job, int64_t wall_ns, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	strbuf_release(&job->proof);
	strbuf_vaddf(&job->proof, fmt, ap);
	va_end(ap);
	job->effective_ns = effect_at(job, wall_ns);
}

int action_check_topic(const struct plan *plan, const char *topic, int64_t partition,
		       struct err *e)
{
	const struct topic_plan *t = plan_topic(plan, topic);
	const char *near = str_nearest(topic, plan->topics, plan->n_topics,
				       sizeof(*plan->topics));

	if (!t && !str_starts(topic, "__")) /* Kafka has internal topics, too */
		return err_set(e, CODE_NAME_UNKNOWN, "there is no topic '%s'%s%s%s",
			       topic, near ? " (did you mean '" : "", near ? near : "",
			       near ? "'?)" : "");
	if (partition < ANY_PARTITION_OF || partition >= plan_most_partitions(plan, t))
		return err_set(e, CODE_NO_PARTITION, "topic '%s' has no partition %lld",
			       topic, (long long)partition);
	return 0;
}

int action_check_own_topic(const struct plan *plan, const char *topic, int64_t partition,
			   struct err *e)
{
	const struct topic_plan *t = plan_topic(plan, topic);

	if (t && t->existing)
		return err_set(
			e, CODE_ACTION_VALUE,
			"topic '%s' has 'existing: true', so the run does not change it: use a topic that the run creates",
			topic);
	return action_check_topic(plan, topic, partition, e);
}
