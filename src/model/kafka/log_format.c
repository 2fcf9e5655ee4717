#include "model/kafka/log_format.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"

#include <ctype.h>
#include <strings.h>

/* In plain text, the level is within this number of bytes from the start. */
enum { LEVEL_WITHIN = 160 };

static bool log_line_is_logfmt(const char *line)
{
	return line[strspn(line, "abcdefghijklmnopqrstuvwxyz_")] == '=';
}

/* Where the value begins; NULL: `at` is not this key. */
static const char *log_field_value(const char *line, const char *at, const char *key)
{
	const char *end = at + strlen(key);

	if (*line != '{')
		return (at == line || at[-1] == ' ') && *end == '=' ? end + 1 : NULL;
	if (at[-1] != '"' || !str_starts(end, "\":"))
		return NULL;
	end += 2 + strspn(end + 2, " ");
	return *end == '"' || isdigit((unsigned char)*end) ? end : NULL;
}

/* Escapes by number stay as they are. */
static char *log_field_unquoted(const char *value)
{
	static const char escapes[] = "ntr\"\\/", meant[] = "\n\t\r\"\\/";
	struct strbuf out = STRBUF_INIT;

	if (*value != '"')
		return xstrndup(value, strcspn(value, " ,}"));
	for (const char *p = value + 1; *p && *p != '"'; p++) {
		const char *escape = *p == '\\' && p[1] ? strchr(escapes, p[1]) : NULL;

		strbuf_add(&out, escape ? &meant[escape - escapes] : p, 1);
		p += escape != NULL;
	}
	return strbuf_detach(&out);
}

char *log_line_field(const char *line, const char *const *keys)
{
	if (*line != '{' && !log_line_is_logfmt(line))
		return NULL;
	for (; *keys; keys++)
		for (const char *at = line; (at = strstr(at, *keys)); at++) {
			const char *value = log_field_value(line, at, *keys);

			if (value && !str_starts(value, "\"\""))
				return log_field_unquoted(value);
		}
	return NULL;
}

/* The numbers are those of pino and bunyan, the short forms those of .NET, Serilog and zerolog. */
static enum line_level log_word_level(const char *word, size_t n)
{
	static const char *const words[][14] = {
		[LINE_IS_INFO] = {"info", "debug", "trace", "log", "notice", "verbose",
				  "information", "inf", "dbg", "dbug", "10", "20", "30"},
		[LINE_IS_WARNING] = {"warn", "warning", "wrn", "40"},
		[LINE_IS_ERROR] = {"error", "fatal", "critical", "severe", "panic",
				   "dpanic", "err", "ftl", "fail", "crit", "50", "60"}};

	for (unsigned level = LINE_IS_INFO; level <= LINE_IS_ERROR; level++)
		for (const char *const *w = words[level]; *w; w++)
			if (strlen(*w) == n && strncasecmp(word, *w, n) == 0)
				return (enum line_level)level;
	return LINE_HAS_NO_LEVEL;
}

/* "ERROR", "[error]", between tabs, or "fail:" at the start; not a word of a sentence. */
static bool log_word_stands_out(const char *line, const char *word, size_t n)
{
	if (strspn(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == n)
		return true;
	if (!islower((unsigned char)*word))
		return false;
	return word == line
		       ? word[n] == ':'
		       : word[n] && strchr("[\t", word[-1]) && strchr("]\t", word[n]);
}

static enum line_level log_text_level(const char *line)
{
	enum line_level level = log_librdkafka_level(line);

	for (const char *at = line;
	     *at && at - line < LEVEL_WITHIN && level == LINE_HAS_NO_LEVEL;) {
		size_t n = 0;

		while (isalnum((unsigned char)at[n]) || at[n] == '_')
			n++;
		if (n && log_word_stands_out(line, at, n))
			level = log_word_level(at, n);
		at += n ? n : 1;
	}
	return level;
}

/* Its digit is the level of syslog. */
enum line_level log_librdkafka_level(const char *line)
{
	if (line[0] != '%' || !isdigit((unsigned char)line[1]) || line[2] != '|')
		return LINE_HAS_NO_LEVEL;
	if (line[1] == '4')
		return LINE_IS_WARNING;
	return line[1] < '4' ? LINE_IS_ERROR : LINE_IS_INFO;
}

bool log_line_ends_client(const char *line)
{
	if (!line)
		return false;
	return strstr(line, "Local: Fatal error") || strstr(line, "KafkaError{FATAL") ||
	       (log_librdkafka_level(line) == LINE_IS_ERROR && strstr(line, "|FATAL|"));
}

enum line_level log_line_level(const char *line)
{
	static const char *const keys[] = {"level",     "log.level", "severity",
					   "levelname", "lvl",       "LogLevel",
					   "Level",     "@l",        NULL};
	char *word = log_line_field(line, keys);
	enum line_level level = word ? log_word_level(word, strlen(word))
				     : log_text_level(line);

	free(word);
	return level;
}

bool log_line_is_exception(const char *line)
{
	char *name = xstrndup(line, strcspn(line, ": \t\"="));
	bool is = str_ends(name, "Exception") || str_ends(name, "Error");

	free(name);
	return is || str_starts(line, "Unhandled exception");
}

char *log_kafka_version(const char *log)
{
	static const char key[] = "Kafka version: ";
	enum { VERSION_CHARS = 40 };
	const char *last = NULL;
	size_t n;

	while ((log = strstr(log, key)))
		last = log += strlen(key);
	n = last ? strspn(last, "0123456789.-abcdefghijklmnopqrstuvwxyz") : 0;
	return n && n < VERSION_CHARS && *last >= '0' && *last <= '9' ? xstrndup(last, n)
								      : NULL;
}
