#include "runner/report/html/inspector.h"

#include "runner/report/render/escape.h"

/* With more runs, the page grows. */
enum { RUNS_SHARING_ROOM = 6 };

void data_write(struct strbuf *out, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	escape_vaddf(out, script_escape, fmt, ap);
	va_end(ap);
}

void data_write_list(const struct page *p, const char *name, struct strbuf *items)
{
	data_write(p->out, "\"%s\":[", name);
	if (items->len)
		strbuf_add(p->out, items->buf + 1, items->len - 1);
	strbuf_addstr(p->out, "],\n");
	strbuf_release(items);
}

long long data_ms(const struct page *p, int64_t at_ns)
{
	return at_ns / NS_PER_MS - p->f->begin_ns / NS_PER_MS;
}

size_t data_room(const struct page *p, size_t page_kib)
{
	return page_kib * 1024 /
	       (p->t->len < RUNS_SHARING_ROOM ? p->t->len : RUNS_SHARING_ROOM);
}

static void inspector_write_words(const struct page *p)
{
	static const struct {
		const char *key;
		enum msg_id id;
	} words[] = {
		{"span", MSG_PAGE_SELECTED},
		{"story", MSG_PAGE_HAPPENED},
		{"fresh", MSG_PAGE_LINES_NEW},
		{"usual", MSG_PAGE_LINES_USUAL},
		{"omitted", MSG_PAGE_LINES_OMITTED},
		{"unread", MSG_PAGE_LOG_DAMAGED},
		{"cut", MSG_PAGE_NO_ROOM},
		{"more", MSG_PAGE_SHOW_MORE},
		{"empty", MSG_PAGE_NOTHING_RECORDED},
		{"unmatched", MSG_PAGE_NOTHING_FOUND},
		{"unobserved", MSG_STATE_NOT_OBSERVED},
		{"partition", MSG_PAGE_PARTITION},
		{"time", MSG_PAGE_TIME},
		{"leader", MSG_PAGE_LEADER},
		{"behind", MSG_PAGE_OUT_OF_SYNC},
		{"none", MSG_PAGE_NOBODY},
		{"gone", MSG_PAGE_NOT_LISTED},
		{"others", MSG_PAGE_INTERNAL_TOPICS},
		{"client", MSG_PAGE_CLIENT},
		{"errors", MSG_PAGE_ERRORS},
		{"copied", MSG_PAGE_COPIED},
	};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		data_write(p->out, "%s\"%s\":\"%s\"", i ? "," : "", words[i].key,
			   page_phrase(p, words[i].id));
}

size_t inspector_write_data(const struct page *p)
{
	size_t log_bytes;

	if (!page_has_timeline(p))
		return 0;
	html_write(p, "<script type=\"application/json\" class=\"recorded\">{");
	log_bytes = inspector_write_logs(p);
	inspector_write_leaders(p);
	inspector_write_errors(p);
	data_write(p->out, "\"lead\":%d,\"wall\":%lld,\"words\":{",
		   (int)(INSPECTOR_LEAD_NS / NS_PER_MS),
		   p->f->run->header.wall_start_ns / NS_PER_MS - data_ms(p, 0));
	inspector_write_words(p);
	html_write(p, "}}</script>\n");
	return log_bytes;
}

static void inspector_write_tab(const struct page *p, const char *key, const char *title)
{
	html_write(p,
		   "<button type=\"button\" data-tab=\"%s\">%s <small></small></button>",
		   key, title);
}

void inspector_write_panel(const struct page *p)
{
	html_write(
		p,
		"<div class=\"slot\" hidden role=\"region\" aria-label=\"%s\" tabindex=\"-1\">\n"
		"<header><strong class=\"title\"></strong><span class=\"clock\"></span>"
		"<button type=\"button\" class=\"link\">%s</button><button type=\"button\" class=\"shut\">%s</button></header>\n"
		"<div class=\"detail\" tabindex=\"0\"></div><div class=\"scene\"></div>\n<div class=\"then\"><div class=\"tabs\">",
		W(p, EVIDENCE), W(p, COPY_LINK), W(p, CLOSE_PANEL));
	inspector_write_tab(p, "logs", W(p, TAB_LOGS));
	inspector_write_tab(p, "leaders", W(p, TAB_LEADERS));
	inspector_write_tab(p, "errors", W(p, TAB_ERRORS));
	html_write(
		p,
		"<button type=\"button\" class=\"wider\">%s</button></div>\n"
		"<div class=\"filters\"><input type=\"search\" placeholder=\"%s\" aria-label=\"%s\"/>"
		"<select aria-label=\"%s\"><option value=\"\">%s</option></select>"
		"<button type=\"button\" class=\"order\">%s</button></div>\n"
		"<div class=\"pane\" tabindex=\"0\"></div></div></div>\n",
		W(p, WIDER), W(p, FILTER), W(p, FILTER), W(p, SOURCE), W(p, ALL_SOURCES),
		W(p, BY_TIME));
}
