/*
 * properties.h - a Java properties file such as server.properties, as a text.
 *
 * "key=value", "key: value" or "key value" per line, '#' and '!' begin a comment, a backslash at a
 * line's end joins the next one, \uXXXX becomes UTF-8. Blanks at a value's end are cut off, as Kafka does.
 * Owner: the list is the caller's. Threads: any. Fails: returns false when there are more than
 * PROPERTIES_MAX; what was read so far is in the list.
 */
#ifndef BASE_PROPERTIES_H
#define BASE_PROPERTIES_H

#include "base/err.h"
#include "base/lists.h"

enum { PROPERTIES_MAX = 2000 };

/* A later line with the same key replaces an earlier one. */
bool properties_parse(const char *text, struct pair_list *out);

/* Adds those of a file in UTF-8, or with a byte-order mark. Comments may be in any encoding. */
int properties_load(const char *path, struct pair_list *out, struct err *e);

/* One setting and where its key and value begin, as bytes from the text's begin. */
struct property {
	const char *key;
	const char *value;
	size_t key_offset;
	size_t value_offset;
	size_t end_offset; /* behind the value, on the line where it begins */
};
typedef void property_fn(void *arg, const struct property *p);

/* Calls `each` in the order of the text. false: there are more than PROPERTIES_MAX. */
bool properties_each(const char *text, property_fn *each, void *arg);

/* A value as Java reads it from such a file: backslashes are taken out. Caller frees. */
char *properties_unescape(const char *value);

/* Adds the items of a value "a, b" (or NULL). */
void properties_split(const char *value, struct text_list *out);

#endif
