#include "application/capture/capture.h"

#include "application/capture/tap.h"
#include "application/capture/tcpdump.h"
#include "base/log.h"
#include "base/mem.h"

/* A broker needs seconds from the start of its container until it listens. */
#define LOOK_EVERY_NS (100 * NS_PER_MS)
#define RETRY_NS      (10 * NS_PER_S)

#define WHY_LATE  "the broker listened before tcpdump had started"
#define WHY_ENDED "tcpdump ended unexpectedly"

struct captured_broker {
	struct tap_context *context;
	const struct node *node;
	pthread_t thread;
	bool has_thread;
	atomic_bool has_tried; /* to capture it, or it did not run */
	atomic_bool wake;

	/* of its thread, while there is one */
	struct tap *tap, *ending;
	int64_t started_wall_ns; /* of the process that it follows; NEVER: none runs */
	int64_t retry_ns;
	int64_t missed_ns; /* since when it runs without capture; NEVER: it does not */
	char *why_missed;
	bool has_period, has_warned;
};

struct capture {
	struct tap_context context;
	struct captured_broker *brokers;
	size_t len;
};

static int64_t broker_now(const struct captured_broker *b)
{
	return clock_now(b->context->job.clock);
}

/* ---- periods without capture ---- */

static void broker_begin_missing(struct captured_broker *b, int64_t at_ns,
				 const char *why)
{
	if (b->missed_ns == NEVER)
		b->missed_ns = at_ns;
	free(b->why_missed);
	b->why_missed = xstrdup(why);
}

static void broker_end_missing(struct captured_broker *b)
{
	struct traffic_period p = {.node = b->node->id,
				   .begin_ns = b->missed_ns,
				   .end_ns = broker_now(b),
				   .why_not = b->why_missed};

	if (b->missed_ns == NEVER)
		return;
	if (p.begin_ns > p.end_ns)
		p.begin_ns = p.end_ns;
	tap_context_report(b->context, &p);
	b->missed_ns = NEVER;
	b->has_period = true;
}

static void broker_give_up(struct captured_broker *b, const char *why)
{
	broker_begin_missing(b, broker_now(b), why);
	if (!b->has_warned)
		log_warning(CODE_CAPTURE_FAILED, "capture",
			    "the clients of %s are not observed: %s",
			    node_title(b->node).text, why);
	b->has_warned = true;
}

/* ---- the thread of a broker ---- */

/* The tap needs seconds to end, which the next one must not wait for. */
static void broker_end_tap(struct captured_broker *b)
{
	if (!b->tap)
		return;
	tap_end(b->tap);
	tap_free(b->ending);
	b->ending = b->tap;
	b->tap = NULL;
}

static bool broker_has_changed(const struct captured_broker *b)
{
	struct err ignored = {0};
	int64_t wall_ns;

	return sidecar_node_start(b->context->job.cluster, b->node, &wall_ns, &ignored) ==
		       0 &&
	       wall_ns != b->started_wall_ns;
}

static void broker_start_tap(struct captured_broker *b)
{
	struct err e = {0};
	bool was_in_time = false;

	b->tap = tap_start(b->context, b->node, &was_in_time, &b->wake, &e);
	b->retry_ns = broker_now(b) + RETRY_NS;
	if (!b->tap) {
		if (!broker_has_changed(b))
			broker_give_up(b, e.msg);
		return;
	}
	b->has_period = true;
	/* A broker that is stopping does not listen either, but may have done so. */
	if (was_in_time && b->why_missed && strcmp(b->why_missed, WHY_LATE) == 0)
		b->missed_ns = NEVER;
	broker_end_missing(b);
}

/* What an adopted broker did before the run is not missing. */
static void broker_follow_process(struct captured_broker *b, int64_t wall_ns)
{
	const struct capture_job *job = &b->context->job;

	broker_end_tap(b);
	broker_end_missing(b);
	b->started_wall_ns = wall_ns;
	b->retry_ns = 0;
	if (wall_ns != NEVER &&
	    (atomic_load(&b->has_tried) || !cluster_is_adopted(job->cluster)))
		broker_begin_missing(
			b, job->time_from_wall(job->arg, b->node->id, wall_ns), WHY_LATE);
}

static void broker_notice_failure(struct captured_broker *b)
{
	if (!b->tap || tap_failure_ns(b->tap) == NEVER)
		return;
	broker_begin_missing(b, tap_failure_ns(b->tap), WHY_ENDED);
	broker_end_tap(b);
}

static bool broker_is_stopped(const struct captured_broker *b)
{
	return atomic_load(&b->context->end_ns) != NEVER;
}

static void broker_look(struct captured_broker *b)
{
	struct err away = {0}; /* the run notices an engine that does not respond */
	int64_t wall_ns;

	if (b->tap)
		tap_look_for_hidden(b->tap);
	broker_notice_failure(b);
	if (sidecar_node_start(b->context->job.cluster, b->node, &wall_ns, &away) < 0) {
		if (!b->tap)
			broker_begin_missing(b, broker_now(b), "Docker did not respond");
		return;
	}
	if (wall_ns != b->started_wall_ns || wall_ns == NEVER)
		broker_follow_process(b, wall_ns);
	if (wall_ns != NEVER && !b->tap && broker_now(b) >= b->retry_ns &&
	    !broker_is_stopped(b))
		broker_start_tap(b);
}

static void *broker_follow(void *arg)
{
	struct captured_broker *b = arg;
	const struct capture_job *job = &b->context->job;

	for (;;) {
		int64_t next_ns = broker_now(b) + LOOK_EVERY_NS;

		atomic_store(&b->wake, false);
		broker_look(b);
		atomic_store(&b->has_tried, true);
		if (broker_is_stopped(b))
			return NULL;
		if (b->started_wall_ns != NEVER)
			sidecar_await_node_end(job->cluster, b->node, &b->wake);
		clock_sleep_until(job->clock, next_ns);
	}
}

/* ---- all brokers ---- */

static void broker_prepare(struct captured_broker *b,
			   const struct captured_broker *before)
{
	struct cluster *cluster = b->context->job.cluster;
	struct err e = {0};

	if (before && before->node->host == b->node->host && before->why_missed)
		broker_give_up(b, before->why_missed);
	else if (sidecar_prepare(cluster, b->node, &e) < 0)
		broker_give_up(b, e.msg);
}

struct capture *capture_new(const struct capture_job *job)
{
	const struct topology *t = cluster_topology(job->cluster);
	struct capture *c = xcalloc(1, sizeof(*c));

	c->context.job = *job;
	atomic_init(&c->context.end_ns, NEVER);
	(void)pthread_mutex_init(&c->context.sink_lock, NULL);
	peers_init(&c->context.peers);
	c->brokers = xcalloc(t->len, sizeof(*c->brokers));
	for (size_t i = 0; i < t->len; i++) {
		struct captured_broker *b = &c->brokers[c->len];

		if (!(t->nodes[i].roles & ROLE_BROKER))
			continue;
		b->context = &c->context;
		b->node = &t->nodes[i];
		b->started_wall_ns = b->missed_ns = NEVER;
		broker_prepare(b, c->len++ ? b - 1 : NULL);
	}
	return c;
}

static bool broker_runs(const struct captured_broker *b)
{
	return broker_has_changed(b); /* it was not known to */
}

static void broker_start_thread(struct captured_broker *b)
{
	const char *why_not = tcpdump_why_not(&b->node->listens);

	if (cluster_shares_network(b->context->job.cluster, b->node))
		broker_give_up(
			b,
			"it is in the network of its host, where clients cannot be told from nodes");
	else if (why_not)
		broker_give_up(b, why_not);
	else if (pthread_create(&b->thread, NULL, broker_follow, b) != 0)
		broker_give_up(b, "cannot start a thread");
	else
		b->has_thread = true;
}

void capture_attach(struct capture *c, bool all)
{
	const struct clock *clock = c->context.job.clock;

	for (struct captured_broker *b = c->brokers; b < c->brokers + c->len; b++)
		if (!b->has_thread && b->missed_ns == NEVER && (all || broker_runs(b)))
			broker_start_thread(b);
	for (struct captured_broker *b = c->brokers; b < c->brokers + c->len; b++)
		while (b->has_thread && !atomic_load(&b->has_tried))
			clock_sleep_until(clock, clock_now(clock) + LOOK_EVERY_NS / 5);
}

static void broker_finish(struct captured_broker *b)
{
	int64_t end_ns = atomic_load(&b->context->end_ns);
	const struct traffic_period nothing = {
		.node = b->node->id, .begin_ns = end_ns, .end_ns = end_ns};

	if (b->has_thread)
		(void)pthread_join(b->thread, NULL);
	tap_free(b->ending);
	tap_free(b->tap);
	broker_end_missing(b);
	if (!b->has_period) /* it never ran */
		tap_context_report(b->context, &nothing);
	free(b->why_missed);
}

void capture_stop(struct capture *c)
{
	if (!c)
		return;
	atomic_store(&c->context.end_ns, clock_now(c->context.job.clock));
	for (size_t i = 0; i < c->len; i++)
		atomic_store(&c->brokers[i].wake, true);
	for (size_t i = 0; i < c->len; i++)
		broker_finish(&c->brokers[i]);
	peers_release(&c->context.peers);
	(void)pthread_mutex_destroy(&c->context.sink_lock);
	free(c->brokers);
	free(c);
}
