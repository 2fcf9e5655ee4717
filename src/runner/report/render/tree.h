/*
 * tree.h - a report as a tree of blocks, and the three back ends that write it: terminal, Markdown and HTML.
 *
 * Sections add blocks and know no format. All their texts are styled (styled.h); only the back ends escape and wrap.
 * The blocks lie in the order of reading, each with its depth: the children of a block follow it.
 * Owner: the tree has all its texts, until tree_release(). Threads: one. Fails: never.
 */
#ifndef REPORT_RENDER_TREE_H
#define REPORT_RENDER_TREE_H

#include "base/layout.h"
#include "model/messages/styled.h"

enum block_kind {
	/* `number` is its rank, from 1. `note` explains it. */
	BLOCK_HEADING,
	BLOCK_PARAGRAPH,
	/* Items that follow each other are a list. */
	BLOCK_ITEM,
	/* An item that gets its full stop where items have one. */
	BLOCK_SENTENCE,
	/* `note` is its label. On a terminal that stands in the margin, and the text from column `number` on. */
	BLOCK_ENTRY,
	/* An entry whose text is a value. On a page it is a card. */
	BLOCK_KEY_FIGURE,
	/* `note` names it; with `number` 1 that is its caption, else only screen readers get it. If the first column is
	 * aligned 'v', its cells are verdicts: a sign and a word, in the colour of the row. */
	BLOCK_TABLE,
	/* Lines of a file or of a program's output, each with its line end. They have no styles. With `number` 1
	 * they are to be pasted, and have no margin on a terminal. */
	BLOCK_CODE,
	/* A picture at the address `note`; the text describes it. */
	BLOCK_FIGURE,
	/* Its children are hidden behind its text, where a format can do that. */
	BLOCK_FOLD,
	/* Its children are written anew each time, in a file that a person adds to. The text is its name. */
	BLOCK_PART,
	/* In the format's own syntax; on a terminal, lines that are not wrapped. */
	BLOCK_RAW,
};

struct block {
	enum block_kind kind;
	unsigned depth;
	/* The colour of all of it. */
	enum style mood;
	char *text;
	/* NULL: none. */
	char *note;
	size_t number;
	struct table table;
};

/* Zeroed at first. */
struct tree {
	struct block *at;
	size_t len;
	/* Of the next block. */
	unsigned depth;
	/* The markup of messages becomes styles. On a terminal, code keeps its backticks instead. */
	bool styles_messages;
};

/* The result is valid until the next block is added. */
struct block *tree_add(struct tree *t, enum block_kind kind, const char *fmt, ...)
	PRINTF_LIKE(3, 4);
/* `note` is copied; NULL: none. */
void tree_add_heading(struct tree *t, size_t rank, const char *title, const char *note);
struct block *tree_add_entry(struct tree *t, const char *label, size_t column,
			     const char *text);
/* Takes the cells. In Markdown and HTML the first row has the titles. */
struct block *tree_add_table(struct tree *t, struct table *table);

/* The blocks between these two calls are the children of the block before. A heading, an entry without a text or a
 * fold that gets none is removed. */
void tree_open(struct tree *t);
void tree_close(struct tree *t);

/* Removes the blocks from `len` on. */
void tree_cut(struct tree *t, size_t len);
void tree_release(struct tree *t);

/* ---- the back ends; each appends ---- */

/* `width` in columns. What a terminal would obey becomes '?'. */
void tree_to_terminal(const struct tree *t, size_t width, bool has_colour,
		      struct strbuf *out);
/* As GitHub reads it. */
void tree_to_markdown(const struct tree *t, struct strbuf *out);
/* Within <body>. On paper nothing is folded. */
void tree_to_html(const struct tree *t, bool is_for_paper, struct strbuf *out);

/* For them: the index behind the last descendant of block `i`. */
size_t tree_next(const struct tree *t, size_t i);
bool block_is_item(const struct block *b);
bool block_is_entry(const struct block *b);
/* A paragraph without a text is not written. */
bool block_is_empty(const struct block *b);
/* "." for a sentence without one, else "". */
const char *block_full_stop(const struct block *b);
void styled_to_html(const char *styled, struct strbuf *out);
/* On the page, a cell that begins with the colour of a warning is marked. */
void table_to_html(const struct block *b, bool is_for_paper, struct strbuf *out);

#endif
