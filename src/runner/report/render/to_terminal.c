/* to_terminal.c - a tree as wrapped lines. Children are indented. */
#include "base/mem.h"
#include "runner/report/render/tree.h"

#include <ctype.h>

enum { STEP = 2 };

struct terminal {
	const struct tree *tree;
	size_t width;
	bool has_colour;
	struct strbuf *out;
};

static const char *terminal_colour(const struct terminal *t, enum style s, bool is_on)
{
	static const char *const colours[STYLE_COUNT] = {[STYLE_STRONG] = BOLD,
							 [STYLE_GOOD] = GREEN,
							 [STYLE_WARNING] = YELLOW,
							 [STYLE_BAD] = RED};

	return !t->has_colour || !colours[s] ? "" : is_on ? colours[s] : PLAIN;
}

/* Caller frees. */
static char *terminal_text(const struct terminal *t, const char *styled, enum style mood)
{
	struct strbuf b = STRBUF_INIT;

	strbuf_addstr(&b, terminal_colour(t, mood, true));
	for (struct styled_reader r = {.rest = styled}; styled_read(&r);)
		strbuf_addf(&b, "%s%s", r.text,
			    terminal_colour(t, r.mark, r.is_on[r.mark]));
	strbuf_addstr(&b, terminal_colour(t, mood, false));
	return strbuf_detach(&b);
}

/* `label` stands before column `at`; further lines begin at `hang`. */
static void terminal_wrap(const struct terminal *t, const char *label,
			  const struct block *b, size_t at, size_t hang)
{
	char *margin = terminal_text(t, label, STYLE_NONE);
	char *text = terminal_text(t, b->text, b->mood);
	size_t used = layout_width(margin);

	strbuf_addf(t->out, "%s%*s", margin, (int)(used < at ? at - used : used > 0), "");
	layout_wrap(t->out, text, at, hang, t->width);
	free(margin);
	free(text);
}

static void terminal_heading(const struct terminal *t, const struct block *b)
{
	char *title = terminal_text(t, b->text, STYLE_NONE);

	*title = (char)tolower((unsigned char)*title);
	strbuf_addf(t->out, "\n%s%s%s", terminal_colour(t, STYLE_STRONG, true), title,
		    terminal_colour(t, STYLE_STRONG, false));
	if (b->note)
		strbuf_addf(t->out, "  (%s)", b->note);
	strbuf_addch(t->out, '\n');
	free(title);
}

/* Without a text of its own, its children take that place. */
static void terminal_entry(const struct terminal *t, size_t i)
{
	const struct block *entry = &t->tree->at[i];
	size_t first = *entry->text ? i : i + 1, end = tree_next(t->tree, i);

	for (size_t k = first; k < end; k++) {
		size_t at = entry->number + (*entry->text && k > i ? STEP : 0);

		terminal_wrap(t, k == first ? entry->note : "", &t->tree->at[k], at, at);
	}
}

static void terminal_table(const struct terminal *t, const struct table *styled,
			   size_t indent)
{
	struct table table = {.align = styled->align, .hang = styled->hang};

	for (size_t i = 0; i < styled->len; i++)
		*GROW(table.cells, table.len) = terminal_text(t, styled->cells[i],
							      STYLE_NONE);
	table_print(&table, indent, t->width, t->out);
}

static void terminal_code(const struct terminal *t, const struct block *b, size_t indent)
{
	indent = b->number ? 0 : indent;
	for (const char *lines = b->text; *lines;) {
		size_t n = strcspn(lines, "\n");
		char *line = xasprintf("%s%.*s", b->number ? "" : "| ", (int)n, lines);

		strbuf_addf(t->out, "%*s", (int)indent, "");
		layout_wrap(t->out, line, indent, indent + STEP, t->width);
		free(line);
		lines += n + (lines[n] != '\0');
	}
}

static void terminal_block(const struct terminal *t, size_t i)
{
	const struct block *b = &t->tree->at[i];
	size_t indent = (size_t)b->depth * STEP;
	char *raw;

	switch (b->kind) {
	case BLOCK_HEADING: terminal_heading(t, b); break;
	case BLOCK_PARAGRAPH:
	case BLOCK_ITEM:
	case BLOCK_SENTENCE:
	case BLOCK_FOLD: terminal_wrap(t, "", b, indent, indent + STEP); break;
	case BLOCK_ENTRY:
	case BLOCK_KEY_FIGURE: terminal_entry(t, i); break;
	case BLOCK_TABLE:
		if (b->number)
			terminal_wrap(t, "", &(struct block){.text = b->note}, indent,
				      indent + STEP);
		terminal_table(t, &b->table, b->number ? indent + STEP : indent);
		break;
	case BLOCK_CODE: terminal_code(t, b, indent); break;
	case BLOCK_FIGURE:
	case BLOCK_PART: break;
	case BLOCK_RAW:
		raw = terminal_text(t, b->text, STYLE_NONE);
		strbuf_addstr(t->out, raw);
		free(raw);
		break;
	}
}

void tree_to_terminal(const struct tree *t, size_t width, bool has_colour,
		      struct strbuf *out)
{
	const struct terminal terminal = {t, width, has_colour, out};

	for (size_t i = 0; i < t->len;
	     i = block_is_entry(&t->at[i]) ? tree_next(t, i) : i + 1)
		terminal_block(&terminal, i);
}
