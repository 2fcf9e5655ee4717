/*
 * merged_logs.h - the logs of all nodes, services and programs of a run, and that of kchaos, in the order of time.
 *
 * Known secrets were masked when the lines were recorded. Services and programs may log others, so their lines are
 * left out with KCHAOS_SERVICE_LOGS=no. No verdict may depend on them here.
 * Owner: the caller; merged_logs_release(). Threads: any. Fails: never; a log that cannot be read is named.
 */
#ifndef RECORD_MERGED_LOGS_H
#define RECORD_MERGED_LOGS_H

#include "runner/record/reader.h"

enum log_origin { LOG_OF_NODE, LOG_OF_SERVICE, LOG_OF_PROGRAM, LOG_OF_KCHAOS };

struct merged_line {
	int64_t at_ns;
	/* the name of the node, service, program or workload, or "kchaos"; borrowed from the run */
	const char *source;
	/* Any bytes but NUL; see log_line_shown(). */
	char *text;
	enum log_origin origin;
	bool is_stderr, is_second_instance;
	/* the number of lines that were taken before it */
	size_t order;
};

struct merged_logs {
	struct merged_line *at;
	size_t len;
	/* files of which a part could not be read */
	struct text_list damaged;
};

/* Gets the lines file by file, borrowed. True: the line is taken. */
typedef bool log_filter_fn(void *arg, const struct merged_line *line);

/* `takes` NULL: all lines. */
struct merged_logs merged_logs_read(const struct run *run, log_filter_fn *takes,
				    void *arg);
void merged_logs_release(struct merged_logs *all);

/* Equal for lines that differ only in words with digits, such as times, ids and addresses. */
uint64_t log_line_shape(const char *text);
/* Up to its first line end, without colours and without characters that would act on a terminal. Caller frees. */
char *log_line_shown(const char *text, size_t max_chars);

/* node_logs.c: reads a line of a file in logs/. Returns where its text begins; NULL: it is invalid. */
const char *log_line_split(const char *line, size_t n, int64_t *out_ns,
			   bool *out_is_stderr);

#endif
