/* pattern.h - matches a text with a pattern in which '*' stands for any text, the shortest first. Pure. */
#ifndef BASE_PATTERN_H
#define BASE_PATTERN_H

#include "base/lists.h"

/* If it matches, adds the text of each star to `stars`. */
bool pattern_extract(const char *pattern, const char *text, struct text_list *stars);

/* The patterns are those of the shell, and end with NULL. */
bool name_matches_any(const char *name, const char *const *patterns);

#endif
