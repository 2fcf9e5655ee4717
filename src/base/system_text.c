#include "base/system_text.h"

#include <errno.h>
#include <netdb.h>
#include <stddef.h>
#include <string.h>

/* tests/live/platforms/musl.sh compares these with both libraries. */
static const struct {
	int number;
	/* `musl` NULL: the same. */
	const char *glibc, *musl;
} system_texts[SYSTEM_ERRORS] = {
	[SYSTEM_NO_SPACE] = {ENOSPC, SYSTEM_TEXT_NO_SPACE, NULL},
	[SYSTEM_OVER_QUOTA] = {EDQUOT, "Disk quota exceeded", "Quota exceeded"},
	[SYSTEM_TOO_MANY_FILES] = {EMFILE, "Too many open files",
				   "No file descriptors available"},
	[SYSTEM_READ_ONLY] = {EROFS, "Read-only file system", NULL},
	[SYSTEM_IO_ERROR] = {EIO, "Input/output error", "I/O error"},
	[SYSTEM_DENIED] = {EACCES, "Permission denied", NULL},
	[SYSTEM_LOOKUP_FAILED] = {EAI_AGAIN, "Temporary failure in name resolution",
				  "Try again"},
};

/* Words such as "Try again" also stand in other sentences. As an error they follow a colon or a bracket, and end the clause. */
static const char *system_find_clause(const char *text, const char *words)
{
	for (const char *at = text; (at = strstr(at, words)); at++)
		if (((at > text && at[-1] == '(') ||
		     (at > text + 1 && at[-1] == ' ' && strchr(":]", at[-2]))) &&
		    strchr(")\"'\r\n", at[strlen(words)]))
			return at;
	return NULL;
}

const char *system_error_in(const char *text, enum system_error which)
{
	const char *at = which == SYSTEM_NO_ERROR
				 ? NULL
				 : strstr(text, system_texts[which].glibc);

	return at || !system_texts[which].musl
		       ? at
		       : system_find_clause(text, system_texts[which].musl);
}

const char *system_error_own_text(enum system_error which)
{
	if (which == SYSTEM_LOOKUP_FAILED)
		return gai_strerror(system_texts[which].number);
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): the numbers are known, so the texts are constants */
	return strerror(system_texts[which].number);
}
