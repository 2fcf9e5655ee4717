/* log_crash.c - the last error in the log of a program, and the root of its chain. */
#include "model/kafka/log_cause.h"

#include "base/lists.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/kafka/log_format.h"

#include <ctype.h>

/* Without colours and empty lines. */
static struct text_list crash_split(const char *log)
{
	struct text_list lines = {0};
	struct strbuf line = STRBUF_INIT;

	for (const char *p = log; *p;) {
		size_t colour = colour_escape_length(p);

		if (!colour && *p != '\r' && *p != '\n')
			strbuf_addch(&line, *p);
		p += colour ? colour : 1;
		if (line.len && (!*p || *p == '\n'))
			*GROW(lines.items, lines.len) = strbuf_detach(&line);
	}
	return lines;
}

static const char *crash_unindented(const char *line)
{
	return line + strspn(line, " \t");
}

/* The cause that it names, as Java, pino, .NET and Node.js do; NULL: none. Java indents those of suppressed exceptions. */
static const char *crash_line_cause(const char *line)
{
	static const char *const signs[] = {"Caused by: ", "caused by: ", "---> ",
					    "[cause]: ", "cause: "};

	for (size_t i = 0; i < ARRAY_LEN(signs); i++) {
		const char *text = i ? crash_unindented(line) : line;

		if (str_starts(text, signs[i]) &&
		    !str_starts(text + strlen(signs[i]), "undefined"))
			return text + strlen(signs[i]);
	}
	return NULL;
}

static bool crash_line_is_frame(const char *line)
{
	return *line != 'a' && str_starts(crash_unindented(line), "at ");
}

/* The message of an exception lasts until its first frame. Returns the line after that message. */
static size_t crash_message_end(const struct text_list *l, size_t i)
{
	enum { MESSAGE_LINES_MAX = 50 };

	if (!log_line_is_exception(l->items[i]) && !crash_line_cause(l->items[i]))
		return i + 1;
	for (size_t k = i + 1; k < l->len && k < i + MESSAGE_LINES_MAX; k++) {
		if (crash_line_is_frame(l->items[k]))
			return k;
		if (log_line_level(l->items[k]) != LINE_HAS_NO_LEVEL ||
		    log_line_is_exception(crash_unindented(l->items[k])) ||
		    crash_line_cause(l->items[k]))
			break;
	}
	return i + 1;
}

/* A message of several lines is one line here. */
static struct text_list crash_lines(const char *log)
{
	SCOPED(text_list_release) struct text_list all = crash_split(log);
	struct text_list lines = {0};

	for (size_t i = 0; i < all.len;) {
		const size_t end = crash_message_end(&all, i);
		struct strbuf line = STRBUF_INIT;

		strbuf_addstr(&line, all.items[i++]);
		while (i < end)
			strbuf_addf(&line, " %s", crash_unindented(all.items[i++]));
		*GROW(lines.items, lines.len) = strbuf_detach(&line);
	}
	return lines;
}

/* What a runtime, a launcher or a database driver adds to an error. */
static bool crash_line_is_trailer(const char *line)
{
	static const char *const starts[] = {" ",
					     "\t",
					     "}",
					     "Node.js v",
					     "npm ",
					     "error Command failed",
					     "exit status ",
					     "Aborted",
					     "DETAIL:",
					     "HINT:",
					     "[SQL:",
					     "[parameters:",
					     "(Background on",
					     "--- End of"};

	for (size_t i = 0; i < ARRAY_LEN(starts); i++)
		if (str_starts(line, starts[i]))
			return true;
	return crash_line_cause(line) ||
	       strstr(line, "Application startup failed. Exiting.");
}

static bool crash_line_is_farewell(const char *line)
{
	static const char *const words[] = {"shutting down", "shutdown complete",
					    "exiting", "stopped", "bye"};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (str_mentions(line, words[i]) &&
		    strlen(line) <= strlen(words[i]) + strlen("..."))
			return true;
	return false;
}

/* The line before `i` that is no trailer; l->len: none. */
static size_t crash_message_before(const struct text_list *l, size_t i)
{
	while (i-- > 0)
		if (!crash_line_is_trailer(l->items[i]))
			return i;
	return l->len;
}

static bool crash_ends_traceback(const struct text_list *l, size_t i)
{
	size_t before = crash_message_before(l, i);

	return before < l->len && str_starts(l->items[before], "Traceback");
}

/* The level of a long line of JSON may be cut off with its end. */
static bool crash_line_has_trace(const char *line)
{
	static const char *const traces[] = {"stack_trace", "error.stack_trace",
					     "exception",   "exc_info",
					     "stack",       NULL};
	char *trace = log_line_field(line, traces);
	bool has = trace != NULL;

	free(trace);
	return has;
}

static bool crash_line_is_error(const struct text_list *l, size_t i)
{
	enum line_level level = log_line_level(l->items[i]);

	if (log_line_is_exception(l->items[i]) || crash_ends_traceback(l, i))
		return true;
	if (level != LINE_HAS_NO_LEVEL)
		return level == LINE_IS_ERROR;
	return crash_line_has_trace(l->items[i]) ||
	       (i + 1 < l->len && crash_line_is_frame(l->items[i + 1]));
}

/* Python's. The last trace of a line that was cut off has no exception. */
static bool crash_line_joins_traces(const char *line)
{
	return str_starts(line, "Traceback") ||
	       str_starts(line, "During handling of the above") ||
	       str_starts(line, "The above exception was");
}

/* librdkafka's threads go on logging while a program ends with an exception. l->len: it did not end so. */
static size_t crash_find_last_exception(const struct text_list *l)
{
	size_t i = crash_message_before(l, l->len);

	while (i < l->len && log_librdkafka_level(l->items[i]) != LINE_HAS_NO_LEVEL)
		i = crash_message_before(l, i);
	if (i < l->len &&
	    (log_line_is_exception(l->items[i]) || crash_ends_traceback(l, i)))
		return i;
	return l->len;
}

/* A last message without a level counts, as that of Go's log.Fatal(). l->len: none. */
static size_t crash_find_error(const struct text_list *l)
{
	size_t exception = crash_find_last_exception(l);
	bool is_last = true;

	for (size_t i = l->len; i-- > 0;)
		if (str_starts(l->items[i], "panic: ") ||
		    str_starts(l->items[i], "fatal error: "))
			return i;
	if (exception < l->len)
		return exception;
	for (size_t i = l->len; (i = crash_message_before(l, i)) < l->len;) {
		bool is_go_frame = i + 1 < l->len && strstr(l->items[i + 1], ".go:") &&
				   l->items[i + 1][0] == '\t';

		if (crash_line_is_error(l, i))
			return i;
		if (is_go_frame || crash_line_is_farewell(l->items[i]) ||
		    crash_line_joins_traces(l->items[i]))
			continue;
		if (is_last && log_line_level(l->items[i]) == LINE_HAS_NO_LEVEL)
			return i;
		is_last = false;
	}
	return l->len;
}

/* Python prints the root first. */
static size_t crash_python_root(const struct text_list *l, size_t i)
{
	while (crash_ends_traceback(l, i)) {
		size_t link = crash_message_before(l, crash_message_before(l, i));

		if (link == l->len || crash_message_before(l, link) == l->len ||
		    !crash_line_joins_traces(l->items[link]))
			break;
		i = crash_message_before(l, link);
	}
	return i;
}

/* Of the error in line `i`; itself if it has no chain. */
static const char *crash_root(const struct text_list *l, size_t i)
{
	const char *root = l->items[crash_python_root(l, i)];

	for (size_t k = i + 1; k < l->len && crash_line_is_trailer(l->items[k]); k++) {
		const char *text = crash_unindented(l->items[k]);
		const char *cause = crash_line_cause(l->items[k]);

		if (cause)
			root = cause;
		else if (root == l->items[i] && log_line_is_exception(text))
			root = text;
	}
	return root;
}

/* The root tells more, so it gets more of the room. */
static char *crash_quote(const char *error, const char *root, size_t max_chars)
{
	bool has_root = root != error && *root &&
			(!strstr(error, root) || strlen(error) > max_chars);
	struct strbuf out = STRBUF_INIT;

	utf8_add_escaped(&out, error, has_root ? max_chars / 3 : max_chars);
	if (has_root) {
		strbuf_addstr(&out, "; caused by: ");
		utf8_add_escaped(&out, root, max_chars * 2 / 3);
	}
	return strbuf_detach(&out);
}

/* Of JSON or logfmt; NULL: it has no message. */
static char *crash_quote_fields(const char *line, size_t max_chars)
{
	static const char *const messages[] = {"msg", "message", "Message", "@m",
					       "@mt", "event",   NULL};
	static const char *const errors[] = {"stack_trace", "error.stack_trace",
					     "exception",   "Exception",
					     "@x",          "exc_info",
					     "error",       "err",
					     "stack",       NULL};
	char *message = log_line_field(line, messages),
	     *trace = log_line_field(line, errors), *quote = NULL;
	struct text_list l = crash_lines(trace ? trace : "");
	size_t i = crash_find_error(&l);

	if (message) {
		message[strcspn(message, "\r\n")] = '\0';
		quote = crash_quote(message, i < l.len ? crash_root(&l, i) : "",
				    max_chars);
	}
	text_list_release(&l);
	free(message);
	free(trace);
	return quote;
}

static char *crash_quote_text(const struct text_list *l, size_t i, size_t max_chars)
{
	const char *root = crash_root(l, i);
	char *error = l->items[i];

	/* .NET's console has the message below its category. */
	if ((str_starts(error, "fail: ") || str_starts(error, "crit: ")) &&
	    i + 1 < l->len && l->items[i + 1][0] == ' ')
		return crash_quote(crash_unindented(l->items[i + 1]),
				   root == error ? "" : root, max_chars);
	for (char *tab = error; (tab = strchr(tab, '\t'));)
		*tab = ' ';
	return crash_quote(error, root, max_chars);
}

char *log_last_error(const char *log, size_t max_chars)
{
	struct text_list l = crash_lines(log);
	size_t i = crash_find_error(&l);
	char *quote = i < l.len ? crash_quote_fields(l.items[i], max_chars) : NULL;

	if (i < l.len && !quote)
		quote = crash_quote_text(&l, i, max_chars);
	text_list_release(&l);
	return quote;
}

/* ---- an error in a process that lives on ---- */

/* A logger prints the exception below its own line. */
static bool crash_line_continues(const struct text_list *l, size_t i)
{
	return i > 0 && i < l->len && log_line_level(l->items[i]) == LINE_HAS_NO_LEVEL &&
	       log_line_is_exception(l->items[i]) &&
	       log_line_level(l->items[i - 1]) != LINE_HAS_NO_LEVEL;
}

/* A trace that is logged below another level than ERROR is one that the process has dealt with. */
static bool crash_line_is_fatal_exception(const struct text_list *l, size_t i)
{
	const bool has_frames = i + 1 < l->len && crash_line_is_frame(l->items[i + 1]);

	if (has_frames && crash_line_continues(l, i) &&
	    !str_starts(l->items[i], "Exception in thread"))
		return log_line_level(l->items[i - 1]) == LINE_IS_ERROR;
	return log_line_is_exception(l->items[i]);
}

char *log_fatal_error(const char *log, size_t max_chars)
{
	SCOPED(text_list_release) struct text_list l = crash_lines(log);

	for (size_t i = 0; i < l.len; i++)
		if (crash_line_is_fatal_exception(&l, i))
			return crash_quote_text(&l, i, max_chars);
	for (size_t i = 0; i < l.len; i++)
		if (log_line_level(l.items[i]) == LINE_IS_ERROR)
			return crash_quote_text(&l, i, max_chars);
	return nullptr;
}

/* Its first words that have no digit. Caller frees. */
static char *crash_error_kind(const char *line)
{
	enum { KIND_WORDS = 12 };
	struct strbuf kind = STRBUF_INIT;

	for (size_t words = 0; *line && words < KIND_WORDS;) {
		size_t n = 0;

		while (isalnum((unsigned char)line[n]) || (unsigned char)line[n] > 0x7f)
			n++;
		if (n && strcspn(line, "0123456789") >= n) {
			strbuf_addf(&kind, "%.*s ", (int)n, line);
			words++;
		}
		line += n ? n : 1;
	}
	return strbuf_detach(&kind);
}

/* "insert failed: timed out", but not "failed: 0" or "error: None" */
static bool crash_label_has_cause(const char *line, const char *label)
{
	static const char *const nothing[] = {"None",      "null",  "nil",  "<nil>",
					      "undefined", "false", "False"};
	const char *value = strstr(line, label);

	if (!value)
		return false;
	value += strlen(label);
	for (size_t k = 0; k < ARRAY_LEN(nothing); k++)
		if (str_starts(value, nothing[k]))
			return false;
	return *value && !isdigit((unsigned char)*value);
}

/* A program without a logger tells of an error in words. */
static bool crash_line_tells_failure(const struct text_list *l, size_t i)
{
	static const char *const words[] = {"could not ", "couldn't ",  "cannot ",
					    "can't ",     "unable to ", "failed to "};
	const char *line = l->items[i];
	bool does = crash_label_has_cause(line, " failed: ") ||
		    crash_label_has_cause(line, " error: ");

	for (size_t k = 0; k < ARRAY_LEN(words); k++)
		does |= str_mentions(line, words[k]);
	return does && log_line_level(line) == LINE_HAS_NO_LEVEL;
}

typedef bool crash_error_fn(const struct text_list *l, size_t i);

/* Adds the kinds of its errors to `seen`. Returns the first or last line of a new kind; l->len: none. */
static size_t crash_find_new_error(const struct text_list *l, struct text_list *seen,
				   crash_error_fn *is_error, bool wants_last)
{
	enum { KINDS_MAX = 500 };
	size_t found = l->len;

	for (size_t i = 0; i < l->len && seen->len < KINDS_MAX; i++) {
		size_t known = seen->len;
		char *kind;

		if (crash_line_is_trailer(l->items[i]) || crash_line_continues(l, i) ||
		    !is_error(l, i))
			continue;
		kind = crash_error_kind(l->items[i]);
		text_list_add_once(seen, kind);
		if (seen->len > known && (wants_last || found == l->len))
			found = i;
		free(kind);
	}
	return found;
}

/* Of the trace below a logger's line. Python prints the root first. */
static const char *crash_root_below(const struct text_list *l, size_t i)
{
	const bool has_traceback = i + 1 < l->len &&
				   str_starts(l->items[i + 1], "Traceback");

	for (size_t k = i + 2; has_traceback && k < l->len; k++)
		if (!crash_line_is_trailer(l->items[k]))
			return l->items[k];
	return crash_root(l, i + crash_line_continues(l, i + 1));
}

/* Time and thread would take the room of the message. */
static char *crash_quote_logged(const struct text_list *l, size_t i, size_t max_chars)
{
	const char *level = strstr(l->items[i], "ERROR "), *text;
	const char *root = crash_root_below(l, i);
	struct strbuf out = STRBUF_INIT;

	if (!level)
		return crash_quote_text(l, i, max_chars);
	if (strstr(level, " --- [") && strstr(level, " : ")) /* Spring Boot */
		text = strstr(level, " : ") + strlen(" : ");
	else
		text = level + strlen("ERROR ");
	utf8_add_escaped(&out, crash_unindented(text),
			 root == l->items[i] ? max_chars : max_chars * 3 / 5);
	if (root != l->items[i]) {
		strbuf_addstr(&out, "; caused by: ");
		utf8_add_escaped(&out, root, max_chars * 2 / 5);
	}
	return strbuf_detach(&out);
}

char *log_new_error(const char *before, const char *log, bool wants_last,
		    size_t max_chars)
{
	struct text_list old = crash_lines(before), l = crash_lines(log), seen = {0};
	char *quote = NULL;
	size_t i;

	(void)crash_find_new_error(&old, &seen, crash_line_is_error, false);
	i = crash_find_new_error(&l, &seen, crash_line_is_error, wants_last);
	if (i == l.len) {
		(void)crash_find_new_error(&old, &seen, crash_line_tells_failure, false);
		i = crash_find_new_error(&l, &seen, crash_line_tells_failure, false);
	}
	if (i < l.len)
		quote = crash_quote_fields(l.items[i], max_chars);
	if (i < l.len && !quote)
		quote = crash_quote_logged(&l, i, max_chars);
	text_list_release(&old);
	text_list_release(&l);
	text_list_release(&seen);
	return quote;
}
