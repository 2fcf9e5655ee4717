/*
 * section_list.h - the sections that all formats have. Each is one function from findings to blocks.
 *
 * A format chooses the level of detail. It shows every section of this list, and names only those that it puts in a
 * place of their own. So a new kind of finding needs its sentences, and a row here.
 * Pure. Owner: the caller of the tree. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_SECTION_LIST_H
#define REPORT_SECTIONS_SECTION_LIST_H

#include "base/format.h"
#include "runner/report/render/tree.h"
#include "runner/report/sections/sentences.h"

/* In the order of reading: id, function, least detail, anchor on the page, label on the last screen, title.
 * A product gives the function of a row that has none. */
#define SECTIONS(X)                                                                     \
	X(PHASES, section_phases, FULL, "course", "", PAGE_PHASES)                      \
	X(ACTIONS, section_actions, FULL, "actions", "", PAGE_ACTIONS)                  \
	X(OUTAGES, section_outages, FULL, "windows", "", PAGE_WINDOWS)                  \
	X(AVAILABILITY, section_availability, SUMMARY, "served", "", PAGE_AVAILABILITY) \
	X(THROUGHPUT, section_throughput, SCREEN, "throughput", "load test",            \
	  SECTION_THROUGHPUT)                                                           \
	X(LEADERS, section_leaders, FULL, "leaders", "", SECTION_LEADERS)               \
	X(CHANGES, section_changes, FULL, "changes", "", SECTION_CHANGES)               \
	X(ASKED, section_asked, SCREEN, "asked", "measured", SECTION_ASKED)             \
	X(LOGS, section_logs, FULL, "logs", "", PAGE_LOGS)                              \
	X(RECORDS, section_records, SCREEN, "settled", "records", PAGE_RECONCILIATION)  \
	X(IDS, nullptr, SCREEN, "ids", "ids", SECTION_IDS)                              \
	X(CAPTURE, nullptr, SCREEN, "captured", "capture", CAPTURED_CLIENTS)            \
	X(REPLACED, section_replaced, SCREEN, "replaced", "replaced", SECTION_REPLACED) \
	X(YOURS, section_yours, SCREEN, "yours", "yours", SECTION_YOURS)                \
	X(EXITS, section_exits, SUMMARY, "exits", "", SECTION_EXITS)                    \
	X(MEASUREMENT, section_measurement, FULL, "quality", "", PAGE_QUALITY)          \
	X(CLUSTER, section_whole_cluster, SCREEN, "whole", "cluster",                   \
	  PAGE_WHOLE_CLUSTER)                                                           \
	X(APPLICATION, nullptr, SCREEN, "application", "", APP_TITLE)                   \
	X(COVERAGE, section_coverage, SCREEN, "coverage", "coverage", COVERAGE_TITLE)   \
	X(EXPECTATIONS, section_expectations, SCREEN, "expect", "", PAGE_EXPECTATIONS)  \
	X(NEXT_STEPS, section_findings, SCREEN, "next", "", SECTION_NEXT_STEPS)

enum section_id {
#define SECTION_ENUM(id, function, detail, anchor, label, title) SECTION_##id,
	SECTIONS(SECTION_ENUM)
#undef SECTION_ENUM
		SECTION_COUNT
};
#define SECTION_BIT(id) (1U << (unsigned)(id))

enum detail {
	/* What a reader of the verdict must know. Lines without a mood are only shown on a terminal, and so in English. */
	DETAIL_SCREEN,
	/* A sentence for each subject. */
	DETAIL_SUMMARY,
	DETAIL_FULL,
};

/* The input of a section, and the tree that receives its blocks. */
struct report {
	const struct findings *f;
	const struct verdicts *v;
	enum lang lang;
	enum detail detail;
	struct tree *tree;
	/* Its tables cannot be scrolled: they have fewer columns and rows. */
	bool is_narrow;
};

/* Without its title. Nothing if the run has nothing for it. */
void section_add(const struct report *r, enum section_id id);
/* Each that has something, below a heading of this rank. `except`: SECTION_BIT()s. */
void sections_add_titled(const struct report *r, size_t rank, unsigned except);

const char *section_anchor(enum section_id id);
const char *section_label(enum section_id id);
const char *section_title(enum section_id id, enum lang lang);

typedef void section_fn(const struct report *r);

/* What a product adds to a section. Any member may be missing. */
extern struct section_part {
	section_fn *add;
	/* For the formats that place its sentences themselves. `of`: only those about this subject; or NULL. */
	struct sentences (*tell)(const struct findings *f, const struct verdicts *v,
				 const struct subject *of, bool is_full);
	/* Lines with labels of their own on the last screen. */
	section_fn *add_entries;
} section_parts[SECTION_COUNT];
#define SECTION_PART(id, ...) REGISTER_ROW(section_parts, id, __VA_ARGS__)

/* The result of `tell`; none without it. */
[[nodiscard]] struct sentences section_tell(enum section_id id, const struct findings *f,
					    const struct verdicts *v,
					    const struct subject *of, bool is_full);

/* These sum up the sections of the list, and a format puts them where it wants. */
/* What follows the verdict: the findings in order of damage, each with its "Fix:" as a child. It is
 * SECTION_NEXT_STEPS. */
section_fn section_findings;
/* What happened, in order of time. */
section_fn section_story;
void section_story_within(const struct report *r, size_t most_outages, bool with_details);
/* What could be misunderstood; which parts of the recording are missing; what the verdict alone does not say. */
section_fn section_remarks, section_gaps, section_caveats;
/* Longest outage, lost records, and the like. */
section_fn section_key_figures;
/* The outage and the damage among them, as sentences. */
struct sentences story_figures(const struct verdicts *v);
/* What was asked of which cluster; in English. */
section_fn section_question;
/* Nodes, quorum and topics at the boundaries of the phases. */
section_fn section_snapshots;

/* Where the text behind a time or a label begins on a terminal. */
enum { ENTRY_COLUMN = CLOCK_WIDTH + 2 };
/* Of the last screen: the workloads that are listed. */
enum { SCREEN_WORKLOADS = 8 };

/* Then the lines about its clients take the place of the story on the last screen. */
bool report_is_about_application(const struct report *r);
/* That screen. Its verdict and findings have the counts of a failure, and each count stands once. */
bool report_is_check_screen(const struct report *r);

/* ---- for the sections ---- */

/* Those that have a file of their own. */
section_fn section_phases, section_actions, section_outages, section_availability,
	section_throughput, section_leaders, section_logs, section_records,
	section_expectations, section_changes, section_asked, section_topic_growth;

/* The text of a message for a block of this tree. Caller frees. */
char *tree_text_of(const struct tree *t, const struct message *m, enum lang lang);
/* Takes them. See tree_add_sentences(). */
void report_add(const struct report *r, struct sentences all, enum style bad);
void report_add_phrase(const struct report *r, enum msg_id id);
/* None: nothing is added. */
void report_add_paragraph(const struct report *r, struct message m, enum style mood);
void report_add_entry(const struct report *r, const char *label, struct message m);
void report_add_titles(const struct report *r, struct table *t, const enum msg_id *ids,
		       size_t n);
#define TABLE_TITLES(r, t, ...)                                        \
	report_add_titles(r, t, (const enum msg_id[]){__VA_ARGS__},    \
			  sizeof((const enum msg_id[]){__VA_ARGS__}) / \
				  sizeof(enum msg_id))
void report_add_cell(const struct report *r, struct table *t, struct message m);
/* Takes the cells. Those on the right are figures, which get the language's units. */
void report_add_table(const struct report *r, struct table *t, const char *name,
		      bool is_caption);
/* Of a table of which a run can have any number of rows. */
enum { ROWS_MOST = 60, ROWS_MOST_NARROW = 12 };
size_t report_most_rows(const struct report *r);
/* "+ 12 not shown here"; nothing if all are. */
void report_add_left_out(const struct report *r, size_t all, size_t shown);

enum style verdict_style(enum verdict v);
/* "Pass" */
enum msg_id verdict_title(enum verdict v);

/* As a list, with details below their sentences. Takes them. Those with SENTENCE_BAD get the mood `bad`. */
void tree_add_sentences(struct tree *t, struct sentences all, enum lang lang,
			enum style bad);

#endif
