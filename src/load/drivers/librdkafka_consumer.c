#include "load/drivers/librdkafka_consumer.h"

#include "base/log.h"
#include "base/mem.h"
#include "kafka/client/consumer.h"
#include "load/drivers/java_consumer.h"

enum {
	WAIT_MS = 100,   /* time limit for a record; then the flags are read again */
	LEAVE_MS = 2000, /* for the response of the coordinator */
	JAVA_LEAVE_MS = 10000, /* and for the end of the process */
};

struct consumer {
	struct control *control;
	const struct workload_plan *plan;
	int member;
	int partitions;           /* partitions of the topic */
	struct kconsumer *client; /* NULL: it has ended, or is a Java client */
	struct java_consumer *java;
	struct stream *rows;
	struct marks *received;
	int64_t foreign;
	bool said_down; /* it has reported, since the last record, that no broker is reachable */
	bool said_fatal; /* it has reported that it cannot read any more */
	atomic_int assigned;
	atomic_bool has_died;
	struct client_switch client_switch;
	struct live_counters *live_counters;
	pthread_t thread;
};

static void consumer_on_rebalance(void *arg, bool assigned, int n, const char *text)
{
	struct consumer *c = arg;

	atomic_fetch_add(&c->assigned, assigned ? n : -n);
	control_event(c->control, c->plan->name, c->member, "%s %s",
		      assigned ? "assigned" : "revoked", text);
}

static void consumer_on_error(void *arg, int code, const char *text)
{
	struct consumer *c = arg;

	counter_set(&c->live_counters->error, code);
	log_debug(c->plan->name, "%s: %s", client_error_name(code), text);
	if (code == CLIENT_ERR_FATAL && !c->said_fatal) {
		c->said_fatal = true;
		atomic_store(&c->has_died, true);
		control_event(c->control, c->plan->name, c->member, "fatal: %s", text);
	}
	if (code == CLIENT_ERR_ALL_BROKERS_DOWN && !c->said_down) {
		c->said_down = true; /* the client repeats this every second */
		control_event(c->control, c->plan->name, c->member, "client: %s", text);
	}
}

static void consumer_on_message(void *arg, const struct kmessage *m, int64_t now)
{
	struct consumer *c = arg;
	struct stamp stamp;

	c->said_down = false;
	marks_raise(c->received, m->partition, m->offset + 1);
	if (!control_read_stamp(c->control, m->value, m->value_len, &stamp)) {
		c->foreign++;
		return;
	}
	stream_consumed(c->rows, &(struct consumed){.received_ns = now,
						    .offset = m->offset,
						    .seq = stamp.seq,
						    .producer = stamp.producer,
						    .partition = (uint16_t)m->partition});
	counter_increment(&c->live_counters->acked);
	counter_set(&c->live_counters->last_good_ns, now);
	counter_set(&c->live_counters->error, 0);
}

static int assign_share(struct consumer *c, struct err *e)
{
	for (int p = c->member; p < c->partitions; p += c->plan->members) {
		int64_t next = marks_get(c->received, p);

		if (kconsumer_assign(c->client, p, next ? next : KOFFSET_BEGIN, e) < 0)
			return -1;
		atomic_fetch_add(&c->assigned, 1);
	}
	return 0;
}

/* A group removes a member if another one has the same group.instance.id. So each gets its own: "ID-0", "ID-1",
 * ... */
static struct params consumer_config(const struct consumer *c)
{
	const struct params *all = &c->plan->config;
	struct params own = {0};

	for (size_t i = 0; i < all->len; i++) {
		const struct param *x = &all->item[i];
		bool is_id = strcmp(x->name, "group.instance.id") == 0;
		char *text = is_id && c->plan->members > 1
				     ? xasprintf("%s-%d", x->text, c->member)
				     : xstrdup(x->text);

		params_set(&own, x->name, text, x->num);
		free(text);
	}
	return own;
}

static int consumer_open_java(struct consumer *c, struct err *e)
{
	struct params config = consumer_config(c);
	struct java_consumer_spec spec = {.control = c->control,
					  .workload = c->plan,
					  .member = c->member,
					  .config = &config,
					  .on_message = consumer_on_message,
					  .on_rebalance = consumer_on_rebalance,
					  .arg = c};

	c->java = java_consumer_start(&spec, e);
	params_release(&config);
	return c->java ? 0 : -1;
}

static int open_client(struct consumer *c, struct err *e)
{
	struct params config = consumer_config(c);
	struct kconsumer_params p = {
		.cluster = c->control->topology,
		.topic = c->plan->topic,
		.group = c->plan->group,
		.config = &config,
		.on_rebalance = consumer_on_rebalance,
		.on_error = consumer_on_error,
		.arg = c,
	};

	c->client = kconsumer_new(&p, e);
	params_release(&config);
	if (!c->client)
		return -1;
	return c->plan->group ? 0 : assign_share(c, e);
}

/* ---- ended, paused and started again ---- */

static void consumer_close(struct consumer *c, bool is_in_order)
{
	if (c->plan->group && is_in_order)
		kconsumer_leave(c->client, LEAVE_MS);
	kconsumer_free(c->client);
	c->client = NULL;
	c->said_down = c->said_fatal = false;
}

static void consumer_confirm(struct consumer *c, enum client_state state, int64_t at_ns,
			     const char *verb, const struct strbuf *partitions)
{
	char *text = xasprintf("%s %s", verb, strbuf_text(partitions));

	client_switch_confirm(&c->client_switch, state, at_ns, text);
	free(text);
}

static void consumer_report_end(struct consumer *c, enum client_state how, int64_t at_ns,
				const struct strbuf *had)
{
	control_event_at(c->control, c->plan->name, c->member, at_ns, "%s; had %s",
			 how == CLIENT_KILLED ? "killed" : "stopped", strbuf_text(had));
	control_event_at(c->control, c->plan->name, c->member, at_ns, "revoked %s",
			 strbuf_text(had));
	atomic_store(&c->assigned, 0);
}

static void consumer_end(struct consumer *c, enum client_state how)
{
	int64_t at = control_now(c->control);
	struct strbuf had = STRBUF_INIT;

	(void)kconsumer_assignment(c->client, &had);
	consumer_report_end(c, how, at, &had);
	consumer_close(c, how == CLIENT_STOPPED);
	if (how == CLIENT_STOPPED)
		at = control_now(c->control); /* after it has left its group */
	consumer_confirm(c, how, at, "had", &had);
	strbuf_release(&had);
}

/* Java's client goes on reading until the signal arrives: it has ended when it received its last record. */
static void consumer_end_java(struct consumer *c, enum client_state how)
{
	int64_t at = control_now(c->control), left;
	struct strbuf had = STRBUF_INIT;
	struct err why = {0};

	java_consumer_assignment(c->java, &had);
	if (how == CLIENT_STOPPED && !java_consumer_leave(c->java, JAVA_LEAVE_MS))
		how = CLIENT_KILLED; /* below, as it does not end */
	if (how == CLIENT_KILLED && java_consumer_kill(c->java, &why) < 0) {
		client_switch_refuse(&c->client_switch, &why);
		strbuf_release(&had);
		return;
	}
	left = control_now(c->control);
	if (java_consumer_last_ns(c->java) > at)
		at = java_consumer_last_ns(c->java);
	consumer_report_end(c, how, at, &had);
	java_consumer_free(c->java);
	c->java = NULL;
	consumer_confirm(c, client_switch_wanted(&c->client_switch),
			 how == CLIENT_STOPPED ? left : at, "had", &had);
	strbuf_release(&had);
}

static int consumer_open(struct consumer *c, struct err *e)
{
	return c->plan->is_java ? consumer_open_java(c, e) : open_client(c, e);
}

static void consumer_run_again(struct consumer *c)
{
	int64_t at = control_now(c->control);
	bool was_paused = c->client || c->java;
	struct err why = {0};

	if ((c->java && java_consumer_freeze(c->java, false, &why) < 0) ||
	    (!was_paused && consumer_open(c, &why) < 0)) {
		client_switch_refuse(&c->client_switch, &why);
		return;
	}
	control_event(c->control, c->plan->name, c->member,
		      was_paused ? "resumed" : "started again");
	client_switch_confirm(&c->client_switch, CLIENT_RUNNING, at, "runs again");
}

static void consumer_pause(struct consumer *c)
{
	struct strbuf has = STRBUF_INIT;
	struct err why = {0};

	if (c->java && java_consumer_freeze(c->java, true, &why) < 0) {
		client_switch_refuse(&c->client_switch, &why);
		return;
	}
	if (c->java)
		java_consumer_assignment(c->java, &has);
	else
		(void)kconsumer_assignment(c->client, &has);
	control_event(c->control, c->plan->name, c->member, "paused; has %s",
		      strbuf_text(&has));
	consumer_confirm(c, CLIENT_PAUSED, control_now(c->control), "has", &has);
	strbuf_release(&has);
}

/* Makes the requested change. False: the client does not run. */
static bool consumer_follow_switch(struct consumer *c)
{
	enum client_state want = client_switch_wanted(&c->client_switch);

	if (want != client_switch_state(&c->client_switch)) {
		if (want == CLIENT_RUNNING)
			consumer_run_again(c);
		else if (want == CLIENT_PAUSED)
			consumer_pause(c);
		else if (c->java)
			consumer_end_java(c, want);
		else
			consumer_end(c, want);
	}
	return client_switch_state(&c->client_switch) == CLIENT_RUNNING;
}

/* ---- the thread ---- */

static void consumer_poll(struct consumer *c)
{
	struct kmessage m;
	int error;

	switch (kconsumer_poll(c->client, WAIT_MS, &m, &error)) {
	case KPOLL_MESSAGE: consumer_on_message(c, &m, control_now(c->control)); break;
	case KPOLL_ERROR: consumer_on_error(c, error, "while consuming"); break;
	case KPOLL_NOTHING:
	case KPOLL_END: break;
	}
}

static void consumer_leave(struct consumer *c)
{
	if (c->java)
		(void)java_consumer_leave(c->java, LEAVE_MS); /* it is removed anyway */
	else if (c->client && c->plan->group)
		kconsumer_leave(c->client, LEAVE_MS);
}

static void *consumer_main(void *arg)
{
	struct consumer *c = arg;

	control_event(c->control, c->plan->name, c->member, "start");
	while (!atomic_load(&c->control->quit)) {
		bool is_running = consumer_follow_switch(c);

		if (c->java) /* also while it is frozen: what it had received may arrive late */
			atomic_store(&c->has_died,
				     !java_consumer_poll(c->java, LOAD_GLANCE_MS));
		else if (is_running)
			consumer_poll(c);
		else
			clock_sleep_until(c->control->clock,
					  control_now(c->control) +
						  LOAD_GLANCE_MS * NS_PER_MS);
	}
	consumer_leave(c);
	control_event(c->control, c->plan->name, c->member,
		      "stop; records that are not of this run: %lld",
		      (long long)c->foreign);
	return NULL;
}

static void consumer_free(struct consumer *c)
{
	java_consumer_free(c->java);
	kconsumer_free(c->client);
	free(c->live_counters);
	free(c);
}

struct consumer *consumer_start(struct control *control, size_t workload, int member,
				struct marks *received, struct err *e)
{
	struct consumer *c = xcalloc(1, sizeof(*c));

	c->control = control;
	c->plan = &control->plan->workloads[workload];
	c->member = member;
	c->partitions = received->len;
	c->received = received;
	c->live_counters = live_counters_new();
	c->rows = control_rows(control, c->plan->name, member, "consumed", e);
	if (!c->rows || consumer_open(c, e) < 0)
		goto fail;
	if (pthread_create(&c->thread, NULL, consumer_main, c) == 0)
		return c;
	err_set(e, CODE_NO_RESOURCE, "cannot start a thread for workload '%s'",
		c->plan->name);
fail:
	consumer_free(c);
	return NULL;
}

bool consumer_has_died(const struct consumer *c)
{
	return atomic_load(&c->has_died);
}

int consumer_assigned(const struct consumer *c)
{
	return atomic_load(&c->assigned);
}

struct client_switch *consumer_switch(struct consumer *c)
{
	return &c->client_switch;
}

const struct live_counters *consumer_counters(const struct consumer *c)
{
	return c->live_counters;
}

void consumer_join(struct consumer *c)
{
	if (!c)
		return;
	(void)pthread_join(c->thread, NULL); /* it was started, and is joined only here */
	consumer_free(c);
}
