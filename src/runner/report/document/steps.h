/*
 * steps.h - private to report/document/: the steps of a run, each with its commands, the cluster's picture and the scripts' output.
 *
 * A step is the phases that the scenario gives one number, such as "5a". Where it has no numbers, a step is a phase in which
 * something was done, with the quiet ones that follow it. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_STEPS_H
#define REPORT_DOCUMENT_STEPS_H

#include "runner/report/document/writer.h"

struct run_step {
	/* From 1; 0: there is none. */
	size_t number;
	size_t first, last; /* its phases */
	bool has_actions;
	/* What the previous step's picture shows; NEVER: this is the first. */
	int64_t before_ns;
};

struct run_step run_step_first(struct writer *w);
struct run_step run_step_after(struct writer *w, const struct run_step *s);

/* Its heading, and all that stands before its questions. */
void write_step(struct writer *w, const struct run_step *s);

/* step_commands.c */
void write_step_commands(struct writer *w, const struct run_step *s);

/* program_quotes.c: what the programs printed within `s`. Without `is_wanted`, only those that printed errors. */
void write_program_quotes(struct writer *w, struct span s, bool is_wanted);

#endif
