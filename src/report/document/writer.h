/*
 * writer.h - private to report/document/: a run being written up in a language, and the small texts sentences are made of.
 *
 * What returns a text keeps it until writer_end(), so that calls can stand in each other. The texts are styled
 * (report/render/styled.h), and the blocks go into a tree, which knows no format.
 * Owner: document.c. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_WRITER_H
#define REPORT_DOCUMENT_WRITER_H

#include "messages/message.h"
#include "report/loaded_run.h"
#include "report/sections/section_list.h"

struct writer {
	const struct loaded_run *loaded;
	const struct findings *f;
	const struct plan *plan;
	enum lang lang;
	bool is_verbose;
	/* for paper: without a place for the reader's own words */
	bool is_printed;
	size_t run, n_runs;   /* which of them this is, from 0 */
	const char *chart;    /* its picture, from the document's folder; NULL: none */
	const char *no_chart; /* why there is none */
	struct tree *tree;
	/* sentences that wait for their paragraph, see w_say() */
	struct strbuf said;
	/* see w_first_time() */
	struct text_list shown;
	char **texts; /* kept ones */
	size_t n_texts;
};

void writer_end(struct writer *w);

/* Takes the text. */
const char *w_keep(struct writer *w, char *text);
const char *w_keepf(struct writer *w, const char *fmt, ...) PRINTF_LIKE(2, 3);

#define VALUES(...) ((const char *const[]){__VA_ARGS__, NULL})

/* A phrase as a text. */
const char *w_text(struct writer *w, enum msg_id id, const char *const *values);

/* The phrase as a block: the heading of a chapter, a paragraph, an item of a list. */
void w_heading(struct writer *w, enum msg_id id);
void w_paragraph(struct writer *w, enum msg_id id, const char *const *values);
void w_item(struct writer *w, enum msg_id id, const char *const *values);

/* The message as an item, with a full stop. Takes it; none: nothing. */
void w_sentence(struct writer *w, struct message m);
/* The same as an item beneath the last one. */
void w_detail(struct writer *w, struct message m);

/* An item each. Takes them. */
void w_sentences(struct writer *w, struct sentences all);

/* The blocks of a section that all formats have, without its title. */
void w_section(struct writer *w, enum section_id id, enum detail detail);

/* Sentences of one paragraph are collected, while what belongs below it is added to the tree. */
void w_say(struct writer *w, enum msg_id id, const char *const *values);
void w_say_text(struct writer *w, const char *text);
/* Takes them. */
void w_say_all(struct writer *w, struct sentences all);
/* Appends what has been said, if anything, as a paragraph or as an item. */
void w_said_paragraph(struct writer *w);
void w_said_item(struct writer *w);

/* True once in a document for each key: a term is explained, and evidence shown, only once. */
bool w_first_time(struct writer *w, const char *key);

/* For a phrase that has a form for one name, and one for several. */
const char *w_form(size_t n_names);
const char *w_out_of(struct writer *w, uint64_t part, uint64_t whole); /* "3 of 9" */
const char *w_bytes(struct writer *w, int64_t bytes);
/* Records a second. */
const char *w_rate(struct writer *w, const struct workload_plan *p);
const char *w_number(struct writer *w, uint64_t n);
const char *w_decimal(struct writer *w, double n, int digits); /* a comma in Russian */
const char *w_length(struct writer *w, int64_t ns);            /* "3.81 s", "3,81 с" */
/* "+10.31 s" since the first phase began; "—" for NEVER */
const char *w_when(struct writer *w, int64_t at_ns);

const char *w_name(struct writer *w, const char *text); /* as it is; NULL: "?" */
/* in the document's language */
const char *w_message(struct writer *w, const struct message *m);
const char *w_take(struct writer *w, struct message m);  /* the same; takes it */
const char *w_quote(struct writer *w, const char *text); /* as code, on one line */
/* As w_take(), with `words` as code. */
const char *w_take_marked(struct writer *w, struct message m);
/* What a run has recorded in English; a document in another language quotes it. */
const char *w_recorded(struct writer *w, const char *english);
const char *w_node_name(struct writer *w, int32_t id);
/* "kafka1, kafka2" */
const char *w_node_names(struct writer *w, const struct ids *nodes);
const char *w_workload_name(struct writer *w, size_t i);

/* The names of a workload and of a topic as code, so that they stand out in a sentence. */
const char *w_client(struct writer *w, size_t workload);
const char *w_topic(struct writer *w, size_t topic);
/* "The producers `a` and `b`", of indices of workloads. */
const char *w_clients(struct writer *w, const struct ids *workloads);

const char *w_phase_name(struct writer *w, size_t phase);
/* The number of a phase, which is "5a" where the scenario begins names in this
 * way; and its name with the number, "2. steady" or "5a: controller stopped". */
const char *w_phase_number(struct writer *w, size_t phase);
const char *w_phase_title(struct writer *w, size_t phase);

/* Texts that are to be joined; zeroed at first, and kept like them. */
struct names {
	const char **at;
	size_t len;
};
void names_add(struct writer *w, struct names *all, const char *text);
/* As w_joined() joins them; with `between`. */
const char *w_names(struct writer *w, const struct names *all);
const char *w_names_with(struct writer *w, const struct names *all, const char *between);

/* "a", "a and b", "a, b and c": the items joined. */
const char *w_joined(struct writer *w, const char *const *items, size_t n);

/* A table: titles, then cells, each as wide as it is. */
void w_table_head(struct writer *w, const enum msg_id *titles, size_t n);
void w_table_row(struct writer *w, const char *const *cells);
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
		const char *text;
	} * at;
	size_t len;
};
/* Adds the phrase; nothing if it never happened. */
void timed_texts_add(struct writer *w, struct timed_texts *all, int64_t at_ns,
		     enum msg_id id, const char *const *values);
void timed_texts_sort(struct timed_texts *all);
/* Releases them. */
void timed_texts_write(struct writer *w, struct timed_texts *all);

/* The empty line for the reader's own words. */
void w_notes_placeholder(struct writer *w);

#endif
