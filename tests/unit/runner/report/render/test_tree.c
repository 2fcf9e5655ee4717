#include "runner/report/render/tree.h"
#include "unit.h"

static struct tree tree;
static struct strbuf out;

static void end(void)
{
	tree_release(&tree);
	strbuf_release(&out);
}

enum format { TERMINAL, COLOURED, MARKDOWN, PAGE, PAPER };

static const char *written(enum format format)
{
	strbuf_clear(&out);
	if (format == TERMINAL || format == COLOURED)
		tree_to_terminal(&tree, 30, format == COLOURED, &out);
	else if (format == MARKDOWN)
		tree_to_markdown(&tree, &out);
	else
		tree_to_html(&tree, format == PAPER, &out);
	return strbuf_text(&out);
}

SUITE(.teardown = end);

TEST(one_section_in_each_format)
{
	tree_add_heading(&tree, 2, "Records", NULL);
	tree_open(&tree);
	tree_add(&tree, BLOCK_SENTENCE, "api lost 3 of its 400 records")->mood =
		STYLE_BAD;
	tree_open(&tree);
	(void)tree_add(&tree, BLOCK_SENTENCE, "set " CODE_TEXT("acks=all") ".");
	tree_close(&tree);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("No") " other");
	tree_close(&tree);
	ck_assert_str_eq(written(TERMINAL),
			 "\nrecords\n  api lost 3 of its\n    400 records\n"
			 "    set acks=all.\n  No other\n");
	ck_assert_ptr_nonnull(strstr(written(COLOURED),
				     "  " RED "api lost 3 of its\n    400 records" PLAIN
				     "\n"));
	ck_assert_str_eq(written(MARKDOWN),
			 "## Records\n\n- api lost 3 of its 400 records.\n"
			 "  - set `acks=all`.\n\n**No** other\n\n");
	ck_assert_str_eq(
		written(PAGE),
		"<h2>Records</h2>\n<ul>\n<li class=\"warn\">api lost 3 of its 400 records.\n"
		"<ul>\n<li>set <code>acks=all</code>.</li>\n</ul>\n</li>\n</ul>\n"
		"<p><strong>No</strong> other</p>\n");
}

static const struct {
	enum block_kind kind;
	enum format format;
	const char *text, *want;
} texts[] = {
	{BLOCK_PARAGRAPH, MARKDOWN, "<b> | `a` *b*\n_c_",
	 "\\<b\\> \\| \\`a\\` \\*b\\* \\_c\\_\n\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, "    12. a", "12\\. a\n\n"},
	{BLOCK_ITEM, MARKDOWN, "- a", "- \\- a\n\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, "3.5 s", "3.5 s\n\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, CODE_TEXT("a|b\nc"), "`a|b c`\n\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, CODE_TEXT("a`b"), "`` a`b ``\n\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, CODE_TEXT("a```b"), "```` a```b ````\n\n"},
	{BLOCK_CODE, MARKDOWN, "```\n<!-- kchaos:end title -->\n",
	 "````\n```\n< !-- kchaos:end title -->\n````\n\n"},
	{BLOCK_PARAGRAPH, PAPER, "<script> *a* `b`", "<p>&lt;script&gt; *a* `b`</p>\n"},
	{BLOCK_CODE, PAPER, "```\n# <a>\n",
	 "<pre><code>```\n# &lt;a&gt;\n</code></pre>\n"},
	{BLOCK_CODE, PAGE, "\370\n", "<pre tabindex=\"0\">\xef\xbf\xbd\n</pre>\n"},
	{BLOCK_PARAGRAPH, MARKDOWN, "a\033\033[1mb\a", "a?b?\n\n"},
	{BLOCK_CODE, TERMINAL, "a\n\nb\n", "| a\n|\n| b\n"},
};

LOOP_TEST(text_stays_text, ARRAY_LEN(texts))
{
	(void)tree_add(&tree, texts[_i].kind, "%s", texts[_i].text);
	ck_assert_str_eq(written(texts[_i].format), texts[_i].want);
}

TEST(a_cell_does_not_end_its_row)
{
	struct table table = {.align = "lr"};

	TABLE_ADD(&table, "name", "n", "a|<b>", BAD_TEXT("12"));
	tree_add_table(&tree, &table);
	ck_assert_str_eq(written(MARKDOWN),
			 "| name | n |\n| --- | --- |\n| a\\|\\<b\\> | 12 |\n\n");
	ck_assert_str_eq(written(TERMINAL), "name    n\na|<b>  12\n");
	ck_assert_ptr_nonnull(strstr(
		written(PAPER), ">a|&lt;b&gt;</td><td class=\"short\">12</td></tr>"));
}

TEST(a_table_has_its_caption_in_each_format)
{
	struct table table = {.align = "lr"};
	struct block *b;

	TABLE_ADD(&table, "node", "n", "a\n<b>", WARNING_TEXT("!") " 2");
	b = tree_add_table(&tree, &table);
	b->note = strdup("of \"<c>\"");
	b->number = 1;
	ck_assert_ptr_nonnull(strstr(written(TERMINAL), "of \"<c>\"\n  node "));
	ck_assert_ptr_nonnull(
		strstr(written(MARKDOWN), "of \"\\<c\\>\"\n\n| node | n |\n"));
	ck_assert_ptr_nonnull(strstr(
		written(PAGE),
		" aria-label=\"of &quot;&lt;c&gt;&quot;\"><table>\n<caption>of &quot;&lt;c&gt;&quot;</caption>"));
	ck_assert_ptr_nonnull(strstr(
		written(PAGE),
		"<th scope=\"row\">a<br>&lt;b&gt;</th><td class=\"r new\">! 2</td>"));
}

TEST(code_within_a_cell_has_no_bar)
{
	struct table table = {.align = "l"};

	TABLE_ADD(&table, CODE_TEXT("a|b"));
	tree_add_table(&tree, &table);
	ck_assert_str_eq(written(MARKDOWN), "| `a\\|b` |\n| --- |\n\n");
}

TEST(paper_has_nothing_folded)
{
	(void)tree_add(&tree, BLOCK_FOLD, "Log of <a>");
	tree_open(&tree);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, "line");
	tree_close(&tree);
	ck_assert_str_eq(written(PAPER), "<p>Log of &lt;a&gt;</p>\n<p>line</p>\n");
	ck_assert_str_eq(
		written(PAGE),
		"<details><summary>Log of &lt;a&gt;</summary><p>line</p>\n</details>\n");
	ck_assert_str_eq(
		written(MARKDOWN),
		"<details><summary>Log of &lt;a&gt;</summary>\n\nline\n\n</details>\n\n");
}

TEST(a_figure_keeps_its_address_within_the_attribute)
{
	tree_add(&tree, BLOCK_FIGURE, "a")->note = strdup("b\"c");
	ck_assert_str_eq(written(PAPER), "<p><img src=\"b&quot;c\" alt=\"a\"></p>\n");
}

TEST(the_children_of_an_entry_stand_in_its_column)
{
	(void)tree_add_entry(&tree, "ids", 6, "");
	tree_open(&tree);
	(void)tree_add(&tree, BLOCK_SENTENCE, "one");
	(void)tree_add(&tree, BLOCK_SENTENCE, "two");
	tree_close(&tree);
	ck_assert_str_eq(written(TERMINAL), "ids   one\n      two\n");
}

LOOP_TEST(an_entry_has_its_label_and_its_details_in_each_format, 2)
{
	tree_add_entry(&tree, "<at>", 6, "kill")->kind = _i ? BLOCK_KEY_FIGURE
							    : BLOCK_ENTRY;
	tree_open(&tree);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, "a & b");
	tree_close(&tree);
	ck_assert_str_eq(written(TERMINAL), "<at>  kill\n        a & b\n");
	ck_assert_str_eq(written(MARKDOWN), "\\<at\\>: kill\n\na \\& b\n\n");
	ck_assert_str_eq(
		written(PAGE),
		_i ? "<dl class=\"figures\">\n<div><dt>&lt;at&gt;</dt><dd><strong>kill</strong>"
		     "<small>a &amp; b</small></dd></div>\n</dl>\n"
		   : "<ol class=\"story\">\n<li><b>&lt;at&gt;</b> <span>kill"
		     "<small>a &amp; b</small></span></li>\n</ol>\n");
}

TEST(a_verdict_gives_its_row_a_colour)
{
	struct table t = {.align = "vl"};

	TABLE_ADD(&t, "verdict", "what", BAD_TEXT("x <Fail>"), "lost");
	(void)tree_add_table(&tree, &t);
	ck_assert_ptr_nonnull(strstr(
		written(PAGE),
		"<tr class=\"fail\"><th scope=\"row\"><span class=\"badge fail\">"
		"<span aria-hidden=\"true\">x</span> &lt;Fail&gt;</span></th><td>lost</td></tr>\n"));
}

TEST(a_section_without_content_has_no_heading)
{
	tree_add_heading(&tree, 2, "Exits", NULL);
	tree_open(&tree);
	tree_close(&tree);
	(void)tree_add_entry(&tree, "exits", 8, "");
	tree_open(&tree);
	tree_close(&tree);
	ck_assert_uint_eq(tree.len, 0);
}

TEST(only_the_catalogue_has_markup)
{
	char *phrase = styled_of_markup("**a** *b* `c*d`"),
	     *name = styled_of_plain("*e*\370");

	(void)tree_add(&tree, BLOCK_PARAGRAPH, "%s %s", phrase, name);
	ck_assert_str_eq(
		written(PAPER),
		"<p><strong>a</strong> <em>b</em> <code>c*d</code> *e*\xef\xbf\xbd</p>\n");
	free(phrase);
	free(name);
}
