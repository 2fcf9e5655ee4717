#include "base/layout.h"

#include "base/mem.h"

#include <inttypes.h>

enum { GAP = 2, HANG = 4, LEAST_ROOM = 30, LEAST_NAME = 26 };

/* The bytes of the character at `p`, and whether it takes a column (a colour does not). */
static size_t layout_char_length(const char *p, bool *out_takes_column)
{
	size_t n = colour_escape_length(p);

	*out_takes_column = n == 0;
	if (n)
		return n;
	n = 1;
	while (((unsigned char)p[n] & 0xc0) == 0x80)
		n++;
	return n;
}

/* Columns of the text from `from` to `to`. */
static size_t layout_count_columns(const char *from, const char *to)
{
	size_t n = 0;
	bool takes;

	while (from < to) {
		from += layout_char_length(from, &takes);
		n += takes;
	}
	return n;
}

size_t layout_width(const char *text)
{
	return layout_count_columns(text, text + strlen(text));
}

static void spaces(struct strbuf *out, size_t n)
{
	for (; n > 0; n--)
		strbuf_addch(out, ' ');
}

void layout_vparagraph(struct strbuf *out, size_t indent, size_t width, const char *fmt,
		       va_list ap)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_vaddf(&text, fmt, ap);
	spaces(out, indent);
	layout_wrap(out, strbuf_text(&text), indent, indent + 2, width);
	strbuf_release(&text);
}

void layout_pad(struct strbuf *out, const char *text, size_t width)
{
	size_t have = layout_width(text);
	const char *end = text;
	bool takes;

	if (have <= width) {
		strbuf_addstr(out, text);
		spaces(out, width - have);
		return;
	}
	for (size_t n = 0; n + 1 < width; n += takes)
		end += layout_char_length(end, &takes);
	strbuf_add(out, text, (size_t)(end - text));
	if (width)
		strbuf_addstr(out, "…");
}

size_t layout_columns(int columns)
{
	if (columns == 0)
		return 100;
	return columns < 60 ? 60 : (size_t)columns;
}

static bool is_number(const char *from, const char *to)
{
	return to > from && strchr("+-.0123456789", *from) && to[-1] >= '0' &&
	       to[-1] <= '9';
}

/* The end of the words that belong together. */
static const char *unit_end(const char *p)
{
	const char *end = p + strcspn(p, " \n");

	while (*end == ' ' && is_number(p, end)) {
		p = end + 1;
		end = p + strcspn(p, " \n");
	}
	return end;
}

void layout_wrap(struct strbuf *out, const char *text, size_t at, size_t indent,
		 size_t width)
{
	const char *p = text;
	bool first = true; /* on its line */

	while (*p) {
		const char *end = unit_end(p);
		size_t n = layout_count_columns(p, end);

		if (!first && at + 1 + n > width) {
			strbuf_addch(out, '\n');
			spaces(out, indent);
			at = indent;
		} else if (!first) {
			strbuf_addch(out, ' ');
			at++;
		}
		strbuf_add(out, p, (size_t)(end - p));
		at += n;
		first = *end == '\n';
		if (*end == '\n') {
			strbuf_addch(out, '\n');
			spaces(out, indent);
			at = indent;
		}
		p = *end ? end + 1 : end;
	}
	strbuf_addch(out, '\n');
}

void layout_end_line(struct strbuf *out)
{
	while (out->len && out->buf[out->len - 1] == ' ')
		out->buf[--out->len] = '\0';
	strbuf_addch(out, '\n');
}

void table_add(struct table *t, const char *fmt, ...)
{
	struct strbuf cell = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&cell, fmt, ap);
	va_end(ap);
	*GROW(t->cells, t->len) = strbuf_detach(&cell);
}

const char *format_count(char *buf, size_t cap, uint64_t n)
{
	(void)snprintf(buf, cap, "%" PRIu64, n);
	return buf;
}

void table_add_texts(struct table *t, const char *const *texts, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (texts[i])
			*GROW(t->cells, t->len) = xstrdup(texts[i]);
}

static size_t *column_widths(const struct table *t, size_t n)
{
	size_t *width = xcalloc(n, sizeof(*width));

	for (size_t i = 0; i < t->len; i++) {
		size_t w = layout_width(t->cells[i]);

		if (w > width[i % n])
			width[i % n] = w;
	}
	return width;
}

/* Spaces before a cell are written only when there is something after them. */
static void print_row(const struct table *t, size_t first, const size_t *widths,
		      size_t indent, size_t width, struct strbuf *out)
{
	size_t n = strlen(t->align), at = indent, start = indent;
	size_t used = 0; /* columns written so far */

	for (size_t c = 0; c < n; c++) {
		const char *cell = t->cells[first + c];
		size_t w = layout_width(cell);
		bool wraps = c + 1 == n && !strchr("rf", t->align[c]);

		if (w) {
			at = t->align[c] == 'r' ? start + widths[c] - w : start;
			spaces(out, at - used);
			used = at + w;
		}
		if (wraps && w) {
			/* Under a column that starts far right there is too little room. */
			size_t hang = at + LEAST_ROOM > width ? indent + HANG : at;

			layout_wrap(out, cell, at, t->hang ? t->hang : hang, width);
			return;
		}
		strbuf_addstr(out, cell);
		start += widths[c] + GAP;
	}
	strbuf_addch(out, '\n');
}

void table_clear(struct table *t)
{
	for (size_t i = 0; i < t->len; i++)
		free(t->cells[i]);
	free(t->cells);
	t->cells = NULL;
	t->len = 0;
}

static void table_cut_names(struct table *t, size_t *widths, size_t room)
{
	const char *names = strchr(t->align, 'n');
	size_t n = strlen(t->align), column, others = 0;

	if (!names)
		return;
	column = (size_t)(names - t->align);
	for (size_t c = 0; c < n; c++)
		others += c == column ? 0 : widths[c] + GAP;
	room = room > others + LEAST_NAME ? room - others : LEAST_NAME;
	if (widths[column] <= room)
		return;
	widths[column] = room;
	for (size_t i = column; i < t->len; i += n) {
		struct strbuf cut = STRBUF_INIT;

		layout_pad(&cut, t->cells[i], room);
		free(t->cells[i]);
		t->cells[i] = strbuf_detach(&cut);
	}
}

void table_print(struct table *t, size_t indent, size_t width, struct strbuf *out)
{
	size_t n = strlen(t->align);
	size_t *widths = column_widths(t, n);

	table_cut_names(t, widths, width > indent ? width - indent : 0);
	for (size_t i = 0; i + n <= t->len; i += n)
		print_row(t, i, widths, indent, width, out);
	free(widths);
	table_clear(t);
}
