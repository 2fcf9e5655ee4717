/* word_list.h - a set of words, written as one text with spaces between them. */
#ifndef BASE_WORD_LIST_H
#define BASE_WORD_LIST_H

#include "base/base.h"

bool word_list_has(const char *list, const char *word);

#endif
