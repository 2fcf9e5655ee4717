/*
 * ignored_topics.h - the topics whose outages the user accepts: `kchaos what-if --ignore`.
 *
 * Owner: the caller; ignored_topics_release(). Zeroed memory ignores nothing. Threads: any.
 * Fails: never.
 */
#ifndef PREDICT_WHAT_IF_IGNORED_TOPICS_H
#define PREDICT_WHAT_IF_IGNORED_TOPICS_H

#include "base/lists.h"
#include "model/cluster/description.h"

struct ignored_topics {
	/* by index of the topic, for struct what_if_input */
	bool *flags;
	/* the same as a list of indices */
	struct ids topics;
	/* the patterns that match no topic */
	struct text_list unmatched;
};

/* `patterns` are names with commas between them, in which '*' and '?' are wildcards. */
void ignored_topics_find(struct ignored_topics *out, const struct description *d,
			 const char *patterns);
bool ignored_topics_match(const char *patterns, const char *topic);
void ignored_topics_warn(const struct ignored_topics *t);
void ignored_topics_release(struct ignored_topics *t);

#endif
