/*
 * writeup.h - a run as a document to hand in: Markdown with its charts beside it, in English or Russian.
 * It has the set-up, the answers and conclusions; t->is_verbose adds all details.
 *
 * From findings only: what was not measured is not claimed. Where t->file is there already, what stands outside of its
 * blocks is kept (blocks.h); its pictures, which belong into charts/, go to t->extras. Nothing is written.
 * Threads: one. Fails: the file cannot be read, or its blocks are damaged.
 */
#ifndef REPORT_DOCUMENT_WRITEUP_H
#define REPORT_DOCUMENT_WRITEUP_H

#include "runner/report/loaded_run.h"

report_fn writeup_md;

/* Frees the pictures. */
void report_extras_release(struct report_extras *x);

/* blocks_merge() into the document at `file`, which need not exist. */
int writeup_merge(const char *file, const char *fresh, struct strbuf *out, struct err *e);

/* What a picture shows: the whole run, the cluster in a step, or the load test of a step. */
enum writeup_picture {
	PICTURE_OF_TIMELINE,
	PICTURE_OF_STEP,
	PICTURE_OF_LOAD,
	WRITEUP_PICTURES
};

/* "charts/timeline.svg", of the second run (1) "charts/timeline-2.svg", "charts/step-3.svg", "charts/load-2.svg". Beside another
 * file than report.md, they begin with its name: "charts/notes.svg", "charts/notes-step-3.svg". Caller frees. */
char *writeup_picture_name(const char *file, size_t run, enum writeup_picture kind,
			   size_t step);

/* The same document as one HTML file for A4 paper, with its picture in it. */
report_fn writeup_print;

/* The same for converter.h. Their bytes differ from call to call. */
report_fn writeup_pdf;
report_fn writeup_docx;

/* The timeline with all details as a picture; the PNG is made by converter.h. */
report_fn writeup_svg;
report_fn writeup_png;

#endif
