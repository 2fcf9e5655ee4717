/* output_story.h - sentences about what a program printed. Owner: the caller. Threads: any. Fails: never. */
#ifndef REPORT_SECTIONS_OUTPUT_STORY_H
#define REPORT_SECTIONS_OUTPUT_STORY_H

#include "runner/analyse/programs/programs.h"
#include "runner/report/sections/sentences.h"

/* "producer.py printed 36 lines, 18 with KafkaTimeoutError". */
struct message sentence_output(struct message name, const struct output_digest *d);

/* "18 such lines, the last at +70.12 s" */
struct message sentence_output_alike(const struct findings *f,
				     const struct output_kind *k);

/* Made harmless. A long one loses its middle, as loggers put the error last. Caller frees. */
char *output_line_shown(const struct output_line *l);

/* If it printed errors: their sum, and with `details` the first line of each. */
void story_add_output_errors(struct sentences *all, const struct findings *f,
			     const struct program_finding *p, bool details);

#endif
