/*
 * server_list.h - bootstrap servers as users write them: "SASL_SSL://a:9092, [::1]:9092".
 *
 * Commas and white space separate them. A protocol in front is ignored, as by Kafka's client. Beside
 * a server with a port, one without has 9092, as in librdkafka.
 * Owner: the caller. Threads: any. Fails: with the first server that is wrong.
 */
#ifndef BASE_SERVER_LIST_H
#define BASE_SERVER_LIST_H

#include "base/err.h"

struct bootstrap_server {
	char host[256]; /* IPv6 without brackets */
	int port;
};

struct server_list {
	struct bootstrap_server *items;
	size_t len;
};

/* `out` has at least one server, or nothing to release after a failure. */
int server_list_parse(const char *text, struct server_list *out, struct err *e);
void server_list_release(struct server_list *l);

/* "a:9092,[::1]:9092", which every client reads alike. What is no list is copied. Caller frees. */
char *server_list_normalise(const char *text);

/* Lower numbers behind a colon are more often times or lines. */
enum { SERVER_FIRST_PORT = 1024 };

/* Adds each HOST:PORT of any text once, except those of URLs and ports that code completes, as in "localhost:909{i}". */
void server_list_find(const char *text, struct server_list *out);
/* "a:9092,b:9092". Caller frees. */
char *server_list_text(const struct server_list *l);
bool server_is_local(const struct bootstrap_server *s);

bool host_is_ip_address(const char *host);

#endif
