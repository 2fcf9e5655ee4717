/*
 * log_format.h - reads a line of a log in the usual formats: plain text, JSON and logfmt.
 *
 * Lines have no colours and no line end. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef MODEL_KAFKA_LOG_FORMAT_H
#define MODEL_KAFKA_LOG_FORMAT_H

#include "base/base.h"

enum line_level { LINE_HAS_NO_LEVEL, LINE_IS_INFO, LINE_IS_WARNING, LINE_IS_ERROR };
enum line_level log_line_level(const char *line);

/* Of a line that librdkafka writes by itself, such as "%4|1700000000.123|TERMINATE|..."; other lines have none. */
enum line_level log_librdkafka_level(const char *line);

/* Does it name the error after which a client of librdkafka refuses all calls? */
bool log_line_ends_client(const char *line /* or NULL */);

/* Of JSON or logfmt: the text or number of the first of `keys` that has one, at any depth. NULL ends the keys.
 * NULL: there is none. Caller frees. */
char *log_line_field(const char *line, const char *const *keys);

/* "java.io.IOException: ...", "TypeError: ...", "Exception in thread ..." */
bool log_line_is_exception(const char *line);

/* The version that a node has logged at its last start: "4.3.1", "7.6.0-ccs". NULL: none. Caller frees. */
char *log_kafka_version(const char *log);

#endif
