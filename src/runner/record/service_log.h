/*
 * service_log.h - writes the log of a service that is no Kafka node, within limits.
 *
 * An application may write a line for each record. So beyond SERVICE_LOG_BYTES only the last lines
 * before each end of the service, and before the end of the run, are written.
 * Owner: the caller; the stream is borrowed. Threads: one. Fails: never.
 */
#ifndef RECORD_SERVICE_LOG_H
#define RECORD_SERVICE_LOG_H

#include "runner/record/writer.h"

enum {
	SERVICE_LOG_BYTES = 2 * 1024 * 1024,
	/* for a program whose output the write-up is about */
	SCRIPT_LOG_BYTES = 16 * 1024 * 1024,
	SERVICE_LOG_LAST_LINES = 100,
	SERVICE_LOG_LINE_CHARS = 2000,
};

/* Begins the line that stands for those that were left out. */
#define SERVICE_LOG_GAP "[kchaos: "

struct service_log;

struct service_log *service_log_new(struct stream *to);
/* Instead of SERVICE_LOG_BYTES. */
void service_log_set_limit(struct service_log *l, size_t bytes);
/* Secrets are masked as in the output of commands. */
void service_log_add(struct service_log *l, int64_t at_ns, bool is_stderr,
		     const char *text);
/* Writes the lines that were held back. Takes NULL. */
void service_log_flush(struct service_log *l);
/* Does that, too. Takes NULL. */
void service_log_free(struct service_log *l);

#endif
