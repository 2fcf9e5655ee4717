/* words.h - splits command lines into words, as a shell and as Compose do it. */
#ifndef COMPOSE_WORDS_H
#define COMPOSE_WORDS_H

#include "base/base.h"
#include "base/lists.h"

/* A text into words as a shell splits it: quotes, backslashes, nothing is expanded.
 * false: a quote is open. */
bool value_words(const char *text, struct text_list *out);

/* `command` and `entrypoint` into words as Compose splits them: it stops at a ; & | < or > that no quote holds.
 * What is left out begins at *out_rest, else that is NULL. false: a quote or bracket is open. */
bool value_command_line(const char *text, struct text_list *out, const char **out_rest);

#endif
