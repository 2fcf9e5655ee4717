#include "cli/output/formats.h"

#include "base/file.h"
#include "base/inert.h"
#include "base/mem.h"
#include "base/word_list.h"
#include "cli/output/console.h"
#include "cli/output/output_file.h"
#include "runner/report/ci/ci.h"
#include "runner/report/ci/summary.h"
#include "runner/report/document/writeup.h"
#include "runner/report/html/page.h"
#include "runner/report/json/results.h"
#include "runner/report/text/text_report.h"

#include <strings.h>

static int as_text(const struct report_request *t, struct strbuf *out,
		   UNUSED struct err *e)
{
	struct text_style style = {.colour = t->colour, .width = t->width};

	for (size_t i = 0; i < t->len; i++) {
		if (i)
			strbuf_addch(out, '\n');
		report_text(&t->runs[i].f, &t->runs[i].v, &style, out);
	}
	return 0;
}

static int as_short_text(const struct report_request *t, struct strbuf *out,
			 UNUSED struct err *e)
{
	struct text_style style = {.colour = t->colour, .width = t->width};

	for (size_t i = 0; i < t->len; i++) {
		if (i)
			strbuf_addch(out, '\n');
		if (t->len > 1)
			strbuf_addf(out, "%s\n", t->runs[i].dir);
		style.dir = t->names_files ? t->runs[i].dir : NULL;
		report_text_short(&t->runs[i].f, &t->runs[i].v, &style, out);
	}
	return 0;
}

static int as_summary(const struct report_request *t, struct strbuf *out,
		      UNUSED struct err *e)
{
	for (size_t i = 0; i < t->len; i++)
		report_markdown(&t->runs[i].f, &t->runs[i].v, out);
	return 0;
}

/* Of several runs an array, as one document can only have one root. */
static int as_json(const struct report_request *t, struct strbuf *out,
		   UNUSED struct err *e)
{
	for (size_t i = 0; i < t->len; i++) {
		SCOPED(text_free) char *json = report_json(&t->runs[i].f, &t->runs[i].v);

		if (t->len > 1)
			strbuf_addstr(out, i ? ",\n" : "[\n");
		strbuf_addstr(out, json);
	}
	if (t->len > 1)
		strbuf_addstr(out, "]\n");
	return 0;
}

const struct format formats[] = {
	{"text", as_text, NULL, "all results as text"},
	{"short", as_short_text, NULL, "the result on one screen, as a run prints it"},
	{"summary", as_summary, NULL,
	 "short summary as Markdown: question, measured values, verdict"},
	{"html", page_html, "report.html",
	 "HTML page with timeline, evidence and tables; a single file that works offline"},
	{"json", as_json, "results.json", "all results as JSON"},
	{"junit", report_junit, "junit.xml", "JUnit XML for build servers"},
	{"tap", report_tap, NULL, "TAP 13 with diagnostics"},
	{"csv", report_csv, NULL, "values of each workload over time, for spreadsheets"},
	{"md", writeup_md, "report.md",
	 "document to hand in, as Markdown with a chart beside it; --verbose: all details"},
	{"print", writeup_print, NULL,
	 "the same document as a single HTML file that prints on A4"},
	{"pdf", writeup_pdf, NULL,
	 "the same document as a PDF (requires Chromium or Chrome)"},
	{"docx", writeup_docx, NULL, "the same document for Word (requires pandoc)"},
	{"svg", writeup_svg, NULL, "timeline as an SVG image"},
	{"png", writeup_png, NULL,
	 "timeline as a PNG image (requires rsvg-convert or Chromium)"},
	{0},
};

const struct format *format_find(const char *name, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf all = STRBUF_INIT;
	const struct format *found = NULL;

	if (strcmp(name, "markdown") == 0)
		name = "md";
	for (const struct format *f = formats; f->name; f++) {
		strbuf_addf(&all, "%s%s",
			    f == formats ? ""
			    : f[1].name  ? ", "
					 : " or ",
			    f->name);
		if (strcmp(f->name, name) == 0)
			found = f;
	}
	if (!found)
		(void)err_set(e, CODE_WORD_UNKNOWN, "there is no format '%s': %s", name,
			      strbuf_text(&all));
	return found;
}

const struct format *format_of_file(const char *path)
{
	const char *dot = path ? strrchr(path_last(path), '.') : NULL,
		   *name = dot ? dot + 1 : "";

	name = strcasecmp(name, "xml") == 0        ? "junit"
	       : strcasecmp(name, "htm") == 0      ? "html"
	       : strcasecmp(name, "markdown") == 0 ? "md"
						   : name;
	for (const struct format *f = formats; f->name; f++)
		if (strcasecmp(f->name, name) == 0 &&
		    !word_list_has("short summary print", f->name))
			return f;
	return NULL;
}

/* The pictures come first, so that no document lacks them. */
static int format_save(const struct output_file *text, const struct report_extras *x,
		       bool is_of_run, struct err *e)
{
	struct output_file *files = xcalloc(x->n_pictures + 1, sizeof(*files));
	int rc;

	for (size_t i = 0; i < x->n_pictures; i++)
		files[i] = (struct output_file){.path = x->pictures[i].path,
						.bytes = &x->pictures[i].bytes,
						.is_of_run = is_of_run,
						.is_in_own_folder = true};
	files[x->n_pictures] = *text;
	rc = output_files_write(files, x->n_pictures + 1, e);
	free(files);
	return rc;
}

/* Markdown may have the user's own words. So it is inert only within its blocks, and is not replaced even in a run directory. */
int format_write_report(const struct format *format, const struct report_request *t,
			struct err *e)
{
	struct report_request asked = *t;
	SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;
	struct report_extras extras = {0};
	struct output_file text = {.path = t->file,
				   .bytes = &out,
				   .is_of_run = t->is_of_run &&
						format->write != writeup_md};
	int rc;

	asked.extras = &extras;
	if (t->file && output_is_stream(t->file))
		asked.file = NULL;
	rc = format->write(&asked, &out, e);
	text.has_words_of_user = extras.has_words_of_user;
	if (!word_list_has("md pdf docx png", format->name))
		inert_make(&out);
	if (rc == 0 && text.path)
		rc = format_save(&text, &extras, t->is_of_run, e);
	else if (rc == 0)
		console_write_raw(stdout, strbuf_text(&out), out.len);
	report_extras_release(&extras);
	return rc;
}

int format_files(const struct loaded_run *run, struct strbuf *out, struct err *e)
{
	int rc = 0;

	for (const struct format *f = formats; rc == 0 && f->name; f++) {
		struct report_request t = {.runs = run,
					   .len = 1,
					   .is_of_run = true,
					   .lang = format_run_lang(&run->run.header)};
		char *path;

		if (!f->file)
			continue;
		path = path_join(run->dir, f->file);
		t.file = path;
		rc = format_write_report(f, &t, e);
		free(path);
		strbuf_addf(out, "%s%s", out->len ? ", " : "", f->file);
	}
	return rc;
}

int format_lang(const char *name, enum lang *out, struct err *e)
{
	*out = name && strcmp(name, "ru") == 0 ? LANG_RU : LANG_EN;
	if (name && *out == LANG_EN && strcmp(name, "en") != 0)
		return err_set(e, CODE_WORD_UNKNOWN,
			       "there is no language '%s': en or ru", name);
	return 0;
}

enum lang format_run_lang(const struct run_header *h)
{
	return h->language && strcmp(h->language, "ru") == 0 ? LANG_RU : LANG_EN;
}
