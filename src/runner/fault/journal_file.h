/*
 * journal_file.h - the file of the undo journal: lines with a checksum, a lock, and appending that writes all
 * lines or none. Private to journal.c.
 *
 *     kchaos-journal 1
 *     owner 4711 ~5d0c9a31
 *     intent 1 start 2 kc-kafka2-1 ~...     node 2 must be started again; synced before it is stopped
 *     applied 1 ~...
 *     due 1 1798512000000000000 ~...        `kchaos do --for`: when to revert it, ns since 1970
 *     intent 2 net 3 kc-kafka3-1 drop from 1 2 ~...    '%7e' and the like replace bytes that are
 *                                                      not allowed in a line
 *     reverted 1 ~...
 *
 * Owner: the journal. Threads: under the journal's lock. Fails: as journal.h says.
 */
#ifndef FAULT_JOURNAL_FILE_H
#define FAULT_JOURNAL_FILE_H

#include "base/err.h"
#include "base/strbuf.h"

#include <sys/types.h>

struct journal_file {
	char *path;
	int fd;
	off_t end;                  /* length of the complete lines */
	int64_t last_write_wall_ns; /* last write before it was opened, ns since 1970 */
};

/* Called with the text of each complete line, without its checksum. */
typedef void journal_line_fn(void *arg, const char *words);

/* Creates folders and file if necessary, locks and reads the file, removes an incomplete last line and writes the
 * line of the owner. */
int journal_file_open(struct journal_file *f, const char *path, journal_line_fn *fn,
		      void *arg, struct err *e);
void journal_file_close(struct journal_file *f, bool remove);

/* Escapes any text for a line, and reverses this (caller frees). */
void journal_escape(struct strbuf *out, const char *text);
char *journal_unescape(const char *text);

/* Appends a line. Returns 0 when it is on disk. After an error, the file is unchanged. */
int journal_file_append(struct journal_file *f, struct err *e, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

#endif
