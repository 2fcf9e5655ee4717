/* run_document.h - `kchaos run -o FILE.md`, .pdf or .docx: that file gets the write-up. Threads: main. */
#ifndef CLI_OUTPUT_RUN_DOCUMENT_H
#define CLI_OUTPUT_RUN_DOCUMENT_H

#include "cli/arguments/command.h"

/* Otherwise -o names the run directory, and the other two functions do nothing. */
bool run_document_is_wanted(const struct cli *cli);
/* Before the run, so that nobody waits minutes for a file that cannot be made. */
int run_document_check(const struct cli *cli, struct err *e);
int run_document_write(const struct cli *cli, const char *dir, struct err *e);

/* That of -o, unless it names a write-up; else a new one in runs/. Caller frees. */
char *run_dir_of_options(const struct cli *cli, const char *name);

#endif
