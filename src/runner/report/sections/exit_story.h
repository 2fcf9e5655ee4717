/*
 * exit_story.h - nodes and other services that ended by themselves, in sentences.
 *
 * The exits of one container are told together, with the log of the first one.
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_EXIT_STORY_H
#define REPORT_SECTIONS_EXIT_STORY_H

#include "runner/analyse/cluster/exits.h"
#include "runner/report/sections/sentences.h"

/* The first exit of the next container after `x`, or of the first one for NULL. NULL: no more. */
const struct exit_finding *exit_next_first(const struct findings *f,
					   const struct exit_finding *x);

/* "worker exited by itself (exit code 1) at +3.20 s; it stayed down"; the time only `with_time`. */
struct message sentence_exit(const struct findings *f, const struct exit_finding *first,
			     bool with_time);
/* "its log says: ..." */
struct message sentence_exit_cause(const struct exit_finding *x);
/* Both, for each container. */
struct sentences story_exits(const struct findings *f);

/* The last lines of its log, each with `indent` and a line break. Caller frees. */
char *exit_log_text(const struct exit_finding *x, const char *indent);
/* All of it as English text; each container begins with a line break. */
void exits_append_text(const struct findings *f, struct strbuf *out);

#endif
