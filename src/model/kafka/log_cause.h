/*
 * log_cause.h - finds in the last lines of a log why a node or another service has ended.
 *
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef MODEL_KAFKA_LOG_CAUSE_H
#define MODEL_KAFKA_LOG_CAUSE_H

#include "base/base.h"

/* Why a node has ended: log_fatal_error(), or else the last line of its log. "" when the log is empty; what does not fit is
 * cut off between words. */
void log_cause(const char *log, char *out, size_t cap);
/* Otherwise log_cause() gives its last line. */
[[nodiscard]] bool log_has_error(const char *log);

/* The same for any program: the last line that is not indented, as the frames of a stack trace are.
 * After the cause of a Java exception, lines at INFO are those of the shutdown, and do not count.
 * It ends at the next line break. */
const char *log_last_message(const char *log);

/* log_crash.c: the last error of any program, followed by the root of its chain. It has about `max_chars`,
 * and is harmless on a terminal. NULL: the log has no error. Caller frees. */
char *log_last_error(const char *log, size_t max_chars);

/* The same for a server, which logs many errors that it survives: its first exception that was uncaught or an ERROR, because later ones
 * are its consequences; or else its first ERROR. */
char *log_fatal_error(const char *log, size_t max_chars);

/* The same for the first or last error in `log` whose words, apart from numbers, are in no earlier one, nor in one of `before`.
 * Without one, the first new line that has no level and says in words that something failed. */
char *log_new_error(const char *before, const char *log, bool wants_last,
		    size_t max_chars);

/* One of its last messages that says that Kafka, a topic or another server was not there; NULL: none does. */
const char *log_missing_server(const char *log);

/* The name that the node could not resolve most recently; false: the log has none. */
bool log_unknown_host(const char *log, char *out, size_t cap);

#endif
