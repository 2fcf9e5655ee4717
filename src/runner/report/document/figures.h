/*
 * figures.h - private to report/document/: the pictures of a document, as files beside it or within it.
 *
 * Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_FIGURES_H
#define REPORT_DOCUMENT_FIGURES_H

#include "runner/report/document/writer.h"
#include "runner/report/picture/cluster_picture.h"

/* On paper and for Word, pictures are within the document; Word gets PNGs, which pandoc takes without further tools. */
enum medium { MEDIUM_MARKDOWN, MEDIUM_PAPER, MEDIUM_WORD };

/* Where the pictures go. */
struct figure_shelf {
	enum medium medium;
	/* The document; NULL: standard output. */
	const char *file;
	struct report_extras *extras;
};

/* Adds the timeline. Returns why there is none, or none. */
struct message figure_of_timeline(struct writer *w);

/* Adds the cluster of a step, whose number is from 1. False: the document has no place for it. */
bool figure_of_cluster(struct writer *w, struct picture_moment m, size_t step);

/* Adds the chart of a series, in the place of the timeline. */
void figure_of_series(struct writer *w, const struct strbuf *svg);

#endif
