/*
 * series_output.h - the result of a series, hunt or sweep on the terminal, in each format, and in the files of its folder.
 *
 * Threads: main.
 */
#ifndef CLI_OUTPUT_SERIES_OUTPUT_H
#define CLI_OUTPUT_SERIES_OUTPUT_H

#include "cli/arguments/command.h"
#include "cli/output/formats.h"
#include "cli/output/series_result.h"

void series_print(const struct series_result *r);

/* The others show the course of a single run. */
bool series_has_format(const struct format *format);
/* `t` says where and how; its runs are set here. */
int series_write_report(const struct cli *cli, const struct series_result *r,
			const struct format *format, struct report_request t,
			struct err *e);

/* Before the first run, when `dir` has the plan: its files and GitHub's summary say that it is unfinished. */
int series_write_start(const struct cli *cli, const char *dir, struct err *e);
/* Afterwards: both get the result. `names` gets those of the files; or NULL. */
int series_write_result(const struct cli *cli, const struct series_result *r,
			struct text_list *names, struct err *e);
/* The same of the result that `dir` has now. */
int series_write_end(const struct cli *cli, const char *dir, struct err *e);

/* As the Markdown file `name` in `dir`. */
int series_save_tree(const struct tree *tree, const char *dir, const char *name,
		     struct err *e);
void series_print_tree(const struct tree *tree);
/* For a run that is only a trial: build servers collect the JUnit files of all folders. */
void series_remove_junit(const char *run_dir);

#endif
