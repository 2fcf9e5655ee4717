/*
 * capture_story.h - the clients that the capture has seen, in sentences.
 *
 * A count that was not observed is never given as 0. Without a capture there is no sentence.
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef APPLICATION_REPORT_CAPTURE_STORY_H
#define APPLICATION_REPORT_CAPTURE_STORY_H

#include "runner/report/sections/sentences.h"

/* Both leave out a gap of the capture that `v` states as a cause; NULL: they name each. */

/* "capture: 2 clients, 900 records acknowledged, 0 lost, 3 stored twice", and the first reason
 * why that may not be all. */
struct sentences story_capture_total(const struct findings *f, const struct verdicts *v);
/* The total, what limits all clients, and each client with its details. */
struct sentences story_captured_clients(const struct findings *f,
					const struct verdicts *v);

#endif
