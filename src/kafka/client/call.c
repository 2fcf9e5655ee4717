#include "kafka/client/call.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>

static int64_t kcall_now_ns(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_MONOTONIC, &t); /* cannot fail with this clock */
	return t.tv_sec * NS_PER_S + t.tv_nsec;
}

static int kcall_fail(const struct kconn *c, struct err *e)
{
	return err_set(e,
		       kconn_reason_is_security(c->reason) ? CODE_KAFKA_LOGIN
							   : CODE_KAFKA_UNREACHABLE,
		       "%s:%u: %s", c->host, (unsigned)c->port, c->why);
}

/* Timeout for poll() until `at_ns`, rounded up, so that poll() does not return too early. */
static int ms_until(int64_t at_ns)
{
	int64_t ms = (at_ns - kcall_now_ns() + NS_PER_MS - 1) / NS_PER_MS;

	if (ms < 0)
		return 0;
	return ms > INT32_MAX ? INT32_MAX : (int)ms;
}

/* Waits for the end of what is under way; `got` is how it began. */
static int kcall_wait(struct kconn *c, enum kconn_event got, struct err *e)
{
	while (got == KCONN_NOTHING) {
		struct pollfd p = {0};

		p.fd = kconn_want(c, &p.events);
		if (poll(&p, 1, ms_until(kconn_deadline(c))) < 0)
			p.revents = 0; /* a signal: only time has passed */
		got = kconn_ready(c, p.revents, kcall_now_ns());
	}
	return got == KCONN_FAILED ? kcall_fail(c, e) : 0;
}

int kcall_open(struct kconn *c, int64_t timeout_ms, struct err *e)
{
	/* Brokers hang up on idle connections: look before it is relied on. */
	if (c->state == KCONN_READY)
		(void)kconn_ready(c, POLLIN, kcall_now_ns());
	if (c->state == KCONN_READY)
		return 0;
	return kcall_wait(c, kconn_open(c, kcall_now_ns(), timeout_ms * NS_PER_MS), e);
}

int kcall(struct kconn *c, enum kapi api, int version, const struct strbuf *body,
	  int64_t timeout_ms, struct wire_reader *out_reply, struct err *e)
{
	int64_t timeout_ns = timeout_ms * NS_PER_MS;

	if (kcall_wait(c, kconn_send(c, api, version, body, kcall_now_ns(), timeout_ns),
		       e) < 0)
		return -1;
	*out_reply = kconn_reply(c);
	return 0;
}

/* The newest version both speak, or the error. */
static int version_of(const struct kconn *c, enum kapi api, struct err *e)
{
	const struct kapi_row *row = kapi_row(api);
	int version = kconn_version(c, api, row->max_version);
	char why[sizeof(c->why)];

	if (c->state != KCONN_READY)
		return err_set(e, CODE_KAFKA_UNREACHABLE, "%s:%u: not connected", c->host,
			       (unsigned)c->port);
	if (version >= 0)
		return version;
	kapi_explain_missing(why, sizeof(why), api);
	return err_set(e, CODE_KAFKA_GARBLED, "%s:%u: %s", c->host, (unsigned)c->port,
		       why);
}

/* As kcall(), with the newest version that both sides support, reading the response into `out`. Releases `body`. */
static int kcall_read(struct kconn *c, const struct response *m, struct strbuf *body,
		      void *out, int64_t timeout_ms, struct err *e)
{
	int version = version_of(c, m->api, e);
	struct wire_reader r;
	int rc = version < 0 ? -1 : kcall(c, m->api, version, body, timeout_ms, &r, e);

	strbuf_release(body);
	return rc < 0 ? -1 : response_read(m, &r, out, e);
}

int kcall_quorum_view(struct kconn *c, struct quorum_view *out, int64_t timeout_ms,
		      struct err *e)
{
	struct strbuf body = STRBUF_INIT;

	describe_quorum_request(&body);
	return kcall_read(c, &describe_quorum_response, &body, out, timeout_ms, e);
}

int kcall_node_configs(struct kconn *c, int32_t node, struct config_view *out,
		       int64_t timeout_ms, struct err *e)
{
	struct strbuf body = STRBUF_INIT;

	describe_node_configs_request(&body, node);
	return kcall_read(c, &describe_configs_response, &body, out, timeout_ms, e);
}

int kcall_log_dirs(struct kconn *c, struct log_dir_view *out, int64_t timeout_ms,
		   struct err *e)
{
	struct strbuf body = STRBUF_INIT;

	describe_log_dirs_request(&body, NULL, 0);
	return kcall_read(c, &describe_log_dirs_response, &body, out, timeout_ms, e);
}

int kcall_cluster(struct kconn *c, enum endpoint_type type, struct cluster_view *out,
		  int64_t timeout_ms, struct err *e)
{
	struct strbuf body = STRBUF_INIT;

	describe_cluster_request(
		&body, kconn_version(c, KAPI_DESCRIBE_CLUSTER, INT16_MAX), type, true);
	return kcall_read(c, &describe_cluster_response, &body, out, timeout_ms, e);
}
