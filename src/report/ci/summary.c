#include "report/ci/summary.h"

#include "report/sections/cluster_tables.h"
#include "report/sections/section_list.h"

static void summary_add_nodes(struct tree *tree, const struct description *d,
			      const char *when)
{
	enum { TABLE_WIDTH = 140 };
	struct strbuf text = STRBUF_INIT;

	report_nodes(d, TABLE_WIDTH, &text);
	(void)tree_add(tree, BLOCK_PARAGRAPH, "Nodes %s:", when);
	(void)tree_add(tree, BLOCK_CODE, "%s", strbuf_text(&text));
	strbuf_release(&text);
}

void report_markdown(const struct findings *f, const struct verdicts *v,
		     const struct run_tables *tables, struct strbuf *out)
{
	/* The answer has the first two. */
	const unsigned placed = SECTION_BIT(SECTION_AVAILABILITY) |
				SECTION_BIT(SECTION_THROUGHPUT) |
				SECTION_BIT(SECTION_EXPECTATIONS);
	struct message verdict = sentence_verdict(v->overall);
	struct tree tree = {0};
	const struct report r = {f, v, LANG_EN, DETAIL_SUMMARY, &tree, false};

	tree_add_heading(&tree, 2, f->run->header.plan.name, NULL);
	section_question(&r);
	section_answer(&r);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("Verdict: %s.") " %s",
		       verdict.en, v->sentence.en);
	section_add(&r, SECTION_EXPECTATIONS);
	sections_add_titled(&r, 3, placed);
	if (tables->len) {
		tree_add_heading(&tree, 3, "Nodes", NULL);
		summary_add_nodes(&tree, &tables->at[0], "when the first phase began");
	}
	if (tables->len > 1)
		summary_add_nodes(&tree, &tables->at[tables->len - 1], "at the end");
	tree_to_markdown(&tree, out);
	tree_release(&tree);
	message_release(&verdict);
}
