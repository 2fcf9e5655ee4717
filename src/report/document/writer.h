/*
 * writer.h - private to report/document/: a run being written up in a language, and the small texts sentences are made of.
 *
 * What returns a text keeps it until writer_end(), so that calls can stand in each other. Texts from users' files,
 * nodes and engines are escaped where they are taken: in w_name(), w_quote(), w_message(), and in fences.
 * Owner: document.c. Threads: one. Fails: never.
 */
#ifndef REPORT_DOCUMENT_WRITER_H
#define REPORT_DOCUMENT_WRITER_H

#include "messages/message.h"
#include "report/loaded_run.h"
#include "report/sentences.h"

struct writer {
	const struct loaded_run *loaded;
	const struct findings *f;
	const struct plan *plan;
	enum lang lang;
	size_t run, n_runs;   /* which of them this is, from 0 */
	const char *chart;    /* its picture, from the document's folder; NULL: none */
	const char *no_chart; /* why there is none */
	struct strbuf *out;
	char **texts; /* kept ones */
	size_t n_texts;
};

void writer_end(struct writer *w);

/* Takes the text. */
const char *w_keep(struct writer *w, char *text);
const char *w_keepf(struct writer *w, const char *fmt, ...) PRINTF_LIKE(2, 3);

#define VALUES(...) ((const char *const[]){__VA_ARGS__, NULL})

/* Appends a phrase; a phrase as a text. */
void w_append(struct writer *w, enum msg_id id, const char *const *values);
const char *w_text(struct writer *w, enum msg_id id, const char *const *values);

/* The phrase on lines of its own: a paragraph, an item of a list. */
void w_paragraph(struct writer *w, enum msg_id id, const char *const *values);
void w_item(struct writer *w, enum msg_id id, const char *const *values);

/* The message as an item, with a full stop. Takes it; none: nothing. */
void w_sentence(struct writer *w, struct message m);
/* The same as an item beneath the last one. */
void w_detail(struct writer *w, struct message m);

/* An item each. Takes them. */
void w_sentences(struct writer *w, struct sentences all);

const char *w_number(struct writer *w, uint64_t n);
const char *w_decimal(struct writer *w, double n, int digits); /* a comma in Russian */
const char *w_length(struct writer *w, int64_t ns);            /* "3.81 s", "3,81 с" */
const char *w_when(
	struct writer *w,
	int64_t at_ns); /* "+10.31 s" since the first phase began; "—" for NEVER */

const char *w_name(struct writer *w, const char *text); /* escaped, as it is */
const char *w_message(struct writer *w,
		      const struct message *m); /* escaped, in the document's language */
const char *w_take(struct writer *w, struct message m);  /* the same; takes it */
const char *w_quote(struct writer *w, const char *text); /* as code, on one line */
const char *w_node_name(struct writer *w, int32_t id);
const char *w_node_names(struct writer *w,
			 const struct ids *nodes); /* "kafka1, kafka2" */
const char *w_workload_name(struct writer *w, size_t i);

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

/* Preformatted text, with a fence that it cannot close. */
void w_fence(struct writer *w, const char *text);

/* What is between them is written anew each time, see blocks.h; of several runs each has its own. */
void w_block_begin(struct writer *w, const char *id);
void w_block_end(struct writer *w, const char *id);

/* The empty line for the reader's own words. */
void w_notes_placeholder(struct writer *w);

/* An escaped text for the start of a line, where "1. ", "- " or blanks would begin a list or code. */
const char *w_line_start(struct writer *w, const char *text);

#endif
