/*
 * live.h - the live display of a run: on a terminal a block that is updated, else plain lines; JSON lines
 * with --json, nothing with --quiet.
 *
 * Everything is written to stderr, except the JSON events, which are the result then.
 * Threads: the callbacks are called by the main thread; log lines may come from any (locked).
 */
#ifndef CLI_OUTPUT_LIVE_H
#define CLI_OUTPUT_LIVE_H

#include "base/strbuf.h"
#include "runner/run/run.h"

#include <pthread.h>

enum live_mode { LIVE_QUIET, LIVE_PLAIN, LIVE_BLOCK, LIVE_JSON };

struct live {
	enum live_mode mode;
	bool colour;
	const char *name; /* scenario */
	/* Of the first phase: times count from it, as in the reports. NEVER: it has not begun. */
	int64_t begin_ns;
	pthread_mutex_t lock;
	int drawn_lines; /* of the block on the screen now */
	/* Each line of progress is written above the block, and stays there. Else the block has the last few. */
	bool keeps_progress;
	/* all lines of progress that do not stay, and the state of the run below them */
	struct strbuf progress, state;
};

/* Chooses the mode from options and terminal (NO_COLOR, TERM=dumb) and takes over the log. */
void live_begin(struct live *l, const char *name, bool quiet, bool json);
/* `has_failed`: the progress is written out, because it tells how far the run came. */
void live_end(struct live *l, bool has_failed);
struct run_watch live_watch(struct live *l);

/* May colours go to this stream? */
bool live_may_colour(const FILE *stream);
int live_columns(void);

/* Appends the first `rows` lines of `text`, each cut to so many columns of a terminal, which colours do not take, and returns their
 * number. A line that wraps or scrolls away would be left behind when the block is drawn anew. */
int live_cut(struct strbuf *out, const char *text, int columns, int rows);

#endif
