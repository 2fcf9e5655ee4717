/*
 * github.h - a run as summary and annotations of a GitHub Actions job.
 *
 * Pure. Owner: the caller of the buffer, to which is appended. Threads: any. Fails: never.
 */
#ifndef REPORT_CI_GITHUB_H
#define REPORT_CI_GITHUB_H

#include "base/yaml/diag.h"
#include "runner/report/loaded_run.h"

/* A job that writes too much gets an error instead of its summary; others write as well. */
enum { GITHUB_SUMMARY_MOST = 60 * 1024 };

/* At most `most` bytes of it, in whole lines; a note says if it was cut. */
void github_fit_summary(const char *summary, size_t most, struct strbuf *out);

/* A line for each failed expectation, shown at its line of the scenario. GitHub shows only ten for each step, so the tenth line has the number of all others. */
void github_annotations(const struct loaded_run *t, struct strbuf *out);

/* The same for errors and risks in files, and for a run that has ended with `error` before it had anything to judge. */
void github_annotate_diags(const struct diags *d, struct strbuf *out);
void github_annotate_failure(const char *scenario, const struct review *review,
			     struct file_line at, const char *error, struct strbuf *out);

#endif
