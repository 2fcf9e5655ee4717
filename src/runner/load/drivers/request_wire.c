/* request_wire.c - connections of requests: connecting, sending, waiting for the response. */
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"

#include <poll.h>

static int request_error_code(enum kconn_reason reason)
{
	switch (reason) {
	case KCONN_TIMED_OUT: return CLIENT_ERR_TIMED_OUT;
	case KCONN_GARBAGE: return CLIENT_ERR_BAD_MSG;
	case KCONN_LOCAL: return CLIENT_ERR_NO_RESOURCE;
	case KCONN_TLS_FAILED: return CLIENT_ERR_SSL;
	case KCONN_LOGIN_REFUSED: return CLIENT_ERR_AUTHENTICATION;
	case KCONN_NO_FAILURE:
	case KCONN_REFUSED:
	case KCONN_NOT_SERVED:
	case KCONN_HUNG_UP:
	case KCONN_RESET:
	case KCONN_UNREACHABLE: break;
	}
	return CLIENT_ERR_TRANSPORT;
}

/* The time limit for poll() in ms, rounded up, at most LOAD_GLANCE_MS. */
static int request_poll_ms(const struct kconn *c, int64_t now_ns)
{
	int64_t ms = (kconn_deadline(c) - now_ns) / NS_PER_MS + 1;

	if (kconn_deadline(c) <= now_ns)
		return 0;
	return ms > LOAD_GLANCE_MS ? LOAD_GLANCE_MS : (int)ms;
}

/* Waits for the rest of a response that has begun. */
static bool request_wait(struct request_client *a, struct kconn *c, enum kconn_event got,
			 struct request_result *out)
{
	while (got == KCONN_NOTHING) {
		struct pollfd p = {0};

		if (request_must_end(a)) {
			kconn_close(c);
			return false;
		}
		p.fd = kconn_want(c, &p.events);
		if (poll(&p, 1, request_poll_ms(c, control_now(a->control))) < 0)
			p.revents = 0; /* interrupted by a signal */
		got = kconn_ready(c, p.revents, control_now(a->control));
	}
	if (got == KCONN_FAILED)
		out->error = request_error_code(c->reason);
	return got != KCONN_FAILED;
}

/* The remaining time, but never 0, so that data that has arrived is still read. */
static int64_t left_ns(const struct request_client *a, int64_t until_ns)
{
	int64_t left = until_ns - control_now(a->control);

	return left > 0 ? left : 1;
}

bool request_connect(struct request_client *a, struct kconn *c, int64_t until_ns,
		     struct request_result *out)
{
	int64_t now = control_now(a->control);

	/* Detects now, before the request is sent, whether the broker has closed the connection. */
	if (c->state == KCONN_READY)
		(void)kconn_ready(c, POLLIN, now);
	if (c->state == KCONN_READY)
		return true;
	return request_wait(a, c, kconn_open(c, now, left_ns(a, until_ns)), out);
}

bool request_exchange(struct request_client *a, struct kconn *c, enum kapi api,
		      struct strbuf *body, int64_t until_ns, struct wire_reader *r,
		      struct request_result *out)
{
	int version = kconn_version(c, api, kapi_row(api)->max_version);
	bool ok = false;

	if (version < 0) {
		out->outcome = OUTCOME_REJECTED;
		out->error = CLIENT_ERR_UNSUPPORTED;
	} else {
		ok = request_wait(a, c,
				  kconn_send(c, api, version, body,
					     control_now(a->control),
					     left_ns(a, until_ns)),
				  out);
	}
	strbuf_release(body);
	if (ok)
		*r = kconn_reply(c);
	return ok;
}

void request_fail_unreadable(struct kconn *c, struct request_result *out)
{
	kconn_close(c);
	out->outcome = OUTCOME_UNKNOWN;
	out->error = CLIENT_ERR_BAD_MSG;
}

struct kconn *request_conn_to(const struct request_client *a, int32_t id)
{
	for (size_t i = 0; i < a->n_conns; i++)
		if (a->conns[i].node == id)
			return &a->conns[i];
	return NULL;
}

void request_next_broker(struct request_client *a)
{
	a->at = (a->at + 1) % a->n_conns;
}

struct kconn *request_connect_any(struct request_client *a, int64_t until_ns,
				  struct request_result *out)
{
	for (size_t i = 0; i < a->n_conns && !request_must_end(a); i++) {
		if (request_connect(a, &a->conns[a->at], until_ns, out)) {
			/* the error of a broker that could not be reached */
			out->error = 0;
			return &a->conns[a->at];
		}
		request_next_broker(a);
	}
	return NULL;
}

bool request_must_end(const struct request_client *a)
{
	return !a->is_final && control_must_give_up(a->control);
}

void request_set_answered(struct request_result *out, int error, int64_t offset)
{
	out->outcome = error ? OUTCOME_REJECTED : OUTCOME_ACKED;
	out->error = error;
	out->offset = error ? -1 : offset;
}
