#include "base/harmless.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"

#include <ctype.h>
#include <strings.h>

#define DIGITS "0123456789"

static bool has_only_alnum_and(const char *value, const char *marks)
{
	for (; *value; value++)
		if (!isalnum((unsigned char)*value) && !strchr(marks, *value))
			return false;
	return true;
}

/* "-1", "0.5", "64MiB" */
static bool is_quantity(const char *value)
{
	const char *digits = value + (*value == '-');
	size_t n = strspn(digits, DIGITS ".");

	return n > 0 && strlen(digits + n) <= strlen("MiB");
}

/* Words, paths and addresses. '@' may follow the id of a voter or lead a digest, but may not end a login. */
static bool is_list_of_names(const char *value)
{
	for (const char *at = value; (at = strchr(at, '@')); at++) {
		const char *id = at;

		while (id > value && !strchr(", \n", id[-1]))
			id--;
		if (memchr(id, ':', (size_t)(at - id)) && !str_starts(at, "@sha256:"))
			return false;
	}
	return has_only_alnum_and(value, " \t\n.,:/_-+*@[]${}()'\"");
}

/* "kafka.controller=INFO,state.change.logger=INFO" */
static bool is_list_of_levels(const char *value)
{
	return has_only_alnum_and(value, " .,=_$");
}

static bool is_list_of_options(const char *value);

/* A value is harmless if its name has one of the endings, and it has the form that belongs to that ending. */
static const struct {
	bool (*has_form)(const char *value);
	const char *endings;
} allowed[] = {
	{is_quantity,
	 "seconds minutes hours size count max min factor partitions isr threads retries messages records "
	 "requests connections connection flight fetchers ratio percentage rate timeout interval samples "
	 "num port threshold entries attempts backoff jitter uid gid per.second per.broker per.ip per.data.dir"},
	{is_list_of_names,
	 "ms bytes kbytes acks replicas enable enabled roles rack listeners listener.name listener.names "
	 "voters controllers servers bootstrapservers brokers broker.list zookeeper.connect host hostname "
	 "host.name node.id broker.id cluster.id client.id group.id instance.id transactional.id topic topics "
	 "protocol protocols protocol.map mechanism mechanisms algorithm cipher.suites ssl.client.auth "
	 "sasl.username service.name project.name profiles type codec policy strategy assignor assignors "
	 "partitioner serializer deserializer class classes class.name providers offset.reset dns.lookup "
	 "topic.prefix topics.regex include.list exclude.list slot.name server.name connector.name "
	 "address.family level loglevel debug mode version image dir dirs location filename device tz lang"},
	{is_list_of_levels, "loggers"},
	{is_list_of_options, "opts o"},
};

/* Lower case, with '.' for all that separates words. Caller frees. */
static char *name_normalized(const char *name)
{
	char *copy = xstrdup(name);

	for (char *c = copy; *c; c++) {
		int lower = tolower((unsigned char)*c);

		*c = (char)(isalnum(lower) ? lower : '.');
	}
	return copy;
}

static bool name_has_ending(const char *name, const char *endings)
{
	for (const char *dot; !word_list_has(endings, name); name = dot + 1) {
		dot = strchr(name, '.');
		if (!dot)
			return false;
	}
	return true;
}

/* "-Xmx256m", "-XX:MaxGCPauseMillis=20", "size=64m" */
static bool is_harmless_option(char *option)
{
	char *value = strchr(option, '=');

	if (!value)
		return str_starts(option, "-X") || word_list_has("-server bind", option);
	*value++ = '\0';
	return str_starts(option, "-XX:")
		       ? is_quantity(value)
		       : !strchr(value, '=') && value_is_harmless(option, value);
}

static bool is_list_of_options(const char *value)
{
	char *copy = xstrdup(value), *rest = NULL;
	char *option = strtok_r(copy, " ,\n", &rest);
	bool is_harmless = true;

	for (; option && is_harmless; option = strtok_r(NULL, " ,\n", &rest))
		is_harmless = is_harmless_option(option);
	free(copy);
	return is_harmless;
}

static bool is_harmless_under_any_name(const char *value)
{
	static const char *const switches[] = {"", "true", "false", "yes", "no"};

	for (size_t i = 0; i < ARRAY_LEN(switches); i++)
		if (strcasecmp(value, switches[i]) == 0)
			return true;
	return str_starts(value, "org.apache.") && has_only_alnum_and(value, ".");
}

bool value_is_harmless(const char *name, const char *value)
{
	char *plain = name_normalized(name);
	/* That of a connector is in the names of its group and clients. */
	bool is_harmless = is_harmless_under_any_name(value) ||
			   (strcmp(name, "name") == 0 &&
			    has_only_alnum_and(value, "._-"));
	/* In JAAS, user_NAME is the password of a user, who may have any name. */
	bool is_user = str_starts(plain, "user.");

	for (size_t i = 0; !is_harmless && !is_user && i < ARRAY_LEN(allowed); i++)
		is_harmless = name_has_ending(plain, allowed[i].endings) &&
			      allowed[i].has_form(value);
	free(plain);
	return is_harmless;
}

bool value_is_plain_path(const char *value)
{
	return *value == '/' && strchr(value + 1, '/') &&
	       !value[strspn(value, "abcdefghijklmnopqrstuvwxyz" DIGITS "/._-")];
}
