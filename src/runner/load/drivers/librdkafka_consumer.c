/*
 * librdkafka_consumer.c - the driver of a workload that librdkafka reads.
 *
 * The members of a workload share the topic. In a group, the coordinator assigns the partitions.
 * Without a group, partition p belongs to member p % members and is read from where the run began; a
 * client that is started again continues after the last record received, because no coordinator
 * stores its position.
 */
#include "base/log.h"
#include "base/mem.h"
#include "runner/load/received_records.h"
#include "runner/load/signals.h"

enum {
	WAIT_MS = 100,   /* time limit for a record; then the flags are read again */
	LEAVE_MS = 2000, /* for the response of the coordinator */
};

struct consumer {
	/* NULL: it has ended, or not started */
	struct kconsumer *handle;
	/* it has reported, since the last record, that no broker is reachable */
	bool said_down;
	/* it has reported that it cannot read any more */
	bool said_fatal;
	/* it works on the record that it has taken at `taken_ns` */
	bool is_working;
	int64_t taken_ns;
	int32_t partition;
	int64_t offset;
	/* with client.rack */
	bool may_read_followers;
	struct recorded_signals signals;
};

static int consumer_check(const struct workload_plan *w, struct err *e)
{
	struct kconsumer_params p = {
		.topic = w->topic, .group = w->group, .config = &w->config};
	struct kconsumer *made = kconsumer_new(&p, e);

	kconsumer_free(made);
	return made ? 0 : -1;
}

static unsigned consumer_librdkafka_clients(const struct workload_plan *w)
{
	return w->group ? CLIENT_GROUP : CLIENT_CONSUMER;
}

static void consumer_on_error(void *arg, int code, const char *text)
{
	struct client *c = arg;
	struct consumer *k = c->data;
	char why[256] = "";
	int cause = code == CLIENT_ERR_FATAL && k->handle
			    ? kconsumer_fatal(k->handle, why, sizeof(why))
			    : 0;

	counter_set(&c->counters->error, cause ? cause : code);
	log_debug(c->plan->name, "%s: %s", client_error_name(code), text);
	if (code == CLIENT_ERR_MAX_POLL)
		signals_note(c, SIGNAL_POLL_OVERDUE);
	if (code == CLIENT_ERR_FATAL && !k->said_fatal) {
		k->said_fatal = true;
		atomic_store(&c->has_died, true);
		client_fact(c, FACT(FATAL, cause ? why : text));
	}
	if (code == CLIENT_ERR_ALL_BROKERS_DOWN && !k->said_down) {
		k->said_down = true; /* the client repeats this every second */
		client_event(c, "client: %s", text);
	}
}

static void consumer_on_throttle(void *arg, int32_t node, int64_t for_ns)
{
	struct client *c = arg;
	struct consumer *k = c->data;

	signals_note_throttling(&k->signals, c, node, for_ns);
}

static void consumer_on_commit_failed(void *arg, int code, int32_t partition,
				      int64_t offset)
{
	char offset_text[24], partition_text[12], code_text[12];

	(void)snprintf(offset_text, sizeof(offset_text), "%lld", (long long)offset);
	(void)snprintf(partition_text, sizeof(partition_text), "%d", (int)partition);
	(void)snprintf(code_text, sizeof(code_text), "%d", code);
	client_fact(arg, FACT(COMMIT_FAILED, offset_text, partition_text, code_text,
			      client_error_name(code)));
}

static int assign_share(struct client *c, struct kconsumer *handle, struct err *e)
{
	const struct marks *received = &c->team->received;
	const struct topic_plan *topic = &c->control->plan->topics[c->team->topic];

	for (int p = c->member; p < received->len; p += c->plan->members) {
		int64_t next = marks_get(received, p);

		if (!next)
			next = topic_start_offset(topic, p);
		if (kconsumer_assign(handle, p, next ? next : KOFFSET_BEGIN, e) < 0)
			return -1;
		atomic_fetch_add(&c->assigned, 1);
	}
	return 0;
}

static int consumer_start(struct client *c, struct err *e)
{
	struct consumer *k = c->data;
	struct params config = group_member_config(c);
	struct kconsumer_params p = {
		.cluster = c->control->topology,
		.bootstrap = &c->plan->bootstrap_nodes,
		.topic = c->plan->topic,
		.group = c->plan->group,
		.config = &config,
		.commit = c->plan->commit,
		.on_commit_failed = consumer_on_commit_failed,
		.on_rebalance = received_note_rebalance,
		.on_error = consumer_on_error,
		.on_throttle = consumer_on_throttle,
		.arg = c,
	};

	k->may_read_followers = params_get(&config, "client.rack") != NULL;
	k->handle = kconsumer_new(&p, e);
	params_release(&config);
	if (!k->handle)
		return -1;
	if (c->plan->group || assign_share(c, k->handle, e) == 0)
		return 0;
	kconsumer_free(k->handle);
	k->handle = NULL;
	return -1;
}

static int consumer_open(struct client *c, struct err *e)
{
	c->data = xcalloc(1, sizeof(struct consumer));
	return client_awaits_start(c) ? 0 : consumer_start(c, e);
}

static int64_t consumer_done_ns(const struct client *c)
{
	const struct consumer *k = c->data;

	return k->taken_ns + atomic_load(&c->each_record_ns);
}

/*
 * Lets a part of `each_record` pass, without a poll, so that max.poll.interval.ms applies. False: the record is done.
 * Records take no time outside the phases: neither the warm-up nor the end waits for a backlog.
 */
static bool consumer_work(struct client *c)
{
	struct consumer *k = c->data;
	int64_t done_ns = consumer_done_ns(c);

	k->is_working = k->is_working && done_ns > k->taken_ns &&
			control_is_scheduling(c->control) &&
			control_now(c->control) < done_ns;
	if (k->is_working)
		control_sleep(c->control, done_ns);
	return k->is_working;
}

static bool consumer_poll(struct client *c)
{
	struct consumer *k = c->data;
	struct kmessage m;
	int error;

	/* After a fatal error librdkafka goes on fetching, but an application ends. */
	if (client_state_of(c) != CLIENT_RUNNING || k->said_fatal) {
		control_sleep(c->control, INT64_MAX);
		return true;
	}
	if (consumer_work(c))
		return true;
	switch (kconsumer_poll(k->handle, WAIT_MS, &m, &error)) {
	case KPOLL_MESSAGE:
		k->said_down = false;
		k->is_working = true;
		k->partition = m.partition;
		k->offset = m.offset;
		k->taken_ns = control_now(c->control);
		received_note_record(c, &m, k->taken_ns);
		if (k->may_read_followers)
			signals_note_source(&k->signals, c, m.partition,
					    kmessage_broker(&m));
		break;
	case KPOLL_ERROR:
		if (error == CLIENT_ERR_NO_START)
			signals_note_no_offset(c, m.partition);
		consumer_on_error(c, error, "while consuming");
		break;
	case KPOLL_NOTHING:
	case KPOLL_END: break;
	}
	return true;
}

static int64_t consumer_leave(struct client *c)
{
	struct consumer *k = c->data;

	if (k->handle && c->plan->group)
		kconsumer_leave(k->handle, LEAVE_MS);
	return 0;
}

static void consumer_note_unfinished(struct client *c)
{
	const struct consumer *k = c->data;
	char offset[24], partition[12], taken[24];

	if (!c->plan->group || !k->is_working ||
	    control_now(c->control) >= consumer_done_ns(c))
		return;
	(void)snprintf(offset, sizeof(offset), "%lld", (long long)k->offset);
	(void)snprintf(partition, sizeof(partition), "%d", (int)k->partition);
	(void)snprintf(taken, sizeof(taken), "%lld", (long long)k->taken_ns);
	client_fact(c, FACT(UNFINISHED, offset, partition, taken));
}

static int consumer_change(struct client *c, struct client_effect *effect, struct err *e)
{
	struct consumer *k = c->data;

	if (effect->state == CLIENT_RUNNING)
		return k->handle ? 0 : consumer_start(c, e);
	(void)kconsumer_assignment(k->handle, &effect->text);
	if (effect->state == CLIENT_PAUSED)
		return 0;
	effect->event_ns = effect->at_ns;
	if (effect->state == CLIENT_STOPPED)
		(void)consumer_leave(c);
	else
		consumer_note_unfinished(c);
	kconsumer_free(k->handle);
	*k = (struct consumer){0};
	if (effect->state == CLIENT_STOPPED)
		effect->at_ns = control_now(c->control); /* after it has left its group */
	return 0;
}

static void consumer_release(struct client *c)
{
	struct consumer *k = c->data;

	kconsumer_free(k->handle);
	signals_release(&k->signals);
	free(k);
}

const struct client_ops librdkafka_consumer_ops = {
	.check = consumer_check,
	.librdkafka_clients = consumer_librdkafka_clients,
	.open = consumer_open,
	.poll = consumer_poll,
	.change = consumer_change,
	.finish = consumer_leave,
	.release = consumer_release,
};
