/*
 * finding_time.h - the time in which to look for the evidence of a finding. It is empty if that is unknown.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_FINDING_TIME_H
#define REPORT_SECTIONS_FINDING_TIME_H

#include "runner/report/sections/sentences.h"

struct span problem_time(const struct findings *f, const struct application_client *c,
			 const struct client_problem *p);
/* The outage or exit that it is about, or else its phase. */
struct span failure_time(const struct findings *f, const struct expect_result *j);

/* Example and time of the failure that the verdict states, without a text. `findings`: story_findings(). */
struct sentence verdict_evidence(const struct findings *f, const struct verdicts *v,
				 const struct sentences *findings);

#endif
