#include "model/kafka/log_cause.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/system_text.h"

#include <stdio.h>

/* By reliability. Of several lines with one sign the first counts, because later ones are its consequences. */
static const char *const signs[] = {
	"ConfigException:",
	"java.lang.IllegalArgumentException:",
	"requirement failed:",
	"InconsistentClusterIdException:",
	"InvalidReplicationFactorException:",
	"java.lang.OutOfMemoryError",
	SYSTEM_TEXT_NO_SPACE,
	"AccessDeniedException:",
	"entrypoint:",
	"Exception in thread \"main\"",
	"KafkaException:",
	" FATAL ",
	" ERROR ",
};

enum { JOINED_LINE_MIN = 300 }; /* bytes */

static const char *line_begin(const char *log, const char *at)
{
	while (at > log && at[-1] != '\n')
		at--;
	return at;
}

static const char *log_last_line(const char *log)
{
	const char *end = log + strlen(log);

	while (end > log && (end[-1] == '\n' || end[-1] == ' '))
		end--;
	return line_begin(log, end);
}

/* At most `max` bytes, and no piece of a word if there is a whole one before it. */
static size_t length_in_words(const char *line, size_t max)
{
	size_t n = max;

	while (n > 0 && line[n] != ' ' && line[n - 1] != ' ')
		n--;
	if (n == 0)
		return max;
	while (n < max && n > 0 && line[n - 1] == ' ')
		n--;
	return n;
}

/* The images of Apache and Confluent join all output of the formatting into one long line, in which the cause
 * comes late: from the word with `sign` on, or without one the last words that fit. */
static const char *cause_in_joined_line(const char *line, size_t n,
					const char *sign /* or NULL */, size_t cap)
{
	const char *at = sign;

	if (!sign) {
		at = line + n - cap;
		at += strcspn(at, " \r\n");
		return *at == ' ' ? at + 1 : line;
	}
	while (at > line && at[-1] != ' ')
		at--;
	return at;
}

/* A logger's line often says only that something has failed, and the exception below it says what. */
static const char *line_or_its_exception(const char *line)
{
	const char *next = line + strcspn(line, "\n");

	if (*line != '[' || !*next++)
		return line;

	size_t name = strcspn(next, ": \r\n");
	SCOPED(text_free) char *type = xstrndup(next, name);

	return next[name] == ':' &&
			       (str_ends(type, "Exception") || str_ends(type, "Error"))
		       ? next
		       : line;
}

static const char *log_find_sign(const char *log)
{
	const char *sign = nullptr;

	for (size_t i = 0; i < ARRAY_LEN(signs) && !sign; i++)
		sign = strstr(log, signs[i]);
	return sign;
}

bool log_has_error(const char *log)
{
	return log_find_sign(log);
}

void log_cause(const char *log, char *out, size_t cap)
{
	const char *at, *sign = log_find_sign(log);
	size_t n;

	at = sign ? line_begin(log, sign) : log_last_line(log);
	n = strcspn(at, "\r\n");
	if (at > log && n > 9 && strncmp(at + n - 9, "see above", 9) == 0)
		at = line_begin(log, at - 1);
	at = line_or_its_exception(at);
	while (*at == ' ' || *at == '\t')
		at++;
	n = strcspn(at, "\r\n");
	if (n >= cap && n > JOINED_LINE_MIN) {
		at = cause_in_joined_line(at, n, sign && sign < at + n ? sign : NULL,
					  cap);
		n = strcspn(at, "\r\n");
	}
	if (n >= cap)
		n = length_in_words(at, cap - 1);
	memcpy(out, at, n);
	out[n] = '\0';
}

/* Node.js ends an uncaught error with a brace and its own version. */
static bool line_is_message(const char *line)
{
	return *line && !strchr(" \t\r\n}", *line) && !str_starts(line, "Node.js v");
}

static bool line_is_info(const char *line)
{
	for (; *line && *line != '\n'; line++)
		if (str_starts(line, " INFO "))
			return true;
	return false;
}

const char *log_last_message(const char *log)
{
	const char *last = log;

	for (const char *at = strchr(log, '\n'); at; at = strchr(at + 1, '\n'))
		if (line_is_message(at + 1) &&
		    (!str_starts(last, "panic: ") || str_starts(at + 1, "panic: ")) &&
		    !(str_starts(last, "Caused by: ") && line_is_info(at + 1)))
			last = at + 1;
	return last;
}

static bool line_misses_server(const char *line)
{
	static const char *const words[] = {"unable to bootstrap",
					    "NoBrokersAvailable",
					    "out of available brokers",
					    "does not host this topic",
					    "unknown topic",
					    "UnknownTopic",
					    "UNKNOWN_TOPIC",
					    "no leader for this",
					    "leader not available",
					    "coordinator is not available",
					    "group coordinator not found",
					    "ECONNREFUSED",
					    "connection refused",
					    "system is starting up"};
	char *text = xstrndup(line, strcspn(line, "\n"));
	bool does = false;

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		does |= str_mentions(text, words[i]);
	free(text);
	return does;
}

const char *log_missing_server(const char *log)
{
	enum { MESSAGES_SEARCHED = 6 };
	const char *at = log + strlen(log);

	for (int n = 0; at > log && n < MESSAGES_SEARCHED; n += line_is_message(at)) {
		at = line_begin(log, at - 1);
		if (line_is_message(at) && line_misses_server(at))
			return at;
	}
	return NULL;
}

bool log_unknown_host(const char *log, char *out, size_t cap)
{
	static const char sign[] = "UnknownHostException: ";
	const char *last = NULL;

	for (const char *at = log; (at = strstr(at, sign)); last = at)
		at += strlen(sign);
	if (!last)
		return false;
	(void)snprintf(out, cap, "%.*s", (int)strcspn(last, ": \r\n"), last);
	return true;
}
