/*
 * http_target.h - URL and expected status codes of a workload with `ask: http`, such as
 * "http://orders:8080/new" and "200-299".
 *
 * Owner: plain data. Threads: any. Fails: http_target_parse() returns the end of a sentence that
 * begins with the URL.
 */
#ifndef BASE_HTTP_TARGET_H
#define BASE_HTTP_TARGET_H

#include "base/strbuf.h"

/* Host and port of the URL. */
struct http_target {
	char host[256]; /* IPv6 without brackets */
	int port;
};

/* NULL: valid. Else the error: "has no 'http://' in front". */
const char *http_target_parse(const char *url, struct http_target *out);

/* "localhost", an IP address or a name with a domain, unlike the usual name of a service. */
bool http_host_is_address(const char *host);

/* Can this machine resolve the name? May send a DNS request. */
bool http_host_is_known(const char *host);

/* Appends a name as one part of a URL's path, or as a value of a form: "a/b" is "a%2Fb". */
void http_add_encoded(struct strbuf *out, const char *text);

struct http_statuses {
	int first, last;
};

/* Reads "200" or "200-299". False: invalid text or status. */
bool http_statuses_parse(const char *text, struct http_statuses *out);

#endif
