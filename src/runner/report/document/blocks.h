/*
 * blocks.h - a document in which what the program writes and what a person wrote live side by side.
 *
 * A block stands between "<!-- kchaos:begin NAME -->" and "<!-- kchaos:end NAME -->", each on a line of its own. Where the
 * document was written before, everything outside of its blocks stays as it is.
 * Pure. Threads: any.
 */
#ifndef REPORT_DOCUMENT_BLOCKS_H
#define REPORT_DOCUMENT_BLOCKS_H

#include "base/err.h"
#include "base/strbuf.h"

/*
 * Appends `old` with its blocks replaced by those of `fresh`. A block that `fresh` does not have goes,
 * with the empty places for own words behind it; one that `old` does not
 * have comes behind the one before it in `fresh`, with the text that follows it there. All lines end as the first one of `old`.
 * Returns 1; or 0 without appending, if `old` has no blocks.
 * -1, kind ERR_USAGE: `old` has a block that does not end, or is not UTF-8; it is called `path`.
 */
int blocks_merge(const char *path, const char *old, const char *fresh, struct strbuf *out,
		 struct err *e);

#endif
