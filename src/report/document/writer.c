#include "report/document/writer.h"

#include "base/format.h"
#include "base/mem.h"
#include "messages/recorded.h"
#include "report/escape.h"

#include <inttypes.h>

void writer_end(struct writer *w)
{
	for (size_t i = 0; i < w->n_texts; i++)
		free(w->texts[i]);
	free(w->texts);
	w->texts = NULL;
	w->n_texts = 0;
}

const char *w_keep(struct writer *w, char *text)
{
	*GROW(w->texts, w->n_texts) = text;
	return text;
}

const char *w_keepf(struct writer *w, const char *fmt, ...)
{
	struct strbuf b = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&b, fmt, ap);
	va_end(ap);
	return w_keep(w, strbuf_detach(&b));
}

void w_append(struct writer *w, enum msg_id id, const char *const *values)
{
	phrase_add(w->out, id, w->lang, values);
}

const char *w_text(struct writer *w, enum msg_id id, const char *const *values)
{
	struct strbuf b = STRBUF_INIT;

	phrase_add(&b, id, w->lang, values);
	return w_keep(w, strbuf_detach(&b));
}

void w_paragraph(struct writer *w, enum msg_id id, const char *const *values)
{
	w_append(w, id, values);
	strbuf_addstr(w->out, "\n\n");
}

const char *w_line_start(struct writer *w, const char *text)
{
	size_t digits;
	char mark;

	text += strspn(text, " \t");
	digits = strspn(text, "0123456789");
	mark = text[digits];
	if (!mark || !strchr(digits ? ".)" : "-+", mark) ||
	    !strchr(" \t-", text[digits + 1]))
		return text;
	return w_keepf(w, "%.*s\\%s", (int)digits, text, text + digits);
}

void w_item(struct writer *w, enum msg_id id, const char *const *values)
{
	strbuf_addf(w->out, "- %s\n", w_line_start(w, w_text(w, id, values)));
}

void w_sentence(struct writer *w, struct message m)
{
	if (m.en)
		strbuf_addf(w->out, "- %s%s\n", w_line_start(w, w_message(w, &m)),
			    sentence_stop(&m));
	message_release(&m);
}

void w_detail(struct writer *w, struct message m)
{
	if (m.en)
		strbuf_addstr(w->out, "  ");
	w_sentence(w, m);
}

void w_sentences(struct writer *w, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++)
		(all.at[i].flags & SENTENCE_DETAIL ? w_detail : w_sentence)(
			w, message_copy(&all.at[i].text));
	sentences_release(&all);
}

const char *w_number(struct writer *w, uint64_t n)
{
	return w_keepf(w, "%" PRIu64, n);
}

static const char *in_language(struct writer *w, const char *text)
{
	struct strbuf b = STRBUF_INIT;

	if (w->lang == LANG_EN)
		return text;
	units_in_russian(text, &b);
	return w_keep(w, strbuf_detach(&b));
}

const char *w_decimal(struct writer *w, double n, int digits)
{
	char *text = xasprintf("%.*f", digits, n);
	char *point = strchr(text, '.');

	if (point && w->lang == LANG_RU)
		*point = ',';
	return w_keep(w, text);
}

const char *w_length(struct writer *w, int64_t ns)
{
	return in_language(w, w_keepf(w, "%s", DURATION_TEXT(ns)));
}

const char *w_when(struct writer *w, int64_t at_ns)
{
	if (at_ns == NEVER)
		return "—";
	return in_language(w, w_keepf(w, "%s", ELAPSED_TEXT(at_ns, w->f->begin_ns)));
}

const char *w_name(struct writer *w, const char *text)
{
	struct strbuf b = STRBUF_INIT;

	report_escape(&b, text ? text : "?");
	return w_keep(w, strbuf_detach(&b));
}

const char *w_message(struct writer *w, const struct message *m)
{
	return w_name(w, message_in(m, w->lang));
}

const char *w_take(struct writer *w, struct message m)
{
	const char *text = w_message(w, &m);

	message_release(&m);
	return text;
}

static size_t longest_ticks(const char *text)
{
	size_t longest = 0, now = 0;

	for (; *text; text++) {
		now = *text == '`' ? now + 1 : 0;
		longest = now > longest ? now : longest;
	}
	return longest;
}

static void add_ticks(struct strbuf *out, size_t n)
{
	while (n-- > 0)
		strbuf_addch(out, '`');
}

/* A longer run of backticks than any in it; a bar would end a table's cell even in code. */
const char *w_quote(struct writer *w, const char *text)
{
	size_t ticks = longest_ticks(text);
	const char *gap = ticks ? " " : "";
	struct strbuf b = STRBUF_INIT;

	add_ticks(&b, ticks + 1);
	strbuf_addstr(&b, gap);
	for (; *text; text++) {
		if (*text == '|')
			strbuf_addch(&b, '\\');
		strbuf_addch(&b, (char)((unsigned char)*text < ' ' ? ' ' : *text));
	}
	strbuf_addstr(&b, gap);
	add_ticks(&b, ticks + 1);
	return w_keep(w, strbuf_detach(&b));
}

const char *w_node_name(struct writer *w, int32_t id)
{
	return w_take(w, sentence_node(w->f, id));
}

const char *w_node_names(struct writer *w, const struct ids *nodes)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < nodes->len; i++)
		strbuf_addf(&b, "%s%s", i ? ", " : "", w_node_name(w, nodes->id[i]));
	return w_keep(w, strbuf_detach(&b));
}

const char *w_workload_name(struct writer *w, size_t i)
{
	return w_name(w, w->plan->workloads[i].name);
}

const char *w_joined(struct writer *w, const char *const *items, size_t n)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < n; i++) {
		if (i)
			strbuf_addstr(&b, i + 1 < n ? ", " : w_text(w, MSG_AND, NULL));
		strbuf_addstr(&b, items[i]);
	}
	return w_keep(w, strbuf_detach(&b));
}

void w_table_head(struct writer *w, const enum msg_id *titles, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		strbuf_addstr(w->out, "| ");
		w_append(w, titles[i], NULL);
		strbuf_addch(w->out, ' ');
	}
	strbuf_addstr(w->out, "|\n");
	for (size_t i = 0; i < n; i++)
		strbuf_addstr(w->out, "| --- ");
	strbuf_addstr(w->out, "|\n");
}

void w_table_row(struct writer *w, const char *const *cells)
{
	for (; *cells; cells++)
		strbuf_addf(w->out, "| %s ", *cells);
	strbuf_addstr(w->out, "|\n");
}

void w_table(struct writer *w, struct table *t)
{
	size_t n = strlen(t->align);

	for (size_t i = 0; i < t->len; i++) {
		strbuf_addf(w->out, "| %s %s",
			    t->align[i % n] == 'r' ? in_language(w, t->cells[i])
						   : w_name(w, t->cells[i]),
			    (i + 1) % n ? "" : "|\n");
		for (size_t k = 0; i + 1 == n && k <= n; k++)
			strbuf_addstr(w->out, k < n ? "| --- " : "|\n");
	}
	strbuf_addch(w->out, '\n');
	table_clear(t);
}

/* Marks of kchaos within a user's text would be mistaken for blocks. */
static void add_unmarked(struct strbuf *out, const char *text)
{
	const char *mark;

	while ((mark = strstr(text, "<!--"))) {
		strbuf_add(out, text, (size_t)(mark - text));
		strbuf_addstr(out, "< !--");
		text = mark + 4;
	}
	strbuf_addstr(out, text);
}

void w_fence(struct writer *w, const char *text)
{
	size_t ticks = longest_ticks(text) + 1;

	if (ticks < 3)
		ticks = 3;
	add_ticks(w->out, ticks);
	strbuf_addch(w->out, '\n');
	add_unmarked(w->out, text);
	add_ticks(w->out, ticks);
	strbuf_addstr(w->out, "\n\n");
}

static void document_write_block_mark(struct writer *w, const char *what, const char *id)
{
	strbuf_addf(w->out, "<!-- kchaos:%s ", what);
	if (w->n_runs > 1)
		strbuf_addf(w->out, "run-%zu-", w->run + 1);
	strbuf_addf(w->out, "%s -->\n", id);
}

void w_block_begin(struct writer *w, const char *id)
{
	document_write_block_mark(w, "begin", id);
}

void w_block_end(struct writer *w, const char *id)
{
	document_write_block_mark(w, "end", id);
	strbuf_addch(w->out, '\n');
}

void w_notes_placeholder(struct writer *w)
{
	w_paragraph(w, MSG_OWN_WORDS, NULL);
}
