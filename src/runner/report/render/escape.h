/*
 * escape.h - texts from outside (users' files, nodes' logs) within markup for other programs: as valid UTF-8, and escaped.
 *
 * Pure. Owner: the caller of what comes back. Threads: any. Fails: never.
 */
#ifndef REPORT_RENDER_ESCAPE_H
#define REPORT_RENDER_ESCAPE_H

#include "base/strbuf.h"

/* A copy in valid UTF-8 that XML 1.0 accepts: invalid bytes become U+FFFD, colours and what utf8_steers() are removed. NULL gives "". */
char *plain_text(const char *text);

/* Appends `text` so that the reader of a format takes it for nothing but text. */
typedef void escape_fn(struct strbuf *out, const char *text);

/*
 * Appends markup with values, as strbuf_vaddf() does, but the text of each %s is escaped. Other conversions: %d, %u, both also
 * for long, long long and size_t, and %f and %g with at most one digit of precision.
 */
void escape_vaddf(struct strbuf *out, escape_fn *escape, const char *fmt, va_list ap)
	PRINTF_LIKE(3, 0);

/* So that no Markdown is made of it. */
void report_escape(struct strbuf *out, const char *text);

/* Between tags, or within the quotes of an attribute. */
void html_escape(struct strbuf *out, const char *text);

/* Within a string of JSON that stands in a <script> element. */
void script_escape(struct strbuf *out, const char *text);

/* Between tags. */
void xml_text(struct strbuf *out, const char *text);

/* ` name="value"`; nothing for NULL. */
void xml_attr(struct strbuf *out, const char *name, const char *value);
/* A tag, its values escaped as those of attributes. */
void xml_tag(struct strbuf *out, const char *fmt, ...) PRINTF_LIKE(2, 3);

#endif
