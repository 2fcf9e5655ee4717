/* to_html.c - a tree as HTML, for the page and for paper. */
#include "report/render/escape.h"
#include "report/render/tree.h"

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
	case BLOCK_ENTRY:
		if (b->kind == BLOCK_FOLD && !is_for_paper) {
			strbuf_addstr(out, "<details>");
			html_begin_text("summary", b, out);
			strbuf_addstr(out, "</summary>");
			return "</details>\n";
		}
		html_begin_text("p", b, out);
		strbuf_addstr(out, "</p>\n");
		break;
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

static void html_blocks(const struct tree *t, size_t from, size_t to, bool is_for_paper,
			struct strbuf *out)
{
	bool is_in_list = false;

	for (size_t i = from, next; i < to; i = next) {
		const char *end;

		if (block_is_item(&t->at[i]) != is_in_list)
			strbuf_addstr(out, is_in_list ? "</ul>\n" : "<ul>\n");
		is_in_list = block_is_item(&t->at[i]);
		next = tree_next(t, i);
		end = block_is_empty(&t->at[i])
			      ? ""
			      : html_begin(&t->at[i], is_for_paper, out);
		if (is_in_list && next > i + 1)
			strbuf_addch(out, '\n');
		html_blocks(t, i + 1, next, is_for_paper, out);
		strbuf_addstr(out, end);
	}
	if (is_in_list)
		strbuf_addstr(out, "</ul>\n");
}

void tree_to_html(const struct tree *t, bool is_for_paper, struct strbuf *out)
{
	html_blocks(t, 0, t->len, is_for_paper, out);
}
