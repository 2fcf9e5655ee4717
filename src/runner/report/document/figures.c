#include "runner/report/document/figures.h"

#include "base/base64.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/report/document/sections.h"
#include "runner/report/document/writeup.h"

static bool figures_have_place(const struct figure_shelf *shelf)
{
	return shelf->file || shelf->medium != MEDIUM_MARKDOWN;
}

char *writeup_picture_name(const char *file, size_t run, size_t step)
{
	const char *base = path_last(file);
	int n = (int)strlen(base) - (str_ends(base, ".md") ? (int)strlen(".md") : 0);
	bool is_report = n == (int)strlen("report") && str_starts(base, "report");
	struct strbuf parts = STRBUF_INIT;
	char *name;

	if (!is_report)
		strbuf_addf(&parts, "-%.*s", n, base);
	else if (!step)
		strbuf_addstr(&parts, "-timeline");
	if (run > 0)
		strbuf_addf(&parts, "-%zu", run + 1);
	if (step)
		strbuf_addf(&parts, "-step-%zu", step);
	name = xasprintf("charts/%s.svg", strbuf_text(&parts) + 1);
	strbuf_release(&parts);
	return name;
}

/* Appends its address. */
static void figure_put_beside(const struct writer *w, size_t step,
			      const struct strbuf *svg, struct strbuf *address)
{
	struct report_extras *x = w->figures->extras;
	struct report_picture *picture = GROW(x->pictures, x->n_pictures);
	char *name = writeup_picture_name(w->figures->file, w->run, step);
	char *dir = path_dir(w->figures->file);

	*picture = (struct report_picture){.path = path_join(dir, name)};
	strbuf_add(&picture->bytes, strbuf_text(svg), svg->len);
	strbuf_addstr(address, name);
	free(dir);
	free(name);
}

static void figure_add(struct writer *w, size_t step, enum picture kind,
		       const struct strbuf *bytes, struct message text)
{
	struct strbuf address = STRBUF_INIT;

	if (w->figures->medium == MEDIUM_MARKDOWN) {
		figure_put_beside(w, step, bytes, &address);
	} else {
		strbuf_addf(&address, "data:image/%s;base64,",
			    kind == PICTURE_PNG ? "png" : "svg+xml");
		base64_add(&address, strbuf_text(bytes), bytes->len);
	}
	tree_add(w->tree, BLOCK_FIGURE, "%s", w_styled(w, text))->note = strbuf_detach(
		&address);
}

struct message figure_of_timeline(struct writer *w)
{
	enum picture kind = w->figures->medium == MEDIUM_WORD ? PICTURE_PNG : PICTURE_SVG;
	struct report_request one = {.runs = w->loaded, .len = 1, .lang = w->lang};
	struct strbuf bytes = STRBUF_INIT;
	struct err why = {0};
	int rc;

	if (!figures_have_place(w->figures))
		return MESSAGE_PLAIN(NO_FILE);
	rc = chart_draw(&one, kind, w->is_verbose, &bytes, &why);
	if (rc == 0)
		figure_add(w, 0, kind, &bytes, MESSAGE_PLAIN(CHART_ALT));
	strbuf_release(&bytes);
	return rc == 0 ? MESSAGE_NONE : message_recorded(why.msg);
}

/* Without a program that makes a PNG, Word gets the SVG, which it shows since its version of 2016. */
static void figure_add_svg(struct writer *w, size_t step, const struct strbuf *svg,
			   struct message text)
{
	struct strbuf png = STRBUF_INIT;
	struct err ignored = {0};
	bool is_png = w->figures->medium == MEDIUM_WORD &&
		      cluster_picture_png(svg, &png, &ignored) == 0;

	figure_add(w, step, is_png ? PICTURE_PNG : PICTURE_SVG, is_png ? &png : svg,
		   text);
	strbuf_release(&png);
}

bool figure_of_cluster(struct writer *w, struct picture_moment m, size_t step)
{
	struct strbuf svg = STRBUF_INIT;

	if (!figures_have_place(w->figures))
		return false;
	cluster_picture_svg(w->f, m, w->lang, &svg);
	figure_add_svg(w, step, &svg, cluster_picture_summary(w->f, m));
	strbuf_release(&svg);
	return true;
}

void figure_of_series(struct writer *w, const struct strbuf *svg)
{
	if (figures_have_place(w->figures))
		figure_add_svg(w, 0, svg, MESSAGE_PLAIN(SERIES_CHART));
}
