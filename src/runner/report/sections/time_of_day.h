/*
 * time_of_day.h - times of a run in UTC, by the clock of the machine on which kchaos ran.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_TIME_OF_DAY_H
#define REPORT_SECTIONS_TIME_OF_DAY_H

#include "runner/analyse/findings/findings.h"

/* "2026-11-22T04:10:00.123Z". Returns buf. */
char *format_run_time(char *buf, size_t cap, const struct findings *f, int64_t at_ns);
#define UTC_TEXT(f, at_ns) format_run_time((char[40]){0}, 40, (f), (at_ns))

/* "04:10:00 UTC" */
struct message sentence_time_of_day(const struct findings *f, int64_t at_ns);
struct message clock_zero_text(const struct findings *f);
/* What +0 s is; none: no phase began. */
struct message sentence_clock_zero(const struct findings *f);

#endif
