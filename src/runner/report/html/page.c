#include "runner/report/html/page.h"

#include "runner/report/html/assets.h"
#include "runner/report/html/inspector.h"
#include "runner/report/html/proofs.h"
#include "runner/report/picture/cluster_picture.h"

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
		"<meta name=\"color-scheme\" content=\"light dark\">\n<title>%s</title>\n<style id=\"picture-style\">\n",
		p->t->lang == LANG_RU ? "ru" : "en", title);
	strbuf_addstr(p->out, cluster_picture_style());
	html_write(p, "</style>\n<style>\n");
	page_write_asset(p, &asset_page_css);
	page_write_asset(p, &asset_uplot_css);
	html_write(
		p,
		"</style>\n</head>\n<body>\n<a class=\"skip\" href=\"#r1\">%s</a>\n"
		"<header class=\"head\"><h1>%s</h1>"
		"<button type=\"button\" class=\"theme\" hidden>%s</button></header>\n<main>\n",
		W(p, SKIP), title, W(p, THEME));
}

/* These stand with the verdict or the story; each other one is a section of the page. */
#define SECTIONS_ABOVE                                                          \
	(SECTION_BIT(SECTION_REPLACED) | SECTION_BIT(SECTION_CLUSTER) |         \
	 SECTION_BIT(SECTION_APPLICATION) | SECTION_BIT(SECTION_EXPECTATIONS) | \
	 SECTION_BIT(SECTION_NEXT_STEPS))

static void page_write_snapshots(const struct page *p)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	section_begin(p, "cluster", W(p, CLUSTER));
	section_snapshots(&r);
	html_write_tree(p, &tree);
	section_end(p);
}

static void page_write_run(const struct page *p, const struct strbuf *data)
{
	bool is_one = p->t->len == 1;

	html_write(
		p,
		"<article class=\"run\" id=\"r%zu\">\n<h2 id=\"r%zu-name\">%s%s%s %s</h2>\n",
		p->number, p->number, is_one ? "" : p->plan->name, is_one ? "" : " · ",
		W(p, RUN), p->r->dir ? loaded_run_name(p->r) : "?");
	section_timeline(p, section_verdict(p));
	section_summary(p);
	section_examples(p);
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		struct tree tree = {0};

		if (!(SECTIONS_ABOVE & SECTION_BIT(id)))
			tree = page_section(p, id, DETAIL_FULL);
		if (!tree.len) {
			tree_release(&tree);
			continue;
		}
		section_begin(p, section_anchor(id), section_title(id, p->t->lang));
		html_write_tree(p, &tree);
		if (id == SECTION_OUTAGES)
			page_write_evidence(p);
		section_end(p);
	}
	page_write_snapshots(p);
	section_setup(p);
	strbuf_add(p->out, strbuf_text(data), data->len);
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

/* The data is made first, as it tells how large the logs are, and stands last, so that the verdict is shown at once. */
static void page_add_run(const struct report_request *t, size_t i, struct strbuf *out)
{
	SCOPED(strbuf_release) struct strbuf data = STRBUF_INIT;
	struct page aside = page_of(t, i, &data), p = page_of(t, i, out);
	SCOPED(proofs_release)
	struct proofs proofs = proofs_make(&p, inspector_write_data(&aside));

	p.proofs = &proofs;
	page_write_run(&p, &data);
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
			"<li><a href=\"#r%zu\">%s</a> <span class=\"badge %s\">%s</span> ",
			i + 1, p.plan->name, page_verdict_class(v),
			page_phrase(&p, verdict_title(v)));
		html_write_message(&p, &t->runs[i].v.sentence);
		html_write(&p, "</li>\n");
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
	html_write(p, "</main>\n<footer><details><summary>%s</summary>\n<p>kchaos %s.",
		   W(p, ABOUT_PAGE), KCHAOS_VERSION);
	if (asset_uplot_js.len) {
		html_write(p, " uPlot:</p>\n<pre tabindex=\"0\">");
		page_write_asset(p, &asset_uplot_licence);
		html_write(p, "</pre>");
	} else {
		html_write(p, "</p>");
	}
	html_write(p, "\n</details></footer>\n");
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
	page_write_asset(p, &asset_labels_js);
	page_write_asset(p, &asset_player_js);
	page_write_asset(p, &asset_inspector_js);
	html_write(p, "</script>\n</body>\n</html>\n");
}

int page_html(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	struct page p = page_of(t, 0, out);

	page_write_head(&p, t->len == 1 ? plan_title_in(p.plan, t->lang) : W(&p, RUNS));
	if (t->len > 1)
		page_write_run_list(t, out);
	for (size_t i = 0; i < t->len; i++)
		page_add_run(t, i, out);
	page_write_footer(&p);
	page_write_chart_data(t, out);
	page_write_scripts(&p);
	return 0;
}
