/* escapes.h - how URLs, forms, JSON and scenarios escape a character. Pure. */
#ifndef BASE_ESCAPES_H
#define BASE_ESCAPES_H

#include "base/base.h"

enum { ESCAPED_BYTES = 4 };

static inline bool escape_may_begin(char c)
{
	return c == '%' || c == '\\' || c == '+' || c == '$';
}

/* Reads "%2F", "+", "\/", "\u00e9" or "$$" into a text. Returns its length; 0: none begins here. */
size_t escape_read(const char *at, char out[ESCAPED_BYTES]);

/* With all of them read. Caller frees. */
char *escapes_read_all(const char *text);

#endif
