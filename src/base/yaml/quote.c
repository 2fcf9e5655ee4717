#include "base/yaml/quote.h"

#include "base/utf8.h"

static bool char_needs_escape(uint32_t c)
{
	return c < ' ' || (c >= 0x7f && c <= 0x9f) || c == 0x2028 || c == 0x2029 ||
	       c == 0xfeff || c == 0xfffe || c == 0xffff || c == UTF8_BAD;
}

bool yaml_needs_escapes(const char *text)
{
	for (const char *end = text + strlen(text); text < end;) {
		uint32_t c;

		text += utf8_decode(text, (size_t)(end - text), &c);
		if (char_needs_escape(c))
			return true;
	}
	return false;
}

/* YAML has no form for a byte that is no UTF-8, so it is taken as Latin-1. */
void yaml_add_quoted(struct strbuf *out, const char *text)
{
	strbuf_addch(out, '"');
	for (const char *end = text + strlen(text); text < end;) {
		uint32_t c;
		size_t n = utf8_decode(text, (size_t)(end - text), &c);

		if (c == '\n')
			strbuf_addstr(out, "\\n");
		else if (!char_needs_escape(c))
			strbuf_addf(out, "%s%.*s", c == '"' || c == '\\' ? "\\" : "",
				    (int)n, text);
		else if (n == 1)
			strbuf_addf(out, "\\x%02x", (unsigned char)*text);
		else
			strbuf_addf(out, "\\u%04x", (unsigned)c);
		text += n;
	}
	strbuf_addch(out, '"');
}

void yaml_add_scalar(struct strbuf *out, const char *text)
{
	if (yaml_needs_escapes(text)) {
		yaml_add_quoted(out, text);
		return;
	}
	strbuf_addch(out, '\'');
	for (; *text; text++) {
		if (*text == '\'')
			strbuf_addch(out, *text);
		strbuf_addch(out, *text);
	}
	strbuf_addch(out, '\'');
}

void yaml_add_literal(struct strbuf *out, const char *text)
{
	struct strbuf doubled = STRBUF_INIT;

	for (; *text; text++) {
		if (*text == '$')
			strbuf_addch(&doubled, *text);
		strbuf_addch(&doubled, *text);
	}
	yaml_add_scalar(out, strbuf_text(&doubled));
	strbuf_release(&doubled);
}
