/*
 * web_client.h - HTTP requests to applications, one at a time. docker/http.h is for Docker daemons.
 *
 * Connections are kept for the next request. Redirects are responses, and no proxy is used. Of the content,
 * WEB_CONTENT_MAX bytes are kept; a longer response ends there.
 * Owner: the caller; web_client_free(). Threads: one at a time; web_client_new() first before the others start.
 * Fails: never; what went wrong is part of the response.
 */
#ifndef DOCKER_WEB_CLIENT_H
#define DOCKER_WEB_CLIENT_H

#include "base/lists.h"
#include "base/strbuf.h"

enum { WEB_CONTENT_MAX = 1024 * 1024 };

enum web_outcome {
	WEB_ANSWERED,
	WEB_ENDED, /* must_end() returned true */
	WEB_TIMED_OUT,
	WEB_UNRESOLVED,    /* the host's name has no address */
	WEB_NOT_CONNECTED, /* refused, or no way there */
	WEB_TLS_FAILED,
	WEB_LOST,    /* the connection was closed before the end of the response */
	WEB_GARBLED, /* the response is no HTTP */
};

struct web_request {
	const char *method; /* "GET" */
	const char *url;
	/* "172.18.0.5:8080": connects to it, not to the URL's host; or NULL */
	const char *via;
	const char *body;   /* NULL: none */
	const char *header; /* one more, "Name: value"; or NULL */
	/* The same; they replace those that the client would send. Or NULL. */
	const struct text_list *headers;
	/* libcurl sends a request again if a connection that it had kept is closed; this one gets a new connection. */
	bool is_sent_once;
	/* Gets the content, of any length, and nothing is kept. Or NULL. */
	void (*on_content)(void *arg, const char *bytes, size_t n);
	void *content_arg;
	const char *ca_pem; /* trusted certificates; NULL: those of this machine */
	int64_t timeout_ns;
	bool (*must_end)(const void *arg); /* asked each WEB_GLANCE_MS; or NULL */
	const void *arg;
};
enum { WEB_GLANCE_MS = 20 };

struct web_response {
	enum web_outcome outcome;
	int status;             /* of WEB_ANSWERED */
	struct strbuf *content; /* the client's, until its next request */
};

struct web_client;
struct web_client *web_client_new(void);
void web_client_free(struct web_client *c); /* NULL is fine */

struct web_response web_client_request(struct web_client *c, const struct web_request *q);

/* Opens a connection for the request and closes it, without sending it. True: it was refused. */
bool web_port_is_closed(const struct web_request *q);
/* The same. True: it was kept for a moment. Docker's proxy accepts a connection, and closes it if nothing listens. */
bool web_port_stays_open(const struct web_request *q);

#endif
