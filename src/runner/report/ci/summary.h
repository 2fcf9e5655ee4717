/*
 * summary.h - a run as one section of Markdown, for a job's summary or a page about many runs.
 *
 * Pure. Owner: the caller of the buffer, to which is appended. Threads: any. Fails: never.
 */
#ifndef REPORT_CI_SUMMARY_H
#define REPORT_CI_SUMMARY_H

#include "base/yaml/diag.h"
#include "runner/report/loaded_run.h"

/* Question, setup, the answer in a paragraph, verdict, expectations. */
void report_markdown(const struct findings *f, const struct verdicts *v,
		     struct strbuf *out);

/* The same for files with errors, and for a run that has ended with `error` before it had anything to judge. */
void summary_of_diags(const struct diags *d, struct strbuf *out);
void summary_of_failure(const char *scenario, const struct review *review,
			const char *error, struct strbuf *out);

#endif
