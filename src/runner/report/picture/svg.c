#include "runner/report/picture/svg.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "runner/report/render/escape.h"

/* In hundredths of the font's size. */
static int picture_char_width(uint32_t c)
{
	static const struct {
		const char *chars;
		int width;
	} ascii[] = {
		{" ijlI.,:;'|/", 33}, {"frt-()![]", 42}, {"cksvxyz_", 58},
		{"mwMW%@", 100},      {"+<=>#&~^", 84},
	};
	static const uint32_t wide_cyrillic[] = {0x436, 0x444, 0x448, 0x449,
						 0x44B, 0x44E, 0x43C};

	for (size_t i = 0; c < 0x80 && i < ARRAY_LEN(ascii); i++)
		if (strchr(ascii[i].chars, (int)c))
			return ascii[i].width;
	if (c < 0x80)
		return c >= 'A' && c <= 'Z' ? 78 : 64;
	for (size_t i = 0; i < ARRAY_LEN(wide_cyrillic); i++)
		if (c == wide_cyrillic[i])
			return 92;
	if (c >= 0x430 && c <= 0x451)
		return 65;
	if (utf8_width(c) == 0)
		return 0;
	return utf8_width(c) == 2 ? 130 : 110;
}

static int picture_span_width(const char *text, size_t len, enum picture_font font)
{
	/* In tenths of a pixel; bold letters are wider. */
	static const int sizes[] = {
		[FONT_PLAIN] = 110, [FONT_BOLD] = 125, [FONT_LARGE] = 148};
	int64_t sum = 0;

	for (size_t at = 0; at < len;) {
		uint32_t c;

		at += utf8_decode(text + at, len - at, &c);
		sum += picture_char_width(c);
	}
	return (int)((sum * sizes[font] + 999) / 1000);
}

int picture_text_width(const char *text, enum picture_font font)
{
	return picture_span_width(text, strlen(text), font);
}

char *picture_text_fit(const char *text, enum picture_font font, int width)
{
	char *whole = plain_text(text), *cut;
	size_t len = strlen(whole), chars = utf8_count(whole, len), head = 0, tail = len;
	int room = width - picture_text_width("…", font);

	if (picture_text_width(whole, font) <= width)
		return whole;
	for (size_t kept = 1; kept < chars; kept++) {
		size_t to = utf8_skip(whole, len, (kept + 1) / 2);
		size_t from = utf8_skip(whole, len, chars - kept / 2);

		if (picture_span_width(whole, to, font) +
			    picture_span_width(whole + from, len - from, font) >
		    room)
			break;
		head = to;
		tail = from;
	}
	cut = xasprintf("%.*s…%s", (int)head, whole, whole + tail);
	free(whole);
	return cut;
}

void draw_rect(struct strbuf *out, const char *look, struct picture_box b, int radius)
{
	strbuf_addf(out,
		    "<rect class=\"kp-%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"",
		    look, b.x, b.y, b.width, b.height);
	if (radius)
		strbuf_addf(out, " rx=\"%d\"", radius);
	strbuf_addstr(out, "/>");
}

int draw_text(struct strbuf *out, struct text_place p, const char *text)
{
	static const char *const fonts[] = {
		[FONT_PLAIN] = "", [FONT_BOLD] = "kp-b", [FONT_LARGE] = "kp-big"};
	char *fitted = picture_text_fit(text, p.font, p.width);
	int width = picture_text_width(fitted, p.font);

	strbuf_addf(out, "<text x=\"%d\" y=\"%d\"", p.x, p.y);
	if (p.font && p.look)
		strbuf_addf(out, " class=\"%s %s\"", fonts[p.font], p.look);
	else if (p.font || p.look)
		strbuf_addf(out, " class=\"%s\"", p.look ? p.look : fonts[p.font]);
	strbuf_addch(out, '>');
	xml_text(out, fitted);
	strbuf_addstr(out, "</text>");
	free(fitted);
	return width;
}

void svg_begin(struct strbuf *out, int height, const char *title, const char *style)
{
	strbuf_addf(out,
		    "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"kp\" role=\"img\" "
		    "width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\">\n<title>",
		    PICTURE_WIDTH, height, PICTURE_WIDTH, height);
	xml_text(out, title);
	strbuf_addstr(out, "</title>");
	if (style)
		strbuf_addf(out, "<style>%s</style>", style);
	draw_rect(out, "paper", (struct picture_box){0, 0, PICTURE_WIDTH, height}, 0);
}
