/* base.h - the handful of attributes every file may use. Includes libc only. */
#ifndef BASE_BASE_H
#define BASE_BASE_H

#include <stddef.h>
#include <stdint.h>

#include "base/banned.h"

#define PRINTF_LIKE(fmt, args) __attribute__((format(printf, fmt, args)))
#define UNUSED                 [[maybe_unused]]
#define ARRAY_LEN(a)           (sizeof(a) / sizeof((a)[0]))

/* Defines a function that runs before main(), so that a file can add its rows to the table of another module. */
#define BEFORE_MAIN(name) [[gnu::constructor]] static void name(void)
/* Sets the row of a table that has a place for each id. */
#define REGISTER_ROW(table, id, ...)                           \
	BEFORE_MAIN(table##_##id)                              \
	{                                                      \
		(table)[id] = (typeof(*(table))){__VA_ARGS__}; \
	}

#define NS_PER_US   INT64_C(1000)
#define NS_PER_MS   INT64_C(1000000)
#define NS_PER_S    INT64_C(1000000000)
#define NS_PER_HOUR (3600 * NS_PER_S)

/* An instant that never came, or is not known. All instants are int64_t ns since run start. */
#define NEVER INT64_MIN

/* Instants, lengths and offsets that are read from outside lie within +-SPAN_MOST (73 years in ns):
 * sums and differences of a few cannot overflow. */
#define SPAN_MOST (INT64_C(1) << 61)

static inline int64_t ns_min(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static inline int64_t ns_max(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

#if defined(__linux__) && !defined(_GNU_SOURCE)
/* Every system has these; C libraries of Linux declare them for GNU programs only. */
char *strcasestr(const char *text, const char *part);
void *memmem(const void *in, size_t len, const void *part, size_t part_len);
#endif

/* Calls release(&variable) when a local variable leaves its scope: `SCOPED(strbuf_release) struct strbuf text = {};` */
#define SCOPED(release) [[gnu::cleanup(release)]]

/* For `SCOPED(text_free) char *text`. */
static inline void text_free(char *const *text)
{
	free(*text);
}

/* A variable of the environment, which kchaos never changes, so that all threads can read it. NULL: not set. */
static inline const char *environment_get(const char *name)
{
	return getenv(name); /* NOLINT(concurrency-mt-unsafe) */
}

/* The same, but NULL also if it is empty. */
static inline const char *environment_text(const char *name)
{
	const char *value = environment_get(name);

	return value && *value ? value : nullptr;
}

static inline double ns_to_s(int64_t ns)
{
	return (double)ns / (double)NS_PER_S;
}

#endif
