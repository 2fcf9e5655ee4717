/*
 * writer.h - private to report/document/: a run being written up in a language, and the small texts sentences are made of.
 *
 * It writes messages (messages/message.h) into a tree of blocks, which knows no format.
 * Owner: document.c. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_WRITER_H
#define REPORT_DOCUMENT_WRITER_H

#include "model/messages/message.h"
#include "runner/report/loaded_run.h"
#include "runner/report/sections/section_list.h"

struct writer {
	const struct loaded_run *loaded;
	const struct findings *f;
	const struct plan *plan;
	enum lang lang;
	bool is_verbose;
	/* for paper: without a place for the reader's own words */
	bool is_printed;
	size_t run, n_runs; /* which of them this is, from 0 */
	struct figure_shelf *figures;
	struct tree *tree;
	/* sentences that wait for their paragraph, see w_say() */
	struct strbuf said;
	/* see w_first_time() */
	struct text_list shown;
};

void writer_end(struct writer *w);

/* The text of a message in the document's language: with styles for the tree, and without. */
const char *w_styled(const struct writer *w, struct message m);
const char *w_plain(const struct writer *w, struct message m);

/* wordings.c: the row that this document has instead of `full`. */
enum msg_id w_wording(const struct writer *w, enum msg_id full);
#define WORDED(w, id, ...)  MESSAGE_OF(w_wording(w, id), __VA_ARGS__)
#define WORDED_PLAIN(w, id) message_make(w_wording(w, id), NULL)

/* As a block: the heading of a chapter, a paragraph, an item of a list. */
void w_heading(struct writer *w, enum msg_id id);
void w_paragraph(struct writer *w, struct message m);
void w_item(struct writer *w, struct message m);

/* The message as an item, with a full stop; none: nothing. */
void w_sentence(struct writer *w, struct message m);
/* The same as an item beneath the last one. */
void w_detail(struct writer *w, struct message m);

/* An item each. Takes them. */
void w_sentences(struct writer *w, struct sentences all);

/* The blocks of a section that all formats have, without its title. */
void w_section(struct writer *w, enum section_id id, enum detail detail);

/* Sentences of one paragraph are collected, while what belongs below it is added to the tree. */
void w_say(struct writer *w, struct message m);
/* Takes them. */
void w_say_all(struct writer *w, struct sentences all);
/* Appends what has been said, if anything, as a paragraph or as an item. */
void w_said_paragraph(struct writer *w);
void w_said_item(struct writer *w);

/* True once in a document for each key: a term is explained, and evidence shown, only once. */
bool w_first_time(struct writer *w, const char *key_fmt, ...) PRINTF_LIKE(2, 3);

/* In a cell of a table. */
#define NO_VALUE message_text("—")

/* For a phrase that has a form for one name, and one for several. */
struct message name_form(size_t n_names);
struct message count_out_of(uint64_t part, uint64_t whole); /* "3 of 9" */
/* Records a second. */
struct message rate_of(const struct workload_plan *p);
/* "+10.31 s" since the first phase began; "—" for NEVER */
struct message w_when(const struct writer *w, int64_t at_ns);

/* What a run has recorded in English; a document in another language quotes it. */
struct message w_recorded(const struct writer *w, const char *english);
/* "kafka1, kafka2" */
struct message w_node_names(const struct writer *w, const struct ids *nodes);
struct message w_workload_name(const struct writer *w, size_t i);

/* The names of a workload and of a topic as code, so that they stand out in a sentence. */
struct message w_client(const struct writer *w, size_t workload);
struct message w_topic(const struct writer *w, size_t topic);
/* Without details, the first mention of a client that only sends requests says what it does. */
struct message w_client_introduced(struct writer *w, size_t workload);
/* "The producers `a` and `b`", of their names. Beside the user's programs or cluster they are called kchaos'. */
struct message w_clients_named(const struct writer *w, enum workload_kind kind,
			       const struct message_list *names);
/* The same of indices of workloads. */
struct message w_clients(struct writer *w, const struct ids *workloads);

struct message w_phase_name(const struct writer *w, size_t phase);
/* The number of a phase, which is "5a" where the scenario begins names in this
 * way; and its name with the number, "2. steady" or "5a: controller stopped". */
const char *w_phase_number(const struct writer *w, size_t phase);
const char *w_phase_title(const struct writer *w, size_t phase);

/* A table: titles, then cells, each as wide as it is. */
void w_table_head(struct writer *w, const enum msg_id *titles, size_t n);
/* `cells` as VALUES() makes them. */
void w_table_row(struct writer *w, const struct message *cells);
#define HEAD(w, ...)                                        \
	w_table_head(w, (const enum msg_id[]){__VA_ARGS__}, \
		     sizeof((const enum msg_id[]){__VA_ARGS__}) / sizeof(enum msg_id))

/* A table of cells, titles first; it is emptied. Columns that are aligned right are numbers. */
void w_table(struct writer *w, struct table *t);

/* Preformatted text. */
void w_fence(struct writer *w, const char *text);

/* Begins a part, which tree_close() ends. It is written anew each time, see blocks.h; of several runs each has its own. */
void w_part_begin(struct writer *w, const char *id);

/* What happened when, for a table in the order of time. Zeroed at first. */
struct timed_texts {
	struct timed_text {
		int64_t at_ns;
		/* as it was added: qsort() is not stable */
		size_t order;
		struct message text;
	} * at;
	size_t len;
};
/* Adds nothing if it never happened. */
void timed_texts_add(struct timed_texts *all, int64_t at_ns, struct message text);
void timed_texts_sort(struct timed_texts *all);
/* Releases them. */
void timed_texts_write(struct writer *w, struct timed_texts *all);

/* The empty line for the reader's own words. */
void w_notes_placeholder(struct writer *w);

#endif
