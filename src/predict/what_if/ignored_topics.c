#include "predict/what_if/ignored_topics.h"

#include "base/log.h"
#include "base/mem.h"

#include <fnmatch.h>

static bool ignored_topics_mark(bool *flags, const struct description *d,
				const char *pattern)
{
	bool has_matched = false;

	for (size_t i = 0; i < d->n_topics; i++)
		if (fnmatch(pattern, d->topics[i].name, 0) == 0)
			has_matched = flags[i] = true;
	return has_matched;
}

void ignored_topics_find(struct ignored_topics *out, const struct description *d,
			 const char *patterns)
{
	char *copy = xstrdup(patterns), *rest = NULL;

	*out = (struct ignored_topics){.flags = xcalloc(d->n_topics + 1, sizeof(bool))};
	for (const char *p = strtok_r(copy, ", \t\r\n", &rest); p;
	     p = strtok_r(NULL, ", \t\r\n", &rest))
		if (!ignored_topics_mark(out->flags, d, p))
			text_list_add(&out->unmatched, p);
	for (size_t i = 0; i < d->n_topics; i++)
		if (out->flags[i])
			ids_add(&out->topics, (int32_t)i);
	free(copy);
}

bool ignored_topics_match(const char *patterns, const char *topic)
{
	struct described_topic one = {.name = xstrdup(topic)};
	struct ignored_topics found;
	bool matches;

	ignored_topics_find(&found, &(struct description){.topics = &one, .n_topics = 1},
			    patterns);
	matches = found.topics.len > 0;
	ignored_topics_release(&found);
	free(one.name);
	return matches;
}

void ignored_topics_warn(const struct ignored_topics *t)
{
	for (size_t i = 0; i < t->unmatched.len; i++)
		log_warning(CODE_IGNORE_UNUSED, "what-if",
			    "'%.250s' in --ignore matches no topic, and has no effect",
			    t->unmatched.items[i]);
}

void ignored_topics_release(struct ignored_topics *t)
{
	free(t->flags);
	ids_release(&t->topics);
	text_list_release(&t->unmatched);
	*t = (struct ignored_topics){0};
}
