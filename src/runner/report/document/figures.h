/*
 * figures.h - private to report/document/: the pictures of a document, as files beside it or within it.
 *
 * Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_FIGURES_H
#define REPORT_DOCUMENT_FIGURES_H

#include "runner/report/document/steps.h"
#include "runner/report/picture/cluster_picture.h"

/* On paper, pictures are within the document. The others get files in `extras`; those for Word have paths for pandoc only. */
enum medium { MEDIUM_MARKDOWN, MEDIUM_PAPER, MEDIUM_WORD };

/* Where the pictures go. */
struct figure_shelf {
	enum medium medium;
	/* The document; NULL: standard output. */
	const char *file;
	struct report_extras *extras;
};

/* Each adds a picture. False: the document has no place for it. The number of a step is from 1. */
bool figure_of_timeline(struct writer *w);
bool figure_of_cluster(struct writer *w, struct picture_moment m, size_t step);
/* Also false if the step has no load test. */
bool figure_of_load_tests(struct writer *w, const struct run_step *s);

/* Adds the chart of a series, in the place of the timeline. */
void figure_of_series(struct writer *w, const struct strbuf *svg);

#endif
