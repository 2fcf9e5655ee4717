/*
 * event_json.h - reads an event from a line of an event stream. event_to_json() in writer.h writes
 * it. Both use one table for each kind of event.
 *
 * Owner: the caller releases the event, also after a failure, when it has its default values.
 * Threads: pure functions. Fails: with kind ERR_USAGE; the text names the member.
 */
#ifndef RECORD_EVENT_JSON_H
#define RECORD_EVENT_JSON_H

#include "base/err.h"
#include "model/run/event.h"
#include "runner/record/json_layout.h"

/* EVENT_LINE_NEW: an event kind of a later version. `ev` has its default values. */
enum event_line { EVENT_LINE_BAD = -1, EVENT_LINE_OK = 0, EVENT_LINE_NEW };

/* Reads a line of `n` bytes, without its newline. `ev` is overwritten. */
enum event_line event_from_json(struct event *ev, const char *line, size_t n,
				struct err *e);

/* The members of events of this kind, except `t` and `event`. */
const struct json_layout *event_layout(enum event_kind k);

#endif
