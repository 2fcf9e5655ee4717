#include "scripted_run.h"

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "fake_cluster_make.h"
#include "runner/run/running.h"
#include "runner/scenario/scenario.h"
#include "scratch.h"
#include "unit.h"

#define MS NS_PER_MS
enum { NODES_MAX = 6, PARTITIONS = 4, EVERY_MS = 100, STEP_MS = 10 };
enum {
	ELECTION_MS = 2000,
	SESSION_MS = 4000,
	START_MS = 3000,
	VOTER_MS = 4500,
	ISR_MS = 4000,
	OFFSETS_ISR_MS = 6000
};

struct scripted_listener {
	int64_t due_ns, asked_ns;
	/* the answer on its way */
	struct timeline answer;
	/* as last reported */
	int reach;
	int64_t version, claim_ns;
};

struct scripted_node {
	const struct node *node;
	enum process_state process;
	int64_t since_ns;
	struct scripted_listener listeners[2];
};

static struct {
	const struct script *script;
	struct scripted_result result;
	struct fake_cluster *fake;
	struct observer *observer;
	struct stream *observed, *engine;
	int64_t now_ns, stepped_ns, leaderless_ns, offset, version;
	bool has_begun;
	struct scripted_node nodes[NODES_MAX];
	size_t len;
	int32_t controller, epoch;
	int32_t leaders[PARTITIONS];
	unsigned isrs[PARTITIONS];
} w;

static bool has_run_for(const struct scripted_node *n, int64_t ms)
{
	return n->process == PROCESS_RUNNING && w.now_ns - n->since_ns >= ms * MS;
}

static void publish(struct stream *to, const struct event *ev)
{
	observer_apply(w.observer, ev);
	stream_event(to, ev);
}

/* ---- Kafka ---- */

static void step_process(struct scripted_node *n)
{
	enum process_state now = fake_node_of(w.fake, n->node->id)->state.state;
	struct event ev = EVENT(ENGINE, w.now_ns);

	if (now == n->process)
		return;
	ev.node = n->node->id;
	ev.name = xstrdup(now == PROCESS_EXITED          ? "die"
			  : now == PROCESS_PAUSED        ? "pause"
			  : n->process == PROCESS_PAUSED ? "unpause"
							 : "start");
	publish(w.engine, &ev);
	event_release(&ev);
	n->since_ns = w.now_ns - (n->process == PROCESS_PAUSED ? START_MS * MS : 0);
	n->process = now;
}

static void step_quorum(void)
{
	int up = 0, out = 0;
	int32_t first = -1;

	for (int i = 2; i >= 0; i--) {
		out += !has_run_for(&w.nodes[i], VOTER_MS);
		up += has_run_for(&w.nodes[i], START_MS);
		first = has_run_for(&w.nodes[i], START_MS) ? i + 1 : first;
	}
	if (w.has_begun && out > w.result.voters_out)
		w.result.voters_out = out;
	if (up < 2 ||
	    (w.controller > 0 && !has_run_for(&w.nodes[w.controller - 1], START_MS))) {
		w.controller = -1;
		w.leaderless_ns = w.now_ns;
	} else if (w.controller < 0 && w.now_ns - w.leaderless_ns >= ELECTION_MS * MS) {
		w.controller = first;
		w.epoch++;
	}
	w.offset += w.controller > 0 && !w.script->is_quiet && w.now_ns % (500 * MS) == 0;
}

static struct scripted_node *replica(int partition, int i)
{
	return &w.nodes[w.len - 3 + (size_t)((partition + i) % 3)];
}

static void step_partition(int p)
{
	unsigned isr = 0;
	int out = 0;

	for (int i = 0; i < 3; i++) {
		const struct scripted_node *n = replica(p, i);
		bool is_in_sync = has_run_for(n, p == PARTITIONS - 1 ? OFFSETS_ISR_MS
								     : ISR_MS);
		unsigned bit = 1U << n->node->id;

		out += !is_in_sync;
		if (is_in_sync || (w.isrs[p] & bit && n->process != PROCESS_RUNNING &&
				   w.now_ns - n->since_ns < SESSION_MS * MS))
			isr |= bit;
	}
	if (w.has_begun && out > w.result.brokers_out)
		w.result.brokers_out = out;
	if (w.controller < 0 || isr == w.isrs[p])
		return;
	w.isrs[p] = isr;
	for (int i = 0; i < 3 && !(isr & 1U << w.leaders[p]); i++)
		w.leaders[p] = replica(p, i)->node->id;
	w.version++;
	w.offset++;
}

/* ---- its answers ---- */

static struct event *answer_add(struct scripted_node *n, enum side side, struct event ev)
{
	struct event *added = timeline_add(&n->listeners[side].answer);

	*added = ev;
	added->node = n->node->id;
	added->side = side;
	return added;
}

static void answer_as_controller(struct scripted_node *n)
{
	struct scripted_listener *l = &n->listeners[SIDE_CONTROLLER];
	int64_t version = w.epoch * 10 + w.controller + 1;
	bool leads = w.controller == n->node->id;
	struct event *ev;

	if (l->version == version && (!leads || w.now_ns - l->claim_ns < 500 * MS))
		return;
	l->version = version;
	l->claim_ns = w.now_ns;
	ev = answer_add(n, SIDE_CONTROLLER, (struct event)EVENT(CLAIM, 0));
	ev->up = leads;
	ev->epoch = leads ? w.epoch : -1;
	ev->offset = w.offset;
	ev->complete = leads && w.script->is_quiet;
	for (int i = 0; leads && i < 3; i++) {
		bool follows = i + 1 == w.controller ||
			       has_run_for(&w.nodes[i], VOTER_MS);

		*GROW(ev->voters,
		      ev->n_voters) = (struct voter_lag){i + 1, follows ? w.offset : 0};
		if (!follows)
			ids_add(&ev->others, i + 1);
	}
	ev = answer_add(n, SIDE_CONTROLLER, (struct event)EVENT(BELIEF, 0));
	ev->leader = w.controller;
	ev->epoch = w.epoch;
}

static void answer_as_broker(struct scripted_node *n)
{
	if (n->listeners[SIDE_BROKER].version == w.version)
		return;
	n->listeners[SIDE_BROKER].version = w.version;
	answer_add(n, SIDE_BROKER, (struct event)EVENT(METADATA, 0))->offset = w.version;
	for (int p = 0; p < PARTITIONS; p++) {
		struct event *ev = answer_add(n, SIDE_BROKER,
					      (struct event)EVENT(PARTITION, 0));

		ev->topic = xstrdup(p == PARTITIONS - 1 ? "__consumer_offsets"
							: "orders");
		ev->partition = p % 3;
		ev->leader = w.leaders[p] ? w.leaders[p] : -1;
		for (int i = 0; i < 3; i++) {
			ids_add(&ev->replicas, replica(p, i)->node->id);
			if (w.isrs[p] & 1U << replica(p, i)->node->id)
				ids_add(&ev->isr, replica(p, i)->node->id);
		}
	}
}

/* Returns how long the answer takes. */
static int64_t ask(struct scripted_node *n, enum side side)
{
	enum { ANSWERS = 1, REFUSES, TIMES_OUT };
	struct scripted_listener *l = &n->listeners[side];
	int reach = has_run_for(n, START_MS) ? ANSWERS : REFUSES;
	int64_t ns = w.has_begun && ++w.result.answers == w.script->disturbed
			     ? w.script->delay_ns
			     : 0;

	if (ns >= NS_PER_S || n->process == PROCESS_PAUSED ||
	    (w.has_begun && w.script->hides_controllers && side == SIDE_CONTROLLER))
		reach = TIMES_OUT;
	if (reach != l->reach) {
		struct event *ev = answer_add(n, side, (struct event)EVENT(REACH, 0));

		ev->up = reach == ANSWERS;
		if (!ev->up)
			event_set_fact(ev, reach == REFUSES
						   ? FACT(REFUSED, "closed")
						   : FACT(TIMED_OUT, "no answer"));
		l->reach = reach;
		l->version = -1;
	}
	if (reach == ANSWERS)
		(side == SIDE_BROKER ? answer_as_broker : answer_as_controller)(n);
	return reach == TIMES_OUT ? NS_PER_S : ns;
}

static void step_listener(struct scripted_node *n, enum side side)
{
	struct scripted_listener *l = &n->listeners[side];

	if (!(n->node->roles & (side == SIDE_BROKER ? ROLE_BROKER : ROLE_CONTROLLER)) ||
	    w.now_ns < l->due_ns)
		return;
	if (!l->asked_ns) {
		l->asked_ns = w.now_ns;
		l->due_ns = w.now_ns + ask(n, side);
		return;
	}
	for (size_t i = 0; i < l->answer.len; i++) {
		l->answer.at[i].at_ns = w.now_ns;
		publish(w.observed, &l->answer.at[i]);
	}
	timeline_release(&l->answer);
	observer_note_asked(w.observer, n->node->id, side, l->asked_ns);
	l->due_ns = l->asked_ns + EVERY_MS * MS;
	l->asked_ns = 0;
}

static void pass_time(int64_t until_ns)
{
	while (w.stepped_ns + STEP_MS * MS <= until_ns) {
		w.now_ns = w.stepped_ns += STEP_MS * MS;
		for (size_t i = 0; i < w.len; i++)
			step_process(&w.nodes[i]);
		step_quorum();
		for (int p = 0; p < PARTITIONS; p++)
			step_partition(p);
		for (size_t i = 0; i < 2 * w.len; i++)
			step_listener(&w.nodes[i / 2],
				      i % 2 ? SIDE_CONTROLLER : SIDE_BROKER);
	}
	w.now_ns = until_ns > w.now_ns ? until_ns : w.now_ns;
}

/* ---- the run ---- */

static int scripted_watch(UNUSED struct cluster *c, UNUSED const struct clock *clock,
			  struct record *r, struct observer *o,
			  UNUSED struct engine_watch **out, struct err *e)
{
	w.observer = o;
	w.observed = record_stream(r, "observer.jsonl", e);
	w.engine = w.observed ? record_stream(r, "engine.jsonl", e) : NULL;
	return w.engine ? 0 : -1;
}

static struct cluster *make_cluster(void)
{
	static struct cluster_ops ops;
	struct topology t = {.project = xstrdup("scripted"),
			     .image = xstrdup("apache/kafka:4.3.1")};

	w.len = w.script->is_dedicated ? 6 : 3;
	for (size_t i = 0; i < w.len; i++)
		*topology_add(&t) = (struct node){
			.id = (int32_t)i + 1,
			.name = xasprintf("kafka%zu", i + 1),
			.container = xasprintf("c%zu", i + 1),
			.roles = (i < 3 ? ROLE_CONTROLLER : 0U) |
				 (i + 3 >= w.len ? ROLE_BROKER : 0U)};
	w.fake = fake_cluster_of(&t);
	topology_release(&t);
	ops = *w.fake->base.ops;
	ops.watch = scripted_watch;
	w.fake->base.ops = &ops;
	for (size_t i = 0; i < w.len; i++) {
		w.nodes[i].node = &w.fake->base.topology.nodes[i];
		for (size_t k = 0; k < 2; k++)
			w.nodes[i].listeners[k].due_ns = (int64_t)(i + 5 * k) * STEP_MS *
							 MS;
	}
	return fake_cluster(w.fake);
}

static void load_plan(const char *dir, struct plan *out)
{
	char *path = path_join(dir, "s.yaml");
	char *text = xasprintf(
		"name: s\nseed: 1\ncluster: {compose: s.yaml}\ntopics: {orders: {partitions: 3, replication: 3}}\nwatch: all\n%s",
		w.script->text);
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s = {0};
	int rc;

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &(struct err){0}),
			 0);
	rc = scenario_load(&s, path, &d);
	diags_text(&d, &said);
	ck_assert_msg(rc == 0, "%s", strbuf_text(&said));
	scenario_take_plan(&s, out);
	scenario_release(&s);
	diags_release(&d);
	strbuf_release(&said);
	free(path);
	free(text);
}

static void drive(struct running_scenario *r, const char *journal)
{
	struct run_header header = {.format = RUN_FORMAT,
				    .kchaos = (char[]){"test"},
				    .plan = *r->plan,
				    .topology = *r->topology};
	struct err e = {0};

	event_queue_init(&r->queue);
	parts_open(r);
	r->record = record_create(r->opts->dir, &e);
	ck_assert_msg(r->record && record_header(r->record, &header, &e) == 0, "%s",
		      e.msg);
	r->events = record_stream(r->record, "events.jsonl", &e);
	r->journal = journal_open(journal, &e);
	r->observer = observer_start(r->topology, &r->clock, NULL, NULL, &e);
	r->load = load_start(r->plan, r->topology, &r->clock, r->record, 1, &e);
	ck_assert_msg(r->load && cluster_watch(r->cluster, &r->clock, r->record,
					       r->observer, &r->engine, &e) == 0,
		      "%s", e.msg);
	pass_time(8 * NS_PER_S + MS); /* no answer comes at the very time of an action */
	w.has_begun = true;
	ck_assert_msg(running_phases(r, &e) == 0, "%s", e.msg);
	w.has_begun = w.script->hides_controllers;
	pass_time(w.now_ns + 2 * NS_PER_S);
	running_milestone(r, "end");
	timed_end(&r->timed);
	load_stop(r->load);
	observer_stop(r->observer);
	journal_close(r->journal);
	ck_assert_int_eq(record_close(r->record, &e), 0);
	event_queue_release(&r->queue);
	node_labels_release(&r->node_labels);
	parts_tell(r, MOMENT_LOAD_STOPPED);
	parts_close(r);
	action_progress_release(&r->actions);
}

struct scripted_result scripted_run(const struct script *s)
{
	char *scratch = scratch_dir(), *dir = path_join(scratch, "run"),
	     *journal = path_join(scratch, "journal");
	struct plan plan = {0};
	struct running_scenario r = {
		.plan = &plan,
		.opts = &(struct run_opts){.dir = dir,
					   .ends_at_timeout = s->ends_at_timeout},
		.phase = NO_PHASE,
		.clock = {.fake_now_ns = &w.now_ns, .fake_sleep = pass_time}};

	memset(&w, 0, sizeof(w));
	w.script = s;
	w.controller = -1;
	log_set_level(LOG_ERROR);
	r.cluster = make_cluster();
	r.topology = cluster_topology(r.cluster);
	load_plan(scratch, &plan);
	drive(&r, journal);
	scripted_judge(dir, &w.result);
	for (size_t i = 0; i < 2 * w.len; i++)
		timeline_release(&w.nodes[i / 2].listeners[i % 2].answer);
	fake_cluster_free(w.fake);
	plan_release(&plan);
	free(journal);
	free(dir);
	free(scratch);
	return w.result;
}
