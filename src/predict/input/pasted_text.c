#include "predict/input/pasted_text.h"

#include "base/mem.h"
#include "base/utf8.h"

#include <string.h>

enum { ESCAPE = 0x1B, PREFIX_MAX = 400 };

void pasted_text_init(struct pasted_text *t, const char *text, size_t len)
{
	*t = (struct pasted_text){.text = text, .len = len, .line = xcalloc(len + 1, 1)};
}

void pasted_text_release(struct pasted_text *t)
{
	free(t->line);
	strbuf_release(&t->prefix);
	*t = (struct pasted_text){0};
}

/* ---- characters ---- */

static bool is_line_end(char c)
{
	return c == '\n' || c == '\r';
}

/* Of the command to a terminal that begins at `p`, by ECMA-48. It ends with its line at the
 * latest. */
static size_t escape_length(const char *p, size_t n)
{
	size_t i = 2;

	if (n > 1 && p[1] == ']') { /* a title or a link */
		while (i < n && p[i] != '\a' && p[i] != ESCAPE && !is_line_end(p[i]))
			i++;
		return i + (i < n && p[i] == '\a');
	}
	if (n > 1 && p[1] == '[') {
		while (i < n && p[i] >= ' ' && p[i] <= '?')
			i++;
	} else {
		for (i = 1; i < n && p[i] >= ' ' && p[i] <= '/';)
			i++;
	}
	return i + (i < n && !is_line_end(p[i]));
}

static size_t line_add_space(char *line, size_t len)
{
	if (len && line[len - 1] != ' ')
		line[len++] = ' ';
	return len;
}

/* For all but visible ASCII. Returns the new length of the line. */
static size_t pasted_text_take_char(struct pasted_text *t, size_t len)
{
	const char *p = t->text + t->at;
	uint32_t c;
	size_t n = utf8_decode(p, t->len - t->at, &c);

	t->at += c == ESCAPE ? escape_length(p, t->len - t->at) : n;
	if ((c < ' ' && c != ESCAPE) || c == UTF8_BAD || utf8_is_odd_space(c))
		return line_add_space(t->line, len);
	if (utf8_is_harmful(c))
		return len;
	memcpy(t->line + len, p, n);
	return len + n;
}

static void pasted_text_read_line(struct pasted_text *t)
{
	size_t len = 0;

	while (t->at < t->len && !is_line_end(t->text[t->at])) {
		const char *text = t->text;
		char *line = t->line;
		size_t at = t->at, end = t->len;

		for (; at < end && text[at] > ' ' && text[at] < 0x7F; at++)
			line[len++] = text[at];
		t->at = at;
		if (at == end || is_line_end(text[at]))
			break;
		if (text[at] == ' ' || text[at] == '\t') {
			len = line_add_space(line, len);
			t->at++;
		} else {
			len = pasted_text_take_char(t, len);
		}
	}
	t->line[len - (len && t->line[len - 1] == ' ')] = '\0';
	while (t->at + 1 < t->len && t->text[t->at] == '\r' &&
	       is_line_end(t->text[t->at + 1]))
		t->at++;
	t->at++;
}

/* ---- prefixes ---- */

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

/* Its length in `line`, where any number may stand for one of its numbers. 0: it is not there. */
static size_t prefix_length(const char *prefix, const char *line)
{
	const char *at = line;

	while (*prefix) {
		if (is_digit(*prefix) && is_digit(*at)) {
			prefix += strspn(prefix, "0123456789");
			at += strspn(at, "0123456789");
		} else if (*prefix == *at) {
			prefix++;
			at++;
		} else {
			return 0;
		}
	}
	if (at > line && is_digit(at[-1]) && *at && *at != ' ')
		return 0; /* "1,2" has no line number before it */
	return (size_t)(at - line) + (*at == ' ');
}

/* A bare number is that of the line only if it is the next one; a wrapped line can begin with any. */
static size_t pasted_text_prefix_length(struct pasted_text *t)
{
	const char *prefix = strbuf_text(&t->prefix);
	size_t len = prefix_length(prefix, t->line);

	if (!len || prefix[strspn(prefix, "0123456789")])
		return len;
	if (strtoull(t->line, NULL, 10) != strtoull(prefix, NULL, 10) + 1)
		return 0;
	pasted_text_learn_prefix(t, t->line + len);
	return len;
}

char *pasted_text_next(struct pasted_text *t)
{
	if (t->at >= t->len)
		return NULL;
	t->line_number++;
	pasted_text_read_line(t);
	t->start = t->line + pasted_text_prefix_length(t);
	return t->start;
}

void pasted_text_learn_prefix(struct pasted_text *t, const char *data)
{
	size_t len = (size_t)(data - t->line);

	len -= len && data[-1] == ' ';
	strbuf_clear(&t->prefix);
	if (len && len <= PREFIX_MAX)
		strbuf_add(&t->prefix, t->line, len);
}

/* ---- words ---- */

const char *line_find_word(const char *line, const char *word)
{
	size_t len = strlen(word);

	for (const char *at = line; (at = strstr(at, word)); at++)
		if ((at == line || at[-1] == ' ') && (!at[len] || at[len] == ' '))
			return at;
	return NULL;
}

bool line_is_of_log(const char *line)
{
	static const char *const levels[] = {"TRACE", "DEBUG", "INFO",   "WARN",
					     "ERROR", "FATAL", "SLF4J:", "--describe"};

	for (size_t i = 0; i < ARRAY_LEN(levels); i++)
		if (line_find_word(line, levels[i]))
			return true;
	return false;
}

void strbuf_add_unspaced(struct strbuf *out, const char *line)
{
	size_t len = out->len;

	strbuf_addstr(out, line);
	for (size_t i = len; i < out->len; i++)
		if (out->buf[i] != ' ')
			out->buf[len++] = out->buf[i];
	if (len < out->len)
		out->buf[out->len = len] = '\0';
}
