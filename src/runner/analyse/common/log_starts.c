#include "runner/analyse/common/log_starts.h"

#include "base/lists.h"

int64_t log_start_at(const struct run *run, const char *topic, int32_t partition,
		     int64_t at_ns)
{
	const struct timeline *t = &run->timeline;
	int64_t start = 0;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= at_ns; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_LOG_START && ev->partition == partition &&
		    strcmp(ev->topic, topic) == 0)
			start = ev->offset;
	}
	return start;
}

/* A broker with outdated metadata may report an earlier id again. */
int64_t topic_recreated_ns(const struct run *run, const char *topic)
{
	struct text_list ids = {0};
	int64_t at_ns = NEVER;

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind != EVENT_TOPIC || strcmp(ev->topic, topic) != 0 ||
		    text_list_has(&ids, ev->name))
			continue;
		at_ns = ids.len ? ev->at_ns : NEVER;
		text_list_add(&ids, ev->name);
	}
	text_list_release(&ids);
	return at_ns;
}
