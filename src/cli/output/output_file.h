/*
 * output_file.h - writes each file that a user names, in any format (docs/reference/reports.md, "Writing to a file").
 *
 * A regular file is replaced only if nothing of the user's is lost: it is empty, it has the same bytes, or kchaos wrote it
 * as it is (base/written.h). A file that a run has recorded is never replaced. A link stays a link.
 * Threads: main. Fails: CODE_OUTPUT_TAKEN before anything is written; CODE_FILE_WRITE.
 */
#ifndef CLI_OUTPUT_OUTPUT_FILE_H
#define CLI_OUTPUT_OUTPUT_FILE_H

#include "base/err.h"
#include "base/strbuf.h"

struct output_file {
	const char *path;
	const struct strbuf *bytes;
	/* A report that a run writes into its directory: it replaces what is there. */
	bool is_of_run;
	/* `bytes` keeps what the user wrote into the old file. So it replaces that, and is not remembered as ours. */
	bool has_words_of_user;
	/* Its folder is created. */
	bool is_in_own_folder;
};

/* Checks all, then writes them in order. */
int output_files_write(const struct output_file *files, size_t len, struct err *e);

/* Would it be refused? For a file that takes long to make: `bytes` is NULL. */
int output_file_check(const struct output_file *file, struct err *e);

/* A device, a pipe or /dev/fd/N. It is written into, and has no files beside it. */
bool output_is_stream(const char *path);

#endif
