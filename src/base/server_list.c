#include "base/server_list.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"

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
	struct server_list l;

	if (server_list_parse(text, &l, &ignored) < 0)
		strbuf_addstr(&out, text);
	for (size_t i = 0; i < l.len; i++)
		strbuf_addf(&out, strchr(l.items[i].host, ':') ? "%s[%s]:%d" : "%s%s:%d",
			    i ? "," : "", l.items[i].host, l.items[i].port);
	server_list_release(&l);
	return strbuf_detach(&out);
}
