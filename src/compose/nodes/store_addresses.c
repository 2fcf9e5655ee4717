#include "compose/nodes/store_addresses.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <strings.h>

#include "base/server_list.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/mentions.h"

enum { STORE_URL_MAX = 2048 };

#define HOST_WORDS \
	"host hosts hostname pghost hostaddr server servers addr addrs address addresses broker brokers bootstrap bootstrapservers endpoint points"
#define UNRELATED_WORDS \
	"password pgpassword passwd pass pwd secret token user username listeners proxy image"
#define MESSAGE_WORDS "smtp smtps amqp amqps rabbitmq mqtt mqtts nats stomp webhook"
/* Servers beside a Kafka. */
#define NEIGHBOUR_WORDS \
	"mqtt zookeeper zk registry rest ui ksql ksqldb connect exporter metrics http rabbitmq amqp"

/* ---- kinds ---- */

static char store_lower_case(char c)
{
	return (char)tolower((unsigned char)c);
}

/* "USER_DB_HOST" and "TOKEN_DB_URL" are addresses, "DB_USER" and "MYSQL_ROOT_HOST" are not. */
static bool setting_is_unrelated(const char *name)
{
	return name_ends_with_word(name, UNRELATED_WORDS) ||
	       name_has_word(name, "advertised advertise listen bind jmx root");
}

const struct store *store_kind_of_name(const char *name)
{
	for (size_t i = 0; store_at(i); i++)
		if (store_at(i)->words && name_has_word(name, store_at(i)->words))
			return store_at(i);
	return NULL;
}

/* Not 9093, which is also Alertmanager's. */
const struct store *store_kind_of_port(int port)
{
	if (port % 10000 == USUAL_KAFKA_PORT)
		port = USUAL_KAFKA_PORT;
	for (size_t i = 0; port && store_at(i); i++)
		if (store_at(i)->port == port)
			return store_at(i);
	return NULL;
}

static const struct store *store_kind_of_setting(const char *name)
{
	const struct store *kind = store_kind_of_name(name);

	if (kind && kind->port == USUAL_KAFKA_PORT &&
	    name_has_word(name, NEIGHBOUR_WORDS) &&
	    !name_has_word(name, "bootstrap bootstrapservers brokers"))
		return NULL;
	return kind;
}

/* ---- one address ---- */

struct store_scan {
	const char *text;
	const char *variable;      /* or NULL */
	char key[STORE_NAME_SIZE]; /* whose value is being read; "": none */
	store_address_fn *fn;
	void *arg;
};

static size_t host_span(const char *p)
{
	size_t n = 0;

	while (is_part_of_host(p[n]))
		n++;
	return n;
}

/* Tells "db.example.com" from "settings.db_host". */
static bool host_cannot_be_code(const char *host)
{
	const char *dot = strrchr(host, '.');

	return host_is_ip_address(host) || strcmp(host, "localhost") == 0 ||
	       (dot &&
		word_list_has("com net org io co cloud tech internal local lan corp "
			      "svc eu de uk ru cn example invalid",
			      dot + 1));
}

static const char *store_read_port(const char *p, int *out)
{
	size_t n = strspn(p, "0123456789");
	long port = strtol(p, NULL, 10);

	if (n == 0 || port < 1 || port > UINT16_MAX || is_part_of_host(p[n]))
		return NULL;
	*out = (int)port;
	return p + n;
}

/* "host", "host:port" or "[::1]:port". Returns its end; NULL: it is none, or a part of a placeholder. */
static const char *store_read_address(const char *p, struct store_address *a)
{
	size_t brackets = *p == '[';
	size_t n = brackets ? strspn(p + 1, "0123456789abcdefABCDEF:") : host_span(p);

	if (n == 0 || n >= sizeof(a->host) || (brackets && p[n + 1] != ']'))
		return NULL;
	for (size_t i = 0; i < n; i++)
		a->host[i] = store_lower_case(p[brackets + i]);
	a->host[n] = '\0';
	a->port = 0;
	a->takes_messages = false;
	if (!host_is_ip_address(a->host) &&
	    (!isalnum((unsigned char)*p) || strspn(p, "0123456789.-") == n))
		return NULL;
	p += n + 2 * brackets;
	if (*p == ':')
		p = store_read_port(p + 1, &a->port);
	return p && (!*p || !strchr("@${%<(", *p)) ? p : NULL;
}

static void store_scan_report(const struct store_scan *s, struct store_address *a)
{
	if (setting_is_unrelated(s->key))
		return;
	a->takes_messages |= name_has_word(s->key, MESSAGE_WORDS);
	(void)snprintf(a->setting, sizeof(a->setting), "%s",
		       s->variable ? s->variable : s->key);
	s->fn(s->arg, a);
}

/* ---- URLs ---- */

/* Behind the credentials. A password may have any character, and a parameter may have an '@', too. */
static const char *url_skip_credentials(const char *p)
{
	const char *hosts = p;

	for (size_t i = 0; i < STORE_URL_MAX && !strchr(" \t\r\n\"", p[i]); i++) {
		if (str_starts(p + i, "://") || str_starts(p + i, "',") ||
		    (strchr("?;", p[i]) && p[i + 1 + host_span(p + i + 1)] == '='))
			break;
		if (p[i] == '@')
			hosts = p + i + 1;
	}
	return hosts;
}

/* `p`: behind "://". Returns the end of the URL. */
static const char *store_scan_url(const struct store_scan *s, const char *scheme,
				  const char *p)
{
	const struct store *kind = store_kind_of_name(scheme);
	struct store_address a;
	const char *end;

	if (!kind && name_has_word(scheme, "ssl tcp"))
		kind = store_kind_of_setting(s->key);
	p = url_skip_credentials(p);
	while (!name_has_word(scheme, "sqlite file unix") &&
	       (end = store_read_address(p, &a))) {
		a.kind = kind ? kind : store_kind_of_port(a.port);
		a.takes_messages = name_has_word(scheme, MESSAGE_WORDS);
		store_scan_report(s, &a);
		if (*end != ',' || str_starts(end + 1 + host_span(end + 1), "://"))
			return end + (*end == ',' ? 0 : strcspn(end, " \t\r\n\"'"));
		p = end + 1;
	}
	return p + strcspn(p, " \t\r\n\"'");
}

/* ---- settings ---- */

/* In the next setting: "host=db port=5432", "-h db -p 5432", "db.port: 5432". 0: none. */
static int store_port_behind(const char *p)
{
	int port = 0;
	size_t n;

	p += strspn(p, "\"',; \t\r\n");
	n = host_span(p);
	if ((n >= 4 && strncasecmp(p + n - 4, "port", 4) == 0) ||
	    strncasecmp(p, "-p ", 3) == 0)
		(void)store_read_port(p + n + strspn(p + n, "\"':= "), &port);
	return port;
}

/* "host=db dbname=shop", "Server=db;Database=shop", "psql -h db": the line around `at` tells what the host is. */
static const struct store *store_kind_of_line(const struct store_scan *s, const char *at)
{
	static const char *const signs[][2] = {
		{"dbname=", "postgres"}, {"psql ", "postgres"}, {"mysql -", "mysql"},
		{"redis-cli ", "redis"}, {"mongosh ", "mongo"}, {"database=", "db"},
	};
	char line[2 * STORE_NAME_SIZE];

	for (int i = 0; i < STORE_NAME_SIZE && at > s->text && at[-1] != '\n'; i++)
		at--;
	(void)snprintf(line, sizeof(line), "%.*s", (int)sizeof(line) - 1, at);
	line[strcspn(line, "\n")] = '\0';
	for (size_t i = 0; i < ARRAY_LEN(signs); i++)
		if (str_mentions(line, signs[i][0]))
			return store_kind_of_name(signs[i][1]);
	return s->variable ? store_kind_of_setting(s->variable) : NULL;
}

static void store_scan_value(const struct store_scan *s, const char *p)
{
	struct store_address a;
	const char *end = store_read_address(p, &a);
	bool is_host = name_ends_with_word(s->key, HOST_WORDS) ||
		       strcmp(s->key, "-h") == 0;

	if (!end || word_list_has("true false yes no on off none null auto", a.host))
		return;
	if (!a.port && (!is_host || (!s->variable && !host_cannot_be_code(a.host))))
		return;
	if (!a.port)
		a.port = store_port_behind(end);
	a.kind = store_kind_of_port(a.port);
	if (!a.kind &&
	    (is_host || name_ends_with_word(s->key, "url urls uri dsn list nodes")))
		a.kind = store_kind_of_setting(s->key);
	if (!a.kind && is_host)
		a.kind = store_kind_of_line(s, p);
	/* "orders:3" is no address. */
	if (a.kind || host_cannot_be_code(a.host) ||
	    ((is_host || s->variable) && strpbrk(a.host, ".:")))
		store_scan_report(s, &a);
}

/* Behind "name=", "name: ", "\"name\":" or "--name ". NULL: the word is no name of a setting. */
static const char *store_skip_key(const char *word, size_t n)
{
	const char *end = word + n, *p = end + (*end == '"' || *end == '\'');

	p += strspn(p, " \t");
	if (*p == '=' || (*p == ':' && (p > end || strchr(" \t\r\n\"'[", p[1]))))
		return p + 1;
	return *word == '-' ? end : NULL;
}

/* Returns where to go on. */
static const char *store_scan_word(struct store_scan *s, const char *p)
{
	size_t n = host_span(p), whole = n;
	const char *value = store_skip_key(p, n), *next;
	char scheme[STORE_NAME_SIZE];

	if (n == 1 && *p == '-') /* an item of a list */
		return p + 1;
	if (value) {
		size_t java = str_starts(p, "-D") ? 2 : 0;

		(void)snprintf(s->key, sizeof(s->key), "%.*s", (int)(n - java), p + java);
		return value;
	}
	while (p[whole] == ':' || p[whole] == '+')
		whole += 1 + host_span(p + whole + 1);
	next = url_skip_credentials(p);
	if (p[whole - 1] == ':' && str_starts(p + whole, "//")) {
		(void)snprintf(scheme, sizeof(scheme), "%.*s", (int)whole, p);
		p = store_scan_url(s, scheme, p + whole + 2);
	} else if (next > p) { /* "user:password@tcp(db:3306)", "thin:@//db:1521" */
		return next + (str_starts(next, "tcp(") ? 4 : strspn(next, "/"));
	} else {
		store_scan_value(s, p);
		p += whole;
	}
	next = p + strspn(p, "\"' \t\r\n");
	if (*next != ',' && !str_starts(next, "- "))
		s->key[0] = '\0';
	return p;
}

/* A placeholder with what is attached to it, or a path. */
static const char *store_skip_unknown(struct store_scan *s, const char *p)
{
	s->key[0] = '\0';
	if (p[1] == '{')
		p += strcspn(p, "}\n");
	return p + strcspn(p, " \t\r\n\"',;");
}

void store_addresses_scan(const char *text, const char *variable, store_address_fn *fn,
			  void *arg)
{
	struct store_scan s = {.text = text, .variable = variable, .fn = fn, .arg = arg};
	const char *p = text;

	(void)snprintf(s.key, sizeof(s.key), "%s", variable ? variable : "");
	if (setting_is_unrelated(s.key))
		return;
	while (*p) {
		if (is_part_of_host(*p))
			p = store_scan_word(&s, p);
		else if (strchr("$%/", *p) || str_starts(p, "{{") ||
			 (variable && *p == '<'))
			p = store_skip_unknown(&s, p);
		else if (*p == '#' && p > text && p[-1] == ' ')
			p += strcspn(p, "\n");
		else
			p++;
	}
}
