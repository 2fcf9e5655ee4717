/*
 * mapped.h - maps a file into memory, read-only.
 *
 * Owner: the caller; mapped_release(). Threads: const data. Fails: with kind ERR_USAGE. A missing
 * file counts as empty, because an interrupted run may not have created it.
 */
#ifndef RECORD_MAPPED_H
#define RECORD_MAPPED_H

#include "base/err.h"

struct mapped {
	const uint8_t *bytes; /* NULL: empty */
	size_t len;
	void *map; /* the same address, for munmap() */
};

int mapped_open(struct mapped *m, const char *path, struct err *e);
void mapped_release(struct mapped *m);

/* Gets the next line from *at on, without its newline, and moves *at behind it. False: there is
 * no complete line. An incomplete one may be left. */
bool mapped_line(const struct mapped *m, size_t *at, const char **out, size_t *out_len);
/* The same, however an editor saved the file: if it ends with a carriage return, so do its lines;
 * and the last line needs no end if it is a whole JSON object. Nor if it has zeros, which a kill does not leave. */
bool mapped_json_line(const struct mapped *m, size_t *at, const char **out,
		      size_t *out_len);
/* Editors may add empty lines to a file. */
bool mapped_line_is_blank(const char *line, size_t n);
/* Takes the spaces and line ends from both of its ends. */
void mapped_line_trim(const char **line, size_t *n);

/* Fails if more than `allowed` rows have only zeros, as after a power failure. */
int mapped_check_zeros(const uint8_t *rows, size_t len, size_t row_bytes, size_t allowed,
		       struct err *e);

int mapped_open_in(struct mapped *m, const char *dir, const char *name, struct err *e);

#endif
