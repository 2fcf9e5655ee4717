#include "base/utf8.h"

#include "base/mem.h"
#include "base/str.h"

#include <iconv.h>

struct code_point_range {
	uint32_t from, to;
};

static bool in_ranges(uint32_t c, const struct code_point_range *r, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (c >= r[i].from && c <= r[i].to)
			return true;
	return false;
}

/* Length announced by the first byte and the bits it carries; 0: not a first byte. */
static size_t utf8_lead_length(unsigned char b, uint32_t *out_bits)
{
	if (b < 0x80) {
		*out_bits = b;
		return 1;
	}
	if (b >= 0xC2 && b <= 0xDF) {
		*out_bits = b & 0x1FU;
		return 2;
	}
	if (b >= 0xE0 && b <= 0xEF) {
		*out_bits = b & 0x0FU;
		return 3;
	}
	if (b >= 0xF0 && b <= 0xF4) {
		*out_bits = b & 0x07U;
		return 4;
	}
	return 0;
}

size_t utf8_decode(const char *p, size_t n, uint32_t *out_char)
{
	static const uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000}; /* by length */
	uint32_t c = 0;
	size_t len = utf8_lead_length((unsigned char)p[0], &c);

	*out_char = UTF8_BAD;
	if (len == 0 || len > n)
		return 1;
	for (size_t i = 1; i < len; i++) {
		unsigned char b = (unsigned char)p[i];

		if ((b & 0xC0U) != 0x80U)
			return 1;
		c = c << 6 | (b & 0x3FU);
	}
	if (c < least[len] || c > 0x10FFFF || (c >= 0xD800 && c <= 0xDFFF))
		return 1;
	*out_char = c;
	return len;
}

size_t utf8_mark_length(const char *p, size_t n)
{
	return n >= 3 && memcmp(p, "\xEF\xBB\xBF", 3) == 0 ? 3 : 0;
}

/* Converts what follows the mark. A text that is not in this encoding stays as it is. */
static void utf8_convert(struct strbuf *text, const char *encoding)
{
	iconv_t converter = iconv_open("UTF-8", encoding);
	size_t left = text->len - 2, room = 2 * text->len;
	SCOPED(text_free) char *converted = xcalloc(room, 1);
	char *from = text->buf + 2, *to = converted;

	if ((intptr_t)converter == -1)
		return;
	if (iconv(converter, &from, &left, &to, &room) != SIZE_MAX) {
		strbuf_clear(text);
		strbuf_add(text, converted, (size_t)(to - converted));
	}
	(void)iconv_close(converter);
}

enum text_mark utf8_from_marked(struct strbuf *text)
{
	size_t mark = utf8_mark_length(text->buf, text->len);

	if (mark) {
		strbuf_drop_front(text, mark);
		return TEXT_WITH_MARK;
	}
	/* glibc has UCS-2 built in. UTF-16 needs a module, which the container lacks. */
	if (str_starts(strbuf_text(text), "\xFF\xFE"))
		utf8_convert(text, "UCS-2LE");
	else if (str_starts(strbuf_text(text), "\xFE\xFF"))
		utf8_convert(text, "UCS-2BE");
	else
		return TEXT_PLAIN;
	return TEXT_UTF16;
}

bool utf8_is_cut(const char *p, size_t n)
{
	uint32_t ignored;

	if (n >= utf8_lead_length((unsigned char)p[0], &ignored))
		return false;
	for (size_t i = 1; i < n; i++)
		if (((unsigned char)p[i] & 0xC0U) != 0x80U)
			return false;
	return true;
}

bool utf8_is_valid(const char *p, size_t n)
{
	uint32_t c = 0;

	for (size_t i = 0; i < n && c != UTF8_BAD;)
		i += utf8_decode(p + i, n - i, &c);
	return c != UTF8_BAD;
}

/* Plain ASCII is worth a short cut: lines may be a megabyte long. */
static size_t utf8_char_length(const char *p, size_t n)
{
	uint32_t c;

	return (unsigned char)p[0] < 0x80 ? 1 : utf8_decode(p, n, &c);
}

size_t utf8_count(const char *p, size_t n)
{
	size_t count = 0;

	for (size_t i = 0; i < n; count++)
		i += utf8_char_length(p + i, n - i);
	return count;
}

size_t utf8_skip(const char *p, size_t n, size_t chars)
{
	size_t i = 0;

	for (; i < n && chars > 0; chars--)
		i += utf8_char_length(p + i, n - i);
	return i;
}

void utf8_drop_cut_letters(char *text)
{
	size_t n = strlen(text), to = 0, len;

	for (size_t i = 0; i < n; i += len) {
		uint32_t ignored;
		size_t whole = utf8_lead_length((unsigned char)text[i], &ignored),
		       end = i + 1;

		while (end < n && ((unsigned char)text[end] & 0xC0U) == 0x80U)
			end++;
		len = end - i;
		if (len < whole && (end == n || text[end] == '\''))
			continue;
		memmove(text + to, text + i, len);
		to += len;
	}
	text[to] = '\0';
}

unsigned utf8_width(uint32_t c)
{
	static const struct code_point_range none[] = {
		{0x0300, 0x036F}, {0x200B, 0x200F}, {0x20D0, 0x20FF}, {0xFE00, 0xFE0F}};
	static const struct code_point_range wide[] = {
		{0x1100, 0x115F},   {0x2E80, 0xA4CF},   {0xAC00, 0xD7A3},
		{0xF900, 0xFAFF},   {0xFE30, 0xFE6F},   {0xFF00, 0xFF60},
		{0xFFE0, 0xFFE6},   {0x1F300, 0x1F64F}, {0x1F680, 0x1F6FF},
		{0x1F900, 0x1F9FF}, {0x20000, 0x3FFFD}};

	if (c >= 0x7F && utf8_steers(c))
		return 6;
	if (c < 0x300)
		return 1;
	if (in_ranges(c, none, ARRAY_LEN(none)))
		return 0;
	return in_ranges(c, wide, ARRAY_LEN(wide)) ? 2 : 1;
}

bool utf8_is_odd_space(uint32_t c)
{
	return c == 0xA0 || (c >= 0x2000 && c <= 0x200A) || c == 0x202F || c == 0x3000;
}

bool utf8_steers(uint32_t c)
{
	if (c < 0x7F)
		return c < ' ' && c != '\t' && c != '\n';
	return c <= 0x9F || (c >= 0x2028 && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
}

bool utf8_is_harmful(uint32_t c)
{
	static const struct code_point_range harmful[] = {
		{0x00, 0x1F},        {0x7F, 0x9F},     {0x061C, 0x061C},
		{0x200B, 0x200F},    {0x2028, 0x202E}, {0x2060, 0x2069},
		{0xFEFF, 0xFEFF},    {0xFFF9, 0xFFFB}, {0xE0000, 0xE007F},
		{UTF8_BAD, UTF8_BAD}};

	return in_ranges(c, harmful, ARRAY_LEN(harmful));
}

static void add_escape(struct strbuf *out, uint32_t c, unsigned char byte)
{
	if (c == '\n')
		strbuf_addstr(out, "\\n");
	else if (c == '\t')
		strbuf_addstr(out, "\\t");
	else if (c == UTF8_BAD || c < 0x80)
		strbuf_addf(out, "\\x%02x", (unsigned)byte);
	else
		strbuf_addf(out, "\\u%04x", (unsigned)c);
}

void utf8_add_escaped(struct strbuf *out, const char *text, size_t max_chars)
{
	size_t n = strlen(text);
	uint32_t c;

	for (size_t i = 0, count = 0, len; i < n; i += len, count++) {
		if (count == max_chars) {
			strbuf_addstr(out, "…");
			return;
		}
		len = utf8_decode(text + i, n - i, &c);
		if (utf8_is_harmful(c) || utf8_is_odd_space(c))
			add_escape(out, c, (unsigned char)text[i]);
		else
			strbuf_add(out, text + i, len);
	}
}

/* grep follows each colour with "ESC [ K", and `tput sgr0` begins with "ESC ( B". */
size_t colour_escape_length(const char *p)
{
	size_t n = 2;

	if (p[0] != '\033' && p[0] != *OWN_ESCAPE)
		return 0;
	if (p[1] != '[')
		return p[1] == '(' && p[2] == 'B' ? 3 : 0;
	n += strspn(p + n, "0123456789;:");
	return p[n] == 'm' || p[n] == 'K' ? n + 1 : 0;
}

char *text_without_colours(const char *text)
{
	struct strbuf plain = STRBUF_INIT;

	while (*text) {
		size_t colour = colour_escape_length(text);

		if (!colour)
			strbuf_addch(&plain, *text);
		text += colour ? colour : 1;
	}
	return strbuf_detach(&plain);
}
