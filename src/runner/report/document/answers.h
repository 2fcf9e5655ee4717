/*
 * answers.h - private to report/document/: plain answers to questions about a run.
 *
 * An answer says one or a few sentences with w_say(), and adds its evidence to w->tree; the
 * caller puts the sentences first. They contain observed facts only. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_ANSWERS_H
#define REPORT_DOCUMENT_ANSWERS_H

#include "model/plan/answer_kind.h"
#include "runner/analyse/cluster/failover.h"
#include "runner/report/document/writer.h"

/* The subject of a question. */
struct answer_query {
	/* NULL: it has none, and is about all workloads and topics. */
	const struct question_plan *question;
	/* The one of its answers that is being written. */
	const struct answer_plan *answer;
	struct span s;       /* from the first of its phases to the last */
	size_t first, last;  /* indices of those */
	const size_t *phase; /* all of them, in the question's order */
	size_t n_phases;
	bool is_whole; /* the run, no phases were named */
};

/* About the `n` phases of `list`, which have begun. */
struct answer_query answer_query_of(const struct writer *w, const size_t *list, size_t n);

/* Is q->answer about this workload: by its name, by its operation, or because it names neither? */
bool answer_means(const struct writer *w, const struct answer_query *q, size_t workload);
/* The same for any of the question's answers of this kind; and for a topic. */
bool question_means(const struct writer *w, const struct answer_query *q,
		    enum answer_kind kind, size_t workload);
bool question_means_topic(const struct writer *w, const struct answer_query *q,
			  enum answer_kind kind, size_t topic);
/* Are the records of captured clients meant? They are unless workloads are named. */
bool question_means_capture(const struct writer *w, const struct answer_query *q);
bool question_has_answer(const struct answer_query *q, enum answer_kind kind);
/* Has it this answer without a name, which includes the user's groups and topics? */
bool question_means_all(const struct writer *w, const struct answer_query *q,
			enum answer_kind kind);

/* Each is called once for all answers of its kind in a question. */
typedef void answer_fn(struct writer *w, const struct answer_query *q);

/* outage_words.c */
enum msg_id outage_effect(const struct window *x, bool is_partial);
/* In order of time: the first stage, the main one, and those that took a quarter of the time. */
struct message outage_in_plain_words(struct writer *w, const struct window *x);

/* answer_outage.c */
answer_fn answer_outage;
/* That of the summary; if it is a workload's, with its reason, unless an answer had it. */
void answer_longest_outage(struct writer *w, const struct answer_query *q,
			   const struct figure *longest);
/* The state of a workload at the end of `s`, by the rule of availability_within(). */
enum availability availability_at_end(const struct findings *f, size_t workload,
				      struct span s);

/* step_outcome.c */
struct step_outcome {
	/* Not measured, if it was cut short. */
	enum availability state;
	/* The step ended during a failover. The workload was served soon afterwards, or something else was done first. */
	bool came_later, is_cut_short;
};
struct step_outcome step_outcome_of(const struct findings *f, size_t workload,
				    struct span s);
void step_say_cut_short(struct writer *w, int64_t end_ns);

/* answer_load.c */
answer_fn answer_errors, answer_latency, answer_throughput, answer_group;
/* The sums of a workload over the question's phases: counts only. */
struct scheduled_load answer_load_sum(const struct writer *w,
				      const struct answer_query *q, size_t workload);
enum { ERRORS_MOST = 16 };
/* Its errors in the question's phases, each code once. */
size_t answer_collect_errors(const struct writer *w, const struct answer_query *q,
			     size_t workload, struct error_share all[ERRORS_MOST]);

/* answer_programs.c. `kinds` are KIND_BIT()s of SUBJECT_TOPIC and SUBJECT_GROUP. */
#define KIND_BIT(kind) (1U << (unsigned)(kind))
#define ALL_KINDS      (KIND_BIT(SUBJECT_TOPIC) | KIND_BIT(SUBJECT_GROUP))

/* Topics if it is about writing, groups if about reading. */
unsigned question_subject_kinds(const struct writer *w, const struct answer_query *q);
/* The topics and groups that show how the programs fared within `s`. Zero `x` first. */
bool programs_next_subject(const struct writer *w, struct span s, unsigned kinds,
			   struct subject *x);
/* Does the workload only imitate a program of the run? Then the answers are about that program. */
bool workload_stands_in(const struct writer *w, size_t workload, struct span s);
/* Of any watched topic or group, at the end of `s`. */
bool subject_has_stopped(const struct findings *f, const struct subject *x,
			 struct span s);
/* Is it what the experiment is about? A load test, a probe of the cluster and a stand-in are not. */
bool workload_is_main(const struct writer *w, size_t workload);
/* Counts those topics and groups, by their state at the end. */
struct program_progress {
	size_t going, stopped, unseen;
	/* Groups that had nothing to read. */
	size_t idle;
	/* Of the stalls that have ended; in full. */
	int64_t longest_pause_ns;
	/* One of these began earlier. */
	bool has_resumed;
};
struct program_progress programs_progress(const struct writer *w, struct span s,
					  unsigned kinds);
/* A sentence for each; and below the answer, the records that they got. */
answer_fn programs_say_progress, programs_write_counts;
/* program_quotes.c: the error that each program printed most often. */
answer_fn programs_say_errors;
/* What their topics got in the whole run, unless ids or the capture have counted records. */
void programs_say_totals(struct writer *w);
/* No topic or group shows any work of theirs, so what kchaos' clients did says nothing about them. */
bool scripts_never_wrote(const struct writer *w);
/* Then nothing is inferred about scripts. */
bool programs_may_write(const struct writer *w);

/* answer_quorum.c */
answer_fn answer_controller;
/* Who was the active controller at the end of `s`; NULL: it was not observed. */
const struct controller_span *controller_at_end(const struct findings *f, struct span s);

/* answer_topics.c */
answer_fn answer_leaders, answer_isr, answer_partitions, answer_replication;
/* The last step before an instant; NULL: there was no report until then. */
const struct isr_step *isr_step_at(const struct topic_finding *t, int64_t at_ns);

/* answer_nodes.c */
answer_fn answer_nodes, answer_sizes, answer_health, answer_recovery, answer_log;
/* Is an answer `log` about this node: by its name, or because it ran all the time? */
bool answer_means_node(const struct writer *w, const struct answer_query *q,
		       const struct answer_plan *a, size_t node);
/* Pass: all was well at the end of the question's phases; inconclusive: that is not known. */
enum verdict health_at_end(struct writer *w, const struct answer_query *q);

/* answer_settings.c */
answer_fn answer_settings;
/* Each says what is wrong with this setting, if anything is; the first one once in a document. */
void settings_say_even_voters(struct writer *w);
struct message settings_offsets_text(struct writer *w); /* or none */
enum msg_id acks_meaning(enum acks acks);
/* Of a property in the `config` of a workload. */
struct message property_meaning_text(struct writer *w, const struct workload_plan *p,
				     const char *name);

/* answer_records.c */
answer_fn answer_reconciliation, answer_replicas, answer_expectations;
bool question_means_subject(const struct writer *w, const struct answer_query *q,
			    const struct subject *s);
/* Does it name only load tests? A reader does not mistake their records for those of a program. */
bool question_is_of_load_test(const struct writer *w, const struct answer_query *q);
/* Have the user's topics lost records, and is it about these, too? */
bool question_means_lost_data(const struct writer *w, const struct answer_query *q);
/* See records_owner(): of those that records_verdict() judges. */
struct message question_owner(struct writer *w, const struct answer_query *q);
/* Notes that the answer names whose records it means. false: it has done so before. */
bool question_names_owner(struct writer *w, const struct answer_query *q,
			  struct message owner);
/* What is to be said of the records of one producer; with `all`, also what is not wrong. */
struct sentences story_reconciliation(const struct findings *f, const struct subject *s,
				      bool all);
/* Pass: nothing is lost, and the replicas are identical if the question is about them. `strict`:
 * nothing is lost, duplicated or reordered. */
enum verdict records_verdict(const struct writer *w, const struct answer_query *q,
			     bool strict);

/* lessons_nodes.c: what worked with how many nodes down, and why. */
void lessons_of_nodes_down(struct writer *w);

/* lessons_cluster.c: the user's topics and groups, exits, all partitions, the design, and what was not checked. */
void lessons_of_whole_cluster(struct writer *w);

/* yes_no.c: "**Yes.**" or the like, by the question's `yes_if`; nothing without one. */
void answer_yes_or_no(struct writer *w, const struct answer_query *q);

/* ---- evidence.c: what one would take a screenshot of; each is shown once, and tables only with the details ---- */

/* The tables of the boundary at which phase `i` began (n_phases: the last one had ended); NULL: not recorded. */
const struct description *tables_at(const struct writer *w, size_t phase);
/* Partitions and replicas of any topic, by the first tables that have it; 0: none has. */
struct topic_plan recorded_topic(const struct writer *w, const char *name);
/* At the end of the question's phases. */
void evidence_topic(struct writer *w, const struct answer_query *q, size_t topic);
void evidence_quorum(struct writer *w, const struct answer_query *q);
void evidence_nodes(struct writer *w, const struct answer_query *q);

/* The first line of `row` with its meaning; such lines of its node in `s` are counted. The line is quoted
 * once in a document. */
void evidence_log_line(struct writer *w, const struct answer_query *q,
		       const struct log_pattern_row *row, struct span s);
bool log_row_is_in(const struct log_pattern_row *row, struct span s);

#endif
