/*
 * pasted_text.h - the lines of a text that was copied from a terminal, a CI log or a mail.
 *
 * Owner: the caller; the text is borrowed until pasted_text_release(). Threads: one. Fails: never.
 */
#ifndef PREDICT_INPUT_PASTED_TEXT_H
#define PREDICT_INPUT_PASTED_TEXT_H

#include "base/strbuf.h"

struct pasted_text {
	const char *text;
	size_t len, at;
	/* of the current line, from 1 */
	size_t line_number;
	char *line;
	/* within it: behind the prefix */
	char *start;
	/* what stood before the data in the last line that had some, such as a time or "> " */
	struct strbuf prefix;
};

void pasted_text_init(struct pasted_text *t, const char *text, size_t len);
void pasted_text_release(struct pasted_text *t);

/* The next line without colours, invisible characters and the prefix, and with single spaces
 * between its words. The caller may change it. NULL: the text has ended. */
char *pasted_text_next(struct pasted_text *t);

/* The current line has its data from `data` on. Other lines may have other numbers in the prefix. */
void pasted_text_learn_prefix(struct pasted_text *t, const char *data);

/* Is it a line of a log, by the name of its level, or the command behind a prompt? */
bool line_is_of_log(const char *line);

/* Where `word` stands in `line` between spaces or its ends. NULL: nowhere. */
const char *line_find_word(const char *line, const char *word);

/* Appends the line without its spaces, so that it does not matter where it was wrapped. */
void strbuf_add_unspaced(struct strbuf *out, const char *line);

#endif
