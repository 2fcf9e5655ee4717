/* conn_fail.c - the reasons why a connection failed, and their texts. */
#include "base/format.h"
#include "kafka/client/conn_parts.h"

#include <errno.h>
#include <stdarg.h>

static const char *const reason_names[] = {
	[KCONN_NO_FAILURE] = "no failure",
	[KCONN_REFUSED] = "refused",
	[KCONN_NOT_SERVED] = "not served",
	[KCONN_HUNG_UP] = "hung up",
	[KCONN_RESET] = "reset",
	[KCONN_TIMED_OUT] = "timed out",
	[KCONN_UNREACHABLE] = "unreachable",
	[KCONN_GARBAGE] = "garbage",
	[KCONN_TLS_FAILED] = "TLS failed",
	[KCONN_LOGIN_REFUSED] = "authentication failed",
	[KCONN_LOCAL] = "local",
};

const char *kconn_reason_name(enum kconn_reason reason)
{
	return reason_names[reason];
}

bool kconn_reason_is_security(enum kconn_reason reason)
{
	return reason == KCONN_TLS_FAILED || reason == KCONN_LOGIN_REFUSED;
}

enum kconn_event kconn_fail(struct kconn *c, enum kconn_reason reason, const char *fmt,
			    ...)
{
	va_list ap;

	va_start(ap, fmt);
	(void)vsnprintf(c->why, sizeof(c->why), fmt, ap);
	va_end(ap);
	c->reason = reason;
	c->failed_in = c->state;
	kconn_close(c);
	return KCONN_FAILED;
}

enum kconn_event kconn_fail_connect(struct kconn *c, int cause)
{
	enum kconn_reason reason = KCONN_UNREACHABLE;

	if (cause == ECONNREFUSED)
		reason = KCONN_REFUSED;
	else if (cause == ETIMEDOUT)
		reason = KCONN_TIMED_OUT;
	else if (cause == EMFILE || cause == ENFILE || cause == ENOBUFS ||
		 cause == ENOMEM || cause == EADDRNOTAVAIL)
		reason = KCONN_LOCAL;
	return kconn_fail(c, reason, "cannot connect: %s", ERRNO_TEXT(cause));
}

static bool was_answered(const struct kconn *c)
{
	return c->was_answered || (c->tls && tls_socket_was_answered(c->tls));
}

enum kconn_event kconn_fail_ended(struct kconn *c, int cause)
{
	bool was_reset = cause == ECONNRESET || cause == EPIPE;

	if (cause == EPROTO && c->tls)
		return kconn_fail(c, KCONN_TLS_FAILED, "%s", tls_socket_error(c->tls));
	if (cause == ETIMEDOUT)
		return kconn_fail(c, KCONN_TIMED_OUT, "connection timed out");
	if (cause && !was_reset)
		return kconn_fail(c, KCONN_UNREACHABLE, "connection lost: %s",
				  ERRNO_TEXT(cause));
	if (!was_answered(c))
		return kconn_fail(c, KCONN_NOT_SERVED,
				  "connection accepted, then %s without an answer",
				  was_reset ? "reset" : "closed");
	if (was_reset)
		return kconn_fail(c, KCONN_RESET, "connection reset by the node");
	return kconn_fail(c, KCONN_HUNG_UP, "connection closed by the node");
}

enum kconn_event kconn_fail_late(struct kconn *c)
{
	const char *within = DURATION_TEXT(c->timeout_ns);

	if (c->state == KCONN_CONNECTING)
		return kconn_fail(c, KCONN_TIMED_OUT, "no connection within %s", within);
	if (c->state == KCONN_NEGOTIATING)
		return kconn_fail(c, KCONN_TIMED_OUT,
				  "connection accepted, but no answer within %s", within);
	return kconn_fail(c, KCONN_TIMED_OUT, "no reply to %s within %s",
			  kapi_row(c->request.api)->name, within);
}
