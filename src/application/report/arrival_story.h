/*
 * arrival_story.h - what became of the ids of requests (analyse/subjects/arrivals.h), in sentences.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef APPLICATION_REPORT_ARRIVAL_STORY_H
#define APPLICATION_REPORT_ARRIVAL_STORY_H

#include "runner/report/sections/sentences.h"

/* Its summary. As details its largest groups, or with `is_full` each stage and group; and what was not observed. */
struct sentences story_arrival(const struct findings *f, const struct subject *s,
			       bool is_full);
/* The same for each workload with ids. */
struct sentences story_arrivals(const struct findings *f, bool is_full);
/* Without groups. With `has_failed` the verdict has the counts of the damage, so they are left out. */
struct sentences story_arrivals_brief(const struct findings *f, bool has_failed);

#endif
