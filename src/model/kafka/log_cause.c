#include "model/kafka/log_cause.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/log_format.h"

#include <stdio.h>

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
 * comes late: from the first exception on, or without one the last words that fit. */
static const char *cause_in_joined_line(const char *line, size_t n, size_t cap)
{
	const char *at;

	for (at = line; at < line + n; at += strcspn(at, " \r\n") + 1)
		if (log_line_is_exception(at))
			return at;
	at = line + n - cap;
	at += strcspn(at, " \r\n");
	return *at == ' ' ? at + 1 : line;
}

bool log_has_error(const char *log)
{
	SCOPED(text_free) char *error = log_fatal_error(log, 1);

	return error;
}

/* A script that gives up may refer to the output of the command before. */
static const char *log_last_words(const char *log)
{
	const char *at = log_last_line(log);

	if (at > log && strstr(at, "see above"))
		at = line_begin(log, at - 1);
	return at + strspn(at, " \t");
}

void log_cause(const char *log, char *out, size_t cap)
{
	constexpr size_t error_chars = 270; /* with its root, it fits the usual `cap` */
	SCOPED(text_free) char *error = log_fatal_error(log, error_chars);
	const char *at = error ? error : log_last_words(log);
	size_t n = strcspn(at, "\r\n");

	if (!error && n >= cap && n > JOINED_LINE_MIN) {
		at = cause_in_joined_line(at, n, cap);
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
