/*
 * analysis_step.h - the table of the steps that the products add to the analysis.
 *
 * The runner calls each at its place. Without its product a row is empty, and so are its findings.
 * Owner: filled before main(). Threads: const afterwards.
 */
#ifndef ANALYSE_FINDINGS_ANALYSIS_STEP_H
#define ANALYSE_FINDINGS_ANALYSIS_STEP_H

#include "runner/analyse/findings/findings.h"

struct history_draft;
struct record_query;
struct records;

/* In the order in which they find. */
enum step_id {
	STEP_HEALTH,
	STEP_CAPTURE,
	STEP_IDS,
	STEP_USER_DATA,
	STEP_APPLICATION,
	STEP_READERS,
	/* Only loaded_run_open() calls it, because no verdict depends on it. */
	STEP_FORECAST,
	STEP_COUNT
};

/* Any member may be missing. */
struct analysis_step {
	/* Reads files of its own. `asked` may be NULL. -1: they are invalid. */
	int (*read)(struct findings *f, const struct record_query *asked, struct err *e);
	/* `records`: of each workload; NULL in an outline, and for the forecast. */
	void (*find)(struct findings *f, const struct records *records);
	/* Adds its items to the account of what was checked. */
	void (*cover)(const struct findings *f, struct coverage *c);
	/* Adds what it knows to the history of a record or request. */
	void (*trace)(struct history_draft *d);
	/* Also called if it has found nothing. */
	void (*release)(struct findings *f);
};
extern struct analysis_step analysis_steps[STEP_COUNT];

#define ANALYSIS_STEP(id, ...) REGISTER_ROW(analysis_steps, id, __VA_ARGS__)
/* Calls this member of a step, if it has one. */
#define STEP_CALL(id, member, ...) \
	(analysis_steps[id].member ? analysis_steps[id].member(__VA_ARGS__) : (void)0)

#endif
