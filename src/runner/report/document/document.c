/* document.c - puts the document together: sections in order, and the text that users have added. */
#include "runner/report/document/writeup.h"

#include "base/file.h"
#include "base/mem.h"
#include "runner/report/document/blocks.h"
#include "runner/report/document/figures.h"
#include "runner/report/document/sections.h"
#include "runner/report/render/converter.h"
#include "runner/report/series_state.h"

enum { FILE_MOST = 64 << 20 };

static void write_run(struct writer *w)
{
	write_title(w);
	write_goal(w);
	write_setup(w);
	write_course(w);
	write_questions(w);
	if (w->is_verbose) {
		write_parameters(w);
		write_method(w);
		write_phases(w);
		write_chronology(w);
		write_data(w);
		write_expectations(w);
	}
	write_conclusions(w);
	write_appendix(w);
}

/* In the parts that a series has with runs, which later take their places. */
static void write_without_runs(const struct report_request *t, struct tree *tree)
{
	struct writer w = {.tree = tree};

	w_part_begin(&w, "title");
	tree_add_heading(tree, 1, t->state->scenario, NULL);
	tree_close(tree);
	w_part_begin(&w, "series");
	t->tell(t, tree);
	tree_close(tree);
}

static void write_fresh(const struct report_request *t, enum medium medium,
			struct tree *tree)
{
	struct figure_shelf shelf = {medium, t->file, t->extras};
	size_t n_runs = t->series ? 1 : t->len;

	tree->styles_messages = true;
	if (!t->len) {
		write_without_runs(t, tree);
		return;
	}
	for (size_t i = 0; i < n_runs; i++) {
		struct writer w = {.loaded = &t->runs[i],
				   .f = &t->runs[i].f,
				   .plan = &t->runs[i].f.run->header.plan,
				   .lang = t->lang,
				   .is_verbose = t->is_verbose,
				   .is_printed = medium == MEDIUM_PAPER,
				   .run = i,
				   .n_runs = n_runs,
				   .figures = &shelf,
				   .tree = tree};

		if (t->series)
			write_series(&w, t->series);
		else
			write_run(&w);
		writer_end(&w);
	}
}

void report_extras_release(struct report_extras *x)
{
	for (size_t i = 0; i < x->n_pictures; i++) {
		free(x->pictures[i].path);
		strbuf_release(&x->pictures[i].bytes);
	}
	free(x->pictures);
}

int writeup_merge(const char *file, const char *fresh, struct strbuf *out, struct err *e)
{
	struct strbuf old = STRBUF_INIT;
	int rc = file_exists(file) ? file_read(file, FILE_MOST, &old, e) : 0;

	if (rc == 0)
		rc = blocks_merge(file, strbuf_text(&old), fresh, out, e);
	strbuf_release(&old);
	return rc;
}

int writeup_md(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct strbuf fresh = STRBUF_INIT;
	struct tree tree = {0};
	int rc;

	write_fresh(t, MEDIUM_MARKDOWN, &tree);
	tree_to_markdown(&tree, &fresh);
	tree_release(&tree);
	rc = t->file ? writeup_merge(t->file, strbuf_text(&fresh), out, e) : 0;
	if (rc == 0)
		strbuf_add(out, strbuf_text(&fresh), fresh.len);
	else if (rc > 0)
		t->extras->has_words_of_user = true;
	strbuf_release(&fresh);
	return rc < 0 ? -1 : 0;
}

int writeup_print(const struct report_request *t, struct strbuf *out,
		  UNUSED struct err *e)
{
	struct tree tree = {0};

	write_fresh(t, MEDIUM_PAPER, &tree);
	write_printable(t, &tree, out);
	tree_release(&tree);
	return 0;
}

int writeup_pdf(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct strbuf html = STRBUF_INIT;
	int rc = writeup_print(t, &html, e);

	if (rc == 0)
		rc = converter_run("pdf", &html, t->file, out, e);
	strbuf_release(&html);
	return rc;
}

int writeup_docx(const struct report_request *t, struct strbuf *out, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf markdown = {};
	SCOPED(report_extras_release) struct report_extras pictures = {};
	SCOPED(tree_release) struct tree tree = {};
	struct report_request asked = *t;

	asked.extras = &pictures;
	write_fresh(&asked, MEDIUM_WORD, &tree);
	tree_to_markdown(&tree, &markdown);
	return word_convert(t, &markdown, &pictures, out, e);
}

int writeup_svg(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	struct report_request asked = *t;

	asked.is_verbose = true;
	chart_of_runs(&asked, out);
	return 0;
}

int writeup_png(const struct report_request *t, struct strbuf *out, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf svg = {};

	return writeup_svg(t, &svg, e) < 0 ? -1
					   : converter_run("png", &svg, t->file, out, e);
}
