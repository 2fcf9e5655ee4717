#include "report/html/page.h"

#include "report/html/assets.h"
#include "report/html/html.h"

static void page_write_asset(const struct page *p, const struct asset *a)
{
	strbuf_add(p->out, a->bytes, a->len);
}

/* The page loads nothing. The policy also blocks this if escaping should fail. */
static void page_write_head(const struct page *p, const char *title)
{
	html_write(
		p,
		"<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
		"style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<meta name=\"color-scheme\" content=\"light dark\">\n<title>%s</title>\n<style>\n",
		p->t->lang == LANG_RU ? "ru" : "en", title);
	page_write_asset(p, &asset_page_css);
	page_write_asset(p, &asset_uplot_css);
	html_write(
		p,
		"</style>\n</head>\n<body>\n<a class=\"skip\" href=\"#r1\">%s</a>\n"
		"<header class=\"head\"><h1>%s</h1>"
		"<button type=\"button\" class=\"theme\" hidden>%s</button></header>\n<main>\n",
		W(p, SKIP), title, W(p, THEME));
}

static void page_write_contents(const struct page *p)
{
	static const struct {
		const char *id;
		enum msg_id name;
	} items[] = {{"timeline", MSG_PAGE_TIMELINE},
		     {"story", MSG_PAGE_HAPPENED},
		     {"course", MSG_PAGE_PHASES},
		     {"windows", MSG_PAGE_WINDOWS},
		     {"served", MSG_PAGE_AVAILABILITY},
		     {"cluster", MSG_PAGE_CLUSTER},
		     {"settled", MSG_PAGE_RECONCILIATION},
		     {"captured", MSG_CAPTURED_CLIENTS},
		     {"logs", MSG_PAGE_LOGS},
		     {"quality", MSG_PAGE_QUALITY},
		     {"setup", MSG_PAGE_ENVIRONMENT},
		     {"again", MSG_PAGE_REPRODUCE}};

	html_write(p, "<nav class=\"contents\" aria-label=\"%s: %s\">", W(p, CONTENTS),
		   p->plan->name);
	for (size_t i = 0; i < ARRAY_LEN(items); i++)
		if (items[i].name != MSG_CAPTURED_CLIENTS || p->f->capture)
			html_write(p, "<a href=\"#r%zu-%s\">%s</a> ", p->number,
				   items[i].id, page_phrase(p, items[i].name));
	html_write(p, "</nav>\n");
}

static void page_write_run(const struct page *p)
{
	bool is_one = p->t->len == 1;

	html_write(
		p,
		"<article class=\"run\" id=\"r%zu\">\n<h2 id=\"r%zu-name\">%s%s%s %s</h2>\n",
		p->number, p->number, is_one ? "" : p->plan->name, is_one ? "" : " · ",
		W(p, RUN), p->r->dir ? loaded_run_name(p->r) : "?");
	page_write_contents(p);
	section_verdict(p);
	section_timeline(p);
	section_summary(p);
	section_phases(p);
	section_windows(p);
	section_availability(p);
	section_cluster(p);
	section_reconciliation(p);
	section_captured_clients(p);
	section_logs(p);
	section_quality(p);
	section_setup(p);
	html_write(p, "</article>\n");
}

static struct page page_of(const struct report_request *t, size_t i, struct strbuf *out)
{
	const struct loaded_run *r = &t->runs[i];

	return (struct page){.t = t,
			     .r = r,
			     .f = &r->f,
			     .plan = &r->f.run->header.plan,
			     .number = i + 1,
			     .out = out};
}

/* Which runs, and what came of them. */
static void page_write_run_list(const struct report_request *t, struct strbuf *out)
{
	struct page p = page_of(t, 0, out);

	html_write(&p, "<nav class=\"runs\" aria-label=\"%s\"><ul>\n", W(&p, RUNS));
	for (size_t i = 0; i < t->len; i++) {
		enum verdict v = t->runs[i].v.overall;

		p = page_of(t, i, out);
		html_write(
			&p,
			"<li><a href=\"#r%zu\">%s</a> <span class=\"badge %s\">%s</span> %s</li>\n",
			i + 1, p.plan->name, page_verdict_class(v),
			page_phrase(&p, page_verdict_text(v)),
			page_message(&p, &t->runs[i].v.sentence));
	}
	html_write(&p, "</ul></nav>\n");
}

static void page_write_chart_data(const struct report_request *t, struct strbuf *out)
{
	strbuf_addstr(out,
		      "<script type=\"application/json\" id=\"data\">[{\"format\":1}");
	for (size_t i = 0; i < t->len; i++) {
		struct page p = page_of(t, i, out);

		chart_data(&p);
	}
	strbuf_addstr(out, "]</script>\n");
}

static void page_write_footer(const struct page *p)
{
	html_write(p, "</main>\n<footer><h2>%s</h2>\n<p>kchaos %s.", W(p, ABOUT_PAGE),
		   KCHAOS_VERSION);
	if (asset_uplot_js.len) {
		html_write(p, " uPlot:</p>\n<pre tabindex=\"0\">");
		page_write_asset(p, &asset_uplot_licence);
		html_write(p, "</pre>");
	} else {
		html_write(p, "</p>");
	}
	html_write(p, "\n</footer>\n");
}

static void page_write_scripts(const struct page *p)
{
	if (asset_uplot_js.len) {
		html_write(p, "<script>\n");
		page_write_asset(p, &asset_uplot_js);
		html_write(p, "</script>\n");
	}
	html_write(p, "<script>\n");
	page_write_asset(p, &asset_page_js);
	html_write(p, "</script>\n</body>\n</html>\n");
}

int page_html(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	struct page p = page_of(t, 0, out);

	page_write_head(&p, t->len == 1 ? plan_title_in(p.plan, t->lang) : W(&p, RUNS));
	if (t->len > 1)
		page_write_run_list(t, out);
	for (size_t i = 0; i < t->len; i++) {
		p = page_of(t, i, out);
		page_write_run(&p);
	}
	page_write_footer(&p);
	page_write_chart_data(t, out);
	page_write_scripts(&p);
	return 0;
}
