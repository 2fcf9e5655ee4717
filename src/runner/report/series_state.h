/*
 * series_state.h - what a series, hunt or sweep plans, and how far it has come: its series.json.
 *
 * It is written before the first run, as unfinished, so that no way of dying leaves a series that looks complete.
 * Owner: the caller; series_state_release(), also after a failure. Threads: any.
 */
#ifndef REPORT_SERIES_STATE_H
#define REPORT_SERIES_STATE_H

#include "runner/expect/verdict.h"
#include "runner/report/folder.h"

struct planned_run {
	/* of its folder */
	char *name;
	/* NULL: it has not finished */
	char *verdict, *sentence;
};

struct series_state {
	enum folder_kind kind;
	char *scenario;
	bool is_finished;
	enum verdict verdict;
	char *sentence;
	/* None of a hunt, which plans a time. */
	struct planned_run *runs;
	size_t n_runs;
};

/* Unfinished and inconclusive. */
struct series_state series_state_begin(enum folder_kind kind, const char *scenario);
/* The result is valid until the next run is added. */
struct planned_run *series_state_add_run(struct series_state *s, const char *name);
void series_state_release(struct series_state *s);

/* Appends. */
void series_state_json(const struct series_state *s, struct strbuf *out);
int series_state_save(const struct series_state *s, const char *dir, struct err *e);
/* A folder without the file gives a state without a scenario. */
int series_state_load(struct series_state *out, const char *dir, struct err *e);

#endif
