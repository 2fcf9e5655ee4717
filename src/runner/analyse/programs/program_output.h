/*
 * program_output.h - what a program of the user printed, with lines that differ only in their data taken together.
 *
 * Owner: the findings; the caller frees `kinds` of a digest. Threads: const. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_PROGRAM_OUTPUT_H
#define ANALYSE_PROGRAMS_PROGRAM_OUTPUT_H

#include "model/run/line_weight.h"
#include "runner/analyse/findings/span.h"

struct output_line {
	int64_t at_ns;
	/* without colours */
	char *text;
	/* Of LINE_ERROR its name; of the others their first words. */
	char *kind;
	enum line_weight weight;
};

struct program_output {
	struct output_line *lines;
	size_t len;
	/* the times whose lines the log does not have, by time */
	struct spans gaps;
};

/* In the order of time. */
void program_output_add(struct program_output *o, int64_t at_ns, const char *text);
void program_output_release(struct program_output *o);

struct output_digest {
	size_t lines;
	/* by weight, then by count */
	struct output_kind {
		const struct output_line *first, *last;
		size_t count;
	} * kinds;
	size_t len;
	bool has_gap;
};

struct output_digest program_output_within(const struct program_output *o, struct span s);

/* When it printed errors; pauses of a few seconds are bridged. The caller frees `at`. */
struct spans program_output_errors(const struct program_output *o);

#endif
