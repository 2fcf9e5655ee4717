#include "kafka/client/conn_parts.h"

#include "base/mem.h"
#include "base/os.h"
#include "kafka/protocol/older_request.h"
#include "model/cluster/address_book.h"

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <unistd.h>

enum { SIZE_BYTES = 4, MIN_REPLY = 4 /* the correlation id */ };

/* ---- addresses ---- */

static int resolve_name(struct dial *d, const char *host, uint16_t port)
{
	struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *all = NULL;
	char service[8];
	int rc;

	(void)snprintf(service, sizeof(service), "%u", (unsigned)port);
	rc = getaddrinfo(host, service, &hints, &all);
	if (rc != 0)
		return rc;
	for (struct addrinfo *a = all; a && d->len < DIAL_MAX_ADDRESSES; a = a->ai_next)
		memcpy(&d->addresses[d->len++], a->ai_addr, a->ai_addrlen);
	freeaddrinfo(all);
	return 0;
}

/* 0 or an EAI_ code. A literal IPv4 address needs no query; anything else may block. */
static int dial_resolve(struct dial *d, const char *host, uint16_t port)
{
	struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = htons(port)};

	d->len = d->next = 0;
	if (inet_pton(AF_INET, host, &v4.sin_addr) != 1)
		return resolve_name(d, host, port);
	memcpy(&d->addresses[d->len++], &v4, sizeof(v4));
	return 0;
}

/*
 * A connection to a closed port of this machine may get the same port as its own and so connect to itself, if the port is
 * in the ephemeral range. This happens when connecting often enough, and means that the port is closed.
 */
static bool is_connected_to_itself(int fd)
{
	struct sockaddr_storage us = {0}, them = {0};
	socklen_t us_len = sizeof(us), them_len = sizeof(them);

	return getsockname(fd, (struct sockaddr *)&us, &us_len) == 0 &&
	       getpeername(fd, (struct sockaddr *)&them, &them_len) == 0 &&
	       us_len == them_len && memcmp(&us, &them, us_len) == 0;
}

static int dial_connect(int fd, const struct sockaddr_storage *address)
{
	socklen_t len = address->ss_family == AF_INET ? sizeof(struct sockaddr_in)
						      : sizeof(struct sockaddr_in6);
	int on = 1;

	(void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on)); /* only speed */
	if (connect(fd, (const struct sockaddr *)address, len) < 0)
		return errno;
	return is_connected_to_itself(fd) ? ECONNREFUSED : 0;
}

/* Tries the next address, without blocking: 0 (connected) or EINPROGRESS with *out_fd set, else the error. */
static int dial_next(struct dial *d, int *out_fd)
{
	const struct sockaddr_storage *address = &d->addresses[d->next];
	int fd, why;

	assert(d->next < d->len);
	*out_fd = -1;
	d->next++;
	fd = os_socket(address->ss_family, SOCK_STREAM);
	if (fd < 0)
		return errno;
	(void)fcntl(fd, F_SETFL, O_NONBLOCK); /* cannot fail for a socket */
	why = dial_connect(fd, address);
	if (why != 0 && why != EINPROGRESS)
		(void)close(fd); /* never connected: nothing to lose */
	else
		*out_fd = fd;
	return why;
}

/* After EINPROGRESS, when the socket is writable: 0 (connected) or the error. */
static int dial_result(int fd)
{
	int why = 0;
	socklen_t len = sizeof(why);

	if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &why, &len) < 0)
		return errno;
	return why == 0 && is_connected_to_itself(fd) ? ECONNREFUSED : why;
}

/* ---- life cycle ------------------------------------------------------------------------- */

void kconn_init(struct kconn *c, const char *host, uint16_t port, const char *client_id)
{
	*c = (struct kconn){
		.host = xstrdup(host),
		.port = port,
		.client_id = xstrdup(client_id),
		.fd = -1,
		.deadline_ns = INT64_MAX,
	};
}

static void kconn_close_socket(struct kconn *c)
{
	if (c->fd >= 0)
		(void)close(c->fd); /* nothing can be lost */
	c->fd = -1;
}

void kconn_close(struct kconn *c)
{
	kconn_secure_close(c);
	kconn_close_socket(c);
	response_release(&api_versions_response, &c->versions);
	strbuf_clear(&c->in);
	strbuf_clear(&c->out);
	c->sent = 0;
	c->deadline_ns = INT64_MAX;
	c->state = KCONN_IDLE;
}

void kconn_release(struct kconn *c)
{
	kconn_close(c);
	kconn_secure_release(c);
	strbuf_release(&c->in);
	strbuf_release(&c->out);
	free(c->host);
	free(c->client_id);
	c->host = c->client_id = NULL;
}

static void set_deadline(struct kconn *c, int64_t now_ns, int64_t timeout_ns)
{
	c->timeout_ns = timeout_ns;
	c->deadline_ns = now_ns > INT64_MAX - timeout_ns ? INT64_MAX
							 : now_ns + timeout_ns;
}

/* ---- one request and its reply ---------------------------------------------------------- */

static ssize_t send_bytes(struct kconn *c, const void *bytes, size_t n)
{
	return c->tls ? tls_socket_send(c->tls, bytes, n)
		      : send(c->fd, bytes, n, MSG_NOSIGNAL);
}

static ssize_t receive_bytes(struct kconn *c, void *buf, size_t n)
{
	return c->tls ? tls_socket_recv(c->tls, buf, n) : recv(c->fd, buf, n, 0);
}

/* Sends what the socket takes; the rest when it takes more. */
static enum kconn_event flush(struct kconn *c)
{
	while (c->sent < c->out.len) {
		ssize_t n = send_bytes(c, c->out.buf + c->sent, c->out.len - c->sent);

		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			return KCONN_NOTHING;
		if (n <= 0)
			return kconn_fail_ended(c, n < 0 ? errno : 0);
		c->sent += (size_t)n;
	}
	return KCONN_NOTHING;
}

enum kconn_event kconn_start_request(struct kconn *c, enum kapi api, int version,
				     const struct strbuf *body)
{
	struct strbuf older = STRBUF_INIT;

	if (older_request_write(&older, api, version, body))
		body = &older;
	c->request = (struct wire_request){
		.api = api,
		.version = version,
		.correlation = (c->request.correlation + 1) & INT32_MAX,
		.client_id = c->client_id,
	};
	strbuf_clear(&c->in);
	strbuf_clear(&c->out);
	c->sent = 0;
	wire_put_request(&c->out, &c->request, body);
	strbuf_release(&older);
	return flush(c);
}

enum kconn_event kconn_request_versions(struct kconn *c, int version)
{
	struct strbuf body = STRBUF_INIT;
	enum kconn_event got;

	c->state = KCONN_NEGOTIATING;
	api_versions_request(&body, version);
	got = kconn_start_request(c, KAPI_API_VERSIONS, version, &body);
	strbuf_release(&body);
	return got;
}

static enum kconn_event negotiated(struct kconn *c)
{
	struct wire_reader r = kconn_reply(c), ahead = r;
	struct err e = {0};

	/* Brokers differ in the rest of this response. */
	if (wire_get_i16(&ahead) == KERR_UNSUPPORTED_VERSION && c->request.version > 0)
		return kconn_request_versions(c, 0);
	if (api_versions_read(&c->versions, &r, &e) < 0)
		return kconn_fail(c, KCONN_GARBAGE, "%s", e.msg);
	if (c->versions.error)
		return kconn_fail(c, KCONN_GARBAGE, "ApiVersions refused: %s",
				  KERR_TEXT(c->versions.error));
	c->state = KCONN_READY;
	c->deadline_ns = INT64_MAX;
	return KCONN_CONNECTED;
}

static enum kconn_event complete(struct kconn *c)
{
	struct wire_reader r = wire_reader_of(c->in.buf + SIZE_BYTES,
					      c->in.len - SIZE_BYTES);
	int32_t correlation = wire_get_response_header(&r, c->request.api,
						       c->request.version);

	if (r.bad || correlation != c->request.correlation)
		return kconn_fail(c, KCONN_GARBAGE, "the reply is not to our request");
	if (c->state == KCONN_NEGOTIATING)
		return c->request.api == KAPI_API_VERSIONS ? negotiated(c)
							   : kconn_log_in(c, &r);
	if (kconn_is_renewing(c))
		return kconn_log_in(c, &r);
	c->state = KCONN_READY;
	c->deadline_ns = INT64_MAX;
	return KCONN_REPLY;
}

static int32_t promised_size(const struct kconn *c)
{
	struct wire_reader r = wire_reader_of(c->in.buf, c->in.len);

	return wire_get_i32(&r);
}

static bool size_is_absurd(const struct kconn *c)
{
	int32_t size = c->in.len >= SIZE_BYTES ? promised_size(c) : MIN_REPLY;

	return size < MIN_REPLY || size > KCONN_MAX_REPLY;
}

static enum kconn_event fail_absurd(struct kconn *c)
{
	static const char tls_alert[] = {0x15, 0x03};

	if (!c->tls && memcmp(c->in.buf, tls_alert, sizeof(tls_alert)) == 0)
		return kconn_fail(
			c, KCONN_TLS_FAILED,
			"the node speaks TLS there, and the connection is plain");
	return kconn_fail(c, KCONN_GARBAGE, "a reply of %d bytes is no reply",
			  (int)promised_size(c));
}

/* How many bytes the reply lacks, as far as is known: first its size, then the rest. */
static size_t kconn_missing_bytes(const struct kconn *c)
{
	if (c->in.len < SIZE_BYTES)
		return SIZE_BYTES - c->in.len;
	return SIZE_BYTES + (size_t)promised_size(c) - c->in.len;
}

/* Reads at most to the end of this reply. */
static enum kconn_event kconn_receive(struct kconn *c)
{
	char chunk[16 << 10];

	for (;;) {
		size_t lacks = kconn_missing_bytes(c);
		ssize_t n = receive_bytes(c, chunk,
					  lacks < sizeof(chunk) ? lacks : sizeof(chunk));

		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			return KCONN_NOTHING;
		if (n <= 0)
			return kconn_fail_ended(c, n < 0 ? errno : 0);
		c->was_answered = true;
		strbuf_add(&c->in, chunk, (size_t)n);
		if (size_is_absurd(c))
			return fail_absurd(c);
		if (kconn_missing_bytes(c) == 0)
			return complete(c);
	}
}

static enum kconn_event exchange(struct kconn *c)
{
	enum kconn_event got = flush(c);

	return got == KCONN_NOTHING ? kconn_receive(c) : got;
}

/* ---- connecting ------------------------------------------------------------------------- */

/* Tries the addresses that are left; `why`: how the one before failed. */
static enum kconn_event connect_next(struct kconn *c, int why)
{
	while (c->dial.next < c->dial.len) {
		kconn_close_socket(c);
		why = dial_next(&c->dial, &c->fd);
		if (why == EINPROGRESS)
			return KCONN_NOTHING;
		if (why == 0)
			return kconn_negotiate(c);
	}
	return kconn_fail_connect(c, why);
}

static enum kconn_event finish_connect(struct kconn *c)
{
	int why = dial_result(c->fd);

	if (why == ECONNRESET) { /* connected, and reset at once */
		c->state = KCONN_NEGOTIATING;
		return kconn_fail_ended(c, why);
	}
	return why ? connect_next(c, why) : kconn_negotiate(c);
}

static void kconn_follow_node(struct kconn *c)
{
	int port = 0;
	char *host = address_book_get(c->addresses, c->node, &port);

	if (!host)
		return;
	free(c->host);
	c->host = host;
	c->port = (uint16_t)port;
	if (c->server_name) {
		free(c->server_name);
		c->server_name = xstrdup(host);
	}
}

enum kconn_event kconn_open(struct kconn *c, int64_t now_ns, int64_t timeout_ns)
{
	int rc;

	assert(c->state == KCONN_IDLE);
	c->reason = KCONN_NO_FAILURE;
	c->why[0] = '\0';
	c->was_answered = false;
	c->state = KCONN_CONNECTING;
	set_deadline(c, now_ns, timeout_ns);
	kconn_follow_node(c);
	rc = dial_resolve(&c->dial, c->host, c->port);
	if (rc != 0)
		return kconn_fail(c, KCONN_UNREACHABLE, "cannot resolve '%.64s': %s",
				  c->host, gai_strerror(rc));
	return connect_next(c, EADDRNOTAVAIL);
}

/* ---- from outside ----------------------------------------------------------------------- */

int kconn_want(const struct kconn *c, short *events)
{
	bool wants_to_write = c->state == KCONN_CONNECTING || c->sent < c->out.len ||
			      (c->tls && tls_socket_wants_write(c->tls));

	*events = wants_to_write ? POLLOUT : POLLIN;
	return c->fd;
}

int64_t kconn_deadline(const struct kconn *c)
{
	return c->deadline_ns;
}

/* READY: no response is due, so anything that arrives is the end of the connection, or invalid. */
static enum kconn_event kconn_check_idle(struct kconn *c)
{
	char byte;
	ssize_t n = receive_bytes(c, &byte, 1);

	if (n > 0)
		return kconn_fail(c, KCONN_GARBAGE,
				  "the node sent data without a request");
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return KCONN_NOTHING;
	return kconn_fail_ended(c, n < 0 ? errno : 0);
}

static enum kconn_event kconn_advance(struct kconn *c)
{
	switch (c->state) {
	case KCONN_IDLE: return KCONN_NOTHING;
	case KCONN_CONNECTING: return finish_connect(c);
	case KCONN_READY: return kconn_check_idle(c);
	case KCONN_NEGOTIATING: return kconn_is_shaking(c) ? kconn_shake(c) : exchange(c);
	case KCONN_WAITING: return exchange(c);
	}
	abort(); /* no such state */
}

enum kconn_event kconn_ready(struct kconn *c, short revents, int64_t now_ns)
{
	enum kconn_event got = revents ? kconn_advance(c) : KCONN_NOTHING;

	if (got == KCONN_NOTHING && now_ns >= c->deadline_ns)
		return kconn_fail_late(c);
	return got;
}

int kconn_version(const struct kconn *c, enum kapi api, int wanted_max)
{
	return api_versions_best(&c->versions, api, wanted_max);
}

enum kconn_event kconn_send(struct kconn *c, enum kapi api, int version,
			    const struct strbuf *body, int64_t now_ns, int64_t timeout_ns)
{
	assert(c->state == KCONN_READY);
	c->state = KCONN_WAITING;
	set_deadline(c, now_ns, timeout_ns);
	if (kconn_login_is_due(c))
		return kconn_renew_login(c, api, version, body);
	return kconn_start_request(c, api, version, body);
}

struct wire_reader kconn_reply(const struct kconn *c)
{
	struct wire_reader r = wire_reader_of(c->in.buf + SIZE_BYTES,
					      c->in.len - SIZE_BYTES);

	(void)wire_get_response_header(&r, c->request.api, c->request.version);
	return r;
}
