/*
 * inert.h - text that cannot command the terminal or the CI runner that shows it.
 *
 *   colours of others                     are dropped; ours (layout.h) become those of a terminal
 *   other control characters of ASCII     '?'; tab and line ends stay
 *   what utf8_steers() beyond ASCII       as in JSON, "\u202e"; bytes that are no UTF-8 become U+FFFD
 *   "::" at the start of a line           ": :", because GitHub reads commands there
 *   "##[", "##vso[", "##teamcity["        "##\u005b", because runners read these anywhere in a line
 *
 * So JSON keeps its meaning. GitLab's sections need control characters.
 * Owner: the caller. Threads: one for each filter. Fails: never.
 */
#ifndef BASE_INERT_H
#define BASE_INERT_H

#include "base/strbuf.h"

/* Zeroed at first. */
struct inert_filter {
	/* the beginning of a character, colour or line end */
	struct strbuf held;
	enum { INERT_LINE_BLANK, INERT_LINE_COLON, INERT_LINE_TEXT } line;
	/* in a row, with only letters behind the first two */
	size_t hashes;
};

/* Appends a piece of a text, which may be cut anywhere. */
void inert_add(struct inert_filter *f, const char *bytes, size_t n, struct strbuf *out);
/* Appends what was held back, and releases the filter. */
void inert_end(struct inert_filter *f, struct strbuf *out);

/* Changes a whole text. */
void inert_make(struct strbuf *text);

#endif
