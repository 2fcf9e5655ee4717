/* secret_guess.c - masks a line of a file that could not be parsed, by its look. What shows the mistake stays. */
#include "base/secret.h"

#include "base/mem.h"
#include "base/secret_find.h"
#include "base/str.h"

#define GUESS_MARKS " \t:=,'\"[]{}"

#define BASE64_DIGITS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"

enum { PEM_LINE_LEAST = 32 };

/* The line that began its key is not seen here. */
static bool guess_is_pem_line(const char *word)
{
	return *word != '/' && strspn(word, BASE64_DIGITS) >= PEM_LINE_LEAST &&
	       strpbrk(word, "0123456789");
}

/* Where the value begins after a name such as DB_PASSWORD, or else the end. The ':' may be what is missing. */
static size_t guess_value_start(const char *line)
{
	size_t at = 0;

	for (bool is_found = false; line[at] && !is_found;) {
		char *name;

		at += strspn(line + at, GUESS_MARKS);
		name = xstrndup(line + at, strcspn(line + at, GUESS_MARKS));
		is_found = name_is_of_credential(name) || str_mentions(name, "jaas");
		if (guess_is_pem_line(name))
			is_found = true;
		else
			at += strlen(name);
		free(name);
	}
	return at;
}

char *secret_mask_unparsed(const char *line)
{
	struct strbuf out = STRBUF_INIT;
	size_t value = guess_value_start(line);

	strbuf_add(&out, line, value);
	for (const char *c = line + value; *c; c++)
		if (strchr(GUESS_MARKS, *c))
			strbuf_addch(&out, *c);
		else if (((unsigned char)*c & 0xC0) != 0x80)
			strbuf_addch(&out, '*');
	return strbuf_detach(&out);
}
