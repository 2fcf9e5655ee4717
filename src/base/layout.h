/*
 * layout.h - plain text in columns: aligned tables and wrapped paragraphs.
 *
 * Widths count characters, not bytes (UTF-8), and colour escapes as nothing.
 * Owner: the caller (table_print() empties a table). Threads: one. Fails: never.
 */
#ifndef BASE_LAYOUT_H
#define BASE_LAYOUT_H

#include "base/strbuf.h"
#include "base/utf8.h"

#define RED    OWN_ESCAPE "[31m"
#define GREEN  OWN_ESCAPE "[32m"
#define YELLOW OWN_ESCAPE "[33m"
#define BOLD   OWN_ESCAPE "[1m"
#define PLAIN  OWN_ESCAPE "[0m"

/* Columns `text` takes on a terminal. */
size_t layout_width(const char *text);

/*
 * Appends `text` and a line end, broken at spaces so that lines end before `width`. The writer
 * stands at column `at`; further lines, and those after a '\n' in the text, begin at `indent`.
 * A number stays with the word after it ("1.10 s"). What is wider than the room is not cut.
 */
void layout_wrap(struct strbuf *out, const char *text, size_t at, size_t indent,
		 size_t width);

/* Appends the text behind `indent` blanks, wrapped; further lines stand two farther in. */
void layout_vparagraph(struct strbuf *out, size_t indent, size_t width, const char *fmt,
		       va_list ap) PRINTF_LIKE(4, 0);

/* Appends `text` and spaces up to `width`; what is too long is cut, which an ellipsis shows. */
void layout_pad(struct strbuf *out, const char *text, size_t width);

/* The width of reports on a terminal of `columns`: at least 60; 0: 100. */
size_t layout_columns(int columns);

/* Removes blanks at the end, and appends a line end. */
void layout_end_line(struct strbuf *out);

/* Cells row by row. The last column is never padded; it wraps where it is aligned left. */
struct table {
	/* A letter per column: 'l' or 'r'. These are left, too: 'q', quoted from a node or from Docker; 'n', names that are
	 * cut if the table is too wide; 'f', never wrapped. */
	const char *align;
	size_t hang; /* where further lines of the last column begin; 0: under its first */
	char **cells;
	size_t len;
};

void table_add(struct table *t, const char *fmt, ...) PRINTF_LIKE(2, 3);
/* "4000" */
const char *format_count(char *buf, size_t cap, uint64_t n);
#define COUNT_TEXT(n) format_count((char[24]){0}, 24, (n))
/* Several cells; NULL adds none. */
void table_add_texts(struct table *t, const char *const *texts, size_t n);
#define TABLE_ADD(t, ...)                                            \
	table_add_texts(t, (const char *const[]){__VA_ARGS__},       \
			sizeof((const char *const[]){__VA_ARGS__}) / \
				sizeof(const char *))
void table_print(struct table *t, size_t indent, size_t width, struct strbuf *out);
void table_clear(struct table *t); /* empties it, the alignment stays */

#endif
