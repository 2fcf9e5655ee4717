/*
 * replacement_story.h - what took the place of a Compose file's Kafka, and what was raised, in sentences.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_REPLACEMENT_STORY_H
#define REPORT_SECTIONS_REPLACEMENT_STORY_H

#include "model/cluster/replacement.h"
#include "runner/report/sections/sentences.h"

/* None if nothing was changed. What no longer works is SENTENCE_BAD. `is_short`: only that, the nodes and the topics. */
struct sentences story_replacement(const struct replacement *r, const char *image,
				   bool is_short);
struct sentences story_replacement_of(const struct findings *f, bool is_short);

/* As English lines before a run. */
void replacement_append_text(const struct replacement *r, const char *image, size_t width,
			     struct strbuf *out);

#endif
