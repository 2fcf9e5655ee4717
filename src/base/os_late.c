/*
 * os_late.c - stands in for libcurl and libpcap, and loads each at its first call. They bring 35 more libraries,
 * whose loading takes longer than most commands. Where it is not linked, the libraries are: see LATE in the Makefile.
 *
 * A function that is missing here is an error of the linker. The libraries' headers are left out, because their
 * versions differ in `const`: here a handle is `void *`, and an enum is `int`.
 */
#include "base/codes.h"

#include <dlfcn.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

/* The Makefile gives the names that the linker would have written. */
#ifndef LATE_CURL
#define LATE_CURL "libcurl.so.4"
#define LATE_PCAP "libpcap.so.1"
#endif

enum { LATE_EXIT_ERROR = 3 };

/* Threads that come at the same time find the same function. */
static void *late_function(_Atomic(void *) *known, const char *library, const char *name)
{
	void *function = atomic_load(known), *handle;

	if (function)
		return function;
	handle = dlopen(library, RTLD_LAZY);
	function = handle ? dlsym(handle, name) : NULL;
	if (!function) {
		(void)fprintf(
			stderr,
			"kchaos: error: cannot load %s: %s; next step: make setup [%s]\n",
			library,
			dlerror(), // NOLINT(concurrency-mt-unsafe): each thread has its own
			code_text(CODE_NO_RESOURCE));
		_exit(LATE_EXIT_ERROR);
	}
	atomic_store(known, function);
	return function;
}

/* Defines the function. In its body, `real` is the library's. */
#define LATE(library, type, name, parameters, body)                \
	type name parameters;                                      \
	type name parameters                                       \
	{                                                          \
		static _Atomic(void *) known;                      \
		typeof(name) *real = __extension__(typeof(name) *) \
			late_function(&known, library, #name);     \
		body;                                              \
	}

typedef int with_option(void *handle, int option, ...);

/* The number of an option tells the type of its value: see CURLOPTTYPE_LONG and the others in curl.h. */
static int late_set_option(with_option *real, void *handle, int option, va_list values)
{
	enum { PER_TYPE = 10000, LONG = 0, FUNCTION = 2, OFFSET = 3 };
	typedef void any_function(void);
	int type = option / PER_TYPE;

	if (type == LONG)
		return real(handle, option, va_arg(values, long));
	if (type == OFFSET)
		return real(handle, option, va_arg(values, int64_t));
	if (type == FUNCTION)
		return real(handle, option, va_arg(values, any_function *));
	return real(handle, option, va_arg(values, void *));
}

/* A body that has the further arguments in `values`. */
#define WITH_VALUES(call)         \
	va_list values;           \
	int code;                 \
	va_start(values, option); \
	code = (call);            \
	va_end(values);           \
	return code

/* clang-format off */
LATE(LATE_CURL, int, curl_global_init, (long flags), return real(flags))
LATE(LATE_CURL, time_t, curl_getdate, (const char *text, const time_t *unused), return real(text, unused))
LATE(LATE_CURL, void, curl_free, (void *p), real(p))
LATE(LATE_CURL, void *, curl_easy_init, (void), return real())
LATE(LATE_CURL, int, curl_easy_setopt, (void *c, int option, ...), WITH_VALUES(late_set_option(real, c, option, values)))
LATE(LATE_CURL, int, curl_easy_getinfo, (void *c, int option, ...), WITH_VALUES(real(c, option, va_arg(values, void *))))
LATE(LATE_CURL, char *, curl_easy_escape, (void *c, const char *text, int len), return real(c, text, len))
LATE(LATE_CURL, int, curl_easy_pause, (void *c, int what), return real(c, what))
LATE(LATE_CURL, int, curl_easy_perform, (void *c), return real(c))
LATE(LATE_CURL, const char *, curl_easy_strerror, (int code), return real(code))
LATE(LATE_CURL, void, curl_easy_reset, (void *c), real(c))
LATE(LATE_CURL, void, curl_easy_cleanup, (void *c), real(c))
LATE(LATE_CURL, void *, curl_multi_init, (void), return real())
LATE(LATE_CURL, int, curl_multi_add_handle, (void *m, void *c), return real(m, c))
LATE(LATE_CURL, int, curl_multi_remove_handle, (void *m, void *c), return real(m, c))
LATE(LATE_CURL, int, curl_multi_perform, (void *m, int *running), return real(m, running))
LATE(LATE_CURL, int, curl_multi_poll, (void *m, void *fds, unsigned n, int ms, int *ready), return real(m, fds, n, ms, ready))
LATE(LATE_CURL, void *, curl_multi_info_read, (void *m, int *left), return real(m, left))
LATE(LATE_CURL, const char *, curl_multi_strerror, (int code), return real(code))
LATE(LATE_CURL, int, curl_multi_cleanup, (void *m), return real(m))
LATE(LATE_CURL, void *, curl_slist_append, (void *list, const char *text), return real(list, text))
LATE(LATE_CURL, void, curl_slist_free_all, (void *list), real(list))
LATE(LATE_CURL, void *, curl_url, (void), return real())
LATE(LATE_CURL, int, curl_url_set, (void *u, int part, const char *text, unsigned flags), return real(u, part, text, flags))
LATE(LATE_CURL, int, curl_url_get, (void *u, int part, char **text, unsigned flags), return real(u, part, text, flags))
LATE(LATE_CURL, void, curl_url_cleanup, (void *u), real(u))

LATE(LATE_PCAP, void *, pcap_fopen_offline, (FILE *file, char *why), return real(file, why))
LATE(LATE_PCAP, int, pcap_datalink, (void *p), return real(p))
LATE(LATE_PCAP, int, pcap_next_ex, (void *p, void *header, void *bytes), return real(p, header, bytes))
LATE(LATE_PCAP, char *, pcap_geterr, (void *p), return real(p))
LATE(LATE_PCAP, void, pcap_close, (void *p), real(p))
/* clang-format on */
