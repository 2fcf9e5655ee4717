#include "base/word_list.h"

#include <ctype.h>
#include <string.h>

enum { NAME_WORD_SIZE = 256 };

bool word_list_has(const char *list, const char *word)
{
	size_t n = strlen(word);

	for (const char *at = list; n > 0 && (at = strstr(at, word)); at++)
		if ((at == list || at[-1] == ' ') && (at[n] == ' ' || !at[n]))
			return !strchr(word, ' ');
	return false;
}

static char name_lower(char c)
{
	return (char)tolower((unsigned char)c);
}

/* A capital after a small letter begins the next word. */
static bool name_word_goes_on(const char *p)
{
	return isalnum((unsigned char)*p) &&
	       !(isupper((unsigned char)*p) && islower((unsigned char)p[-1]));
}

/* Returns the rest of the name. NULL: it has no word. */
static const char *name_next_word(const char *p, char word[NAME_WORD_SIZE])
{
	size_t n = 0;

	while (*p && !isalpha((unsigned char)*p))
		p++;
	if (!*p)
		return NULL;
	do
		word[n++] = name_lower(*p++);
	while (n + 1 < NAME_WORD_SIZE && name_word_goes_on(p));
	while (n > 1 && isdigit((unsigned char)word[n - 1]))
		n--;
	word[n] = '\0';
	return p;
}

bool name_has_word(const char *name, const char *list)
{
	char word[NAME_WORD_SIZE];

	while ((name = name_next_word(name, word)))
		if (word_list_has(list, word))
			return true;
	return false;
}

bool name_ends_with_word(const char *name, const char *list)
{
	char word[NAME_WORD_SIZE];
	bool does = false;

	while ((name = name_next_word(name, word)))
		does = word_list_has(list, word);
	return does;
}
