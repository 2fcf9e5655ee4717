#include "base/inert.h"

#include "base/utf8.h"

#include <ctype.h>

enum { INERT_HELD_MOST = 64 };

/* Do the bytes that follow decide what these are? */
static bool inert_is_cut(const char *p, size_t n)
{
	if (*p == '\r')
		return n == 1;
	if (*p == '\033' || *p == *OWN_ESCAPE)
		return n < INERT_HELD_MOST && strspn(p + 1, "[(0123456789;:") == n - 1;
	return utf8_is_cut(p, n);
}

static bool inert_is_blank(uint32_t c)
{
	return c == ' ' || c == '\t' || c == 0x1680 || c == 0x205F ||
	       utf8_is_odd_space(c);
}

static void inert_advance(struct inert_filter *f, uint32_t c)
{
	if (c == '\n')
		f->line = INERT_LINE_BLANK;
	else if (f->line == INERT_LINE_BLANK && c == ':')
		f->line = INERT_LINE_COLON;
	else if (f->line == INERT_LINE_COLON || !inert_is_blank(c))
		f->line = INERT_LINE_TEXT;
	if (c == '#')
		f->hashes++;
	else if (f->hashes < 2 || c >= 0x80 || !isalpha((int)c))
		f->hashes = 0;
}

/* Appends the colour or character at `p`, and returns its length. */
static size_t inert_add_next(struct inert_filter *f, const char *p, size_t n,
			     struct strbuf *out)
{
	size_t len = colour_escape_length(p);
	uint32_t c;

	if (len && *p == *OWN_ESCAPE && p[len - 1] == 'm')
		strbuf_addf(out, "\033%.*s", (int)len - 1, p + 1);
	if (len)
		return len;
	len = utf8_decode(p, n, &c);
	if (c == UTF8_BAD)
		strbuf_addstr(out, UTF8_REPLACEMENT);
	else if (c == ':' && f->line == INERT_LINE_COLON)
		strbuf_addstr(out, " :");
	else if ((c == '[' && f->hashes >= 2) || (c >= 0x7F && utf8_steers(c)))
		strbuf_addf(out, "\\u%04x", (unsigned)c);
	else if (utf8_steers(c) && !(c == '\r' && p[1] == '\n'))
		strbuf_addch(out, '?');
	else
		strbuf_add(out, p, len);
	inert_advance(f, c);
	return len;
}

static void inert_add_held(struct inert_filter *f, bool is_last, struct strbuf *out)
{
	const char *text = strbuf_text(&f->held);
	size_t at = 0, n = f->held.len;

	while (at < n && (is_last || !inert_is_cut(text + at, n - at)))
		at += inert_add_next(f, text + at, n - at, out);
	strbuf_drop_front(&f->held, at);
}

void inert_add(struct inert_filter *f, const char *bytes, size_t n, struct strbuf *out)
{
	strbuf_add(&f->held, bytes, n);
	inert_add_held(f, false, out);
}

void inert_end(struct inert_filter *f, struct strbuf *out)
{
	inert_add_held(f, true, out);
	strbuf_release(&f->held);
}

void inert_make(struct strbuf *text)
{
	struct inert_filter f = {.held = *text};

	*text = (struct strbuf)STRBUF_INIT;
	inert_end(&f, text);
}
