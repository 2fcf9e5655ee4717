/*
 * history_section.h - the history of a record as blocks.
 *
 * Pure. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_HISTORY_SECTION_H
#define REPORT_SECTIONS_HISTORY_SECTION_H

#include "runner/analyse/history/history.h"
#include "runner/report/sections/section_list.h"

/* "+3.16 s", "at end", or "-". */
struct message sentence_history_time(const struct findings *f,
				     const struct history_step *s);
struct message sentence_history_step(const struct findings *f,
				     const struct history_step *s);

/* An entry for each step, without the title. It does not use the verdicts of `r`. */
void section_history(const struct report *r, const struct history *h);

#endif
