#include "base/properties.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/utf8.h"

#include <ctype.h>

enum { PROPERTIES_FILE_MAX = 1024 * 1024 };

static bool properties_is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\f';
}

static const char *properties_skip_blanks(const char *p)
{
	while (properties_is_blank(*p))
		p++;
	return p;
}

/* Past the end of a line, "\n", "\r" or "\r\n"; where it is if there is none. */
static const char *skip_newline(const char *p)
{
	if (*p == '\r')
		return p + (p[1] == '\n' ? 2 : 1);
	return p + (*p == '\n');
}

static bool properties_is_line_end(char c)
{
	return c == '\n' || c == '\r' || c == '\0';
}

static const char *skip_line(const char *p)
{
	return skip_newline(p + strcspn(p, "\r\n"));
}

static void properties_add_char(struct strbuf *out, uint32_t c)
{
	static const uint8_t leads[] = {0x00, 0xC0, 0xE0, 0xF0};
	int more = (c >= 0x80) + (c >= 0x800) + (c >= 0x10000);

	strbuf_addch(out, (char)(leads[more] | c >> 6 * more));
	while (more-- > 0)
		strbuf_addch(out, (char)(0x80 | (c >> 6 * more & 0x3F)));
}

enum { UNIT_LEN = 5 };

/* The UTF-16 unit that "u00FC" stands for; 0: it is something else. */
static uint32_t properties_unit_at(const char *p)
{
	char digits[UNIT_LEN] = "";

	if (*p != 'u')
		return 0;
	for (int i = 1; i < UNIT_LEN; i++) {
		if (!isxdigit((unsigned char)p[i]))
			return 0;
		digits[i - 1] = p[i];
	}
	return (uint32_t)strtoul(digits, NULL, 16);
}

/* One unit, or a pair of surrogates. Java encodes half a pair as '?'. */
static const char *properties_read_units(const char *p, struct strbuf *out)
{
	uint32_t c = properties_unit_at(p), low;

	p += UNIT_LEN;
	low = *p == '\\' ? properties_unit_at(p + 1) : 0;
	if ((c & 0xFC00) == 0xD800 && (low & 0xFC00) == 0xDC00) {
		properties_add_char(out, 0x10000 + ((c & 0x3FF) << 10 | (low & 0x3FF)));
		return p + 1 + UNIT_LEN;
	}
	properties_add_char(out, (c & 0xF800) == 0xD800 ? '?' : c);
	return p;
}

/* What stands after a backslash, which `p` is behind of; nothing at a line's end: it goes on. */
static const char *read_escape(const char *p, struct strbuf *out)
{
	static const char letters[] = "tnrf", meant[] = "\t\n\r\f";
	const char *letter;
	char c = *p;

	if (properties_is_line_end(c))
		return properties_skip_blanks(skip_newline(p));
	if (properties_unit_at(p))
		return properties_read_units(p, out);
	letter = strchr(letters, c);
	if (letter)
		c = meant[letter - letters];
	strbuf_addch(out, c);
	return p + 1;
}

/* Blanks before the sign between key and value; the line may be continued there. */
static const char *properties_skip_gap(const char *p)
{
	p = properties_skip_blanks(p);
	while (*p == '\\' && properties_is_line_end(p[1]))
		p = properties_skip_blanks(skip_newline(p + 1));
	return p;
}

static const char *properties_read_key(const char *p, struct strbuf *key)
{
	while (!properties_is_line_end(*p) && !properties_is_blank(*p) && *p != '=' &&
	       *p != ':') {
		if (*p == '\\') {
			p = read_escape(p + 1, key);
			continue;
		}
		strbuf_addch(key, *p++);
	}
	p = properties_skip_gap(p);
	if (*p == '=' || *p == ':')
		p = properties_skip_blanks(p + 1);
	return p;
}

static const char *properties_read_value(const char *p, struct strbuf *value)
{
	while (!properties_is_line_end(*p)) {
		if (*p == '\\') {
			p = read_escape(p + 1, value);
			continue;
		}
		strbuf_addch(value, *p++);
	}
	while (value->len > 0 && properties_is_blank(value->buf[value->len - 1]))
		value->buf[--value->len] = '\0';
	return skip_newline(p);
}

bool properties_each(const char *text, property_fn *each, void *arg)
{
	const char *p = text;
	size_t n = 0;

	while (*p) {
		struct strbuf key = STRBUF_INIT, value = STRBUF_INIT;
		struct property found;

		p = properties_skip_blanks(p);
		if (*p == '#' || *p == '!' || properties_is_line_end(*p)) {
			p = skip_line(p);
			continue;
		}
		if (n++ == PROPERTIES_MAX)
			return false;
		found.key_offset = (size_t)(p - text);
		p = properties_read_key(p, &key);
		found.value_offset = (size_t)(p - text);
		found.end_offset = found.value_offset + strcspn(p, "\r\n");
		p = properties_read_value(p, &value);
		found.key = strbuf_text(&key);
		found.value = strbuf_text(&value);
		each(arg, &found);
		strbuf_release(&key);
		strbuf_release(&value);
	}
	return true;
}

static void properties_set_pair(void *arg, const struct property *p)
{
	pair_list_set(arg, p->key, p->value);
}

bool properties_parse(const char *text, struct pair_list *out)
{
	return properties_each(text, properties_set_pair, out);
}

int properties_load(const char *path, struct pair_list *out, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf text = {};

	if (file_read(path, PROPERTIES_FILE_MAX, &text, e) < 0)
		return -1;
	(void)utf8_from_marked(&text);
	if (strlen(strbuf_text(&text)) < text.len)
		return err_set(e, CODE_NO_TEXT,
			       "'%s' is not UTF-8 text: save it as UTF-8", path);
	if (!properties_parse(strbuf_text(&text), out))
		return err_set(e, CODE_FILE_SIZE, "'%s' has more than %d properties",
			       path, PROPERTIES_MAX);
	for (const struct text_pair *p = out->items; p && p < out->items + out->len; p++)
		if (!utf8_is_valid(p->value, strlen(p->value)))
			return err_set(
				e, CODE_NO_TEXT,
				"'%s': the value of '%s' is not UTF-8 text: save the file as UTF-8",
				path, p->key);
	return 0;
}

char *properties_unescape(const char *value)
{
	struct strbuf out = STRBUF_INIT;

	(void)properties_read_value(value, &out);
	return strbuf_detach(&out);
}

void properties_split(const char *value, struct text_list *out)
{
	while (value && *value) {
		const char *item = properties_skip_blanks(value);
		size_t len = strcspn(item, ",");

		value = item + len + (item[len] == ',');
		while (len > 0 && properties_is_blank(item[len - 1]))
			len--;
		if (len > 0)
			*GROW(out->items, out->len) = xstrndup(item, len);
	}
}
