/* shell_word.h - a text as one word of a command that people copy into a shell. Threads: any. */
#ifndef BASE_SHELL_WORD_H
#define BASE_SHELL_WORD_H

#include "base/strbuf.h"

/* In quotes only if it needs them. */
void shell_append_quoted(struct strbuf *out, const char *text);

#endif
