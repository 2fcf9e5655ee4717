#include "base/pattern.h"

#include <fnmatch.h>

#include "base/mem.h"

/* Where `part` follows a star. The last one must end the text. */
static const char *pattern_find_part(const char *text, const char *part, size_t len)
{
	for (;; text++) {
		if (strncmp(text, part, len) == 0 && (part[len] || !text[len]))
			return text;
		if (!*text)
			return NULL;
	}
}

static bool pattern_walk(const char *pattern, const char *text, struct text_list *stars)
{
	size_t len = strcspn(pattern, "*");

	if (strncmp(pattern, text, len) != 0)
		return false;
	while (pattern[len]) {
		const char *from = text + len;

		pattern += len + 1;
		len = strcspn(pattern, "*");
		text = pattern_find_part(from, pattern, len);
		if (!text)
			return false;
		if (stars) {
			SCOPED(text_free)
			char *star = xstrndup(from, (size_t)(text - from));

			text_list_add(stars, star);
		}
	}
	return !text[len];
}

bool pattern_extract(const char *pattern, const char *text, struct text_list *stars)
{
	return pattern_walk(pattern, text, NULL) && pattern_walk(pattern, text, stars);
}

bool name_matches_any(const char *name, const char *const *patterns)
{
	for (; *patterns; patterns++)
		if (fnmatch(*patterns, name, 0) == 0)
			return true;
	return false;
}
