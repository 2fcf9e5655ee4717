#include "report/document/writer.h"

#include "base/format.h"
#include "base/mem.h"
#include "messages/recorded.h"
#include "report/render/phase_title.h"

#include <inttypes.h>

void writer_end(struct writer *w)
{
	for (size_t i = 0; i < w->n_texts; i++)
		free(w->texts[i]);
	free(w->texts);
	w->texts = NULL;
	w->n_texts = 0;
	strbuf_release(&w->said);
	text_list_release(&w->shown);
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

const char *w_text(struct writer *w, enum msg_id id, const char *const *values)
{
	char *template = styled_of_markup(phrase_template(id, w->lang));
	struct strbuf b = STRBUF_INIT;

	phrase_fill(&b, template, w->lang, values);
	free(template);
	return w_keep(w, strbuf_detach(&b));
}

void w_heading(struct writer *w, enum msg_id id)
{
	tree_add_heading(w->tree, 2, w_text(w, id, NULL), NULL);
}

void w_paragraph(struct writer *w, enum msg_id id, const char *const *values)
{
	(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", w_text(w, id, values));
}

void w_item(struct writer *w, enum msg_id id, const char *const *values)
{
	(void)tree_add(w->tree, BLOCK_ITEM, "%s", w_text(w, id, values));
}

void w_sentence(struct writer *w, struct message m)
{
	w_sentences(w, sentences_of(m));
}

void w_detail(struct writer *w, struct message m)
{
	tree_open(w->tree);
	w_sentence(w, m);
	tree_close(w->tree);
}

void w_sentences(struct writer *w, struct sentences all)
{
	tree_add_sentences(w->tree, all, w->lang, STYLE_NONE);
}

void w_section(struct writer *w, enum section_id id, enum detail detail)
{
	section_add(
		&(struct report){w->f, &w->loaded->v, w->lang, detail, w->tree, false},
		id);
}

const char *w_take_marked(struct writer *w, struct message m)
{
	return w_keep(w, styled_of_markup(w_take(w, m)));
}

void w_say_text(struct writer *w, const char *text)
{
	strbuf_addf(&w->said, "%s%s", w->said.len ? " " : "", text);
}

void w_say(struct writer *w, enum msg_id id, const char *const *values)
{
	w_say_text(w, w_text(w, id, values));
}

void w_say_all(struct writer *w, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++)
		w_say_text(w, w_keepf(w, "%s%s", w_message(w, &all.at[i].text),
				      sentence_stop(&all.at[i].text)));
	sentences_release(&all);
}

void w_said_paragraph(struct writer *w)
{
	if (w->said.len)
		(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", strbuf_text(&w->said));
	strbuf_clear(&w->said);
}

void w_said_item(struct writer *w)
{
	if (w->said.len)
		(void)tree_add(w->tree, BLOCK_ITEM, "%s", strbuf_text(&w->said));
	strbuf_clear(&w->said);
}

bool w_first_time(struct writer *w, const char *key)
{
	if (text_list_has(&w->shown, key))
		return false;
	text_list_add(&w->shown, key);
	return true;
}

const char *w_form(size_t n_names)
{
	return n_names == 1 ? "1" : "2";
}

const char *w_out_of(struct writer *w, uint64_t part, uint64_t whole)
{
	return w_text(w, MSG_R_OF, VALUES(w_number(w, part), w_number(w, whole)));
}

const char *w_rate(struct writer *w, const struct workload_plan *p)
{
	return w_decimal(w, (double)p->rate_mps / 1000.0, p->rate_mps % 1000 ? 3 : 0);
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

const char *w_bytes(struct writer *w, int64_t bytes)
{
	return in_language(w, w_keepf(w, "%s", BYTES_TEXT(bytes)));
}

const char *w_when(struct writer *w, int64_t at_ns)
{
	if (at_ns == NEVER)
		return "—";
	return in_language(w, w_keepf(w, "%s", ELAPSED_TEXT(at_ns, w->f->begin_ns)));
}

const char *w_name(struct writer *w, const char *text)
{
	return w_keep(w, styled_of_plain(text ? text : "?"));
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

const char *w_quote(struct writer *w, const char *text)
{
	return w_keepf(w, CODE_TEXT("%s"), w_name(w, text));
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

const char *w_client(struct writer *w, size_t workload)
{
	return w_quote(w, w->plan->workloads[workload].name);
}

const char *w_topic(struct writer *w, size_t topic)
{
	return w_quote(w, w->plan->topics[topic].name);
}

const char *w_clients(struct writer *w, const struct ids *workloads)
{
	struct names all = {0};
	size_t producers = 0, consumers = 0;

	for (size_t i = 0; i < workloads->len; i++) {
		enum workload_kind kind = w->plan->workloads[workloads->id[i]].kind;

		producers += kind == WORKLOAD_PRODUCE;
		consumers += kind == WORKLOAD_CONSUME;
		names_add(w, &all, w_client(w, (size_t)workloads->id[i]));
	}
	return w_text(w,
		      producers == all.len   ? MSG_WHO_PRODUCERS
		      : consumers == all.len ? MSG_WHO_CONSUMERS
					     : MSG_WHO_CLIENTS,
		      VALUES(w_names(w, &all), w_form(all.len)));
}

const char *w_phase_name(struct writer *w, size_t phase)
{
	return w_name(w, phase_name_in(&w->plan->phases[phase], w->lang));
}

const char *w_phase_number(struct writer *w, size_t phase)
{
	return w_keep(w, phase_number_text(w->plan, phase, w->lang));
}

const char *w_phase_title(struct writer *w, size_t phase)
{
	const char *name = phase_name_in(&w->plan->phases[phase], w->lang);

	return phases_have_own_numbers(w->plan, w->lang)
		       ? name
		       : w_keepf(w, "%zu. %s", phase + 1, name);
}

/* The list moves whenever its length is a power of two; the writer frees all its places. */
void names_add(struct writer *w, struct names *all, const char *text)
{
	if ((all->len & (all->len - 1)) == 0) {
		const char **larger = xcalloc(2 * all->len + 1, sizeof(*larger));

		for (size_t i = 0; i < all->len; i++)
			larger[i] = all->at[i];
		(void)w_keep(w, (char *)larger);
		all->at = larger;
	}
	all->at[all->len++] = text;
}

const char *w_names(struct writer *w, const struct names *all)
{
	return w_joined(w, all->at, all->len);
}

const char *w_names_with(struct writer *w, const struct names *all, const char *between)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < all->len; i++)
		strbuf_addf(&b, "%s%s", i ? between : "", all->at[i]);
	return w_keep(w, strbuf_detach(&b));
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
	char *align = memset(xcalloc(n + 1, 1), 'l', n);
	struct table t = {.align = align};

	for (size_t i = 0; i < n; i++)
		TABLE_ADD(&t, w_text(w, titles[i], NULL));
	tree_add_table(w->tree, &t);
	free(align);
}

void w_table_row(struct writer *w, const char *const *cells)
{
	for (; *cells; cells++)
		TABLE_ADD(&w->tree->at[w->tree->len - 1].table, *cells);
}

const char *w_recorded(struct writer *w, const char *english)
{
	return w->lang == LANG_EN ? w_name(w, english) : w_quote(w, english);
}

static const char *table_cell_text(struct writer *w, const struct table *t, size_t i)
{
	size_t n = strlen(t->align);

	if (t->align[i % n] == 'r')
		return in_language(w, t->cells[i]);
	return t->align[i % n] == 'q' && i >= n ? w_recorded(w, t->cells[i])
						: w_name(w, t->cells[i]);
}

void w_table(struct writer *w, struct table *t)
{
	struct table cells = {.align = t->align};

	for (size_t i = 0; i < t->len; i++)
		TABLE_ADD(&cells, table_cell_text(w, t, i));
	tree_add_table(w->tree, &cells);
	table_clear(t);
}

void w_fence(struct writer *w, const char *text)
{
	(void)tree_add(w->tree, BLOCK_CODE, "%s", text);
}

void w_part_begin(struct writer *w, const char *id)
{
	(void)tree_add(w->tree, BLOCK_PART, "%s%s",
		       w->n_runs > 1 ? w_keepf(w, "run-%zu-", w->run + 1) : "", id);
	tree_open(w->tree);
}

void timed_texts_add(struct writer *w, struct timed_texts *all, int64_t at_ns,
		     enum msg_id id, const char *const *values)
{
	struct timed_text entry = {at_ns, all->len, w_text(w, id, values)};

	if (at_ns != NEVER)
		*GROW(all->at, all->len) = entry;
}

static int timed_texts_compare(const void *a, const void *b)
{
	const struct timed_text *x = a, *y = b;

	if (x->at_ns != y->at_ns)
		return x->at_ns < y->at_ns ? -1 : 1;
	return x->order < y->order ? -1 : x->order > y->order;
}

void timed_texts_sort(struct timed_texts *all)
{
	if (all->len)
		qsort(all->at, all->len, sizeof(*all->at), timed_texts_compare);
}

void timed_texts_write(struct writer *w, struct timed_texts *all)
{
	enum { ROWS_SHOWN = 200 };

	HEAD(w, MSG_T_WHEN, MSG_T_WHAT);
	for (size_t i = 0; i < all->len && i < ROWS_SHOWN; i++)
		w_table_row(w, VALUES(w_when(w, all->at[i].at_ns), all->at[i].text));
	if (all->len > ROWS_SHOWN)
		w_paragraph(w, MSG_LEFT_OUT, VALUES(w_number(w, all->len - ROWS_SHOWN)));
	free(all->at);
}

void w_notes_placeholder(struct writer *w)
{
	if (!w->is_printed)
		(void)tree_add(w->tree, BLOCK_RAW, "%s\n",
			       phrase_template(MSG_OWN_WORDS, w->lang));
}
