/*
 * log_text.h - the logs of a stored run and what its clients have recorded, as one text on the clock of its reports.
 *
 * Rules: docs/reference/logs.md. Owner: the caller. Threads: any.
 */
#ifndef CLI_OUTPUT_LOG_TEXT_H
#define CLI_OUTPUT_LOG_TEXT_H

#include "runner/analyse/findings/findings.h"

struct log_choice {
	/* both ends are included */
	struct span within;
	/* of log_sources(); none: all */
	struct text_list sources;
	/* the number of messages to show, from the end; 0: all */
	size_t tail;
	bool is_unfolded, is_utc;
};

/* The names of its nodes, services, programs and workloads, and "kchaos". */
struct text_list log_sources(const struct run *run);

/* "+12.5", "-3s", "1m30s", "07:35:48" in UTC, or RFC 3339, as a time of the run. False: it is none. */
bool log_time_parse(const struct findings *f, const char *text, int64_t *out_ns);

/* `f` may be an outline. */
void logs_print(const struct findings *f, const struct log_choice *choice, FILE *out);

#endif
