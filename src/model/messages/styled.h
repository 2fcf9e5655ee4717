/*
 * styled.h - a text with styles, in no format yet. The back ends (tree.h) turn it into theirs.
 *
 * A style begins and ends with its mark, a byte that UTF-8 does not have. So nothing that a user has written is a mark, and
 * a text needs no escaping before it becomes a part of another one: BOLD_TEXT("%s") is a format for any name.
 * Pure. Owner: the caller frees what comes back. Threads: any. Fails: never.
 */
#ifndef MESSAGES_STYLED_H
#define MESSAGES_STYLED_H

#include "base/strbuf.h"

enum style {
	STYLE_NONE,
	STYLE_STRONG,
	STYLE_EMPHASIS,
	/* It has no other style within it. */
	STYLE_CODE,
	/* These are colours. */
	STYLE_GOOD,
	STYLE_WARNING,
	STYLE_BAD,
	STYLE_COUNT
};

/* "" for STYLE_NONE. */
const char *style_mark(enum style s);
#define BOLD_TEXT(literal)     "\370" literal "\370"
#define EMPHASIS_TEXT(literal) "\371" literal "\371"
#define CODE_TEXT(literal)     "\372" literal "\372"
#define WARNING_TEXT(literal)  "\374" literal "\374"
#define BAD_TEXT(literal)      "\375" literal "\375"

/* Bytes that may be anything, such as a line of a log: those that look like marks become U+FFFD. */
char *styled_of_plain(const char *text);
bool styled_has_marks(const char *text);

/* A sentence of the catalogue, which has **strong**, *emphasis* and `code`. */
char *styled_of_markup(const char *text);

/* Zeroed at first, but for `rest`. */
struct styled_reader {
	const char *rest;
	/* After each styled_read(): plain text, and the style whose mark follows it; STYLE_NONE at the end. */
	char *text;
	enum style mark;
	/* After that mark. */
	bool is_on[STYLE_COUNT];
};

/* False: all has been read, and nothing is left to free. */
bool styled_read(struct styled_reader *r);

#endif
