#include "runner/report/document/figures.h"

#include "base/base64.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/report/document/sections.h"
#include "runner/report/document/writeup.h"
#include "runner/report/render/converter.h"

static bool figures_have_place(const struct figure_shelf *shelf)
{
	return shelf->file || shelf->medium != MEDIUM_MARKDOWN;
}

char *writeup_picture_name(const char *file, size_t run, enum writeup_picture kind,
			   size_t step)
{
	const char *base = path_last(file);
	int n = (int)strlen(base) - (str_ends(base, ".md") ? (int)strlen(".md") : 0);
	bool is_report = n == (int)strlen("report") && str_starts(base, "report");
	struct strbuf parts = STRBUF_INIT;
	char *name;

	if (!is_report)
		strbuf_addf(&parts, "-%.*s", n, base);
	else if (kind == PICTURE_OF_TIMELINE)
		strbuf_addstr(&parts, "-timeline");
	if (run > 0)
		strbuf_addf(&parts, "-%zu", run + 1);
	if (kind != PICTURE_OF_TIMELINE)
		strbuf_addf(&parts, "-%s-%zu", kind == PICTURE_OF_LOAD ? "load" : "step",
			    step);
	name = xasprintf("charts/%s.svg", strbuf_text(&parts) + 1);
	strbuf_release(&parts);
	return name;
}

/* Takes `path`. */
static void figure_keep(struct report_extras *x, char *path, const struct strbuf *bytes)
{
	struct report_picture *picture = GROW(x->pictures, x->n_pictures);

	*picture = (struct report_picture){};
	picture->path = path;
	strbuf_add(&picture->bytes, strbuf_text(bytes), bytes->len);
}

/* These two append its address. Blanks and brackets would end a link of Markdown, and '#' or '?' the path in it. */
static void figure_put_beside(const struct writer *w, enum writeup_picture kind,
			      size_t step, const struct strbuf *svg,
			      struct strbuf *address)
{
	SCOPED(text_free)
	char *name = writeup_picture_name(w->figures->file, w->run, kind, step);
	SCOPED(text_free) char *dir = path_dir(w->figures->file);

	figure_keep(w->figures->extras, path_join(dir, name), svg);
	for (const char *p = name; *p; p++)
		if ((unsigned char)*p <= ' ' || strchr("\"#%&()<>?[\\]`", *p))
			strbuf_addf(address, "%%%02X", (unsigned char)*p);
		else
			strbuf_addch(address, *p);
}

/* Without a program that makes a PNG, Word gets the SVG, which it shows since its version of 2016. */
static void figure_put_for_word(struct report_extras *x, const struct strbuf *svg,
				struct strbuf *address)
{
	SCOPED(strbuf_release) struct strbuf png = {};
	struct err ignored = {};
	bool is_png = converter_run("png", svg, nullptr, &png, &ignored) == 0;

	strbuf_addf(address, "picture-%zu.%s", x->n_pictures + 1, is_png ? "png" : "svg");
	figure_keep(x, xstrdup(strbuf_text(address)), is_png ? &png : svg);
}

static void figure_add(struct writer *w, enum writeup_picture kind, size_t step,
		       const struct strbuf *svg, struct message text)
{
	struct strbuf address = {};

	switch (w->figures->medium) {
	case MEDIUM_MARKDOWN: figure_put_beside(w, kind, step, svg, &address); break;
	case MEDIUM_WORD: figure_put_for_word(w->figures->extras, svg, &address); break;
	case MEDIUM_PAPER:
		strbuf_addstr(&address, "data:image/svg+xml;base64,");
		base64_add(&address, strbuf_text(svg), svg->len);
		break;
	}
	tree_add(w->tree, BLOCK_FIGURE, "%s", w_styled(w, text))->note = strbuf_detach(
		&address);
}

bool figure_of_timeline(struct writer *w)
{
	struct report_request one = {.runs = w->loaded,
				     .len = 1,
				     .lang = w->lang,
				     .is_verbose = w->is_verbose};
	SCOPED(strbuf_release) struct strbuf svg = {};

	if (!figures_have_place(w->figures))
		return false;
	chart_of_runs(&one, &svg);
	figure_add(w, PICTURE_OF_TIMELINE, 0, &svg, MESSAGE_PLAIN(CHART_ALT));
	return true;
}

bool figure_of_cluster(struct writer *w, struct picture_moment m, size_t step)
{
	SCOPED(strbuf_release) struct strbuf svg = {};

	if (!figures_have_place(w->figures))
		return false;
	cluster_picture_svg(w->f, m, w->lang, &svg);
	figure_add(w, PICTURE_OF_STEP, step, &svg, cluster_picture_summary(w->f, m));
	return true;
}

bool figure_of_load_tests(struct writer *w, const struct run_step *s)
{
	SCOPED(strbuf_release) struct strbuf svg = {};

	if (!figures_have_place(w->figures) ||
	    !chart_of_load_tests(w, s->first, s->last, &svg))
		return false;
	figure_add(w, PICTURE_OF_LOAD, s->number, &svg, MESSAGE_PLAIN(LOAD_CHART_ALT));
	return true;
}

void figure_of_series(struct writer *w, const struct strbuf *svg)
{
	if (figures_have_place(w->figures))
		figure_add(w, PICTURE_OF_TIMELINE, 0, svg, MESSAGE_PLAIN(SERIES_CHART));
}
