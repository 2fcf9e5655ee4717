/* quote.h - any text as one YAML scalar. Pure. */
#ifndef YAML_QUOTE_H
#define YAML_QUOTE_H

#include "base/strbuf.h"

/* Has it a character that YAML takes for a line break, or does not allow? */
bool yaml_needs_escapes(const char *text);

/* In double quotes. */
void yaml_add_quoted(struct strbuf *out, const char *text);

/* In single quotes where that is possible. */
void yaml_add_scalar(struct strbuf *out, const char *text);

/* The same, so that no variable is replaced in it. */
void yaml_add_literal(struct strbuf *out, const char *text);

#endif
