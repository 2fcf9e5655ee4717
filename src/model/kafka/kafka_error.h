/*
 * kafka_error.h - error codes of Kafka and librdkafka: names, meanings, and what they say about
 * availability.
 *
 * Kafka's codes are -1 and higher, those of librdkafka from -199 to -137. Names are as in their
 * documentation; librdkafka's begin with an underscore. Threads: const. Fails: never; unknown codes
 * have a row of their own.
 */
#ifndef MODEL_KAFKA_KAFKA_ERROR_H
#define MODEL_KAFKA_KAFKA_ERROR_H

#include "base/base.h"

/* librdkafka's own codes. Ledgers have them for all kinds of clients. */
enum {
	CLIENT_ERR_NONE = 0,
	CLIENT_ERR_BAD_MSG = -199,
	CLIENT_ERR_BAD_COMPRESSION = -198,
	CLIENT_ERR_FAIL = -196,
	CLIENT_ERR_TRANSPORT = -195,
	CLIENT_ERR_NO_RESOURCE = -194,
	CLIENT_ERR_RESOLVE = -193,
	CLIENT_ERR_MSG_TIMED_OUT = -192,
	CLIENT_ERR_ALL_BROKERS_DOWN = -187,
	CLIENT_ERR_TIMED_OUT = -185,
	CLIENT_ERR_QUEUE_FULL = -184,
	CLIENT_ERR_SSL = -181,
	CLIENT_ERR_NOT_IMPLEMENTED = -170,
	CLIENT_ERR_AUTHENTICATION = -169,
	CLIENT_ERR_OUTDATED = -167,
	CLIENT_ERR_UNSUPPORTED = -165,
	CLIENT_ERR_PURGE_QUEUE = -152,
	CLIENT_ERR_PURGE_INFLIGHT = -151,
	CLIENT_ERR_FATAL = -150,
	CLIENT_ERR_MAX_POLL = -147,
	CLIENT_ERR_FENCED = -144,
	CLIENT_ERR_NO_START = -140, /* a reader's start offset is not in the log */
};

/* What an error says about the availability of the service. */
#define ERROR_CLASSES(X)              \
	X(AVAILABLE, "available")     \
	X(UNAVAILABLE, "unavailable") \
	X(STALL, "stall")             \
	X(MOVING, "moving")           \
	X(CLIENT, "client")           \
	X(GROUP, "group")             \
	X(OTHER, "other")

enum error_class {
/* AVAILABLE   no error, or the work was done before */
#define ERROR_CLASS_ENUM(id, name) ERROR_CLASS_##id,
	ERROR_CLASSES(ERROR_CLASS_ENUM)
#undef ERROR_CLASS_ENUM
		ERROR_CLASS_COUNT
};
const char *error_class_name(enum error_class c);

struct kafka_error {
	int code;
	enum error_class class;
	const char *name;
	const char *meaning; /* one line, lower case */
	const char *russian; /* the same */
};

/* All known errors, sorted by code. */
const struct kafka_error *kafka_errors(size_t *out_len);

/* Never NULL: an unknown code gives the row named "UNLISTED". */
const struct kafka_error *kafka_error_find(int code);
const char *kafka_error_name(int code);

/* The code of an exception of Java's producer, by the name of its class, with or without the
 * package. Exceptions without a code give -1, UNKNOWN_SERVER_ERROR, as they do in Kafka. */
int kafka_error_of_exception(const char *class_name);

/* The settings that decide whether a client gets it, with commas; NULL: none does. */
const char *kafka_error_settings(int code);

#endif
