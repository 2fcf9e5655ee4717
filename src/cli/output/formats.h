/*
 * formats.h - the table of report formats: the values of --format, and the reports that `run` writes into the run
 * directory.
 */
#ifndef CLI_OUTPUT_FORMATS_H
#define CLI_OUTPUT_FORMATS_H

#include "runner/report/loaded_run.h"

struct format {
	const char *name; /* first member: str_nearest() walks these */
	report_fn *write;
	/* written into the run directory after a run; NULL: only when asked for */
	const char *file;
	const char *about; /* one line */
};

extern const struct format formats[]; /* ends with a NULL name */

/* NULL with an error that names those there are. */
const struct format *format_find(const char *name, struct err *e);

/* By the extension of a path, which may be NULL. NULL: no format has it. */
const struct format *format_of_file(const char *path);

/* Writes the report to t->file, by the rules of output_file.h; without one to standard output. */
int format_write_report(const struct format *format, const struct report_request *t,
			struct err *e);

/* Writes the files of a run directory; `out` gets their names ("report.md, junit.xml"). */
int format_files(const struct loaded_run *run, struct strbuf *out, struct err *e);

/* "en" or "ru"; NULL is English. */
int format_lang(const char *name, enum lang *out, struct err *e);

/* That of a run's reports, unless --lang says otherwise. */
enum lang format_run_lang(const struct run_header *h);

#endif
