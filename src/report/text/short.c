/* short.c - the last screen of a run: which sections it has, with their labels, so that it ends with the verdict. */
#include "report/text/text.h"

/* Of a terminal of 24, with a prompt below them. */
enum { SCREEN_LINES = 23 };

static struct report short_report(const struct text *t, struct tree *to)
{
	return (struct report){t->f, t->v, LANG_EN, DETAIL_SCREEN, to, false};
}

static void short_add_section(const struct text *t, enum section_id id, struct tree *to)
{
	struct report r = short_report(t, to);

	section_add(&r, id);
}

/* "records    2122 acknowledged" */
static void short_print_sections(const struct text *t)
{
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		if (id == SECTION_APPLICATION || id == SECTION_EXPECTATIONS ||
		    id == SECTION_NEXT_STEPS)
			continue;
		(void)tree_add_entry(t->tree, section_label(id), ENTRY_COLUMN, "");
		tree_open(t->tree);
		short_add_section(t, id, t->tree);
		tree_close(t->tree);
	}
}

/* Each has the label. */
static void short_print_blocks(const struct text *t, const char *label,
			       const struct tree *blocks, size_t n)
{
	for (size_t i = 0; i < n; i++)
		(void)tree_add_entry(t->tree, label, ENTRY_COLUMN, blocks->at[i].text);
}

static void short_print_notes(const struct text *t)
{
	struct tree notes = {0};
	struct report r = short_report(t, &notes);

	section_gaps(&r);
	section_remarks(&r);
	short_print_blocks(t, WARNING_TEXT("note"), &notes, notes.len);
	tree_release(&notes);
}

/* Each client has the whole width, and its problems have marks. */
static void short_print_application(const struct text *t)
{
	struct tree all = {0};

	short_add_section(t, SECTION_APPLICATION, &all);
	if (all.len)
		(void)tree_add(t->tree, BLOCK_RAW, "\n");
	for (size_t i = 0; i < all.len; i++) {
		const struct block *b = &all.at[i];

		if (b->depth == 0)
			TEXT_PARAGRAPH(t, "%s", b->text);
		else
			tree_add_entry(t->tree, b->mood ? "  " BAD_TEXT("✗") : "  -", 4,
				       b->text)
				->mood = b->mood;
	}
	tree_release(&all);
}

/* A path is not wrapped, so that it can be copied. */
static void short_print_files(const struct text *t, const char *dir)
{
	if (dir)
		(void)tree_add(t->tree, BLOCK_RAW,
			       "%-*s%s/report.html\n%-*skchaos report %s\n", ENTRY_COLUMN,
			       "page", dir, ENTRY_COLUMN, "details", dir);
}

static void short_print_last(const struct text *t, const struct tree *steps,
			     size_t n_shown)
{
	if (steps->len)
		(void)tree_add(t->tree, BLOCK_RAW, "\n");
	short_print_blocks(t, BOLD_TEXT("next step"), steps, n_shown);
	if (steps->len > n_shown)
		(void)tree_add(t->tree, BLOCK_RAW, "%*sand %zu more in `kchaos report`\n",
			       ENTRY_COLUMN, "", steps->len - n_shown);
	text_verdict(t);
}

/* As many next steps as a terminal shows together with the verdict, and at least one. */
static void short_print_verdict(const struct text *t)
{
	struct tree steps = {0};
	size_t n;

	short_add_section(t, SECTION_NEXT_STEPS, &steps);
	for (n = steps.len; n > 1; n--) {
		struct strbuf text = STRBUF_INIT;
		struct tree trial = {0};
		size_t lines = 0;

		short_print_last(&(struct text){t->f, t->v, t->plan, t->width, &trial},
				 &steps, n);
		tree_to_terminal(&trial, t->width, false, &text);
		for (size_t i = 0; i < text.len; i++)
			lines += text.buf[i] == '\n';
		strbuf_release(&text);
		tree_release(&trial);
		if (lines <= SCREEN_LINES)
			break;
	}
	short_print_last(t, &steps, n);
	tree_release(&steps);
}

void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out)
{
	struct tree tree = {0};
	const struct text t = {f, v, &f->run->header.plan, layout_columns(style->width),
			       &tree};
	const struct report r = short_report(&t, &tree);

	/* The progress above has times in the same column. */
	if (style->dir)
		tree_add_heading(&tree, 1, "what happened", NULL);
	section_story(&r);
	short_print_timeline(&t);
	short_print_sections(&t);
	short_print_notes(&t);
	short_print_files(&t, style->dir);
	section_add(&r, SECTION_EXPECTATIONS);
	short_print_application(&t);
	short_print_verdict(&t);
	tree_to_terminal(&tree, t.width, style->colour, out);
	tree_release(&tree);
}
