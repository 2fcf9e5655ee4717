#include "base/word_list.h"

#include <string.h>

bool word_list_has(const char *list, const char *word)
{
	size_t n = strlen(word);

	for (const char *at = list; n > 0 && (at = strstr(at, word)); at++)
		if ((at == list || at[-1] == ' ') && (at[n] == ' ' || !at[n]))
			return !strchr(word, ' ');
	return false;
}
