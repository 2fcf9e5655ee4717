#include "report/document/markdown.h"

#include "base/mem.h"
#include "base/str.h"
#include "report/render/escape.h"

#include <ctype.h>

/* ---- within a line ---- */

static void html_add_text(struct strbuf *out, const char *text, size_t len)
{
	char *part = xstrndup(text, len);

	xml_text(out, part);
	free(part);
}

/* Where a run of exactly `ticks` backticks begins; NULL: there is none. */
static const char *code_find_end(const char *p, size_t ticks)
{
	while ((p = strchr(p, '`'))) {
		size_t n = strspn(p, "`");

		if (n == ticks)
			return p;
		p += n;
	}
	return NULL;
}

/* `p` is at its backticks. Returns what follows it. */
static const char *inline_add_code(struct strbuf *out, const char *p)
{
	size_t ticks = strspn(p, "`");
	const char *from = p + ticks, *end = code_find_end(from, ticks);
	size_t gap;

	if (!end) {
		strbuf_add(out, p, ticks);
		return from;
	}
	gap = end - from > 2 && *from == ' ' && end[-1] == ' ';
	strbuf_addstr(out, "<code>");
	html_add_text(out, from + gap, (size_t)(end - from) - 2 * gap);
	strbuf_addstr(out, "</code>");
	return end + ticks;
}

static void inline_toggle(struct strbuf *out, const char *tag, bool *is_open)
{
	strbuf_addf(out, "<%s%s>", *is_open ? "/" : "", tag);
	*is_open = !*is_open;
}

/* Stars and underscores of users' texts are escaped, so the others are emphasis. */
static void inline_add(struct strbuf *out, const char *p)
{
	bool is_strong = false, is_em = false;

	while (*p) {
		size_t plain = strcspn(p, "\\`*_");

		if (plain) {
			html_add_text(out, p, plain);
			p += plain;
		} else if (*p == '\\') {
			p += ispunct((unsigned char)p[1]) != 0;
			html_add_text(out, p++, 1);
		} else if (*p == '`') {
			p = inline_add_code(out, p);
		} else if (str_starts(p, "**")) {
			inline_toggle(out, "strong", &is_strong);
			p += 2;
		} else {
			inline_toggle(out, "em", &is_em);
			p++;
		}
	}
	strbuf_addf(out, "%s%s", is_em ? "</em>" : "", is_strong ? "</strong>" : "");
}

static void element_add(struct strbuf *out, const char *tag, const char *text)
{
	strbuf_addf(out, "<%s>", tag);
	inline_add(out, text);
	strbuf_addf(out, "</%s>\n", tag);
}

/* ---- blocks ---- */

struct markdown_lines {
	/* NULL: the text has ended. */
	char *line;
	char *rest;
};

static void lines_next(struct markdown_lines *l)
{
	char *end = l->rest ? strchr(l->rest, '\n') : NULL;

	l->line = l->rest;
	l->rest = end ? end + 1 : NULL;
	if (end)
		*end = '\0';
}

static bool line_starts(const struct markdown_lines *l, const char *prefix)
{
	return l->line && str_starts(l->line, prefix);
}

static void block_add_fence(struct strbuf *out, struct markdown_lines *l)
{
	const char *fence = l->line;

	strbuf_addstr(out, "<pre><code>");
	for (lines_next(l); l->line && strcmp(l->line, fence) != 0; lines_next(l)) {
		xml_text(out, l->line);
		strbuf_addch(out, '\n');
	}
	strbuf_addstr(out, "</code></pre>\n");
	lines_next(l);
}

/* "| a | b\|c |". Short cells, such as numbers with their units, are not to be broken. */
static void block_add_row(struct strbuf *out, const char *row, const char *tag)
{
	enum { SHORT_CELL = 16 };
	struct strbuf cell = STRBUF_INIT;

	strbuf_addstr(out, "<tr>");
	for (const char *p = row + strlen("| "); *p; p++) {
		if (str_starts(p, " |")) {
			strbuf_addf(out, "<%s%s>", tag,
				    cell.len <= SHORT_CELL ? " class=\"short\"" : "");
			inline_add(out, strbuf_text(&cell));
			strbuf_addf(out, "</%s>", tag);
			strbuf_clear(&cell);
			p += p[2] ? 2 : 1;
		} else {
			p += str_starts(p, "\\|");
			strbuf_addch(&cell, *p);
		}
	}
	strbuf_addstr(out, "</tr>\n");
	strbuf_release(&cell);
}

static void block_add_table(struct strbuf *out, struct markdown_lines *l)
{
	strbuf_addstr(out, "<table>\n<thead>\n");
	block_add_row(out, l->line, "th");
	strbuf_addstr(out, "</thead>\n<tbody>\n");
	lines_next(l);
	for (lines_next(l); line_starts(l, "| "); lines_next(l))
		block_add_row(out, l->line, "td");
	strbuf_addstr(out, "</tbody>\n</table>\n");
}

static void block_add_list(struct strbuf *out, struct markdown_lines *l)
{
	strbuf_addstr(out, "<ul>\n");
	while (line_starts(l, "- ")) {
		strbuf_addstr(out, "<li>");
		inline_add(out, l->line + strlen("- "));
		lines_next(l);
		if (line_starts(l, "  - ")) {
			strbuf_addstr(out, "\n<ul>\n");
			for (; line_starts(l, "  - "); lines_next(l))
				element_add(out, "li", l->line + strlen("  - "));
			strbuf_addstr(out, "</ul>\n");
		}
		strbuf_addstr(out, "</li>\n");
	}
	strbuf_addstr(out, "</ul>\n");
}

/* "![text](address)" */
static void block_add_picture(struct strbuf *out, char *line)
{
	char *address = strstr(line, "](");

	*address = '\0';
	address += strlen("](");
	address[strcspn(address, ")")] = '\0';
	xml_tag(out, "<p><img src=\"%s\" alt=\"%s\"></p>\n", address,
		line + strlen("!["));
}

static void block_add_line(struct strbuf *out, char *line)
{
	static const char *const headings[] = {"h1", "h2", "h3"};
	static const char folded[] = "<details><summary>";
	size_t level = strspn(line, "#");

	if (level > 0 && level <= ARRAY_LEN(headings) && line[level] == ' ') {
		element_add(out, headings[level - 1], line + level + 1);
	} else if (str_starts(line, "![") && strstr(line, "](")) {
		block_add_picture(out, line);
	} else if (str_starts(line, folded)) {
		line += strlen(folded);
		line[strcspn(line, "<")] = '\0';
		element_add(out, "p", line);
	} else if (*line && !str_starts(line, "<!--") &&
		   strcmp(line, "</details>") != 0) {
		element_add(out, "p", line);
	}
}

void markdown_to_html(const char *markdown, struct strbuf *out)
{
	char *text = xstrdup(markdown);
	struct markdown_lines l = {.rest = text};

	for (lines_next(&l); l.line;) {
		if (line_starts(&l, "```") && !l.line[strspn(l.line, "`")]) {
			block_add_fence(out, &l);
		} else if (line_starts(&l, "| ")) {
			block_add_table(out, &l);
		} else if (line_starts(&l, "- ")) {
			block_add_list(out, &l);
		} else {
			block_add_line(out, l.line);
			lines_next(&l);
		}
	}
	free(text);
}
