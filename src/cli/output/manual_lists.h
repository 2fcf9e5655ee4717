/*
 * manual_lists.h - the program's tables as lists of a manual, in any markup: mdoc (manual.c) or
 * Markdown (reference.c).
 * Owner: the caller of the buffer, to which is appended. Threads: one. Fails: never.
 */
#ifndef CLI_OUTPUT_MANUAL_LISTS_H
#define CLI_OUTPUT_MANUAL_LISTS_H

#include "base/strbuf.h"
#include "cli/help/term.h"

struct markup {
	void (*heading)(const char *name, struct strbuf *out);
	void (*paragraph)(const char *text, struct strbuf *out);
	/* `columns`: their titles, "name|meaning" */
	void (*begin_list)(const char *columns, struct strbuf *out);
	void (*item)(const char *name, const char *help, struct strbuf *out);
	/* an item with the columns key, value, default and meaning */
	void (*key)(const struct field *f, struct strbuf *out);
	void (*end_list)(struct strbuf *out);
};

void manual_list_commands(const struct markup *m, struct strbuf *out);
void manual_list_options(const struct markup *m, struct strbuf *out);
void manual_list_environment(const struct markup *m, struct strbuf *out);

/* One list with an item for each term of the kind. */
void manual_list_terms(const struct markup *m, enum term_kind kind, struct strbuf *out);

/* A heading for each term of the kind, with its keys. Those that many have in common stand once. */
void manual_list_keys(const struct markup *m, enum term_kind kind, struct strbuf *out);

#endif
