/* to_html.c - a tree as HTML, for the page and for paper. */
#include "runner/report/render/escape.h"
#include "runner/report/render/tree.h"

void styled_to_html(const char *styled, struct strbuf *out)
{
	static const char *const tags[STYLE_COUNT] = {[STYLE_STRONG] = "strong",
						      [STYLE_EMPHASIS] = "em",
						      [STYLE_CODE] = "code"};

	for (struct styled_reader r = {.rest = styled}; styled_read(&r);) {
		for (char *cr = r.text; (cr = strchr(cr, '\r'));)
			*cr = ' ';
		html_escape(out, r.text);
		if (tags[r.mark])
			strbuf_addf(out, "<%s%s>", r.is_on[r.mark] ? "" : "/",
				    tags[r.mark]);
	}
}

/* The element stays open. */
static void html_begin_text(const char *tag, const struct block *b, struct strbuf *out)
{
	strbuf_addf(out, "<%s%s>", tag,
		    b->mood == STYLE_BAD || b->mood == STYLE_WARNING ? " class=\"warn\""
								     : "");
	styled_to_html(b->text, out);
	strbuf_addstr(out, block_full_stop(b));
}

static void html_label(const char *before, const struct block *b, const char *between,
		       struct strbuf *out)
{
	strbuf_addstr(out, before);
	styled_to_html(b->note, out);
	strbuf_addstr(out, between);
	styled_to_html(b->text, out);
}

/* Appends what stands before its children, and returns what stands behind them. */
static const char *html_begin(const struct block *b, bool is_for_paper,
			      struct strbuf *out)
{
	switch (b->kind) {
	case BLOCK_HEADING:
		strbuf_addf(out, "<h%zu>", b->number);
		styled_to_html(b->text, out);
		strbuf_addf(out, "</h%zu>\n", b->number);
		break;
	case BLOCK_FOLD:
	case BLOCK_PARAGRAPH:
		if (b->kind == BLOCK_FOLD && !is_for_paper) {
			strbuf_addstr(out, "<details>");
			html_begin_text("summary", b, out);
			strbuf_addstr(out, "</summary>");
			return "</details>\n";
		}
		html_begin_text("p", b, out);
		strbuf_addstr(out, "</p>\n");
		break;
	case BLOCK_ENTRY:
		html_label("<li><b>", b, "</b> <span>", out);
		return "</span></li>\n";
	case BLOCK_KEY_FIGURE:
		html_label(b->mood == STYLE_BAD ? "<div class=\"decided\"><dt>"
						: "<div><dt>",
			   b, "</dt><dd><strong>", out);
		strbuf_addstr(out, "</strong>");
		return "</dd></div>\n";
	case BLOCK_ITEM:
	case BLOCK_SENTENCE: html_begin_text("li", b, out); return "</li>\n";
	case BLOCK_TABLE: table_to_html(b, is_for_paper, out); break;
	case BLOCK_CODE:
		/* On a screen it may have to be scrolled, by keys too. */
		strbuf_addstr(out, is_for_paper ? "<pre><code>" : "<pre tabindex=\"0\">");
		html_escape(out, b->text);
		return is_for_paper ? "</code></pre>\n" : "</pre>\n";
	case BLOCK_FIGURE:
		xml_tag(out, "<p><img src=\"%s\" alt=\"%s\"></p>\n", b->note, b->text);
		break;
	case BLOCK_PART: break;
	case BLOCK_RAW: strbuf_addstr(out, b->text); break;
	}
	return "";
}

/* What encloses blocks of one kind that follow each other. */
struct html_list {
	const char *begin, *end;
};

static const struct html_list *html_list_of(const struct block *b)
{
	static const struct html_list items = {"<ul>\n", "</ul>\n"};
	static const struct html_list entries = {"<ol class=\"story\">\n", "</ol>\n"};
	static const struct html_list figures = {"<dl class=\"figures\">\n", "</dl>\n"};

	if (block_is_entry(b))
		return b->kind == BLOCK_ENTRY ? &entries : &figures;
	return block_is_item(b) ? &items : NULL;
}

static void html_change_list(const struct html_list *from, const struct html_list *to,
			     struct strbuf *out)
{
	if (from && from != to)
		strbuf_addstr(out, from->end);
	if (to && from != to)
		strbuf_addstr(out, to->begin);
}

static void html_blocks(const struct tree *t, size_t from, size_t to, bool is_for_paper,
			struct strbuf *out)
{
	const struct html_list *list = NULL;

	for (size_t i = from, next; i < to; i = next) {
		const struct block *b = &t->at[i];
		const char *end;

		html_change_list(list, html_list_of(b), out);
		list = html_list_of(b);
		next = tree_next(t, i);
		end = block_is_empty(b) ? "" : html_begin(b, is_for_paper, out);
		if (block_is_item(b) && next > i + 1)
			strbuf_addch(out, '\n');
		for (size_t k = i + 1; block_is_entry(b) && k < next; k++) {
			html_begin_text("small", &t->at[k], out);
			strbuf_addstr(out, "</small>");
		}
		if (!block_is_entry(b))
			html_blocks(t, i + 1, next, is_for_paper, out);
		strbuf_addstr(out, end);
	}
	html_change_list(list, NULL, out);
}

void tree_to_html(const struct tree *t, bool is_for_paper, struct strbuf *out)
{
	html_blocks(t, 0, t->len, is_for_paper, out);
}
