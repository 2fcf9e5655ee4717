/* document.c - puts the document together: sections in order, charts, and the text that users have added. */
#include "report/document/writeup.h"

#include "base/base64.h"
#include "base/file.h"
#include "base/mem.h"
#include "report/document/blocks.h"
#include "report/document/sections.h"
#include "report/render/converter.h"

enum { FILE_MOST = 64 << 20 };

/* On paper and for Word, the picture is within the document; Word gets a PNG, which pandoc takes without further tools. */
enum medium { MEDIUM_MARKDOWN, MEDIUM_PAPER, MEDIUM_WORD };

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

/* "charts/timeline.svg", of the second run "charts/timeline-2.svg"; in a run directory the document is always report.md.
 * Caller frees. */
static char *chart_name(const char *file, size_t run)
{
	const char *base = path_last(file);
	size_t n = strlen(base);
	char number[24] = "";

	if (n > 3 && strcmp(base + n - 3, ".md") == 0)
		n -= 3;
	if (n == strlen("report") && strncmp(base, "report", n) == 0) {
		base = "timeline";
		n = strlen(base);
	}
	if (run > 0)
		(void)snprintf(number, sizeof(number), "-%zu", run + 1);
	return xasprintf("charts/%.*s%s.svg", (int)n, base, number);
}

/* Beside the document. */
static int chart_save(const struct report_request *t, struct writer *w,
		      const struct strbuf *svg, struct err *e)
{
	char *dir = path_dir(t->file), *path, *charts;
	int rc;

	w->chart = message_pool_keep(chart_name(t->file, w->run));
	path = path_join(dir, w->chart);
	charts = path_dir(path);
	rc = file_make_dirs(charts, e);
	if (rc == 0)
		rc = file_write_atomic(path, strbuf_text(svg), svg->len, e);
	free(charts);
	free(path);
	free(dir);
	return rc;
}

/* Within the document. */
static void chart_embed(struct writer *w, const char *type, const struct strbuf *picture)
{
	struct strbuf address = STRBUF_INIT;

	strbuf_addf(&address, "data:image/%s;base64,", type);
	base64_add(&address, strbuf_text(picture), picture->len);
	w->chart = message_pool_keep(strbuf_detach(&address));
}

/* Sets w->chart, or w->no_chart if gnuplot is missing or failed. -1: the picture cannot be written. */
static int document_draw_chart(const struct report_request *t, enum medium medium,
			       struct writer *w, struct err *e)
{
	struct report_request one = {.runs = w->loaded, .len = 1, .lang = t->lang};
	struct strbuf svg = STRBUF_INIT;
	struct err why = {0};
	int rc = 0;

	if (!t->file && medium == MEDIUM_MARKDOWN)
		w->no_chart = MESSAGE_PLAIN(NO_FILE);
	else if (chart_draw(&one, medium == MEDIUM_WORD ? PICTURE_PNG : PICTURE_SVG, &svg,
			    &why) < 0)
		w->no_chart = message_recorded(why.msg);
	else if (medium != MEDIUM_MARKDOWN)
		chart_embed(w, medium == MEDIUM_WORD ? "png" : "svg+xml", &svg);
	else
		rc = chart_save(t, w, &svg, e);
	strbuf_release(&svg);
	return rc;
}

static int write_fresh(const struct report_request *t, enum medium medium,
		       struct tree *tree, struct err *e)
{
	int rc = 0;

	if (t->write_body)
		t->write_body(t, tree);
	for (size_t i = 0; rc == 0 && !t->write_body && i < t->len; i++) {
		struct writer w = {.loaded = &t->runs[i],
				   .f = &t->runs[i].f,
				   .plan = &t->runs[i].f.run->header.plan,
				   .lang = t->lang,
				   .is_verbose = t->is_verbose,
				   .is_printed = medium == MEDIUM_PAPER,
				   .run = i,
				   .n_runs = t->len,
				   .tree = tree};

		rc = document_draw_chart(t, medium, &w, e);
		if (rc == 0)
			write_run(&w);
		writer_end(&w);
	}
	return rc;
}

int writeup_md(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct strbuf fresh = STRBUF_INIT, old = STRBUF_INIT;
	struct tree tree = {0};
	int rc = write_fresh(t, MEDIUM_MARKDOWN, &tree, e);

	tree_to_markdown(&tree, &fresh);
	tree_release(&tree);
	if (rc == 0 && t->file && file_exists(t->file)) {
		rc = file_read(t->file, FILE_MOST, &old, e);
		if (rc == 0)
			rc = blocks_merge(t->file, strbuf_text(&old), strbuf_text(&fresh),
					  out, e);
	} else if (rc == 0) {
		strbuf_add(out, strbuf_text(&fresh), fresh.len);
	}
	strbuf_release(&old);
	strbuf_release(&fresh);
	return rc;
}

int writeup_print(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct tree tree = {0};
	int rc = write_fresh(t, MEDIUM_PAPER, &tree, e);

	if (rc == 0)
		write_printable(t, &tree, out);
	tree_release(&tree);
	return rc;
}

int writeup_pdf(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct strbuf html = STRBUF_INIT;
	int rc = writeup_print(t, &html, e) < 0
			 ? -1
			 : converter_run("pdf", &html, t->file, out, e);

	strbuf_release(&html);
	return rc;
}

int writeup_docx(const struct report_request *t, struct strbuf *out, struct err *e)
{
	struct strbuf markdown = STRBUF_INIT;
	struct tree tree = {0};
	int rc = write_fresh(t, MEDIUM_WORD, &tree, e);

	tree_to_markdown(&tree, &markdown);
	if (rc == 0)
		rc = converter_run("docx", &markdown, t->file, out, e);
	strbuf_release(&markdown);
	tree_release(&tree);
	return rc;
}

int writeup_svg(const struct report_request *t, struct strbuf *out, struct err *e)
{
	return chart_draw(t, PICTURE_SVG, out, e);
}

int writeup_png(const struct report_request *t, struct strbuf *out, struct err *e)
{
	return chart_draw(t, PICTURE_PNG, out, e);
}
