/*
 * sections.h - private to report/document/: the parts of a document, each in its own file.
 *
 * Each adds itself to w->tree. They contain observed facts only. Owner: document.c. Threads: one.
 * Fails: never.
 */
#ifndef REPORT_DOCUMENT_SECTIONS_H
#define REPORT_DOCUMENT_SECTIONS_H

#include "runner/report/document/answers.h"

/* ---- of every document ---- */

/* overview.c */
void write_title(struct writer *w);
void write_goal(struct writer *w);

/* The timeline; with the details, also a row for each phase. */
void write_course(struct writer *w);
/* "kafka1 stopped"; none: nothing was done in the phase. */
struct message phase_actions_text(struct writer *w, size_t phase);
/* "unavailable: `events` (15.00 s); nothing to read: `reader`", by availability_in_phase(). */
struct message phase_states_text(struct writer *w, size_t phase, bool is_detailed);

/* setup.c */
void write_setup(struct writer *w);

/* questions.c: the steps, each with its questions. */
void write_questions(struct writer *w);
/* Fills `list` with the phases of a question (NULL: all) that the run came to; returns how many. */
size_t phases_reached(const struct writer *w, const struct question_plan *q,
		      size_t *list);

/* conclusions.c */
void write_conclusions(struct writer *w);
void write_appendix(struct writer *w);
/* The phase of an expectation, or "whole run". */
struct message expectation_scope(struct writer *w, const struct expect_result *j);
/* lessons.c: the items that the conclusions begin with. */
void write_lessons(struct writer *w);
/* What the other formats list, and no answer has: the application, programs, exits, remarks. */
void write_other_findings(struct writer *w);

/* chart.c: appends an SVG with the timelines of the runs below each other. Without details they have no curves, no ISR and only the main clients. */
void chart_of_runs(const struct report_request *t, struct strbuf *out);
/* The same of the load tests that began in these phases. False: there is none to draw. */
[[nodiscard]] bool chart_of_load_tests(const struct writer *w, size_t first_phase,
				       size_t last_phase, struct strbuf *out);

/* word.c: appends the document as a Word file. Fails as converter_run() does. */
[[nodiscard]] int word_convert(const struct report_request *t,
			       const struct strbuf *markdown,
			       const struct report_extras *pictures, struct strbuf *out,
			       struct err *e);

/* print.c: appends the document as an HTML file. */
void write_printable(const struct report_request *t, const struct tree *tree,
		     struct strbuf *out);

/* series_document.c: the whole document of a series. `w` has its first run. */
void write_series(struct writer *w, const struct run_series *s);

/* ---- what --verbose adds ---- */

/* method.c */
void write_parameters(struct writer *w);
void write_method(struct writer *w);

/* phases.c: what was done and seen in each. */
void write_phases(struct writer *w);
/* The table of nodes, as kchaos describe has it. */
void write_nodes_table(struct writer *w, const struct description *d);
/* Items beneath an outage: how its reasons share it, and what was observed in it. */
void write_outage_evidence(struct writer *w, const struct window *x);

/* chronology.c */
void write_chronology(struct writer *w);
/* data.c */
void write_data(struct writer *w);
/* conclusions.c */
void write_expectations(struct writer *w);

/* observations.c: parts of a phase's own section, which the details of answers use as well. */
void write_seen(struct writer *w, size_t phase);
void write_leaders(struct writer *w, size_t topic, struct span s);
/* Rows of the digest in [from, to), of one node or of ANY_NODE; how many there were. */
enum { ANY_NODE = -1 };
size_t write_log_rows(struct writer *w, struct span s, int32_t node);

/* details_served.c: an item with the errors of a workload in some phases. */
void write_errors(struct writer *w, const struct answer_query *q, size_t workload);
/* Items below a plain answer, about q->answer. */
answer_fn details_outage, details_errors, details_latency;
/* details_cluster.c */
answer_fn details_controller, details_leaders, details_isr, details_log,
	details_reconciliation;

#endif
