#include "runner/report/document/writer.h"

#include "base/mem.h"
#include "runner/report/render/phase_title.h"

void writer_end(struct writer *w)
{
	strbuf_release(&w->said);
	text_list_release(&w->shown);
}

const char *w_styled(const struct writer *w, struct message m)
{
	return message_styled(&m, w->lang);
}

const char *w_plain(const struct writer *w, struct message m)
{
	return message_in(&m, w->lang);
}

void w_heading(struct writer *w, enum msg_id id)
{
	tree_add_heading(w->tree, 2, w_styled(w, message_make(id, NULL)), NULL);
}

void w_paragraph(struct writer *w, struct message m)
{
	(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", w_styled(w, m));
}

void w_item(struct writer *w, struct message m)
{
	(void)tree_add(w->tree, BLOCK_ITEM, "%s", w_styled(w, m));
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

void w_say(struct writer *w, struct message m)
{
	if (*m.en)
		strbuf_addf(&w->said, "%s%s", w->said.len ? " " : "", w_styled(w, m));
}

void w_say_all(struct writer *w, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++)
		w_say(w, MESSAGE_FILL("{0}{1}", all.at[i].text,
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

bool w_first_time(struct writer *w, const char *key_fmt, ...)
{
	struct strbuf key = STRBUF_INIT;
	bool is_first;
	va_list ap;

	va_start(ap, key_fmt);
	strbuf_vaddf(&key, key_fmt, ap);
	va_end(ap);
	is_first = !text_list_has(&w->shown, strbuf_text(&key));
	if (is_first)
		text_list_add(&w->shown, strbuf_text(&key));
	strbuf_release(&key);
	return is_first;
}

struct message name_form(size_t n_names)
{
	return message_number(n_names == 1 ? 1 : 2);
}

struct message count_out_of(uint64_t part, uint64_t whole)
{
	return MESSAGE(R_OF, part, whole);
}

struct message rate_of(const struct workload_plan *p)
{
	return message_decimal((double)p->rate_mps / 1000.0, p->rate_mps % 1000 ? 3 : 0);
}

struct message w_when(const struct writer *w, int64_t at_ns)
{
	return at_ns == NEVER ? NO_VALUE
			      : message_units("%s", ELAPSED_TEXT(at_ns, w->f->begin_ns));
}

struct message w_node_names(const struct writer *w, const struct ids *nodes)
{
	struct message_list all = {0};

	for (size_t i = 0; i < nodes->len; i++)
		message_list_add(&all, sentence_node(w->f, nodes->id[i]));
	return message_list_join(&all, ", ");
}

struct message w_workload_name(const struct writer *w, size_t i)
{
	return message_text(w->plan->workloads[i].name);
}

struct message w_client(const struct writer *w, size_t workload)
{
	return message_code(w->plan->workloads[workload].name);
}

struct message w_topic(const struct writer *w, size_t topic)
{
	return message_code(w->plan->topics[topic].name);
}

struct message w_client_introduced(struct writer *w, size_t workload)
{
	static const enum msg_id requests[OPERATION_COUNT] = {
		[OPERATION_METADATA] = MSG_B_DOES_METADATA,
		[OPERATION_DESCRIBE] = MSG_B_DOES_DESCRIBE,
		[OPERATION_ADMIN] = MSG_B_DOES_ADMIN,
		[OPERATION_NEW_CLIENT] = MSG_B_DOES_NEW_CLIENT,
		[OPERATION_GROUP] = MSG_B_DOES_GROUP,
	};
	const struct workload_plan *p = &w->plan->workloads[workload];

	if (w->is_verbose || p->kind != WORKLOAD_REQUEST || !requests[p->ask] ||
	    !w_first_time(w, "client %zu", workload))
		return w_client(w, workload);
	return MESSAGE_FILL("{0} ({1})", w_client(w, workload),
			    message_make(requests[p->ask], NULL));
}

struct message w_clients_named(const struct writer *w, enum workload_kind kind,
			       const struct message_list *names)
{
	static const enum msg_id words[][2] = {
		[WORKLOAD_PRODUCE] = {MSG_WHO_PRODUCERS, MSG_B_OWN_PRODUCERS},
		[WORKLOAD_CONSUME] = {MSG_WHO_CONSUMERS, MSG_B_OWN_CONSUMERS},
		[WORKLOAD_REQUEST] = {MSG_WHO_CLIENTS, MSG_B_OWN_CLIENTS},
	};

	return MESSAGE_OF(words[kind][w->plan->n_programs || w->f->health],
			  message_list_and(names), name_form(names->len));
}

struct message w_clients(struct writer *w, const struct ids *workloads)
{
	enum workload_kind kind = w->plan->workloads[workloads->id[0]].kind;
	struct message_list all = {0};

	for (size_t i = 0; i < workloads->len; i++) {
		if (w->plan->workloads[workloads->id[i]].kind != kind)
			kind = WORKLOAD_REQUEST;
		message_list_add(&all, w_client_introduced(w, (size_t)workloads->id[i]));
	}
	return w_clients_named(w, kind, &all);
}

struct message w_phase_name(const struct writer *w, size_t phase)
{
	return message_text(phase_name_in(&w->plan->phases[phase], w->lang));
}

const char *w_phase_number(const struct writer *w, size_t phase)
{
	return message_pool_keep(phase_number_text(w->plan, phase, w->lang));
}

const char *w_phase_title(const struct writer *w, size_t phase)
{
	const char *name = phase_name_in(&w->plan->phases[phase], w->lang);

	return phases_have_own_numbers(w->plan, w->lang)
		       ? name
		       : message_textf("%zu. %s", phase + 1, name).en;
}

void w_table_head(struct writer *w, const enum msg_id *titles, size_t n)
{
	char *align = memset(xcalloc(n + 1, 1), 'l', n);
	struct table t = {.align = align};

	for (size_t i = 0; i < n; i++)
		TABLE_ADD(&t, w_styled(w, message_make(titles[i], NULL)));
	tree_add_table(w->tree, &t);
	free(align);
}

void w_table_row(struct writer *w, const struct message *cells)
{
	for (; cells->en; cells++)
		TABLE_ADD(&w->tree->at[w->tree->len - 1].table, w_styled(w, *cells));
}

struct message w_recorded(const struct writer *w, const char *english)
{
	return w->lang == LANG_EN ? message_text(english) : message_code(english);
}

static struct message table_cell_text(const struct writer *w, const struct table *t,
				      size_t i)
{
	size_t n = strlen(t->align);

	if (t->align[i % n] == 'r')
		return message_units("%s", t->cells[i]);
	return t->align[i % n] == 'q' && i >= n ? w_recorded(w, t->cells[i])
						: message_text(t->cells[i]);
}

void w_table(struct writer *w, struct table *t)
{
	struct table cells = {.align = t->align};

	for (size_t i = 0; i < t->len; i++)
		TABLE_ADD(&cells, w_styled(w, table_cell_text(w, t, i)));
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
		       w->n_runs > 1 ? message_textf("run-%zu-", w->run + 1).en : "", id);
	tree_open(w->tree);
}

void timed_texts_add(struct timed_texts *all, int64_t at_ns, struct message text)
{
	struct timed_text entry = {at_ns, all->len, text};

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
		w_paragraph(w, MESSAGE(LEFT_OUT, all->len - ROWS_SHOWN));
	free(all->at);
}

void w_notes_placeholder(struct writer *w)
{
	if (!w->is_printed)
		(void)tree_add(w->tree, BLOCK_RAW, "%s\n",
			       phrase_template(MSG_OWN_WORDS, w->lang));
}
