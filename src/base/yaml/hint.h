/*
 * hint.h - corrections for values that do not fit; for fields.c. If one of two may be meant, both are returned, to be put
 * between quotes: "250ms' or '250s".
 * Owner: the caller frees the texts. Threads: any. Fails: never; NULL: there is no likely correction.
 */
#ifndef YAML_HINT_H
#define YAML_HINT_H

#include "base/field.h"

/* "10s" for a duration of "10"; only when nothing but the unit is missing. */
char *hint_unit(const struct field *row, const char *text);

/* Another spelling that fits: "10s" for "10 sec", "true" for "yes", "all" for "al". */
char *hint_spelling(const struct field *row, const char *text);

/* "99.9%" for "99,9%"; "1000/s' or '1.000/s" for "1,000/s". */
char *hint_comma(const struct field *row, const char *text);

/* "true" or "false" for "yes", "off", "1" and the like, in any case; else NULL. Not to be freed. */
const char *hint_bool(const char *text);

#endif
