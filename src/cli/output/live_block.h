/*
 * live_block.h - the text of the live display: the lines of the progress, and the block that is drawn anew below them.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef CLI_OUTPUT_LIVE_BLOCK_H
#define CLI_OUTPUT_LIVE_BLOCK_H

#include "base/strbuf.h"
#include "runner/run/run.h"

struct live_look {
	/* Of the first phase: times count from it, as in the reports. NEVER: it has not begun. */
	int64_t begin_ns;
	/* Lines are broken between words to fit. 0: they are not. */
	size_t columns;
	bool colour;
};

void live_add_line(const struct live_look *look, int64_t at_ns, const char *text,
		   struct strbuf *out);
/* The phase and what works now, then the nodes, the user's programs, and kchaos' own clients. */
void live_add_block(const struct live_look *look, const struct run_status *s,
		    struct strbuf *out);

#endif
