/*
 * reference.h - the generated pages of docs/reference, as Markdown.
 * Owner: the caller of the buffer, to which is appended. Threads: one.
 */
#ifndef CLI_OUTPUT_REFERENCE_H
#define CLI_OUTPUT_REFERENCE_H

#include "base/strbuf.h"

/* `file`: "actions.md". False: there is no such page. */
bool reference_write(const char *file, struct strbuf *out);

#endif
