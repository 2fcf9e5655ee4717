/*
 * sections.h - private to report/document/: the parts of a document, each in its own file.
 *
 * Each appends itself to w->out, in blocks. They contain observed facts only. Owner: document.c. Threads: one.
 * Fails: never.
 */
#ifndef REPORT_DOCUMENT_SECTIONS_H
#define REPORT_DOCUMENT_SECTIONS_H

#include "model/answer_kind.h"
#include "report/document/writer.h"

/* setup.c */
void write_title(struct writer *w);
void write_goal(struct writer *w);
void write_setup(struct writer *w);
void write_method(struct writer *w);

/* phases.c: what was done and seen in each; before them the chart. */
void write_course(struct writer *w);
/* The table of nodes, as kchaos describe has it. */
void write_nodes_table(struct writer *w, const struct description *d);
/* The tables of the boundary at which phase `i` began (n_phases: the last one had ended); NULL: not recorded. */
const struct description *tables_at(const struct writer *w, size_t phase);

/* Items beneath an outage: how its reasons share it, and what was observed in it. */
void write_outage_evidence(struct writer *w, const struct window *x);

/* chronology.c */
void write_chronology(struct writer *w);
/* data.c */
void write_data(struct writer *w);
void write_reconciliation(struct writer *w, const struct reconciliation *s);

/* questions.c; nothing if the scenario has no questions */
void write_questions(struct writer *w);
/* conclusions.c */
void write_expectations(struct writer *w);
void write_conclusions(struct writer *w);
void write_appendix(struct writer *w);

/* observations.c: parts of a phase's own section, which answers use as well. */
void write_seen(struct writer *w, size_t phase);
void write_leaders(struct writer *w, size_t topic, struct span s);
/* The last step before an instant; NULL: there was no report until then. */
const struct isr_step *isr_step_at(const struct topic_finding *t, int64_t at_ns);
/* Rows of the digest in [from, to), of one node or of ANY_NODE; how many there were. */
enum { ANY_NODE = -1 };
size_t write_log_rows(struct writer *w, struct span s, int32_t node);

/* chart.c: the timeline as a picture, drawn by gnuplot; and as characters where there is none. Kind ERR_ENVIRONMENT: gnuplot is missing, failed or took too long. */
enum picture { PICTURE_SVG, PICTURE_PNG };

/* The runs of `t` below each other, appended as the bytes of a file. */
int chart_draw(const struct report_request *t, enum picture kind, struct strbuf *out,
	       struct err *e);

/* The timeline in characters, with the reason why it is not drawn. */
void write_char_timeline(struct writer *w);

/* ---- answers to the scenario's questions ---- */

/* The subject of a question. */
struct answer_query {
	const struct answer_plan *answer;
	struct span s;       /* from the first of its phases to the last */
	size_t first, last;  /* indices of those */
	const size_t *phase; /* all of them, in the question's order */
	size_t n_phases;
	bool is_whole; /* the run, no phases were named */
};

typedef void answer_fn(struct writer *w, const struct answer_query *q);

/* details_served.c: an item with the errors of a workload in some phases. */
void write_errors(struct writer *w, const struct answer_query *q, size_t workload);
answer_fn details_outage, details_errors, details_latency, details_throughput;
/* details_cluster.c */
answer_fn details_controller, details_leaders, details_isr, details_nodes, details_sizes,
	details_settings, details_log, details_reconciliation, details_replicas,
	details_group, details_expectations, details_recovery;

/* Is the answer about this workload: by its name, by its plane, or because the question names neither? */
bool answer_means(const struct writer *w, const struct answer_query *q, size_t workload);

#endif
