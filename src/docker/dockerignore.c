#include "docker/dockerignore.h"

#include <fnmatch.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "base/utf8.h"

/* "/./a//b/../c/" is "a/c". */
static void pattern_append_clean(char *pattern, struct strbuf *out)
{
	size_t begin = out->len;
	const char *part;

	while ((part = strsep(&pattern, "/"))) {
		if (strcmp(part, "..") == 0 && out->len > begin) {
			const char *slash = strrchr(out->buf + begin, '/');

			out->len = slash ? (size_t)(slash - out->buf) : begin;
			out->buf[out->len] = '\0';
		} else if (*part && strcmp(part, ".") != 0) {
			strbuf_addf(out, "%s%s", out->len > begin ? "/" : "", part);
		}
	}
}

static void dockerignore_add_line(char *line, struct text_list *out)
{
	struct strbuf pattern = STRBUF_INIT;
	size_t n = strlen(line);
	bool is_exception;

	while (n > 0 && strchr(" \t\r", line[n - 1]))
		line[--n] = '\0';
	line += strspn(line, " \t");
	is_exception = *line == '!';
	strbuf_addstr(&pattern, is_exception ? "!" : "");
	line += is_exception;
	pattern_append_clean(line + strspn(line, " \t"), &pattern);
	if (pattern.len > (is_exception ? 1U : 0U))
		text_list_add(out, strbuf_text(&pattern));
	strbuf_release(&pattern);
}

void dockerignore_parse(const char *text, struct text_list *out)
{
	char *copy = xstrdup(text + utf8_mark_length(text, strlen(text))), *rest = copy,
	     *line;

	while ((line = strsep(&rest, "\n")))
		if (*line != '#')
			dockerignore_add_line(line, out);
	free(copy);
}

/* ---- matching: `at[i]` says whether the pattern so far matches the first i bytes of the path ---- */

/* Of the part that stands for one character: "a", "?", "\*" or "[a-z]". */
static size_t pattern_step_length(const char *pattern)
{
	const char *close = *pattern == '[' ? strchr(pattern + 1, ']') : NULL;

	if (close)
		return (size_t)(close - pattern) + 1;
	return *pattern == '\\' && pattern[1] ? 2 : 1;
}

static bool step_matches(const char *step, size_t len, char c)
{
	char *set;
	bool matches;

	if (*step == '?')
		return c != '/';
	if (*step != '[')
		return step[len - 1] == c;
	set = xstrndup(step, len);
	matches = fnmatch(set, (char[]){c, '\0'}, FNM_PATHNAME) == 0;
	free(set);
	return matches;
}

/* Returns the rest of the pattern. */
static const char *match_step(const char *pattern, const char *path, size_t n, bool *at)
{
	size_t len = pattern_step_length(pattern);
	bool is_deep = pattern[0] == '*' && pattern[1] == '*', is_reached = false;

	if (is_deep && pattern[2] == '/') { /* any number of folders */
		for (size_t i = 0; i < n; i++) {
			is_reached |= at[i];
			at[i + 1] |= is_reached && path[i] == '/';
		}
		return pattern + 3;
	}
	if (*pattern == '*') {
		for (size_t i = 0; i < n; i++)
			at[i + 1] |= at[i] && (is_deep || path[i] != '/');
		return pattern + 1 + is_deep;
	}
	for (size_t i = n; i > 0; i--)
		at[i] = at[i - 1] && step_matches(pattern, len, path[i - 1]);
	at[0] = false;
	return pattern + len;
}

static bool pattern_matches(const char *pattern, const char *path)
{
	size_t n = strlen(path);
	bool *at = xcalloc(n + 1, sizeof(*at)), matches = false;

	at[0] = true;
	while (*pattern && memchr(at, 1, n + 1))
		pattern = match_step(pattern, path, n, at);
	for (size_t i = 1; i <= n; i++)
		matches |= at[i] && (i == n || path[i] == '/');
	free(at);
	return matches;
}

bool dockerignore_excludes(const struct text_list *patterns, const char *path)
{
	for (size_t i = patterns->len; i-- > 0;) {
		const char *pattern = patterns->items[i];
		bool is_exception = *pattern == '!';

		if (pattern_matches(pattern + is_exception, path))
			return !is_exception;
	}
	return false;
}
