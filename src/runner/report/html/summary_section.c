/* summary_section.c - above the timeline: verdict, findings, picture and figures; below it: story and expectations. */
#include "runner/report/html/proofs.h"

const char *page_verdict_class(enum verdict v)
{
	return v == VERDICT_PASS ? "pass" : v == VERDICT_FAIL ? "fail" : "open";
}

static void summary_write(const struct page *p, section_fn *section)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	section(&r);
	html_write_tree(p, &tree);
}

static void summary_write_titled(const struct page *p, enum section_id id)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	sections_add_titled(&r, 4, ~SECTION_BIT(id));
	if (!tree.len) {
		tree_release(&tree);
		return;
	}
	html_write(p, "<div class=\"whole\">");
	html_write_tree(p, &tree);
	html_write(p, "</div>\n");
}

static void summary_write_banner(const struct page *p)
{
	enum verdict v = p->r->v.overall;

	html_write(
		p,
		"<div class=\"banner %s\"><p class=\"verdict\"><span aria-hidden=\"true\">%s</span> %s</p>\n"
		"<div><p class=\"sentence\">",
		page_verdict_class(v), verdict_mark(v), page_phrase(p, verdict_title(v)));
	html_write_message(p, &p->r->v.sentence);
	proof_write_link(p, &p->proofs->verdict);
	html_write(p, "</p>\n");
	summary_write(p, section_caveats);
	html_write(p, "</div></div>\n");
}

/* The item stays open. */
static void summary_begin_finding(const struct page *p, const struct sentence *s)
{
	html_write(p, s->flags & SENTENCE_BAD      ? "<li class=\"warn\">"
		      : s->flags & SENTENCE_DETAIL ? "<li class=\"advice\">"
						   : "<li>");
	html_write_message(p, &s->text);
	proof_write_link(p, s);
}

/* As section_findings(), with links. Details before the first finding belong to the verdict. */
static void summary_write_findings(const struct page *p)
{
	const struct sentences *all = &p->proofs->findings;

	for (size_t i = 0, next; i < all->len; i = next) {
		html_write(p, i ? "" : "<ul>\n");
		summary_begin_finding(p, &all->at[i]);
		for (next = i + 1;
		     next < all->len &&
		     all->at[next].flags & ~all->at[i].flags & SENTENCE_DETAIL;
		     next++) {
			html_write(p, next == i + 1 ? "\n<ul>\n" : "");
			summary_begin_finding(p, &all->at[next]);
			html_write(p, "</li>\n");
		}
		html_write(p, next > i + 1 ? "</ul>\n</li>\n" : "</li>\n");
	}
	html_write(p, all->len ? "</ul>\n" : "");
}

int64_t section_verdict(const struct page *p)
{
	int64_t pictured_ns;

	summary_write_banner(p);
	html_write(p, "<div class=\"findings\">\n");
	summary_write_findings(p);
	html_write(p, "</div>\n");
	summary_write(p, section_gaps);
	html_write(p, "<div class=\"stage\">\n");
	pictured_ns = player_write(p);
	summary_write(p, section_key_figures);
	html_write(p, "</div>\n");
	return pictured_ns;
}

/* The section is a fold already, so it has no folds within it. */
static void summary_write_expectations(const struct page *p)
{
	struct tree tree = page_section(p, SECTION_EXPECTATIONS, DETAIL_FULL);

	for (size_t i = 0; i < tree.len; i++)
		if (tree.at[i].kind == BLOCK_FOLD)
			tree.at[i].kind = BLOCK_PARAGRAPH;
	section_begin(p, "expect", W(p, EXPECTATIONS));
	html_write_tree(p, &tree);
	section_end(p);
}

void section_summary(const struct page *p)
{
	section_begin(p, "story", W(p, HAPPENED));
	if (*plan_about_in(p->plan, p->t->lang))
		element(p, "p", "about", plan_about_in(p->plan, p->t->lang));
	if (*plan_question_in(p->plan, p->t->lang))
		html_write(p, "<p class=\"question\"><b>%s.</b> %s</p>\n", W(p, QUESTION),
			   plan_question_in(p->plan, p->t->lang));
	summary_write_titled(p, SECTION_APPLICATION);
	summary_write(p, section_story);
	summary_write(p, section_remarks);
	summary_write_titled(p, SECTION_REPLACED);
	summary_write_titled(p, SECTION_CLUSTER);
	section_end(p);
	summary_write_expectations(p);
}
