#include "base/server_list.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "base/word_list.h"

#include <arpa/inet.h>
#include <ctype.h>

#define SERVER_SEPARATORS ", \t\r\n"

enum { SERVER_USUAL_PORT = 9092 };

static const char *server_skip_protocol(const char *word)
{
	const char *at = word;

	while (isalnum((unsigned char)*at) || (*at && strchr("-._%", *at)))
		at++;
	return str_starts(at, "://") ? at + strlen("://") : word;
}

/* The port is 0 if the word has none. */
static bool server_read(const char *word, struct bootstrap_server *out)
{
	const char *host = server_skip_protocol(word), *colon = strrchr(host, ':');
	size_t len = colon ? (size_t)(colon - host) : strlen(host);
	int64_t port = 0;

	if (colon && (!str_to_int(colon + 1, &port) || port < 1 || port > UINT16_MAX))
		return false;
	if (len >= 2 && host[0] == '[' && host[len - 1] == ']') {
		host++;
		len -= 2;
	}
	if (len == 0 || len >= sizeof(out->host))
		return false;
	*out = (struct bootstrap_server){.port = (int)port};
	memcpy(out->host, host, len);
	/* An IPv6 address has at least two colons. */
	colon = strchr(out->host, ':');
	return !strpbrk(out->host, "/\\@[];=#\"'") && (!colon || strchr(colon + 1, ':'));
}

static int server_refuse(const char *text, struct err *e)
{
	return err_set(e, CODE_OPTION_VALUE,
		       "'%.100s' is no bootstrap server; write HOST:PORT", text);
}

int server_list_parse(const char *text, struct server_list *out, struct err *e)
{
	char *copy = xstrdup(text), *rest = NULL;
	const char *word = strtok_r(copy, SERVER_SEPARATORS, &rest);
	const char *first = word ? word : "";
	struct bootstrap_server server;
	bool has_port = false;
	int rc = 0;

	*out = (struct server_list){0};
	for (; word && server_read(word, &server);
	     word = strtok_r(NULL, SERVER_SEPARATORS, &rest)) {
		if (server.port)
			has_port = true;
		else
			server.port = SERVER_USUAL_PORT;
		*GROW(out->items, out->len) = server;
	}
	if (word || !has_port) {
		rc = server_refuse(word ? word : first, e);
		server_list_release(out);
	}
	free(copy);
	return rc;
}

void server_list_release(struct server_list *l)
{
	free(l->items);
	*l = (struct server_list){0};
}

char *server_list_normalise(const char *text)
{
	struct strbuf out = STRBUF_INIT;
	struct err ignored = {0};
	SCOPED(server_list_release) struct server_list l = {};

	if (server_list_parse(text, &l, &ignored) < 0)
		strbuf_addstr(&out, text);
	for (size_t i = 0; i < l.len; i++)
		strbuf_addf(&out, strchr(l.items[i].host, ':') ? "%s[%s]:%d" : "%s%s:%d",
			    i ? "," : "", l.items[i].host, l.items[i].port);
	return strbuf_detach(&out);
}

bool server_is_local(const struct bootstrap_server *s)
{
	return word_list_has("localhost 127.0.0.1 0.0.0.0", s->host);
}

static bool server_port_is_whole(const char *end)
{
	if (*end == '"' || *end == '\'') {
		end += 1 + strspn(end + 1, " ");
		return *end != '+' || strchr("\"'", end[1 + strspn(end + 1, " ")]);
	}
	return !*end || (!isalpha((unsigned char)*end) && !strchr("{%$@", *end));
}

/* Kafka's own protocols, as in PLAINTEXT://a:9092, make no URL. */
static bool server_is_in_url(const char *text, const char *host)
{
	size_t n = (size_t)(host - text);

	return (n && host[-1] == '@') || (n > 3 && memcmp(host - 3, "://", 3) == 0 &&
					  !isupper((unsigned char)host[-4]));
}

static void server_list_add_once(struct server_list *l, const struct bootstrap_server *s)
{
	for (const struct bootstrap_server *b = l->items; b && b < l->items + l->len; b++)
		if (b->port == s->port && (strcmp(b->host, s->host) == 0 ||
					   (server_is_local(b) && server_is_local(s))))
			return;
	*GROW(l->items, l->len) = *s;
}

void server_list_find(const char *text, struct server_list *out)
{
	for (const char *colon = text; (colon = strchr(colon, ':')); colon++) {
		struct bootstrap_server s = {0};
		const char *host = colon;
		char *end;
		long port = strtol(colon + 1, &end, 10);

		while (host > text &&
		       (isalnum((unsigned char)host[-1]) || strchr("._-", host[-1])))
			host--;
		host += strspn(host, "-"); /* as in ${BROKERS:-a:9092} */
		if (!isdigit((unsigned char)colon[1]) || port < SERVER_FIRST_PORT ||
		    port > UINT16_MAX || host == colon ||
		    (size_t)(colon - host) >= sizeof(s.host) ||
		    !server_port_is_whole(end) || server_is_in_url(text, host))
			continue;
		memcpy(s.host, host, (size_t)(colon - host));
		s.port = (int)port;
		server_list_add_once(out, &s);
	}
}

char *server_list_text(const struct server_list *l)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < l->len; i++)
		strbuf_addf(&text, "%s%s:%d", i ? "," : "", l->items[i].host,
			    l->items[i].port);
	return strbuf_detach(&text);
}

bool host_is_ip_address(const char *host)
{
	struct in6_addr ignored;

	return inet_pton(strchr(host, ':') ? AF_INET6 : AF_INET, host, &ignored) == 1;
}
