/*
 * script_servers.c - finds the values of settings such as `bootstrap_servers`, and those of the variables in them.
 *
 * So an address is Kafka's by its use, and not by its looks. No language is parsed: brackets and quotes are enough.
 */
#include "runner/scenario/script_servers.h"

#include "base/mem.h"
#include "base/server_list.h"
#include "base/str.h"
#include "base/strbuf.h"

#include <ctype.h>
#include <strings.h>

enum { VALUE_CHARS = 2000, VALUE_NAMES = 64, VALUE_NAME_CHARS = 60, RANGE_PORTS = 16 };

struct server_search {
	const char *command, *code;
	/* the values that were found, one a line */
	struct strbuf values;
	/* the names in them, whose values are looked up in turn */
	struct text_list names;
};

static bool code_is_word_char(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

static size_t code_word_length(const char *at)
{
	size_t n = 0;

	while (code_is_word_char(at[n]))
		n++;
	return n;
}

/* With its quotes. A quote that is not closed in its line is one character. */
static size_t code_token_length(const char *at)
{
	size_t n = strchr("\"'`", *at) ? strcspn(at + 1, (char[]){*at, '\n', 0}) : 0;

	return strchr("\"'`", *at) && at[n + 1] == *at ? n + 2 : 1;
}

/* Of the comment or docstring that begins here; 0: none does. */
static size_t code_comment_length(const char *at, char before)
{
	static const char *const blocks[][2] = {
		{"\"\"\"", "\"\"\""}, {"'''", "'''"}, {"/*", "*/"}};

	for (size_t i = 0; before == '\n' && i < ARRAY_LEN(blocks); i++) {
		const char *end = str_starts(at, blocks[i][0])
					  ? strstr(at + strlen(blocks[i][0]),
						   blocks[i][1])
					  : NULL;

		if (end)
			return (size_t)(end - at) + strlen(blocks[i][1]);
	}
	return isspace((unsigned char)before) && (*at == '#' || str_starts(at, "//"))
		       ? strcspn(at, "\n")
		       : 0;
}

/* It begins with a line break. Caller frees. */
static char *code_without_comments(const char *text)
{
	struct strbuf code = STRBUF_INIT;

	strbuf_addch(&code, '\n');
	while (*text) {
		size_t comment = code_comment_length(text, code.buf[code.len - 1]),
		       n = comment ? comment : code_token_length(text);

		if (!comment)
			strbuf_add(&code, text, n);
		text += n;
	}
	return strbuf_detach(&code);
}

/* A comma ends a value, except that of a list without quotes: a:9092,b:9092. */
static size_t code_value_length(const char *at)
{
	size_t n = 0;

	for (int depth = 0; n < VALUE_CHARS && at[n]; n += code_token_length(at + n)) {
		bool is_in_list = at[n] == ',' && n &&
				  isdigit((unsigned char)at[n - 1]) &&
				  isalnum((unsigned char)at[n + 1]);

		depth += (strchr("([{", at[n]) != NULL) - (strchr(")]}", at[n]) != NULL);
		if (depth < 0 || (!depth && strchr(",;\n", at[n]) && !is_in_list) ||
		    str_starts(at + n, " --"))
			break;
	}
	return n;
}

/* What the command or the environment gives a variable that the script reads. False: nothing. */
static bool search_add_given(struct server_search *s, const char *name)
{
	char *assigned = xasprintf("%s=", name);
	const char *at = strstr(s->command, assigned),
		   *value = at ? at + strlen(assigned) : environment_get(name);

	if (value)
		strbuf_addf(&s->values, " %.*s\n", (int)strcspn(value, at ? " ;" : ""),
			    value);
	free(assigned);
	return value != NULL;
}

/* A name before a bracket is that of a whole configuration, of which only the key in the brackets counts. */
static void search_add_value(struct server_search *s, const char *at)
{
	const char *begin = at + strspn(at, " \t\n"),
		   *end = begin + code_value_length(begin);
	bool is_given = false;

	for (at = begin; at < end && !is_given;) {
		size_t n = code_word_length(at);
		char *name = xstrndup(at, n);

		is_given = isupper((unsigned char)*name) && strchr("\"'.", at[-1]) &&
			   search_add_given(s, name);
		if (n && n < VALUE_NAME_CHARS && !isdigit((unsigned char)*name) &&
		    at[n] != '[' && s->names.len < VALUE_NAMES &&
		    !text_list_has(&s->names, name))
			text_list_add(&s->names, name);
		free(name);
		at += n ? n : 1;
	}
	strbuf_addf(&s->values, "%.*s\n", (int)(at - begin), begin);
}

/* Behind the name of a setting: =x, ": x", "] = x", ", x" as in put() and getenv(), or " x" as of an option. */
static const char *setting_value_after(const char *at, bool is_option)
{
	const char *name_end = at + code_word_length(at);
	bool is_key = strchr("\"'", *name_end) || str_starts(at, "_CONFIG");

	at = name_end + strspn(name_end, "\"'] ");
	if (*at && (strchr("=:(", *at) || (*at == ',' && is_key)))
		return at + 1 + (at[1] == '=');
	return is_option && *name_end == ' ' ? name_end : NULL;
}

/* The default of getenv("KAFKA_BROKERS", x) counts only if the variable is not set. */
static void search_add_setting(struct server_search *s, const char *key, size_t len)
{
	const char *begin = key, *value = setting_value_after(key + len, key[-1] == '-');
	char *name;

	while (code_is_word_char(begin[-1]))
		begin--;
	name = xstrndup(begin, code_word_length(begin));
	if (value && !(isupper((unsigned char)*name) && strchr("\"'", begin[-1]) &&
		       search_add_given(s, name)))
		search_add_value(s, value);
	free(name);
}

/* Of the name of a setting for bootstrap servers that begins here; 0: none does. */
static size_t server_key_length(const char *at)
{
	static const char *const keys[] = {"bootstrap.server", "bootstrap_server",
					   "bootstrap-server", "bootstrapserver",
					   "broker.list",      "broker-list",
					   "brokers"};

	for (size_t i = 0; strchr("bB", *at) && i < ARRAY_LEN(keys); i++) {
		size_t len = strlen(keys[i]);

		if (strncasecmp(at, keys[i], len) == 0)
			return len + (at[len] == 's' || at[len] == 'S');
	}
	return 0;
}

static void search_add_settings(struct server_search *s)
{
	for (const char *at = s->code; *at && s->values.len < 16 * (size_t)VALUE_CHARS;
	     at++) {
		size_t len = server_key_length(at);

		if (len)
			search_add_setting(s, at, len);
	}
}

/* The value that a name gets here: by an assignment, as a key, or as the default of an option. NULL: none. */
static const char *code_value_of(const char *code, const char *name, size_t len)
{
	const char *before = name - 1, *after = name + len, *found;

	if (code_is_word_char(*before) || code_is_word_char(*after))
		return NULL;
	if (*before == '-' && before[-1] == '-' && *after && strchr("\"'", *after)) {
		found = strstr(after, "default=");
		return found && found < after + strcspn(after, ")")
			       ? found + strlen("default=")
			       : NULL;
	}
	if (strchr("\"'", *before))
		return *after == *before && after[1] == ':' ? after + 2 : NULL;
	while (before > code && isspace((unsigned char)*before))
		before--;
	/* An argument of a call, such as a database's port=5432, is no variable. */
	if (strchr("(,", *before))
		return NULL;
	if (str_starts(after, ": "))
		after += strcspn(after, "=\n");
	after += strspn(after, " :");
	return *after == '=' && after[1] != '=' ? after + 1 : NULL;
}

static void search_add_variables(struct server_search *s)
{
	for (size_t i = 0; i < s->names.len; i++) {
		const char *name = s->names.items[i], *value;
		size_t len = strlen(name);

		for (const char *at = s->code;
		     s->values.len < 16 * (size_t)VALUE_CHARS && (at = strstr(at, name));
		     at += len)
			if ((value = code_value_of(s->code, at, len)))
				search_add_value(s, value);
	}
}

static bool port_is_of_other_server(long port)
{
	static const long others[] = {1433, 1883, 2181, 3306, 5432,  5672,
				      6379, 8080, 8081, 9200, 11211, 27017};

	for (size_t i = 0; i < ARRAY_LEN(others); i++)
		if (others[i] == port)
			return true;
	return false;
}

static void script_add_server(struct script_source *out, const char *host, long port)
{
	char *server = xasprintf("%s:%ld", host, port);

	if (port >= SERVER_FIRST_PORT && port <= UINT16_MAX &&
	    !port_is_of_other_server(port) && !text_list_has(&out->servers, server))
		text_list_add(&out->servers, server);
	free(server);
}

static bool values_have_host_alone(const char *values)
{
	static const char *const hosts[] = {"localhost", "127.0.0.1"};

	for (size_t i = 0; i < ARRAY_LEN(hosts); i++)
		for (const char *at = values; (at = strstr(at, hosts[i]));) {
			at += strlen(hosts[i]);
			if (*at != ':' || !isdigit((unsigned char)at[1]))
				return true;
		}
	return false;
}

/* Numbers that are joined to a host elsewhere. One that is part of a sum is no port yet. */
static void script_add_lone_ports(struct script_source *out, const char *values)
{
	for (const char *at = values + 1; *at; at++) {
		char *end;
		long port, last;

		if (!isdigit((unsigned char)*at) || code_is_word_char(at[-1]) ||
		    strchr(":.+", at[-1]))
			continue;
		last = port = strtol(at, &end, 10);
		if (at - values > 6 && str_starts(at - 6, "range(") && *end == ',')
			last = strtol(end + 1, &end, 10) - 1;
		if (port > UINT16_MAX || end[strspn(end, " ")] == '+')
			continue;
		for (long p = port; p <= last && p < port + RANGE_PORTS; p++)
			script_add_server(out, "localhost", p);
		at = end - 1;
	}
}

static bool port_looks_like_kafka(int port)
{
	return port / 1000 % 10 == 9 && port / 10 % 10 == 9;
}

/* Addresses of this machine whose use is not known. */
static void script_add_loose_servers(struct script_source *out, const char *text)
{
	struct server_list all = {0};

	server_list_find(text, &all);
	for (const struct bootstrap_server *b = all.items; b < all.items + all.len; b++)
		if (server_is_local(b) && port_looks_like_kafka(b->port))
			script_add_server(out, b->host, b->port);
		else if (server_is_local(b) && !port_is_of_other_server(b->port))
			ids_add_once(&out->other_ports, b->port);
	server_list_release(&all);
}

void script_find_servers(struct script_source *out, const char *command, const char *text)
{
	char *code = code_without_comments(text);
	struct server_search s = {
		.command = command, .code = code, .values = STRBUF_INIT};
	struct server_list all = {0};
	bool has_local = false;

	strbuf_addch(&s.values, '\n');
	search_add_settings(&s);
	search_add_variables(&s);
	script_add_loose_servers(out, command);
	server_list_find(s.values.buf, &all);
	for (size_t i = 0; i < all.len; i++) {
		script_add_server(out, all.items[i].host, all.items[i].port);
		has_local |= server_is_local(&all.items[i]);
	}
	if (values_have_host_alone(s.values.buf))
		script_add_lone_ports(out, s.values.buf);
	if (!has_local && (all.len || !out->servers.len))
		script_add_loose_servers(out, code);
	if (out->servers.len || !str_mentions(code, "kafka"))
		out->other_ports.len = 0;
	if (strstr(code, "KCHAOS_BOOTSTRAP")) {
		text_list_release(&out->servers);
		ids_release(&out->other_ports);
	}
	server_list_release(&all);
	text_list_release(&s.names);
	strbuf_release(&s.values);
	free(code);
}
