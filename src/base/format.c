#include "base/format.h"

#include <inttypes.h>
#include <stdio.h>

/* The limits lie where rounding would spill into the next form: never "1000 ms", "120.00 s". */
char *format_duration(char *buf, size_t cap, int64_t ns)
{
	const char *sign = ns < 0 ? "-" : "";
	int64_t size, s;

	if (ns == NEVER) {
		(void)snprintf(buf, cap, "never");
		return buf;
	}
	size = ns < 0 ? -ns : ns;
	s = size / NS_PER_S + (size % NS_PER_S >= NS_PER_S / 2);
	if (size < 9950 * NS_PER_US)
		(void)snprintf(buf, cap, "%s%.1f ms", sign, (double)size / 1e6);
	else if (size < 999500 * NS_PER_US)
		(void)snprintf(buf, cap, "%s%.0f ms", sign, (double)size / 1e6);
	else if (size < 119995 * NS_PER_MS)
		(void)snprintf(buf, cap, "%s%.2f s", sign, ns_to_s(size));
	else
		(void)snprintf(buf, cap, "%s%" PRId64 " min %" PRId64 " s", sign, s / 60,
			       s % 60);
	return buf;
}

bool length_is_vague(int64_t ns, int64_t bar_ns)
{
	return bar_ns > ns / 2;
}

bool outage_is_pause(int64_t ns)
{
	return ns < NS_PER_S;
}

char *format_outage(char *buf, size_t cap, int64_t ns, int64_t bar_ns,
		    enum outage_form form)
{
	/* A smaller bar would read "0.0 ms". */
	bool has_bar = bar_ns >= 50 * NS_PER_US &&
		       (form == OUTAGE_WITH_BAR || length_is_vague(ns, bar_ns));

	if (has_bar && form != OUTAGE_IN_COLUMN)
		(void)snprintf(buf, cap, "%s ± %s", DURATION_TEXT(ns),
			       DURATION_TEXT(bar_ns));
	else
		(void)snprintf(buf, cap, "%s%s", has_bar ? "~" : "", DURATION_TEXT(ns));
	return buf;
}

/* Never "1024 KiB": such a value is written in the next unit. */
char *format_bytes(char *buf, size_t cap, int64_t bytes)
{
	static const char *const units[] = {"KiB", "MiB", "GiB", "TiB"};
	double size = (double)bytes / 1024.0;
	size_t u = 0;

	if (bytes < 1024) {
		(void)snprintf(buf, cap, "%" PRId64 " B", bytes);
		return buf;
	}
	for (; size >= 1023.5 && u + 1 < ARRAY_LEN(units); u++)
		size /= 1024.0;
	(void)snprintf(buf, cap, "%.*f %s", size < 9.95 ? 1 : 0, size, units[u]);
	return buf;
}

char *format_length(char *buf, size_t cap, int64_t ns)
{
	if (ns > 0)
		return format_duration(buf, cap, ns);
	(void)snprintf(buf, cap, "-");
	return buf;
}

char *format_elapsed(char *buf, size_t cap, int64_t at_ns, int64_t since_ns)
{
	if (at_ns == NEVER)
		(void)snprintf(buf, cap, "never");
	else
		(void)snprintf(buf, cap, "%+.2f s", ns_to_s(at_ns - since_ns));
	return buf;
}

char *format_clock(char *buf, size_t cap, int64_t at_ns, int64_t since_ns)
{
	(void)snprintf(buf, cap, "%+*.1f s", CLOCK_WIDTH - 2, ns_to_s(at_ns - since_ns));
	return buf;
}

char *format_share(char *buf, size_t cap, uint64_t part, uint64_t whole, int decimals)
{
	uint64_t one = decimals == 2 ? 100 : 1000;
	uint64_t share = whole ? part * 100 * one / whole : 0;

	if (whole)
		(void)snprintf(buf, cap, "%" PRIu64 ".%0*" PRIu64 " %%", share / one,
			       decimals, share % one);
	else
		(void)snprintf(buf, cap, "-");
	return buf;
}
