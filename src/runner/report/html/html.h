/*
 * html.h - the page's own: what its sections share. Escaped text, instants, names.
 *
 * Texts from outside get onto the page only as values of html_write() and data_write(), and as blocks of a tree: these escape them.
 * Owner: page_html(). Threads: one. Fails: never.
 */
#ifndef REPORT_HTML_HTML_H
#define REPORT_HTML_HTML_H

#include "runner/report/loaded_run.h"
#include "runner/report/sections/section_list.h"

struct page {
	const struct report_request *t;
	const struct loaded_run *r;
	const struct findings *f;
	const struct plan *plan;
	size_t number; /* of the run, from 1: what its anchors begin with */
	struct strbuf *out;
	const struct proofs *proofs; /* within the run's sections (proofs.h) */
};

/* The phrase, the message in the page's language. */
const char *page_phrase(const struct page *p, enum msg_id id);
#define W(p, id) page_phrase(p, MSG_PAGE_##id)
const char *page_message(const struct page *p, const struct message *m);

/* Appends markup; its values are escaped, within an attribute's quotes, too (escape_vaddf() in report/render/escape.h). */
void html_write(const struct page *p, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* A sentence, whose code is shown as code. */
void html_write_message(const struct page *p, const struct message *m);

/* <tag class="class">text</tag>; class NULL: none. */
void element(const struct page *p, const char *tag, const char *class, const char *text);
struct report page_report(const struct page *p, struct tree *tree);
/* The blocks of a section that all formats have. */
struct tree page_section(const struct page *p, enum section_id id, enum detail detail);
/* Releases it. */
void html_write_tree(const struct page *p, struct tree *tree);
/* "+ 12 more": only some of `all` are on the page. Nothing if all are. */
void html_write_left_out(const struct page *p, size_t all, size_t shown);

/* A section of the run is folded behind its heading. `id` is made unique by the run's number. */
void section_begin(const struct page *p, const char *id, const char *title);
void section_end(const struct page *p);

/* A figure with its unit in the page's language: "3.81 s" or "3,81 с". Returns buf. */
char *page_figure(const struct page *p, char *buf, size_t cap, const char *fmt, ...)
	PRINTF_LIKE(4, 5);
#define FIGURE(p, ...) page_figure(p, (char[96]){0}, 96, __VA_ARGS__)

/* "+10.31 s" since the first phase began; "-": never. Returns buf. */
char *page_when(const struct page *p, char *buf, size_t cap, int64_t at_ns);
#define WHEN(p, at) page_when(p, (char[32]){0}, 32, at)

/* Seconds since the first phase began, as the script and the style sheet count. */
double page_seconds(const struct page *p, int64_t at_ns);
/* The attribute that tells the script which time an element is about. */
void html_write_time(const struct page *p, struct span s);

static inline bool page_has_timeline(const struct page *p)
{
	return p->f->end_ns > p->f->begin_ns;
}

/* ---- the sections of a run, in their order; each appends itself to p->out ---- */

/* Verdict, findings, picture and figures; below the timeline, story and expectations (summary_section.c). */
/* Returns the result of player_write(). */
int64_t section_verdict(const struct page *p);
void section_summary(const struct page *p);
const char *page_verdict_class(enum verdict v);

/* The cluster at the most telling moment, and the other moments for player.js (player.c). Returns that moment, or NEVER. */
int64_t player_write(const struct page *p);

/* Lanes on one time axis (timeline.c), among them the workloads' (served_lanes.c) and each one's charts (charts.c). */
void section_timeline(const struct page *p, int64_t pictured_ns);
void served_lanes(const struct page *p);
void chart_lanes(const struct page *p, size_t workload);
/* What the script needs of them: {"id": ..., columns} in a JSON array's items, without names from outside. */
void chart_data(const struct page *p);

/* The evidence for the longest outages, to which the timeline leads (evidence.c). */
void page_write_evidence(const struct page *p);

/* Environment, and how to reproduce the run (setup_section.c). */
void section_setup(const struct page *p);

#endif
