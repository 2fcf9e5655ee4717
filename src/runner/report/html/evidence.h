/*
 * evidence.h - the evidence for a group of outages on the page. The bars of the timeline lead to it.
 *
 * Threads: one. Fails: never.
 */
#ifndef REPORT_HTML_EVIDENCE_H
#define REPORT_HTML_EVIDENCE_H

#include "runner/report/html/html.h"
#include "runner/report/outage_groups.h"

/* Of a workload: the longest groups have their evidence on the page. */
enum { OUTAGE_GROUPS_SHOWN = 40 };

/* The id of its evidence. Returns buf. */
char *outage_group_anchor(char *buf, size_t cap, const struct page *p,
			  const struct outage_group *x);
#define OUTAGE_GROUP_ANCHOR(p, x) outage_group_anchor((char[80]){0}, 80, p, x)

/* The id of the evidence that has the outage of exactly this time; NULL: none. Caller frees. */
char *evidence_anchor_of(const struct page *p, struct span outage);

#endif
