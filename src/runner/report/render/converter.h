/*
 * converter.h - files that other programs make: Chromium, pandoc and rsvg-convert. `format` is "pdf", "docx" or "png".
 *
 * Threads: one. Fails: CODE_CONVERTER, with what to install.
 */
#ifndef REPORT_RENDER_CONVERTER_H
#define REPORT_RENDER_CONVERTER_H

#include "base/err.h"
#include "base/strbuf.h"

/* Is its program there? Other formats need none. */
int converter_check(const char *format, struct err *e);

/* Appends the file made of `source`: HTML for a PDF, Markdown for Word, SVG for a PNG. It works in a new folder beside `file`. */
int converter_run(const char *format, const struct strbuf *source,
		  const char *file /* or NULL */, struct strbuf *out, struct err *e);

#endif
