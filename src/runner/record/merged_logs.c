#include "runner/record/merged_logs.h"

#include "base/hash.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "runner/record/mapped.h"

#include <ctype.h>

/* Beyond this, a time in kchaos.log is damaged. */
#define OWN_LOG_MOST_S 1e9

struct log_merge {
	const struct run *run;
	log_filter_fn *takes;
	void *arg;
	struct merged_logs out;
};

/* "+1.250s warn  ACTOR text". A line without a time continues the one before. Returns where its text begins. */
static char *own_log_line_split(const struct plan *plan, char *text,
				struct merged_line *out)
{
	char *rest, *actor;
	double s = strtod(text, &rest);

	if (*text != '+' || strncmp(rest, "s ", 2) != 0 || !(s < OWN_LOG_MOST_S))
		return text;
	rest += 2;
	actor = rest + strcspn(rest, " ");
	actor += strspn(actor, " ");
	out->at_ns = (int64_t)(s * NS_PER_S);
	out->source = "kchaos";
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const char *name = plan->workloads[i].name;

		if (strncmp(actor, name, strlen(name)) == 0 &&
		    strchr(" /#", actor[strlen(name)]))
			out->source = name;
	}
	return rest;
}

static void log_merge_take(struct log_merge *m, struct merged_line line)
{
	if (m->takes && !m->takes(m->arg, &line))
		return;
	line.text = xstrdup(line.text);
	line.order = m->out.len;
	*GROW(m->out.at, m->out.len) = line;
}

/* Takes `file`. */
static void log_merge_file(struct log_merge *m, char *file, struct merged_line line)
{
	SCOPED(text_free) char *path = xasprintf("%s/%s", m->run->dir, file);
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err unread = {0};
	SCOPED(mapped_release) struct mapped bytes = {};
	bool is_open = mapped_open(&bytes, path, &unread) == 0, is_damaged = !is_open;
	const char *raw;

	for (size_t at = 0, n; is_open && mapped_line(&bytes, &at, &raw, &n);) {
		const char *from = line.origin == LOG_OF_KCHAOS
					   ? raw
					   : log_line_split(raw, n, &line.at_ns,
							    &line.is_stderr);

		is_damaged |= !from;
		if (!from || from == raw + n)
			continue;
		strbuf_clear(&text);
		strbuf_add(&text, from, (size_t)(raw + n - from));
		line.text = line.origin == LOG_OF_KCHAOS
				    ? own_log_line_split(&m->run->header.plan, text.buf,
							 &line)
				    : text.buf;
		log_merge_take(m, line);
	}
	if (is_damaged)
		text_list_add(&m->out.damaged, file);
	free(file);
}

static void log_merge_source(struct log_merge *m, const char *name, const char *ending,
			     enum log_origin origin)
{
	if (origin != LOG_OF_NODE && str_is(environment_get("KCHAOS_SERVICE_LOGS"), "no"))
		return;
	log_merge_file(m, xasprintf("logs/%s%s.log", name, ending),
		       (struct merged_line){
			       .source = name,
			       .origin = origin,
			       .is_second_instance = strcmp(ending, ".second") == 0});
}

static int merged_lines_compare(const void *left, const void *right)
{
	const struct merged_line *a = left, *b = right;

	if (a->at_ns != b->at_ns)
		return a->at_ns < b->at_ns ? -1 : 1;
	return (a->order > b->order) - (a->order < b->order);
}

struct merged_logs merged_logs_read(const struct run *run, log_filter_fn *takes,
				    void *arg)
{
	const struct run_header *h = &run->header;
	struct log_merge m = {.run = run, .takes = takes, .arg = arg};
	const struct node *n;

	if (!run->dir)
		return m.out;
	for (size_t i = 0; (n = topology_each(&h->topology, i)); i++) {
		enum log_origin origin = is_aux_service(n->id) ? LOG_OF_SERVICE
							       : LOG_OF_NODE;

		log_merge_source(&m, n->name, "", origin);
		log_merge_source(&m, n->name,
				 origin == LOG_OF_NODE ? ".controller" : ".second",
				 origin);
	}
	for (size_t i = 0; i < h->plan.n_programs; i++)
		log_merge_source(&m, h->plan.programs[i].name, ".program",
				 LOG_OF_PROGRAM);
	log_merge_file(&m, xstrdup("kchaos.log"),
		       (struct merged_line){.source = "kchaos", .origin = LOG_OF_KCHAOS});
	if (m.out.len)
		qsort(m.out.at, m.out.len, sizeof(*m.out.at), merged_lines_compare);
	return m.out;
}

void merged_logs_release(struct merged_logs *all)
{
	for (size_t i = 0; i < all->len; i++)
		free(all->at[i].text);
	free(all->at);
	text_list_release(&all->damaged);
	*all = (struct merged_logs){0};
}

uint64_t log_line_shape(const char *text)
{
	uint64_t hash = HASH_START;

	for (const unsigned char *p = (const unsigned char *)text; *p;) {
		uint64_t with_word = hash;
		bool has_digit = false;

		for (; isalnum(*p) || *p == '-' || *p == '_' || *p >= 0x80; p++) {
			has_digit |= isdigit(*p) != 0;
			with_word = hash_number(with_word, *p);
		}
		hash = has_digit ? hash : with_word;
		p += *p != 0;
	}
	return hash;
}

char *log_line_shown(const char *text, size_t max_chars)
{
	struct strbuf plain = STRBUF_INIT, out = STRBUF_INIT;

	for (const char *p = text; *p && *p != '\n';) {
		size_t colour = colour_escape_length(p);

		if (!colour && *p != '\r')
			strbuf_add(&plain, *p == '\t' ? " " : p, 1);
		p += colour ? colour : 1;
	}
	utf8_add_escaped(&out, strbuf_text(&plain), max_chars);
	strbuf_release(&plain);
	return strbuf_detach(&out);
}
