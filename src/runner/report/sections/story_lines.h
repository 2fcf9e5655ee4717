/*
 * story_lines.h - what the files that write the lines of a story share. Private to them.
 *
 * Owner: story_make(). Threads: one. Fails: never.
 */
#ifndef REPORT_SECTIONS_STORY_LINES_H
#define REPORT_SECTIONS_STORY_LINES_H

#include "runner/report/sections/sentences.h"
#include "runner/report/sections/story.h"

/* In order of time; lines of one instant stay as they were added: what was done comes
 * first. The result is valid until the next call. */
struct story_line *story_add(struct story *s, int64_t at_ns, struct message what);

/* "kafka1, kafka2, kafka3 and 2 more" */
struct message story_nodes(const struct findings *f, const struct ids *nodes);

/* story_actions.c */
void story_add_actions(struct story *s, const struct findings *f);

/* story_signals.c */
void story_add_signals(struct story *s, const struct findings *f);

/* story_external.c */
void story_add_external_nodes(struct story *s, const struct findings *f);

/* story_elections.c */
void story_add_elections(struct story *s, const struct findings *f);

/* story_records.c */
void story_add_losses(struct story *s, const struct findings *f);
/* Only those that `lose-responses` has caused. */
void story_add_duplicates(struct story *s, const struct findings *f);
void story_add_fatal_errors(struct story *s, const struct findings *f);
void story_add_slow_loads(struct story *s, const struct findings *f);

void story_add_skips(struct story *s, const struct findings *f);
void story_add_log_anomalies(struct story *s, const struct findings *f);

/* story_changes.c */
void story_add_changes(struct story *s, const struct findings *f);
/* Whose transaction timed out; NULL: it is another change, or about the user's client. */
const struct workload_plan *change_transactional_workload(const struct findings *f,
							  const struct cluster_change *c);

#endif
