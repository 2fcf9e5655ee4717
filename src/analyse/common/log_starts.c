#include "analyse/common/log_starts.h"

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
