/*
 * format.h - numbers as people read them, the same in every report and message.
 *
 * Each function writes to `buf` and returns it; each macro has a buffer of its own, which lasts as long as the
 * block in which it is used. Threads: any. Fails: never; text that does not fit is cut.
 */
#ifndef BASE_FORMAT_H
#define BASE_FORMAT_H

#include "base/base.h"

/* "0.8 ms", "250 ms", "1.25 s", "2 min 5 s"; "never". */
char *format_duration(char *buf, size_t cap, int64_t ns);
#define DURATION_TEXT(ns) format_duration((char[32]){0}, 32, (ns))

/* The same, and "-" for 0 and less: there was none. */
char *format_length(char *buf, size_t cap, int64_t ns);
#define LENGTH_TEXT(ns) format_length((char[32]){0}, 32, (ns))

/* An error bar of more than half the length. Such a length never stands without its bar, or a "~". */
bool length_is_vague(int64_t ns, int64_t bar_ns);

/* A shorter outage is a pause. Summaries call it "under 1 s", and give neither its parts nor its cause. */
bool outage_is_pause(int64_t ns);

/* The length of an outage, in every output: "3.80 s" in prose and in a narrow column, "3.80 s ± 200 ms" with its bar. */
enum outage_form { OUTAGE_IN_PROSE, OUTAGE_IN_COLUMN, OUTAGE_WITH_BAR };
char *format_outage(char *buf, size_t cap, int64_t ns, int64_t bar_ns,
		    enum outage_form form);
#define OUTAGE_TEXT(ns, bar_ns, form) \
	format_outage((char[80]){0}, 80, (ns), (bar_ns), (form))

/* Seconds since another instant, mostly the start of the first phase: "+10.31 s"; "never". */
char *format_elapsed(char *buf, size_t cap, int64_t at_ns, int64_t since_ns);
#define ELAPSED_TEXT(at_ns, since_ns) \
	format_elapsed((char[32]){0}, 32, (at_ns), (since_ns))

/* The same with one decimal, in a column of the terminal: "  +10.3 s". */
enum { CLOCK_WIDTH = 9 };
char *format_clock(char *buf, size_t cap, int64_t at_ns, int64_t since_ns);
#define CLOCK_TEXT(at_ns, since_ns) format_clock((char[32]){0}, 32, (at_ns), (since_ns))

/* "99.917 %", with 2 or 3 decimals; "-" of nothing. Cut, not rounded: one lost record of a million is not 100 %. */
char *format_share(char *buf, size_t cap, uint64_t part, uint64_t whole, int decimals);
#define SHARE_TEXT(part, whole) format_share((char[32]){0}, 32, (part), (whole), 3)

/* "512 B", "1.5 KiB", "300 MiB". */
char *format_bytes(char *buf, size_t cap, int64_t bytes);
#define BYTES_TEXT(bytes) format_bytes((char[32]){0}, 32, (bytes))

#endif
