/*
 * utf8.h - text by characters: decoding, columns on a terminal, and a harmless way to show any
 * bytes. No locale: a report must not depend on who runs it.
 * Owner: nothing. Threads: any. Fails: never; a bad byte is one character, UTF8_BAD.
 */
#ifndef BASE_UTF8_H
#define BASE_UTF8_H

#include "base/strbuf.h"

#define UTF8_BAD         UINT32_C(0xFFFFFFFF)
#define UTF8_REPLACEMENT "\xEF\xBF\xBD"

/* Stands for ESC in our own colours until they are printed (inert.h). No text in UTF-8 has this byte. */
#define OWN_ESCAPE "\300"

/* Decodes one character of `n` bytes (n > 0); returns how many it takes, at least 1. */
size_t utf8_decode(const char *p, size_t n, uint32_t *out_char);

/* Length of the byte-order mark that a text begins with: Notepad and spreadsheets write one. 0: none. */
size_t utf8_mark_length(const char *p, size_t n);

enum text_mark { TEXT_PLAIN, TEXT_WITH_MARK, TEXT_UTF16 };

/* Drops the byte-order mark of a file, and converts it to UTF-8 if the mark says UTF-16. Other bytes stay as they are. */
enum text_mark utf8_from_marked(struct strbuf *text);

/* Does the first character need more than `n` bytes (n > 0)? */
bool utf8_is_cut(const char *p, size_t n);

/* Is all of it UTF-8? */
bool utf8_is_valid(const char *p, size_t n);

/* Characters in n bytes, and bytes of the first `chars` characters (at most n). */
size_t utf8_count(const char *p, size_t n);
size_t utf8_skip(const char *p, size_t n, size_t chars);

/* "%.40s" may cut a letter in two, at the end or before a quote: drops what is left of it. */
void utf8_drop_cut_letters(char *text);

/* Columns on a terminal: 0 for combining marks, 2 for East Asian wide ones, 6 for those that are printed as \u202e, else 1. */
unsigned utf8_width(uint32_t c);

/* Looks like a space and is none: what web pages and word processors put between words that belong together. */
bool utf8_is_odd_space(uint32_t c);

/* A control character other than tab and newline, or one that changes the direction of the text behind it. */
bool utf8_steers(uint32_t c);

/* A character that would move the cursor, reorder or hide text, or is none at all. */
bool utf8_is_harmful(uint32_t c);

/* Appends at most `max_chars` of a text, then an ellipsis; harmful ones and odd spaces as \n, \t, \x1b, \u00a0. */
void utf8_add_escaped(struct strbuf *out, const char *text, size_t max_chars);

/* "\033[31m": the bytes of a terminal's colour at `p`, or of one of ours. 0: it is none. */
size_t colour_escape_length(const char *p);
/* Caller frees. */
char *text_without_colours(const char *text);

#endif
