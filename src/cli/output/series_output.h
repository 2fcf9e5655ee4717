/*
 * series_output.h - the result of a series on the terminal and in files. The series must have a run.
 *
 * Threads: main.
 */
#ifndef CLI_OUTPUT_SERIES_OUTPUT_H
#define CLI_OUTPUT_SERIES_OUTPUT_H

#include "cli/arguments/command.h"
#include "report/compare/series.h"

void series_print(const struct run_series *s);

/* junit.xml, report.md and report.html in `dir`, and the write-up that -o asks for. */
int series_write_files(const struct cli *cli, const struct run_series *s, const char *dir,
		       struct err *e);

void series_print_tree(const struct tree *tree);
/* As the Markdown file `name` in `dir`, and to standard output. */
int series_save_and_print(const struct tree *tree, const char *dir, const char *name,
			  struct err *e);
/* For a run that is only a trial: build servers collect the JUnit files of all folders. */
void series_remove_junit(const char *run_dir);

#endif
