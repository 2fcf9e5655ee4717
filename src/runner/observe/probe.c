#include "runner/observe/probe.h"

/* Between two attempts to connect: short, because it limits how exactly the end of an outage is known. */
#define RETRY_NS (50 * NS_PER_MS)

void probe_init(struct probe *p, const struct topology *t, const struct node *n)
{
	p->ops = p->side == SIDE_BROKER ? &broker_probe_ops : &controller_probe_ops;
	if (p->is_relay)
		p->ops = &relay_probe_ops;
	if (!p->pace.retry_ns)
		p->pace.retry_ns = RETRY_NS;
	p->topology = t;
	p->reported = p->ops->new_state();
	p->asked_ns = p->round_ns = INT64_MIN;
	p->ask = p->ops->n_probe_requests;
	node_conn_init(&p->conn, t, n,
		       p->side == SIDE_BROKER || p->is_relay ? ROLE_BROKER
							     : ROLE_CONTROLLER,
		       "kchaos-observer");
}

void probe_first(struct probe *p, int64_t first_ns)
{
	p->due_ns = p->retry_ns = p->opened_ns = first_ns;
}

void probe_release(struct probe *p)
{
	kconn_release(&p->conn);
	p->ops->free_state(p->reported);
	p->reported = NULL;
}

int probe_want(const struct probe *p, short *events)
{
	return kconn_want(&p->conn, events);
}

int64_t probe_deadline(const struct probe *p)
{
	if (p->conn.state == KCONN_IDLE)
		return p->retry_ns;
	return p->conn.state == KCONN_READY ? p->due_ns : kconn_deadline(&p->conn);
}

void probe_forget(struct probe *p)
{
	p->reach = REACH_UNREPORTED;
	p->ops->forget(p->reported);
}

static void probe_report_up(struct probe *p, int64_t now_ns)
{
	struct event ev = EVENT(REACH, now_ns);

	if (p->reach == REACH_UP)
		return;
	ev.node = p->node;
	ev.side = p->side;
	ev.up = true;
	p->publish(p->arg, &ev);
	p->reach = REACH_UP;
}

/* Reports that the node is down, and each change of the reason: "refused" (no container), then "not served" (a container,
 * no Kafka yet) are steps of a start. */
static void probe_report_down(struct probe *p, enum kconn_reason reason, const char *why,
			      int64_t now_ns)
{
	struct event ev = EVENT(REACH, now_ns);

	p->asked_ns = p->round_ns > p->opened_ns ? p->round_ns : p->opened_ns;

	if (p->reach == REACH_DOWN && p->reason == reason)
		return;
	event_set_fact(&ev,
		       reason == KCONN_REFUSED      ? FACT(REFUSED, why)
		       : reason == KCONN_NOT_SERVED ? FACT(NOT_SERVED, why)
		       : reason == KCONN_TIMED_OUT
			       ? FACT(TIMED_OUT, why)
			       : FACT(CONNECTION_FAILED, kconn_reason_name(reason), why));
	ev.node = p->node;
	ev.side = p->side;
	p->publish(p->arg, &ev);
	event_release(&ev);
	p->reach = REACH_DOWN;
	p->reason = reason;
	p->ops->forget(
		p->reported); /* its next answers are reported, even if they are the same */
}

/*
 * If the node closes an established connection, this need not mean that it is down: the next attempt decides, at once.
 * RETRY_NS limits the attempts, because the node may accept each connection only to close it.
 */
static void on_failed(struct probe *p, int64_t now_ns)
{
	const struct kconn *c = &p->conn;
	bool stood = c->failed_in == KCONN_READY || c->failed_in == KCONN_WAITING;
	bool is_maybe = p->reach == REACH_UP && stood &&
			(c->reason == KCONN_HUNG_UP || c->reason == KCONN_RESET);

	p->ask = p->ops->n_probe_requests;
	p->retry_ns = is_maybe ? p->opened_ns + p->pace.retry_ns
			       : now_ns + p->pace.retry_ns;
	if (!is_maybe)
		probe_report_down(p, c->reason, c->why, now_ns);
}

static void on_garbled(struct probe *p, const char *why, int64_t now_ns)
{
	kconn_close(&p->conn);
	p->ask = p->ops->n_probe_requests;
	p->retry_ns = now_ns + p->pace.retry_ns;
	probe_report_down(p, KCONN_GARBAGE, why, now_ns);
}

static void send_ask(struct probe *p, int64_t now_ns)
{
	const struct probe_request *a = &p->ops->probe_requests[p->ask];
	struct strbuf body = STRBUF_INIT;

	a->request(p, p->version, &body);
	if (kconn_send(&p->conn, a->api, p->version, &body, now_ns, p->pace.timeout_ns) ==
	    KCONN_FAILED)
		on_failed(p, now_ns);
	strbuf_release(&body);
}

/* Sends the first request from index `from` on that is due; none: the round is over. */
static void ask_from(struct probe *p, size_t from, int64_t now_ns)
{
	for (p->ask = from; p->ask < p->ops->n_probe_requests; p->ask++) {
		const struct probe_request *a = &p->ops->probe_requests[p->ask];

		p->version = kconn_version(&p->conn, a->api, a->max_version);
		if (p->version < a->min_version || (a->wanted && !a->wanted(p, now_ns)))
			continue;
		send_ask(p, now_ns);
		return;
	}
	p->asked_ns = p->round_ns;
}

static void on_reply(struct probe *p, int64_t now_ns)
{
	struct wire_reader r = kconn_reply(&p->conn);
	struct err e = {0};

	probe_report_up(p, now_ns);
	switch (p->ops->probe_requests[p->ask].reply(p, &r, now_ns, &e)) {
	case PROBE_REPLY_UNREADABLE: on_garbled(p, e.msg, now_ns); break;
	case PROBE_REPLY_DONE: ask_from(p, p->ask + 1, now_ns); break;
	case PROBE_REPLY_NEXT_PAGE: send_ask(p, now_ns); break;
	}
}

static void handle(struct probe *p, enum kconn_event news, int64_t now_ns)
{
	switch (news) {
	case KCONN_NOTHING: break;
	case KCONN_CONNECTED: probe_report_up(p, now_ns); break;
	case KCONN_REPLY: on_reply(p, now_ns); break;
	case KCONN_FAILED: on_failed(p, now_ns); break;
	}
}

/* Missed rounds are skipped: the next one is at a multiple of the interval. */
static void begin_round(struct probe *p, int64_t now_ns)
{
	int64_t missed = (now_ns - p->due_ns) / p->pace.every_ns;

	p->due_ns += (missed + 1) * p->pace.every_ns;
	p->round_ns = now_ns;
	ask_from(p, 0, now_ns);
}

void probe_run(struct probe *p, short revents, int64_t now_ns)
{
	if (p->conn.state != KCONN_IDLE)
		handle(p, kconn_ready(&p->conn, revents, now_ns), now_ns);
	if (p->conn.state == KCONN_IDLE && now_ns >= p->retry_ns) {
		p->opened_ns = now_ns;
		handle(p, kconn_open(&p->conn, now_ns, p->pace.timeout_ns), now_ns);
	}
	if (p->conn.state == KCONN_READY && now_ns >= p->due_ns)
		begin_round(p, now_ns);
}
