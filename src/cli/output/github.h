/*
 * github.h - writes the results of a run for GitHub Actions, if it runs there (docs/reference/reports.md).
 *
 * Threads: one. Fails: never; if writing fails, this is a warning, because the verdict is more important.
 */
#ifndef CLI_OUTPUT_GITHUB_H
#define CLI_OUTPUT_GITHUB_H

#include "base/yaml/diag.h"
#include "compose/compose.h"
#include "runner/report/loaded_run.h"

/* Appends the run to the file that GITHUB_STEP_SUMMARY names, and prints annotations if GITHUB_ACTIONS is true. */
void github_write_report_in_ci(const struct loaded_run *run);

/* Appends this Markdown to the job's summary, if there is one. */
void github_write_section_in_ci(const char *section);

/* The same for the errors in files, and for a run that has ended before it had anything to judge. */
void github_write_diags_in_ci(const struct diags *d);
void github_write_failure_in_ci(const char *scenario, const struct review *review,
				const struct compose *c, const char *error);

#endif
