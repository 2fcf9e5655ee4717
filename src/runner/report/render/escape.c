#include "runner/report/render/escape.h"

#include "base/utf8.h"

#include <assert.h>
#include <inttypes.h>

/* XML 1.0 forbids the last two of a plane's. */
static bool plain_char_is_allowed(uint32_t c)
{
	return !utf8_steers(c) && (c & 0xFFFEU) != 0xFFFEU;
}

char *plain_text(const char *text)
{
	struct strbuf out = STRBUF_INIT;
	size_t n = text ? strlen(text) : 0, len;
	uint32_t c;

	for (size_t i = 0; i < n; i += len) {
		len = colour_escape_length(text + i);
		if (len)
			continue;
		len = utf8_decode(text + i, n - i, &c);
		if (c == UTF8_BAD)
			strbuf_addstr(&out, UTF8_REPLACEMENT);
		else if (plain_char_is_allowed(c))
			strbuf_add(&out, text + i, len);
	}
	return strbuf_detach(&out);
}

/* The next integer, whose size is that of `length`: "", "l", "ll" or "z". */
static int64_t escape_next_integer(const char *length, va_list *values)
{
	if (*length == 'z')
		return (int64_t)va_arg(*values, size_t);
	if (*length != 'l')
		return va_arg(*values, int);
	return length[1] == 'l' ? va_arg(*values, long long) : va_arg(*values, long);
}

/* Appends the next value; `spec` is what follows '%'. Returns what follows the conversion. */
static const char *escape_add_value(struct strbuf *out, escape_fn *escape,
				    const char *spec, va_list *values)
{
	int precision = *spec == '.' ? spec[1] - '0' : 6;
	const char *length = *spec == '.' ? spec + 2 : spec;
	const char *type = length + strspn(length, "lz");

	switch (*type) {
	case '%': strbuf_addch(out, '%'); break;
	case 's': escape(out, va_arg(*values, const char *)); break;
	case 'd':
		strbuf_addf(out, "%" PRId64, escape_next_integer(length, values));
		break;
	case 'u':
		strbuf_addf(out, "%" PRIu64,
			    type == length
				    ? va_arg(*values, unsigned)
				    : (uint64_t)escape_next_integer(length, values));
		break;
	case 'f': strbuf_addf(out, "%.*f", precision, va_arg(*values, double)); break;
	case 'g': strbuf_addf(out, "%.*g", precision, va_arg(*values, double)); break;
	default: assert(false && "a conversion that escape_vaddf() has");
	}
	return type + 1;
}

void escape_vaddf(struct strbuf *out, escape_fn *escape, const char *fmt, va_list ap)
{
	va_list values;

	va_copy(values, ap);
	while (*fmt) {
		size_t n = strcspn(fmt, "%");

		strbuf_add(out, fmt, n);
		fmt += n;
		if (*fmt)
			fmt = escape_add_value(out, escape, fmt + 1, &values);
	}
	va_end(values);
}

void report_escape(struct strbuf *out, const char *text)
{
	char *plain = text_without_colours(text);

	for (const char *p = plain; *p; p++) {
		if (strchr("\\`*_{}[]<>#|!~&$", *p))
			strbuf_addch(out, '\\');
		strbuf_addch(out, (char)(*p == '\n' || *p == '\r' ? ' ' : *p));
	}
	free(plain);
}

/* How a character is written; NULL: as it is. */
static const char *html_find_entity(uint32_t c)
{
	switch (c) {
	case '&': return "&amp;";
	case '<': return "&lt;";
	case '>': return "&gt;";
	case '"': return "&quot;";
	case '\'': return "&#39;";
	default: return c == UTF8_BAD || utf8_steers(c) ? UTF8_REPLACEMENT : NULL;
	}
}

void html_escape(struct strbuf *out, const char *text)
{
	for (size_t left = strlen(text), n; left; text += n, left -= n) {
		const char *as;
		uint32_t c;

		n = colour_escape_length(text);
		if (n)
			continue;
		n = utf8_decode(text, left, &c);
		as = html_find_entity(c);
		strbuf_add(out, as ? as : text, as ? strlen(as) : n);
	}
}

static bool script_char_is_plain(char c)
{
	return c >= ' ' && c <= '~' && c != '"' && c != '\\' && c != '<' && c != '&';
}

void script_escape(struct strbuf *out, const char *text)
{
	for (size_t left = strlen(text), n; left; text += n, left -= n) {
		uint32_t c;

		for (n = 0; script_char_is_plain(text[n]);)
			n++;
		if (n) {
			strbuf_add(out, text, n);
			continue;
		}
		n = utf8_decode(text, left, &c);
		if (c == '"' || c == '\\' || c == '\n')
			strbuf_addf(out, "\\%c", c == '\n' ? 'n' : *text);
		else if (c < 0xa0)
			strbuf_addf(out, "\\u%04x", (unsigned)c);
		else if (c == UTF8_BAD || utf8_steers(c))
			strbuf_addstr(out, "\\ufffd");
		else
			strbuf_add(out, text, n);
	}
}

/* In an attribute a line end would be read as a blank. */
static const char *xml_entity(char c, bool in_attribute)
{
	switch (c) {
	case '&': return "&amp;";
	case '<': return "&lt;";
	case '>': return "&gt;";
	case '"': return in_attribute ? "&quot;" : NULL;
	case '\n': return in_attribute ? "&#10;" : NULL;
	case '\t': return in_attribute ? "&#9;" : NULL;
	default: return NULL;
	}
}

static void xml_add_escaped(struct strbuf *out, const char *text, bool in_attribute)
{
	char *plain = plain_text(text);

	for (const char *p = plain; *p; p++) {
		const char *e = xml_entity(*p, in_attribute);

		strbuf_add(out, e ? e : p, e ? strlen(e) : 1);
	}
	free(plain);
}

void xml_text(struct strbuf *out, const char *text)
{
	xml_add_escaped(out, text, false);
}

static void xml_attribute_text(struct strbuf *out, const char *text)
{
	xml_add_escaped(out, text, true);
}

void xml_tag(struct strbuf *out, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	escape_vaddf(out, xml_attribute_text, fmt, ap);
	va_end(ap);
}

void xml_attr(struct strbuf *out, const char *name, const char *value)
{
	if (value)
		xml_tag(out, " %s=\"%s\"", name, value);
}
