#include "runner/report/html/html.h"

#include "base/format.h"
#include "runner/report/render/escape.h"
#include "runner/report/sections/sentences.h"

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

void html_write_message(const struct page *p, const struct message *m)
{
	if (m->en)
		styled_to_html(message_styled(m, p->t->lang), p->out);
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

struct report page_report(const struct page *p, struct tree *tree)
{
	tree->styles_messages = true;
	return (struct report){p->f, &p->r->v, p->t->lang, DETAIL_FULL, tree, false};
}

struct tree page_section(const struct page *p, enum section_id id, enum detail detail)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	r.detail = detail;
	section_add(&r, id);
	return tree;
}

void html_write_left_out(const struct page *p, size_t all, size_t shown)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	report_add_left_out(&r, all, shown);
	html_write_tree(p, &tree);
}

/* The anchor lies within the fold, so a browser opens that for a link. */
void section_begin(const struct page *p, const char *id, const char *title)
{
	html_write(
		p,
		"\n<details class=\"fold\"><summary><h3 id=\"r%zu-%s-h\">%s</h3></summary>\n",
		p->number, id, title);
	/* Its name is the run's and its own: several runs have the same sections. */
	html_write(p,
		   "<section id=\"r%zu-%s\" aria-labelledby=\"r%zu-name r%zu-%s-h\">\n",
		   p->number, id, p->number, p->number, id);
}

void section_end(const struct page *p)
{
	html_write(p, "</section></details>\n");
}

/* ---- instants, lengths, names ---- */

double page_seconds(const struct page *p, int64_t at_ns)
{
	return ns_to_s(at_ns - p->f->begin_ns);
}

void html_write_time(const struct page *p, struct span s)
{
	html_write(p, " data-t=\"%.3f,%.3f\"", page_seconds(p, s.from_ns),
		   page_seconds(p, s.to_ns));
}

char *page_figure(const struct page *p, char *buf, size_t cap, const char *fmt, ...)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct message figure;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	figure = message_units("%s", strbuf_text(&text));
	(void)snprintf(buf, cap, "%s", page_message(p, &figure));
	return buf;
}

char *page_when(const struct page *p, char *buf, size_t cap, int64_t at_ns)
{
	return page_figure(p, buf, cap, "%s",
			   at_ns == NEVER ? "-" : ELAPSED_TEXT(at_ns, p->f->begin_ns));
}
