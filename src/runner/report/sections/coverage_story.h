/*
 * coverage_story.h - the account of what was checked, in sentences.
 *
  * A reason that `v` states as a cause is left out; with `v` NULL, none is.
 * Pure. Owner: the caller releases the result. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_COVERAGE_STORY_H
#define REPORT_SECTIONS_COVERAGE_STORY_H

#include "runner/analyse/coverage/coverage.h"
#include "runner/report/sections/sentences.h"

/* The first `most` things that were not checked, each with its reason and the way to include it. */
struct sentences story_not_checked(const struct findings *f, const struct verdicts *v,
				   size_t most);
/* The items of one kind in one state; or none. */
struct message sentence_of_covered(const struct findings *f, const struct verdicts *v,
				   enum covered_kind kind, enum coverage_state state);
/* All that was not checked, not tried or not seen; with `is_full` first what was checked. */
struct sentences story_coverage(const struct findings *f, const struct verdicts *v,
				bool is_full);

#endif
