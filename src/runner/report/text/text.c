#include "runner/report/text/text.h"

#include "base/mem.h"
#include "runner/report/timeline/char_timeline.h"

/* A cluster that others started, and may have other uses. */
static void text_print_adopted(const struct text *t)
{
	const struct params *env = &t->f->run->header.environment;
	const char *project = params_text(env, "adopted", NULL);
	const char *beside = params_text(env, "companions", NULL);

	if (project)
		TEXT_PARAGRAPH(
			t,
			"on the existing project '%s' (--adopt); the scenario's Compose file was not used%s%s",
			project,
			beside ? "; other services, unchanged unless an action names them: "
			       : "",
			beside ? beside : "");
}

static void text_timeline(const struct text *t)
{
	struct char_chart c = char_chart_make(t->f, INDENT, t->width, LANG_EN);
	char *explained = xasprintf("one column is %g s;  %s", ns_to_s(c.cell_ns),
				    c.legend);

	if (c.cells) {
		tree_add_heading(t->tree, 1, "timeline", explained);
		(void)tree_add(t->tree, BLOCK_RAW, "%s", c.lines);
	}
	free(explained);
	free(c.lines);
	free(c.legend);
}

static void text_finding(const struct text *t, const struct sentence *s)
{
	char *text = styled_of_plain(s->text.en);
	const char *mark = s->flags & SENTENCE_BAD      ? "  " BAD_TEXT("✗")
			   : s->flags & SENTENCE_DETAIL ? ""
							: "  " WARNING_TEXT("!");

	(void)tree_add_entry(t->tree, mark, 4, text);
	free(text);
}

void text_verdict(const struct text *t, const char *name,
		  const struct sentences *findings, size_t n)
{
	static const char *const words[] = {[VERDICT_PASS] = "PASS",
					    [VERDICT_FAIL] = "FAIL",
					    [VERDICT_INCONCLUSIVE] = "INCONCLUSIVE"};
	const char *mark = style_mark(verdict_style(t->v->overall));
	size_t more = 0;

	(void)tree_add(t->tree, BLOCK_RAW, "\n");
	TEXT_PARAGRAPH(t, "%s%s%s  %s%s%s", mark, words[t->v->overall], mark,
		       name ? name : "", name ? ": " : "", t->v->sentence.en);
	for (size_t i = 0; i < findings->len; i++)
		if (i < n)
			text_finding(t, &findings->at[i]);
		else
			more += !(findings->at[i].flags & SENTENCE_DETAIL);
	if (more)
		(void)tree_add(t->tree, BLOCK_RAW,
			       "    and %zu more in `kchaos report`\n", more);
	else if (n < findings->len)
		(void)tree_add(t->tree, BLOCK_RAW, "    more fixes in `kchaos report`\n");
}

void report_text(const struct findings *f, const struct verdicts *v,
		 const struct text_style *style, struct strbuf *out)
{
	struct tree tree = {0};
	const struct text t = {f, v, &f->run->header.plan, layout_columns(style->width),
			       &tree};
	const struct report r = {f, v, LANG_EN, DETAIL_FULL, &tree, true};
	struct sentences findings = story_findings(f, v);

	text_print_adopted(&t);
	sections_add_titled(&r, 1, ~SECTION_BIT(SECTION_REPLACED));
	text_timeline(&t);
	sections_add_titled(
		&r, 1, SECTION_BIT(SECTION_REPLACED) | SECTION_BIT(SECTION_NEXT_STEPS));
	text_verdict(&t, t.plan->name, &findings, findings.len);
	sentences_release(&findings);
	tree_to_terminal(&tree, t.width, style->colour, out);
	tree_release(&tree);
}
