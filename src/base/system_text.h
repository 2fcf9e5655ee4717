/*
 * system_text.h - finds the words of the C library for an error in another program's output.
 *
 * Debian's images have glibc, and Alpine's, such as apache/kafka, have musl, which words some errors differently.
 * Pure. Threads: any. Fails: never.
 */
#ifndef BASE_SYSTEM_TEXT_H
#define BASE_SYSTEM_TEXT_H

enum system_error {
	SYSTEM_NO_ERROR,
	SYSTEM_NO_SPACE,
	SYSTEM_OVER_QUOTA,
	SYSTEM_TOO_MANY_FILES,
	SYSTEM_READ_ONLY,
	SYSTEM_IO_ERROR,
	SYSTEM_DENIED,
	/* The name server failed, or did not answer. */
	SYSTEM_LOOKUP_FAILED,
	SYSTEM_ERRORS
};

/* For tables of words. Both libraries have the same. */
#define SYSTEM_TEXT_NO_SPACE "No space left on device"

/* Where `text` has it; NULL: nowhere. */
const char *system_error_in(const char *text, enum system_error which);

/* What the C library of this program says; for tests. */
const char *system_error_own_text(enum system_error which);

#endif
