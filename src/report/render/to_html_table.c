/* to_html_table.c - a table of a tree as HTML. Its first row has the titles. */
#include "report/render/escape.h"
#include "report/render/tree.h"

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
	strbuf_addstr(out, "<table>\n");
	if (b->number)
		xml_tag(out, "<caption>%s</caption>\n", name);
	strbuf_addstr(out, "<thead>\n");
	for (size_t row = 0; row + n <= t->len; row += n) {
		strbuf_addstr(out, "<tr>");
		for (size_t i = row; i < row + n; i++)
			(is_for_paper ? html_paper_cell : html_page_cell)(t, i, out);
		strbuf_addstr(out, row ? "</tr>\n" : "</tr>\n</thead>\n<tbody>\n");
	}
	strbuf_addstr(out, is_for_paper ? "</tbody>\n</table>\n"
					: "</tbody>\n</table></div>\n");
}
