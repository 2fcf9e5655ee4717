#include "runner/observe/observer.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "model/cluster/address_book.h"
#include "runner/observe/probe.h"
#include "runner/observe/quorum_relay.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <unistd.h>

/* A longer delay of the loop is recorded as a gap. */
#define GAP_NS (250 * NS_PER_MS)

struct observer {
	const struct clock *clock;
	const struct topology *topology;
	struct stream *stream;
	pthread_t thread;
	int wake[2]; /* a pipe: stop or snapshot is set */
	atomic_bool stop;
	atomic_bool snapshot;
	pthread_mutex_t lock; /* `view` */
	struct view view;
	struct probe *probes; /* the thread's own, as the two below */
	size_t n_probes;
	struct pollfd *polled; /* one per probe, then the pipe's end */
	struct probe_timing pace;
	struct quorum_relay relay;
	/* A broker has listed the brokers of an external cluster anew. */
	bool may_have_grown;
};

/* Under the lock even while released readers wait: a copy of the view must be of one moment. */
void observer_apply(struct observer *o, const struct event *ev)
{
	(void)pthread_mutex_lock(&o->lock); /* fails on misuse only */
	view_apply(&o->view, ev);
	(void)pthread_mutex_unlock(&o->lock);
}

void observer_view(struct observer *o, struct view *out)
{
	(void)pthread_mutex_lock(&o->lock);
	view_copy(out, &o->view);
	(void)pthread_mutex_unlock(&o->lock);
}

void observer_note_action(struct observer *o, bool may_cut)
{
	(void)pthread_mutex_lock(&o->lock);
	o->view.acted_ns = clock_now(o->clock);
	if (may_cut)
		o->view.cut_ns = o->view.acted_ns;
	(void)pthread_mutex_unlock(&o->lock);
}

void observer_note_asked(struct observer *o, int32_t node, enum side side,
			 int64_t asked_ns)
{
	struct node_view *n;

	(void)pthread_mutex_lock(&o->lock);
	n = view_node(&o->view, node);
	if (n) {
		n->asked_ns[side] = asked_ns;
		n->is_hidden[side] = false;
	}
	(void)pthread_mutex_unlock(&o->lock);
}

bool observer_has_asked_all(struct observer *o, const struct ids *without)
{
	for (size_t i = 0; i < o->n_probes; i++)
		if (!atomic_load(&o->probes[i].has_asked) &&
		    !ids_has(without, o->probes[i].node))
			return false;
	return true;
}

static void observer_wake(struct observer *o)
{
	/* This fails only if the pipe is full of wake-ups. */
	if (write(o->wake[1], "", 1) < 0)
		log_debug("observer", "wake-up: %s", ERRNO_TEXT(errno));
}

void observer_snapshot(struct observer *o)
{
	atomic_store(&o->snapshot, true);
	observer_wake(o);
}

static void observer_publish(void *arg, const struct event *ev)
{
	struct observer *o = arg;

	o->may_have_grown |= ev->kind == EVENT_REGISTERED && o->topology->addresses;
	observer_apply(o, ev);
	if (o->stream)
		stream_event(o->stream, ev);
}

/* Returns when the next question is due at the latest. */
static int64_t observer_prepare_poll(struct observer *o)
{
	int64_t deadline = INT64_MAX;

	for (size_t i = 0; i < o->n_probes; i++) {
		int64_t at = probe_deadline(&o->probes[i]);

		o->polled[i] = (struct pollfd){0};
		o->polled[i].fd = probe_want(&o->probes[i], &o->polled[i].events);
		if (at < deadline)
			deadline = at;
	}
	o->polled[o->n_probes] = (struct pollfd){.fd = o->wake[0], .events = POLLIN};
	return deadline;
}

static void wait_until(struct observer *o, int64_t deadline)
{
	int64_t left = deadline - clock_now(o->clock);
	int64_t ms = left > 0 ? left / NS_PER_MS + 1 : 0;

	if (poll(o->polled, (nfds_t)o->n_probes + 1, ms < INT_MAX ? (int)ms : INT_MAX) >
	    0)
		return;
	for (size_t i = 0; i <= o->n_probes; i++)
		o->polled[i].revents = 0; /* a signal: nothing was found out */
}

static void observer_publish_gap(struct observer *o, int64_t deadline, int64_t now_ns)
{
	struct event ev = EVENT(GAP, now_ns);

	if (now_ns - deadline <= GAP_NS)
		return;
	ev.late_ns = now_ns - deadline;
	observer_publish(o, &ev);
	log_debug("observer", "did not look for %s", DURATION_TEXT(ev.late_ns));
}

static void observer_handle_wakeup(struct observer *o)
{
	char orders[64];

	if (!(o->polled[o->n_probes].revents & POLLIN))
		return;
	if (read(o->wake[0], orders, sizeof(orders)) < 0)
		return; /* the wake-up was read already */
	if (atomic_exchange(&o->snapshot, false))
		for (size_t i = 0; i < o->n_probes; i++)
			probe_forget(&o->probes[i]);
}

/* The run's topic grows with the brokers, and each of them is asked about it. */
static int64_t observer_slowdown(const struct topology *t)
{
	enum { BROKERS_AT_FULL_PACE = 10, SLOWEST = 4 };
	size_t times = 1 + topology_brokers(t) / (BROKERS_AT_FULL_PACE + 1);

	return times < SLOWEST ? (int64_t)times : SLOWEST;
}

static struct probe *observer_add_probe(struct observer *o, const struct node *n,
					enum side side, bool is_relay)
{
	struct probe *p = GROW(o->probes, o->n_probes);

	p->node = n->id;
	p->side = side;
	p->is_relay = is_relay;
	p->pace = o->pace;
	if (topology_is_external(o->topology) && !is_relay)
		p->pace.every_ns *= observer_slowdown(o->topology);
	p->publish = is_relay ? quorum_relay_take : observer_publish;
	p->arg = is_relay ? (void *)&o->relay : o;
	probe_init(p, o->topology, n);
	free(o->polled);
	o->polled = xcalloc(o->n_probes + 1, sizeof(*o->polled));
	return p;
}

/* ---- external clusters ---- */

/* After a round of the relay. If that has failed, the next broker that responds is asked. */
static void observer_follow_relay(struct observer *o, struct probe *p)
{
	int64_t now_ns = clock_now(o->clock);
	struct ids up = {0};
	size_t next = 0;

	for (size_t i = 0; i < o->n_probes; i++) {
		if (o->probes[i].is_relay || o->probes[i].reach != REACH_UP)
			continue;
		ids_add(&up, o->probes[i].node);
		next = o->probes[i].node == p->conn.node ? up.len : next;
	}
	if (p->reach == REACH_DOWN && up.len)
		p->conn.node = up.id[next % up.len];
	if (now_ns - o->relay.answered_ns >= o->pace.timeout_ns)
		quorum_relay_expire(&o->relay, &up, now_ns);
	if (o->relay.answered_ns >= p->asked_ns ||
	    now_ns - o->relay.answered_ns >= o->pace.timeout_ns)
		for (size_t i = 0; i < o->topology->len; i++)
			observer_note_asked(o, o->topology->nodes[i].id, SIDE_CONTROLLER,
					    p->asked_ns);
	ids_release(&up);
}

static void observer_add_joined(struct observer *o)
{
	struct topology all = {0};

	o->may_have_grown = false;
	topology_add_brokers(&all, o->topology->addresses,
			     topology_protocol(o->topology));
	(void)pthread_mutex_lock(&o->lock);
	for (size_t i = 0; i < all.len; i++) {
		if (view_node(&o->view, all.nodes[i].id))
			continue;
		view_add_node(&o->view, &all.nodes[i]);
		probe_first(observer_add_probe(o, &all.nodes[i], SIDE_BROKER, false),
			    clock_now(o->clock));
	}
	(void)pthread_mutex_unlock(&o->lock);
	topology_release(&all);
}

/* ---- the thread ---- */

static void observer_run_probe(struct observer *o, struct probe *p, short revents)
{
	int64_t before_ns = p->asked_ns;

	probe_run(p, revents, clock_now(o->clock));
	if (p->asked_ns == before_ns)
		return;
	if (p->is_relay)
		observer_follow_relay(o, p);
	else
		observer_note_asked(o, p->node, p->side, p->asked_ns);
	atomic_store(&p->has_asked, true);
}

static void *observer_run(void *arg)
{
	struct observer *o = arg;
	int64_t worked_ns = NEVER;

	while (o->n_probes && !atomic_load(&o->stop)) {
		int64_t deadline = observer_prepare_poll(o), now;

		wait_until(o, deadline);
		now = clock_now(o->clock);
		observer_publish_gap(o, deadline > worked_ns ? deadline : worked_ns, now);
		observer_handle_wakeup(o);
		for (size_t i = 0; i < o->n_probes; i++)
			observer_run_probe(o, &o->probes[i], o->polled[i].revents);
		if (o->may_have_grown)
			observer_add_joined(o);
		/* A probe that runs after a stall sets its next deadline from then on. */
		worked_ns = clock_now(o->clock);
		observer_publish_gap(o, now, worked_ns);
	}
	return NULL;
}

static void observer_add_listener(struct observer *o, size_t i, enum side side)
{
	const struct node *n = &o->topology->nodes[i];

	o->view.nodes[i].is_hidden[side] = !(side == SIDE_BROKER ? n->broker.host
								 : n->controller.host);
	if (!o->view.nodes[i].is_hidden[side])
		(void)observer_add_probe(o, n, side, false);
}

static void add_probes(struct observer *o, int64_t spread_ns)
{
	const struct topology *t = o->topology;
	int64_t now = clock_now(o->clock);

	for (size_t i = 0; i < t->len; i++) {
		if (t->nodes[i].roles & ROLE_CONTROLLER)
			observer_add_listener(o, i, SIDE_CONTROLLER);
		if (t->nodes[i].roles & ROLE_BROKER)
			observer_add_listener(o, i, SIDE_BROKER);
	}
	if (topology_is_external(t) && topology_voters(t) && o->n_probes)
		(void)observer_add_probe(o, topology_by_id(t, o->probes[0].node),
					 SIDE_CONTROLLER, true);
	/* Nodes are asked in turn. Both listeners of a node share one wake-up. */
	for (size_t i = 0; i < t->len; i++)
		for (size_t k = 0; k < o->n_probes; k++)
			if (o->probes[k].node == t->nodes[i].id)
				probe_first(&o->probes[k],
					    now + (int64_t)i * spread_ns /
							    (int64_t)t->len);
}

/* The pace for external clusters is the budget that docs/guides/any-cluster.md states. */
static struct probe_timing pace_of(const struct topology *t,
				   const struct observer_opts *opts)
{
	struct probe_timing p = {100 * NS_PER_MS, 500 * NS_PER_MS, NS_PER_S, 0};

	if (topology_is_external(t))
		p = (struct probe_timing){250 * NS_PER_MS, NS_PER_S,
					  topology_allow_distance(t, 2 * NS_PER_S),
					  250 * NS_PER_MS};

	if (opts && opts->every_ns)
		p.every_ns = opts->every_ns;
	if (opts && opts->registered_every_ns)
		p.registered_every_ns = opts->registered_every_ns;
	if (opts && opts->timeout_ns)
		p.timeout_ns = opts->timeout_ns;
	return p;
}

static void observer_free(struct observer *o)
{
	for (size_t i = 0; i < o->n_probes; i++)
		probe_release(&o->probes[i]);
	free(o->probes);
	quorum_relay_release(&o->relay);
	free(o->polled);
	view_release(&o->view);
	(void)pthread_mutex_destroy(&o->lock);
	for (int i = 0; i < 2; i++)
		if (o->wake[i] >= 0)
			(void)close(o->wake[i]);
	free(o);
}

static int observer_start_thread(struct observer *o, struct err *e)
{
	int why;

	if (os_pipe(o->wake) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot start the observer");
	for (int i = 0; i < 2; i++)
		(void)fcntl(o->wake[i], F_SETFL, O_NONBLOCK); /* cannot fail for a pipe */
	why = pthread_create(&o->thread, NULL, observer_run, o);
	errno = why;
	return why ? err_set_errno(e, CODE_NO_RESOURCE, "cannot start the observer") : 0;
}

struct observer *observer_start(const struct topology *t, const struct clock *c,
				struct record *r,
				const struct observer_opts *opts /* or NULL */,
				struct err *e)
{
	struct observer *o = xcalloc(1, sizeof(*o));

	o->clock = c;
	o->topology = t;
	o->pace = pace_of(t, opts);
	o->relay = (struct quorum_relay){
		.topology = t, .publish = observer_publish, .arg = o};
	(void)pthread_mutex_init(&o->lock, NULL); /* cannot fail on Linux */
	view_init(&o->view, t);
	o->view.is_live = true;
	add_probes(o, opts && opts->begins_at_once ? 0 : o->pace.every_ns);
	o->wake[0] = o->wake[1] = -1;
	if (r)
		o->stream = record_stream(r, "observer.jsonl", e);
	if ((!r || o->stream) && observer_start_thread(o, e) == 0)
		return o;
	observer_free(o);
	return NULL;
}

void observer_stop(struct observer *o)
{
	if (!o)
		return;
	atomic_store(&o->stop, true);
	observer_wake(o);
	(void)pthread_join(o->thread, NULL); /* not joined yet */
	observer_free(o);
}
