/*
 * run_summary.h - a summary of each run: its settings and its result. They are read from the run directory
 * and not computed again, so that many runs can be listed at once.
 *
 * Owner: the caller, of what is read. Threads: one.
 */
#ifndef REPORT_RUN_SUMMARY_H
#define REPORT_RUN_SUMMARY_H

#include "base/err.h"
#include "base/strbuf.h"
#include "model/run/header.h"
#include "runner/report/folder.h"

struct json_table;

struct run_summary {
	char *dir;
	/* Of a folder that holds runs, `header` is that of the first one; without any it has only a time. */
	enum folder_kind kind;
	size_t n_runs; /* that it plans, or else has */
	bool is_unfinished;
	char *scenario; /* NULL: unknown */
	enum code code; /* of `why` */
	char *why;      /* it cannot be read; then only `dir` is there */
	struct run_header header;
	char *unjudged; /* why there is no verdict: no results.json, a garbled one; then nothing below */
	char *verdict, *sentence;
	int64_t expectations, not_held; /* -1: no verdict */
	int64_t length_ns;              /* of the measurement; -1: no verdict */
};

/* Never fails: what is wrong with it is in `why`. */
void run_summary_read(struct run_summary *b, const char *dir);
void run_summary_release(struct run_summary *b);

/* "2026-11-22 17:27" in UTC, when it was started. Returns buf. */
char *run_summary_when(const struct run_summary *b, char *buf, size_t cap);

struct run_summaries {
	struct run_summary *run;
	size_t len;
};

/* The folders in `dir`, newest run first, those that cannot be read last. -1: `dir` is no folder, or is itself
 * a run's (kind ERR_USAGE); nothing is left to release. */
int run_summaries_read(struct run_summaries *all, const char *dir, struct err *e);
void run_summaries_release(struct run_summaries *all);

/* A line per run. Appends. */
void run_summaries_text(const struct run_summaries *all, bool colour, struct strbuf *out);

/* For machines: an array of an object per run, which run_summary_table describes (json_table.h). Appends. */
void run_summaries_json(const struct run_summaries *all, struct strbuf *out);
extern const struct json_table run_summary_table;

/* One run, or a folder of them: question, verdict, environment, files with their sizes. Appends. */
void run_summary_text(const struct run_summary *b, int columns, struct strbuf *out);

#endif
