/* to_html_table.c - a table of a tree as HTML. Its first row has the titles. */
#include "runner/report/render/escape.h"
#include "runner/report/render/tree.h"

#include "base/mem.h"

/* On paper a cell up to this length, such as a number with its unit, is not wrapped. */
enum { SHORT_CELL = 16 };

static void html_cell_lines(const char *styled, struct strbuf *out)
{
	for (bool is_first = true; is_first || *styled++; is_first = false) {
		size_t n = strcspn(styled, "\n");
		char *line = xstrndup(styled, n);

		strbuf_addstr(out, is_first ? "" : "<br>");
		styled_to_html(line, out);
		free(line);
		styled += n;
	}
}

static const char *html_verdict_class(const char *cell)
{
	return *cell == *style_mark(STYLE_GOOD)  ? "pass"
	       : *cell == *style_mark(STYLE_BAD) ? "fail"
						 : "open";
}

/* A screen reader needs only the word. */
static void html_verdict_cell(const char *cell, struct strbuf *out)
{
	char *sign = xstrndup(cell, strcspn(cell, " "));

	strbuf_addf(
		out,
		"<th scope=\"row\"><span class=\"badge %s\"><span aria-hidden=\"true\">",
		html_verdict_class(cell));
	styled_to_html(sign, out);
	strbuf_addstr(out, "</span>");
	styled_to_html(cell + strlen(sign), out);
	strbuf_addstr(out, "</span></th>");
	free(sign);
}

/* A screen reader takes the first row and the first column for titles. */
static void html_page_cell(const struct table *t, size_t i, struct strbuf *out)
{
	size_t n = strlen(t->align);
	const char *text = t->cells[i];
	const char *scope = i < n ? (*text ? "col" : NULL) : i % n ? NULL : "row";
	bool is_right = t->align[i % n] == 'r' && (*text || i >= n);
	bool is_quoted = t->align[i % n] == 'q' && i >= n;
	bool is_marked = *text == *style_mark(STYLE_WARNING);

	strbuf_addstr(out, scope ? "<th" : "<td");
	if (scope)
		strbuf_addf(out, " scope=\"%s\"", scope);
	if (is_right || is_marked)
		strbuf_addf(out, " class=\"%s\"",
			    !is_marked ? "r"
			    : is_right ? "r new"
				       : "new");
	strbuf_addstr(out, is_quoted ? "><samp>" : ">");
	html_cell_lines(text, out);
	strbuf_addf(out, "%s</%s>", is_quoted ? "</samp>" : "", scope ? "th" : "td");
}

static void html_paper_cell(const struct table *t, size_t i, struct strbuf *out)
{
	const char *tag = i < strlen(t->align) ? "th" : "td";

	strbuf_addf(out, "<%s%s>", tag,
		    strlen(t->cells[i]) <= SHORT_CELL ? " class=\"short\"" : "");
	styled_to_html(t->cells[i], out);
	strbuf_addf(out, "</%s>", tag);
}

static void html_row(const struct table *t, size_t row, bool is_for_paper,
		     struct strbuf *out)
{
	bool has_verdict = *t->align == 'v' && row && !is_for_paper;

	if (has_verdict) {
		strbuf_addf(out, "<tr class=\"%s\">", html_verdict_class(t->cells[row]));
		html_verdict_cell(t->cells[row], out);
	} else {
		strbuf_addstr(out, "<tr>");
	}
	for (size_t i = row + has_verdict; i < row + strlen(t->align); i++)
		(is_for_paper ? html_paper_cell : html_page_cell)(t, i, out);
	strbuf_addstr(out, "</tr>\n");
}

void table_to_html(const struct block *b, bool is_for_paper, struct strbuf *out)
{
	const struct table *t = &b->table;
	const char *name = b->note ? b->note : "";
	size_t n = strlen(t->align);

	/* A wide table is scrolled by itself, by keys too. */
	if (!is_for_paper)
		xml_tag(out,
			"<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"%s\">",
			name);
	strbuf_addstr(out, *t->align == 'v' ? "<table class=\"expect\">\n" : "<table>\n");
	if (b->number)
		xml_tag(out, "<caption>%s</caption>\n", name);
	strbuf_addstr(out, "<thead>\n");
	for (size_t row = 0; row + n <= t->len; row += n) {
		html_row(t, row, is_for_paper, out);
		strbuf_addstr(out, row ? "" : "</thead>\n<tbody>\n");
	}
	strbuf_addstr(out, is_for_paper ? "</tbody>\n</table>\n"
					: "</tbody>\n</table></div>\n");
}
