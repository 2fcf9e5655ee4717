/*
 * samples.h - the events that are recorded several times a second even if nothing happens: CLAIM, METADATA and
 * INSTRUMENT. run_open() keeps them on disk (base/spill.h) instead of in the timeline, which then does not grow with
 * the length of a run. A cursor gives both in their order.
 *
 * Owner: the run. Threads: const after run_open(). Fails: never.
 */
#ifndef RECORD_SAMPLES_H
#define RECORD_SAMPLES_H

#include "model/run/event.h"
#include "runner/record/mapped.h"

struct run;

struct event_samples {
	struct event_sample *at;
	size_t len;
	/* the files of events, into which samples point */
	struct mapped *files;
	size_t n_files;
};

/* Makes room for all lines of its files. */
void event_samples_reserve(struct event_samples *s);
/* False: the event is of another kind. `line` is in one of the files. */
bool event_samples_add(struct event_samples *s, const struct event *ev, const char *line,
		       size_t n);
void event_samples_sort(struct event_samples *s);
void event_samples_release(struct event_samples *s);

/* Begins with only `run` set. */
struct event_cursor {
	const struct run *run;
	size_t event, sample;
	/* Copies, valid until the next step. The texts and lists of those from the timeline last as long as the run. */
	struct timeline instant;
	/* those of them that the cursor owns */
	struct timeline parsed;
};

/* Goes to all events of the next instant. False: there is none, and the cursor is released. */
bool event_cursor_next_instant(struct event_cursor *c);
/* For a cursor that is left before its end. */
void event_cursor_release(struct event_cursor *c);

/* Goes to the next event INSTRUMENT. Such a cursor owns nothing. */
bool event_cursor_next_second(struct event_cursor *c, struct event *out);

bool run_has_event(const struct run *run, enum event_kind kind);

/* 0: it has no event. */
int64_t run_last_event_ns(const struct run *run);

#endif
