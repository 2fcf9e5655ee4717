/*
 * sentences.h - results that several reports state in the same words, in English and Russian.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_SENTENCES_H
#define REPORT_SECTIONS_SENTENCES_H

#include "base/layout.h"
#include "base/strbuf.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/report/loaded_run.h"

/* Of a list within a sentence. */
enum { NAMES_SHOWN = 3 };

enum sentence_flag {
	/* It belongs to the sentence before it. */
	SENTENCE_DETAIL = 1,
	SENTENCE_BAD = 2,
};

/* Each format has one function that writes and releases them. */
struct sentences {
	struct sentence {
		struct message text;
		unsigned flags;
		/* Of a finding about records: the one that its text ends with. */
		struct record_ref example;
		/* Of a finding: as in finding_time.h. */
		struct span when;
	} * at;
	size_t len;
};

/* None: nothing is added. */
void sentences_add(struct sentences *all, unsigned flags, struct message text);
struct sentences sentences_of(struct message text);
void sentences_release(struct sentences *all);
/* As lines of English text, details indented. Takes them. */
void sentences_append_lines(struct sentences all, struct strbuf *out);

/* The name of the phase; "whole run" for -1. */
const char *plan_scope_name(const struct plan *p, int phase);

const char *verdict_mark(enum verdict v); /* "✓" */

/* "pass", "FAIL", "inconclusive" */
struct message sentence_verdict(enum verdict v);
/* What was observed, whether that was close to the limit, and why it is inconclusive.
 * A reason that the verdict or an earlier expectation has is given by its code alone. `has_causes`: the report also has
 * section_findings(), with all reasons. */
struct message sentence_observed(const struct verdicts *v, const struct expect_result *j,
				 bool has_causes);

/* What follows the verdict, in order of damage, with each "Fix:" as a detail. A failure that the verdict's
 * sentence states has only its fixes, which come first. */
struct sentences story_findings(const struct findings *f, const struct verdicts *v);

/* "kill kafka1, kafka2" */
struct message sentence_action(const struct findings *f, const struct action_finding *a);
/* "kill kafka1 at +20.00 s" */
struct message sentence_action_at(const struct findings *f,
				  const struct action_finding *a);
/* "kill kafka1 took effect at +20.25 s" */
struct message sentence_action_effect(const struct findings *f,
				      const struct action_finding *a);
/* "kill kafka1, effective at +20.25 s: cluster 2.70 s, client 1.10 s"; "unexplained". */
struct message sentence_cause(const struct findings *f, const struct window *w);

/* With its titles: the first `most` actions of a phase, or of all phases (-1). */
struct table actions_table(const struct findings *f, int phase, size_t most,
			   enum lang lang);

/* Five cells: from, to, why it ended, controller ("kafka1 -> kafka2"), in sync ("3 -> 5 of 6"). */
void phase_cells_add(struct table *t, const struct findings *f, size_t phase,
		     enum lang lang);

/* What ends it where it stands alone: ".", or "" if it has one. */
const char *sentence_stop(const struct message *m);

/* The name of a node or of another service; "nobody" for -1. */
struct message sentence_node(const struct findings *f, int32_t id);

/* "kafka2 (epoch 5)" */
struct message sentence_controller(const struct findings *f,
				   const struct controller_span *c);

/* Which controller was active then, or that none was; NULL: unknown. */
const struct controller_span *controller_span_at(const struct findings *f, int64_t at_ns);

/* Are its records intact? With `is_strict`, duplicated and reordered ones fail, too. */
enum verdict subject_verdict(const struct findings *f, const struct subject *s,
			     bool is_strict);

/* Is any outage of it expected or excluded by the rules? Otherwise tables have no such column. */
bool has_expected_outages(const struct findings *f, size_t workload);

/* A table of loads with its titles, of which the first is `first`; a row of it. `expected`: the
 * expected outage, NULL: the table has no such column. */
struct table load_table(enum msg_id first, bool is_narrow, bool has_expected,
			enum lang lang);
void load_add_row(struct table *t, const char *what, const struct scheduled_load *d,
		  bool narrow, const char *expected);

/* A row for each phase and one for the run. `narrow`: rejected and unknown records are in one cell,
 * and outages have no error bar. */
void load_rows_add(struct table *t, const struct findings *f, size_t workload,
		   bool narrow, enum lang lang);

/* "4.0 ms"; "-": no response */
const char *format_latency(char *buf, size_t cap, const struct hist *h,
			   unsigned permyriad);
#define LATENCY_TEXT(h, permyriad) format_latency((char[32]){0}, 32, (h), (permyriad))

double hist_percentile_ms(const struct hist *h, unsigned permyriad);

bool actions_share_error(const struct action_finding *a, const struct action_finding *b);

/* To the length of `s` it adds how much of it was the waiting of --step. */
struct message sentence_with_user_wait(const struct findings *f, struct span s,
				       struct message length);

/* "record 7, partition 1, acknowledged +20.50 s at offset 42" */
struct message sentence_lost_record(const struct findings *f,
				    const struct lost_record *r);

/* "3.81 s ± 120 ms" */
char *format_window_length(char *buf, size_t cap, const struct findings *f,
			   const struct window *w);
#define WINDOW_LENGTH_TEXT(f, w) format_window_length((char[80]){0}, 80, (f), (w))

/* "_MSG_TIMED_OUT x12, others x3"; none if there are none. */
struct message sentence_errors(const struct error_share errors[WINDOW_ERRORS],
			       uint64_t others);

/* ---- evidence for the verdict on an expectation, as lines of plain text ---- */

/* "observed 97.41 % ..., expected at least 99 % ...": one line without its end. */
void verdict_append_line(const struct expect_result *j, struct strbuf *out);

/* Of what does not hold: windows, errors, lost records, failed actions, next steps; each line ended. */
void verdict_append_evidence(const struct loaded_run *t, const struct expect_result *j,
			     struct strbuf *out);

/* Expected, observed, and the evidence. */
void verdict_append_lines(const struct loaded_run *t, const struct expect_result *j,
			  struct strbuf *out);

/* "", or the ending of a plural. */
static inline const char *plural_ending(uint64_t n)
{
	return n == 1 ? "" : "s";
}

/* False also if that is unknown. */
bool phase_ends_without_controller(const struct findings *f,
				   const struct phase_finding *p);

#endif
