#include "compose/nodes/mentions.h"

#include <ctype.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/service_files.h"

enum {
	CONFIG_TEXT_MAX = 4 * 1024 * 1024,
	LEAST_SERVER_PORT = 1024,
	PORTS_NAMED_MAX = 64
};

/* ---- the text ---- */

static void add_without_comments(struct strbuf *out, const char *text)
{
	while (*text) {
		size_t n = strcspn(text, "\n");
		const char *first = text + strspn(text, " \t");

		if (*first != '#' && !str_starts(first, "//") &&
		    !str_starts(first, "-- "))
			strbuf_add(out, text, n);
		strbuf_addstr(out, text[n] ? "\n" : "");
		text += n + (text[n] == '\n');
	}
}

/* KAFKA_HOST and KAFKA_PORT are one address. */
static void add_variable_line(struct strbuf *out, const struct service *s,
			      const struct env_var *v)
{
	strbuf_addf(out, "%s=%s", v->key, v->value);
	if (str_ends(v->key, "HOST") && !strchr(v->value, ':')) {
		char *key = xasprintf("%.*sPORT", (int)(strlen(v->key) - strlen("HOST")),
				      v->key);
		const char *port = service_env(s, key, NULL);

		if (port)
			strbuf_addf(out, ":%s", port);
		free(key);
	}
	strbuf_addch(out, '\n');
}

/* A mounted folder may be the whole project, with its manuals and runs. */
static bool may_configure(const char *path)
{
	static const char endings[] =
		"cfg conf config env go hcl ini java js json kt php properties "
		"py rb scala sh sql toml ts xml yaml yml";
	const char *name = path_last(path), *dot = strrchr(name, '.');

	return dot && word_list_has(endings, dot + 1) && !str_starts(name, "kchaos-") &&
	       !strstr(path, "/runs/");
}

static bool is_compose_text(const char *text)
{
	return (str_starts(text, "services:") || strstr(text, "\nservices:")) &&
	       (strstr(text, "image:") || strstr(text, "environment:"));
}

static void add_mounted_files(struct strbuf *out, const struct service *s)
{
	struct text_list paths = {0};

	service_own_files_list(s, &paths);
	for (size_t i = 0; i < paths.len && out->len < CONFIG_TEXT_MAX; i++) {
		const char *path = paths.items[i];
		const struct mount_map *m = mounts_find(s->spec.mounts, s->spec.n_mounts,
							path);
		char *source = service_file_source(s, path);
		struct strbuf text = STRBUF_INIT;
		struct err ignored = {0};

		/* Some files of /proc block their reader. */
		if (m && source && !path_below(source, "/proc") &&
		    (strcmp(m->target, path) == 0 || may_configure(path)) &&
		    file_read(source, SERVICE_FILE_MAX, &text, &ignored) == 0 &&
		    !is_compose_text(strbuf_text(&text)))
			add_without_comments(out, strbuf_text(&text));
		strbuf_addch(out, '\n');
		strbuf_release(&text);
		free(source);
	}
	text_list_release(&paths);
}

char *service_config_text(const struct service *s)
{
	const struct text_list *commands[] = {&s->spec.entrypoint, &s->spec.cmd,
					      &s->spec.health.test};
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < s->n_env; i++)
		add_variable_line(&out, s, &s->env[i]);
	for (size_t i = 0; i < ARRAY_LEN(commands); i++)
		for (size_t k = 0; k < commands[i]->len; k++) {
			add_without_comments(&out, commands[i]->items[k]);
			strbuf_addch(&out, ' ');
		}
	for (size_t i = 0; i < s->n_copies; i++) {
		strbuf_addch(&out, '\n');
		add_without_comments(&out, s->copies[i].text);
	}
	strbuf_addch(&out, '\n');
	add_mounted_files(&out, s);
	return strbuf_detach(&out);
}

/* ---- addresses in it ---- */

bool is_part_of_host(char c)
{
	return isalnum((unsigned char)c) || c == '.' || c == '-' || c == '_';
}

/* Not in "cp-kafka" or "/opt/kafka", but in "//kafka", "/dev/tcp/kafka" and "${HOST:-kafka}". */
static bool host_may_begin(const char *text, const char *at)
{
	static const char *const leads[] = {"//", "/dev/tcp/", ":-"};

	for (size_t i = 0; i < ARRAY_LEN(leads); i++)
		if ((size_t)(at - text) >= strlen(leads[i]) &&
		    str_starts(at - strlen(leads[i]), leads[i]))
			return true;
	return at == text || (!is_part_of_host(at[-1]) && at[-1] != '/');
}

/* 0: none. The number in "kafka:123456@db" is a password. */
static int port_behind_host(const char *p)
{
	char *end = NULL;
	const char *key = p + strspn(p, "\"', \t\r\n");
	long port;

	if (str_starts(key, "port")) /* host: kafka, port: 9092 */
		p = key + strlen("port") + strspn(key + strlen("port"), "\"':= ");
	else if (*p == ':' || *p == ' ' || *p == '/')
		p++;
	if (!isdigit((unsigned char)*p))
		return 0;
	port = strtol(p, &end, 10);
	if (port < LEAST_SERVER_PORT || port > UINT16_MAX || is_part_of_host(*end) ||
	    *end == '@')
		return 0;
	return (int)port;
}

bool text_names_host(const char *text, const char *host, struct ids *ports)
{
	size_t n = strlen(host);
	bool found = false;

	for (const char *at = text; n && (at = strstr(at, host)); at += n) {
		int port = port_behind_host(at + n);

		if (!host_may_begin(text, at) || is_part_of_host(at[n]))
			continue;
		found = true;
		if (ports && port && ports->len < PORTS_NAMED_MAX)
			ids_add_once(ports, port);
	}
	return found;
}

bool text_names_address(const char *text, const char *host, int port)
{
	struct ids ports = {0};
	bool found = text_names_host(text, host, &ports) && ids_has(&ports, port);

	ids_release(&ports);
	return found;
}

bool text_names_service(const char *text, const struct service *s, struct ids *ports)
{
	struct text_list names = {0};
	bool found = false;

	service_names(s, &names);
	for (size_t i = 0; i < names.len; i++)
		found |= text_names_host(text, names.items[i], ports);
	text_list_release(&names);
	return found;
}

void service_names_for(const struct service *client, const struct service *server,
		       struct text_list *out)
{
	size_t n = strlen(server->name);

	service_names(server, out);
	for (size_t i = 0; i < client->links.len; i++)
		if (str_starts(client->links.items[i], server->name) &&
		    client->links.items[i][n] == ':')
			text_list_add_once(out, client->links.items[i] + n + 1);
}
