#include "runner/run/single_action.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/fault/heal.h"
#include "runner/fault/known_faults.h"
#include "runner/run/action_line.h"

#define POLL_NS     (2 * NS_PER_MS)
#define RECOVERY_NS (120 * NS_PER_S)

/* ---- faults with a duration ---- */

/* The timers log their failures, and there is no record. */
static void single_drop_event(UNUSED void *arg, UNUSED const struct event *ev)
{
}

/* Those of earlier processes, which cannot revert them while this one has the journal. */
static void single_take_over_timers(struct single_action *s)
{
	struct undo_entries pending;

	journal_list(s->journal, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len;) {
		const struct undo_entry *first = &pending.item[i];
		struct deferred_undo l = {
			.at_ns = clock_from_wall(&s->clock, first->due_wall_ns),
			.name = "an earlier fault",
			.nodes = &(struct ids){0}};
		int64_t *numbers = NULL;

		while (i < pending.len &&
		       pending.item[i].due_wall_ns == first->due_wall_ns)
			*GROW(numbers, l.n) = pending.item[i++].number;
		l.numbers = numbers;
		if (first->due_wall_ns > 0)
			timed_add(&s->timed, &l);
		free(numbers);
	}
	undo_entries_release(&pending);
}

static void single_undo_at(void *arg, const struct deferred_undo *l)
{
	struct single_action *s = arg;

	for (size_t i = 0; i < l->n && s->unscheduled.kind == ERR_NONE; i++)
		(void)journal_set_due(s->journal, l->numbers[i],
				      clock_to_wall(&s->clock, l->at_ns),
				      &s->unscheduled);
	timed_add(&s->timed, l);
}

/* ---- the state of the cluster ---- */

/* Without the journal, Docker tells why a node is silent. */
static void single_copy_view(void *arg, struct view *out)
{
	const struct single_action *s = arg;

	observer_view(s->observer, out);
	for (size_t i = 0; !s->journal && i < out->len; i++) {
		const struct node *n = &cluster_topology(s->cluster)->nodes[i];
		struct node_view *seen = &out->nodes[i];
		struct node_state state;
		size_t networks = 1;

		if (seen->answers[SIDE_BROKER] || seen->answers[SIDE_CONTROLLER] ||
		    cluster_inspect(s->cluster, n, &state, &(struct err){0}) < 0)
			continue;
		(void)cluster_network_count(s->cluster, n, &networks, &(struct err){0});
		seen->is_known_down = state.state != PROCESS_RUNNING || networks == 0;
	}
}

/* A paused node would only let the query time out. */
static void single_await_view(struct single_action *s)
{
	struct ids paused = {0};

	if (s->journal)
		journal_nodes(s->journal, UNDO_UNPAUSE, &paused);
	while (!observer_has_asked_all(s->observer, &paused) && !atomic_load(s->cancel))
		clock_sleep_until(&s->clock, clock_now(&s->clock) + POLL_NS);
	ids_release(&paused);
}

static void single_add_topics(const struct view *v, struct plan *plan)
{
	size_t n;
	const struct partition_view **all = view_partitions(v, &n);

	for (size_t i = 0; i < n; i++)
		if (all[i]->partition == 0 && !str_starts(all[i]->topic, "__"))
			*GROW(plan->topics, plan->n_topics) = (struct topic_plan){
				.name = xstrdup(all[i]->topic),
				.partitions = view_topic_partitions(v, all[i]->topic),
				.replication = (int)all[i]->replicas.len};
	free(all);
}

int single_action_begin(struct single_action *s, struct plan *plan, struct err *e)
{
	const struct observer_opts opts = {.begins_at_once = true};
	struct view view;

	s->plan = plan;
	clock_start(&s->clock);
	s->timed = (struct timed){.cluster = s->cluster,
				  .journal = s->journal,
				  .clock = &s->clock,
				  .emit = single_drop_event};
	timed_begin(&s->timed);
	if (s->journal) {
		struct err again = {0}; /* its timer tries once more, and warns */

		(void)heal_due(s->cluster, s->journal, clock_to_wall(&s->clock, 0),
			       &again);
		single_take_over_timers(s);
	}
	s->observer = observer_start(cluster_topology(s->cluster), &s->clock, NULL, &opts,
				     e);
	if (!s->observer)
		return -1;
	single_await_view(s);
	/* An earlier `kchaos do` may just have cut the leader off. */
	if (!s->journal || journal_has(s->journal, UNDO_NET, JOURNAL_ANY_NODE, 0))
		observer_note_action(s->observer, true);
	observer_view(s->observer, &view);
	single_add_topics(&view, plan);
	view_release(&view);
	return 0;
}

/* ---- the action ---- */

static void single_note_event(void *arg, const struct event *ev)
{
	struct single_action *s = arg;
	bool waits = action_traits(ev->name) & ACTION_WAITS, may_cut;
	char *line = NULL;

	if (event_outdates_answers(ev, &may_cut))
		observer_note_action(s->observer, may_cut);
	if (ev->step == STEP_DONE)
		ids_merge(&s->nodes, &ev->ids);
	if (ev->step == (waits ? STEP_DONE : STEP_REQUESTED))
		line = waits ? xstrdup(ev->text)
			     : action_line(s->plan, cluster_topology(s->cluster), ev);
	if (line)
		strbuf_addf(&s->text, "%s%s", s->text.len ? "\n" : "", line);
	free(line);
}

static bool single_goes_on(void *arg, UNUSED const char *text)
{
	return !atomic_load(((struct single_action *)arg)->cancel);
}

/* The next test must find the cluster as the first one did. */
static int single_await_recovery(struct single_action *s, struct action_ctx *ctx,
				 struct err *e)
{
	struct action_plan wait = {.kind = (char[]){"wait"}};
	struct action_result r = {0};
	int rc = cluster_ready(s->cluster, RECOVERY_NS, single_goes_on, s, e);

	params_set(&wait.params, "nodes", "in-sync", 0);
	params_set(&wait.params, "timeout", "", RECOVERY_NS);
	if (rc == 0)
		rc = action_run(action_find(wait.kind), ctx, &wait, &r, e);
	action_result_release(&r);
	params_release(&wait.params);
	return rc < 0 ? err_wrap(
				e,
				"the faults are reverted, but the cluster has not recovered")
		      : 0;
}

static int single_execute(struct single_action *s, struct action_ctx *ctx,
			  const struct action_plan *a, struct err *e)
{
	const struct action_row *row = action_find(a->kind);
	struct action_result r;
	int rc = action_run(row, ctx, a, &r, e);

	/* Else the next `heal` would wait for requests that may still take effect. */
	for (size_t i = 0; rc == 0 && row->on_cluster && i < r.n_numbers; i++)
		rc = journal_applied(s->journal, r.numbers[i], e);
	s->proof = xstrdup(r.text);
	action_result_release(&r);
	if (rc < 0 || s->unscheduled.kind == ERR_NONE)
		return rc;
	*e = s->unscheduled;
	return err_wrap(e, "the fault lasts until `kchaos do heal`");
}

int single_action_run(struct single_action *s, struct err *e)
{
	const struct action_plan *a = &s->plan->phases[0].actions[0];
	bool heals = action_traits(a->kind) & ACTION_REVERTS_ALL;
	atomic_int next_action = 1;
	struct rng rng;
	struct action_ctx ctx = {.cluster = s->cluster,
				 .topology = cluster_topology(s->cluster),
				 .plan = s->plan,
				 .clock = &s->clock,
				 .journal = s->journal,
				 .rng = &rng,
				 .cancel = s->cancel,
				 .is_single = true,
				 .next_action = &next_action,
				 .arg = s,
				 .copy_view = single_copy_view,
				 .emit = single_note_event,
				 .undo_at = single_undo_at};

	rng_init(&rng, s->plan->seed, "action");
	if (heals)
		heal_await_inflight(s->cluster, s->journal, NULL, NULL);
	if (action_possible(&ctx, a, e) < 0 || single_execute(s, &ctx, a, e) < 0)
		return -1;
	return heals ? single_await_recovery(s, &ctx, e) : 0;
}

void single_action_end(struct single_action *s)
{
	timed_end(&s->timed);
	observer_stop(s->observer);
	ids_release(&s->nodes);
	strbuf_release(&s->text);
	free(s->proof);
}
