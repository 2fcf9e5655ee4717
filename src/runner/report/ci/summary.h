/*
 * summary.h - a run as one section of Markdown, for a job's summary or a page about many runs.
 *
 * Pure. Owner: the caller of the buffer, to which is appended. Threads: any. Fails: never.
 */
#ifndef REPORT_CI_SUMMARY_H
#define REPORT_CI_SUMMARY_H

#include "runner/report/loaded_run.h"

/* Question, setup, the answer in a paragraph, verdict, expectations. */
void report_markdown(const struct findings *f, const struct verdicts *v,
		     struct strbuf *out);

#endif
