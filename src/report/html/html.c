#include "report/html/html.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/render/escape.h"
#include "report/sections/sentences.h"

void html_write(const struct page *p, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	escape_vaddf(p->out, html_escape, fmt, ap);
	va_end(ap);
}

const char *page_phrase(const struct page *p, enum msg_id id)
{
	return phrase_template(id, p->t->lang);
}

const char *page_message(const struct page *p, const struct message *m)
{
	return message_in(m, p->t->lang);
}

void element(const struct page *p, const char *tag, const char *class, const char *text)
{
	html_write(p, "<%s", tag);
	if (class)
		html_write(p, " class=\"%s\"", class);
	html_write(p, ">%s</%s>", text, tag);
}

void html_write_tree(const struct page *p, struct tree *tree)
{
	tree_to_html(tree, false, p->out);
	tree_release(tree);
}

void html_write_sentences(const struct page *p, struct sentences all)
{
	struct tree tree = {0};

	tree_add_sentences(&tree, all, p->t->lang, STYLE_BAD);
	html_write_tree(p, &tree);
}

struct tree page_section(const struct page *p, enum section_id id, enum detail detail)
{
	struct tree tree = {0};

	section_add(&(struct report){p->f, &p->r->v, p->t->lang, detail, &tree}, id);
	return tree;
}

void html_write_left_out(const struct page *p, size_t all, size_t shown)
{
	if (all > shown)
		html_write(p, "<p>+ %zu %s</p>\n", all - shown, W(p, MORE_LEFT_OUT));
}

void section_begin(const struct page *p, const char *id, const char *title)
{
	/* Its name is the run's and its own: several runs have the same sections. */
	html_write(
		p,
		"\n<section id=\"r%zu-%s\" aria-labelledby=\"r%zu-name r%zu-%s-h\">\n<h3 "
		"id=\"r%zu-%s-h\">%s</h3>\n",
		p->number, id, p->number, p->number, id, p->number, id, title);
}

void section_end(const struct page *p)
{
	html_write(p, "</section>\n");
}

/* ---- tables ---- */

static void cell_text(const struct page *p, const char *text)
{
	for (;;) {
		size_t n = strcspn(text, "\n");
		char *line = xstrndup(text, n);

		html_write(p, "%s", line);
		free(line);
		if (!text[n])
			return;
		html_write(p, "<br>");
		text += n + 1;
	}
}

static void head_row(const struct page *p, const struct table *t, size_t n)
{
	html_write(p, "<thead><tr>");
	for (size_t c = 0; c < n; c++) {
		if (!t->cells[c][0]) {
			html_write(p, "<td></td>");
			continue;
		}
		html_write(p, t->align[c] == 'r' ? "<th scope=\"col\" class=\"r\">"
						 : "<th scope=\"col\">");
		cell_text(p, t->cells[c]);
		html_write(p, "</th>");
	}
	html_write(p, "</tr></thead>\n<tbody>\n");
}

/* The row of `before` with the same key; NULL: it has none. */
static char **row_like(const struct table *before, char **row, size_t keys)
{
	size_t n = strlen(before->align);

	for (size_t i = n; i + n <= before->len; i += n) {
		bool same = true;

		for (size_t k = 0; k < keys; k++)
			same = same && strcmp(before->cells[i + k], row[k]) == 0;
		if (same)
			return &before->cells[i];
	}
	return NULL;
}

/* What the cell was before; NULL: the same, or there is nothing to hold it against. */
static const char *before_of(char **was, char **row, size_t c)
{
	return was && strcmp(was[c], row[c]) != 0 ? was[c] : NULL;
}

size_t table_changes(const struct table *t, const struct table *before, size_t keys)
{
	size_t n = strlen(t->align), marked = 0;

	for (size_t i = n; before && i + n <= t->len; i += n) {
		char **was = row_like(before, &t->cells[i], keys);

		for (size_t c = keys; c < n; c++)
			marked += before_of(was, &t->cells[i], c) != NULL;
	}
	return marked;
}

/* Cells on the right are figures. */
static void body_cell_text(const struct page *p, char align, const char *text)
{
	struct message m = align == 'r' ? message_units("%s", text) : message_text(text);

	html_write(p, align == 'q' ? "<samp>" : "");
	cell_text(p, page_message(p, &m));
	html_write(p, align == 'q' ? "</samp>" : "");
	message_release(&m);
}

static void body_cell(const struct page *p, const struct table *t, size_t c,
		      const char *text, const char *was)
{
	bool right = t->align[c] == 'r';

	html_write(p, c == 0 ? "<th scope=\"row\"" : "<td");
	if (right || was)
		html_write(p, " class=\"%s\"", !was ? "r" : right ? "r new" : "new");
	html_write(p, was ? "><span class=\"mark\" aria-hidden=\"true\">◆</span> " : ">");
	body_cell_text(p, t->align[c], text);
	if (was) {
		html_write(p, " <small>%s ", W(p, WAS));
		body_cell_text(p, t->align[c], *was ? was : "-");
		html_write(p, "</small>");
	}
	html_write(p, c == 0 ? "</th>" : "</td>");
}

void table_write_changed(const struct page *p, struct table *t,
			 const struct table *before, size_t keys, const char *caption)
{
	size_t n = strlen(t->align);

	/* A wide table is scrolled by itself, by keys too. */
	html_write(
		p,
		"<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"%s\"><table><caption>%s</caption>",
		caption, caption);
	head_row(p, t, n);
	for (size_t i = n; i + n <= t->len; i += n) {
		char **was = before ? row_like(before, &t->cells[i], keys) : NULL;

		html_write(p, "<tr>");
		for (size_t c = 0; c < n; c++)
			body_cell(p, t, c, t->cells[i + c],
				  c < keys ? NULL : before_of(was, &t->cells[i], c));
		html_write(p, "</tr>\n");
	}
	html_write(p, "</tbody></table></div>\n");
	table_clear(t);
}

void table_write(const struct page *p, struct table *t, const char *caption, bool shown)
{
	if (!shown)
		html_write(p, "<div class=\"uncaptioned\">");
	table_write_changed(p, t, NULL, 0, caption);
	if (!shown)
		html_write(p, "</div>");
}

/* ---- instants, lengths, names ---- */

double page_seconds(const struct page *p, int64_t at_ns)
{
	return ns_to_s(at_ns - p->f->begin_ns);
}

char *page_figure(const struct page *p, char *buf, size_t cap, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	struct message figure;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	figure = message_units("%s", strbuf_text(&text));
	(void)snprintf(buf, cap, "%s", page_message(p, &figure));
	message_release(&figure);
	strbuf_release(&text);
	return buf;
}

char *page_when(const struct page *p, char *buf, size_t cap, int64_t at_ns)
{
	return page_figure(p, buf, cap, "%s",
			   at_ns == NEVER ? "-" : ELAPSED_TEXT(at_ns, p->f->begin_ns));
}

const char *page_node(const struct page *p, int32_t id)
{
	const char *name = topology_name(&p->f->run->header.topology, id);

	return name ? name : W(p, NOBODY);
}
