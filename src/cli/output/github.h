/*
 * github.h - writes the results of a run for GitHub Actions, if it runs there (docs/reference/reports.md).
 *
 * Threads: one. Fails: never; if writing fails, this is a warning, because the verdict is more important.
 */
#ifndef CLI_OUTPUT_GITHUB_H
#define CLI_OUTPUT_GITHUB_H

#include "report/loaded_run.h"

/* Appends the run to the file `summary` (NULL: there is none), and writes annotations to `annotations` (NULL:
 * none). */
void github_write_report(const struct loaded_run *run, const char *summary,
			 FILE *annotations);

/* The same, if the variables GITHUB_STEP_SUMMARY and GITHUB_ACTIONS are set. */
void github_write_report_in_ci(const struct loaded_run *run);

/* Appends this Markdown to the job's summary, if there is one. */
void github_write_section_in_ci(const char *section);

#endif
