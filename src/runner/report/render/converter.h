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

/* Appends the file made of `source`: HTML for a PDF, SVG for a PNG of twice its size. It works in a new folder beside `file`. */
int converter_run(const char *format, const struct strbuf *source,
		  const char *file /* or NULL */, struct strbuf *out, struct err *e);

struct converter_file {
	/* within that folder */
	const char *path;
	const char *bytes;
	size_t len;
};

/* The same of several files, of which the first is the source; its path is not used. Word needs those of document/word.c. */
[[nodiscard]] int converter_run_files(const char *format,
				      const struct converter_file *files, size_t n,
				      const char *file /* or NULL */, struct strbuf *out,
				      struct err *e);

#endif
