/*
 * story.h - what happened in a run, as lines in order of time: actions, outages with their reasons, and
 * recoveries.
 *
 * If there are too many outages, those of writing and reading come before those of probes, and then the longest ones.
 * A group of outages (report/outage_groups.h) is
 * one line. The one-screen result and the HTML page show the same lines; their sentences are in
 * messages/story.h.
 * Owner: the caller, story_release(). Threads: one. Fails: never.
 */
#ifndef REPORT_SECTIONS_STORY_H
#define REPORT_SECTIONS_STORY_H

#include "runner/report/sections/sentences.h"

struct story_line {
	int64_t at_ns;
	struct message what;
	struct message why; /* none: `what` is sufficient */
	bool is_detail;     /* it gives way on a full screen */
	/* The action that has failed, whose error `what` ends with; else NULL. */
	const struct action_finding *failed;
};

struct story {
	struct story_line *lines;
	size_t len;
	/* Lines about outages, and those that had no room. */
	size_t n_outages, left_out;
};

enum { STORY_OUTAGES = 5 };

void story_make(struct story *s, const struct findings *f);
/* With fewer than STORY_OUTAGES. */
void story_make_within(struct story *s, const struct findings *f, size_t most_outages);
void story_release(struct story *s);

/* What the scenario says of it; NULL: that is unknown. */
const struct action_plan *story_action_plan(const struct findings *f,
					    const struct action_finding *a);

/* "network of kafka3 limited to 200 KiB/s" */
struct message sentence_action_done(const struct findings *f,
				    const struct action_finding *a);

/* "action 'kill' on kafka1 failed: ...". */
struct message sentence_action_failure(const struct findings *f,
				       const struct action_finding *a,
				       struct message why);

/* Why a loss is no failure: it is meant, allowed, or not judged. None: there is no loss, or the
 * verdict is about it. */
struct message story_loss_remark(const struct findings *f, const struct verdicts *v,
				 const struct subject *s);

/* Remarks on unexpected results and on what could be misunderstood. */
struct sentences story_remarks(const struct findings *f, const struct verdicts *v);

#endif
