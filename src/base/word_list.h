/* word_list.h - a set of words, written as one text with spaces between them. */
#ifndef BASE_WORD_LIST_H
#define BASE_WORD_LIST_H

#include "base/base.h"

bool word_list_has(const char *list, const char *word);

/* Of the words of a name such as "DB_HOST", "db.host2" or "dbHost", in lower case and without their last digits. */
bool name_has_word(const char *name, const char *list);
bool name_ends_with_word(const char *name, const char *list);

#endif
