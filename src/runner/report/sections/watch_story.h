/*
 * watch_story.h - the user's programs, groups and topics in sentences, and as rows of the timeline.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_WATCH_STORY_H
#define REPORT_SECTIONS_WATCH_STORY_H

#include "runner/report/sections/sentences.h"

/* "group worker stood still for 9.20 s from +10.00 s; it came back; it has caught up" */
struct message sentence_watch(const struct findings *f, const struct subject *s);

/* "topic orders got 369 records" */
struct message sentence_topic_total(const struct subject *s);

/* Each program, group and topic; with `details` also each stall with its fault, and the members. */
struct sentences story_watches(const struct findings *f, bool details);
/* Each group and topic within a part of the measurement. */
struct sentences story_watches_within(const struct findings *f, struct span within);
/* Only what a reader of the verdict must know. */
struct sentences story_watch_troubles(const struct findings *f, bool with_errors);

/* The rows ROW_YOURS are the programs, the groups and topics in which something happened, and the health of the cluster. */
size_t watch_rows_count(const struct findings *f);
/* NULL: the row is of something else. */
const struct connector_finding *connector_of_row(const struct findings *f, size_t index);
/* False: it is no group or topic. */
bool watch_of_row(const struct findings *f, size_t index, struct subject *out);

/* The longest stall in some phases. A wait at their end that is still of the usual length belongs to what follows. */
struct subject_outage watch_stall_of_phases(const struct findings *f,
					    const struct subject *s, struct span phases);

#endif
