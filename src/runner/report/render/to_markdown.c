/* to_markdown.c - a tree as the Markdown of GitHub. */
#include "base/inert.h"
#include "runner/report/render/escape.h"
#include "runner/report/render/tree.h"

static size_t longest_ticks(const char *text)
{
	size_t longest = 0, now = 0;

	for (; *text; text++) {
		now = *text == '`' ? now + 1 : 0;
		longest = now > longest ? now : longest;
	}
	return longest;
}

static void add_ticks(struct strbuf *out, size_t n)
{
	while (n-- > 0)
		strbuf_addch(out, '`');
}

/* Between more backticks than it has. A bar would end a table's cell even here. */
static void markdown_code_span(const char *text, bool is_cell, struct strbuf *out)
{
	size_t ticks = longest_ticks(text);
	const char *gap = ticks ? " " : "";

	add_ticks(out, ticks + 1);
	strbuf_addstr(out, gap);
	for (; *text; text++) {
		if (*text == '|' && is_cell)
			strbuf_addch(out, '\\');
		strbuf_addch(out, (char)((unsigned char)*text < ' ' ? ' ' : *text));
	}
	strbuf_addstr(out, gap);
	add_ticks(out, ticks + 1);
}

static void markdown_text(const char *styled, bool is_cell, struct strbuf *out)
{
	for (struct styled_reader r = {.rest = styled}; styled_read(&r);) {
		if (r.mark == STYLE_CODE && !r.is_on[STYLE_CODE])
			markdown_code_span(r.text, is_cell, out);
		else
			report_escape(out, r.text);
		strbuf_addstr(out, r.mark == STYLE_STRONG     ? "**"
				   : r.mark == STYLE_EMPHASIS ? "*"
							      : "");
	}
}

/* At the start of a line "1. ", "- " or blanks would begin a list or code. */
static void markdown_line(const struct block *b, struct strbuf *out)
{
	const char *text = b->text + strspn(b->text, " \t\r\n");
	size_t digits = strspn(text, "0123456789");

	if (text[digits] && strchr(digits ? ".)" : "-+", text[digits]) &&
	    strchr(" \t\r\n-", text[digits + 1])) {
		strbuf_addf(out, "%.*s\\", (int)digits, text);
		text += digits;
	}
	markdown_text(text, false, out);
	strbuf_addf(out, "%s\n", block_full_stop(b));
}

static void markdown_table(const struct table *t, struct strbuf *out)
{
	size_t n = strlen(t->align);

	for (size_t i = 0; i < t->len; i++) {
		strbuf_addstr(out, "| ");
		markdown_text(t->cells[i], true, out);
		strbuf_addstr(out, (i + 1) % n ? " " : " |\n");
		for (size_t k = 0; i + 1 == n && k <= n; k++)
			strbuf_addstr(out, k < n ? "| --- " : "|\n");
	}
}

/* The text cannot close its fence, nor hold what looks like the mark of a part. */
static void markdown_fence(const char *text, struct strbuf *out)
{
	size_t ticks = longest_ticks(text) < 3 ? 3 : longest_ticks(text) + 1;
	const char *mark;

	add_ticks(out, ticks);
	strbuf_addch(out, '\n');
	while ((mark = strstr(text, "<!--"))) {
		strbuf_add(out, text, (size_t)(mark - text));
		strbuf_addstr(out, "< !--");
		text = mark + strlen("<!--");
	}
	strbuf_addstr(out, text);
	add_ticks(out, ticks);
	strbuf_addch(out, '\n');
}

/* What stands before its children. `level`: of an item, in how many others it is. */
static void markdown_begin(const struct block *b, size_t level, struct strbuf *out)
{
	switch (b->kind) {
	case BLOCK_HEADING:
		strbuf_addf(out, "%.*s ", (int)b->number, "######");
		markdown_text(b->text, false, out);
		strbuf_addch(out, '\n');
		break;
	case BLOCK_PARAGRAPH: markdown_line(b, out); break;
	case BLOCK_ENTRY:
	case BLOCK_KEY_FIGURE:
		markdown_text(b->note, false, out);
		strbuf_addstr(out, *b->note ? ": " : "");
		markdown_line(b, out);
		break;
	case BLOCK_ITEM:
	case BLOCK_SENTENCE:
		strbuf_addf(out, "%*s- ", (int)(2 * level), "");
		markdown_line(b, out);
		return;
	case BLOCK_TABLE:
		if (b->number) {
			markdown_line(&(struct block){.text = b->note}, out);
			strbuf_addch(out, '\n');
		}
		markdown_table(&b->table, out);
		break;
	case BLOCK_CODE: markdown_fence(b->text, out); break;
	case BLOCK_FIGURE:
		strbuf_addstr(out, "![");
		markdown_text(b->text, false, out);
		strbuf_addf(out, "](%s)\n", b->note);
		break;
	case BLOCK_FOLD:
		strbuf_addstr(out, "<details><summary>");
		xml_text(out, b->text);
		strbuf_addstr(out, "</summary>\n");
		break;
	case BLOCK_PART: strbuf_addf(out, "<!-- kchaos:begin %s -->", b->text); break;
	case BLOCK_RAW: strbuf_addstr(out, b->text); break;
	}
	strbuf_addch(out, '\n');
}

static void markdown_blocks(const struct tree *t, size_t from, size_t to, size_t level,
			    struct strbuf *out)
{
	for (size_t i = from, next; i < to; i = next) {
		const struct block *b = &t->at[i];

		next = tree_next(t, i);
		if (!block_is_empty(b))
			markdown_begin(b, level, out);
		markdown_blocks(t, i + 1, next, block_is_item(b) ? level + 1 : 0, out);
		if (b->kind == BLOCK_FOLD)
			strbuf_addstr(out, "</details>\n\n");
		else if (b->kind == BLOCK_PART)
			strbuf_addf(out, "<!-- kchaos:end %s -->\n\n", b->text);
		else if (block_is_item(b) && level == 0 &&
			 (next == to || !block_is_item(&t->at[next])))
			strbuf_addch(out, '\n');
	}
}

void tree_to_markdown(const struct tree *t, struct strbuf *out)
{
	struct strbuf text = STRBUF_INIT;

	markdown_blocks(t, 0, t->len, 0, &text);
	inert_make(&text);
	strbuf_add(out, strbuf_text(&text), text.len);
	strbuf_release(&text);
}
