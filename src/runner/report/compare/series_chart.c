/* series_chart.c - the values of a series with a dot for each run: in characters, and as a picture. */
#include "runner/report/compare/series.h"

#include "base/layout.h"
#include "base/utf8.h"
#include "runner/report/render/escape.h"

#include <math.h>

static double chart_row_most(const struct run_series *s, const struct series_row *row)
{
	double most = 0;

	for (size_t i = 0; row->what.id != MSG_SERIES_VERDICT && i < s->n_variants; i++)
		most = fmax(most, row->of[i].most);
	return most;
}

/* ---- in characters ---- */

enum { DOT_CELLS = 40 };

/* The first one that differs, or else the first one that is not 0; NULL: all are. */
static const struct series_row *chart_main_row(const struct run_series *s)
{
	const struct series_row *first = NULL;

	for (const struct series_row *row = s->rows.at; row < s->rows.at + s->rows.len;
	     row++) {
		if (!(chart_row_most(s, row) > 0))
			continue;
		for (size_t i = 1; i < s->n_variants; i++)
			if (row->of[i].difference >= DIFFERENCE_BETTER ||
			    series_damage_is_one_sided(row, i))
				return row;
		first = first ? first : row;
	}
	return first;
}

static const char *chart_cell(const struct pooled_value *p, double most, long cell)
{
	const char *sign = " ";

	for (size_t i = 0; i < p->n && *sign != '>'; i++)
		if (lround(p->of[i].at / most * (double)DOT_CELLS) == cell)
			sign = p->of[i].is_unended ? ">" : *sign == ' ' ? "•" : "●";
	return sign;
}

void run_series_tell_dots(const struct run_series *s, enum lang lang, struct tree *out)
{
	const struct series_row *row = chart_main_row(s);
	struct strbuf lines = STRBUF_INIT;
	struct message end;

	if (!row)
		return;
	end = series_number(row->unit, chart_row_most(s, row));
	tree_add_heading(out, 2, message_in(&row->what, lang),
			 phrase_template(MSG_SERIES_LEGEND, lang));
	for (size_t i = 0; i < s->n_variants; i++) {
		strbuf_addf(&lines, "%c |", s->variants[i].letter);
		for (long cell = 0; cell <= DOT_CELLS; cell++)
			strbuf_addstr(&lines, chart_cell(&row->of[i],
							 chart_row_most(s, row), cell));
		strbuf_addstr(&lines, "|\n");
	}
	(void)tree_add(out, BLOCK_CODE, "%s   0%*s%s\n", strbuf_text(&lines),
		       DOT_CELLS - (int)layout_width(message_in(&end, lang)), "",
		       message_in(&end, lang));
	strbuf_release(&lines);
}

/* ---- as a picture ---- */

/* In pixels. */
enum {
	PLOT_WIDTH = 760,
	PLOT_LEFT = 40,
	PLOT_RIGHT = 40,
	PLOT_LINE = 24,
	PLOT_DOT = 4,
	PLOT_LETTERS = 96
};
enum { PLOT_PANELS_MOST = 8, PLOT_TICKS = 6 };

/* Okabe and Ito's colours, as in the timeline. */
static const char *const plot_inks[] = {"#0072B2", "#D55E00", "#009E73", "#CC79A7"};

struct dot_plot {
	const struct run_series *s;
	enum lang lang;
	struct strbuf svg;
	/* the next line, from above */
	int y;
};

static void plot_text(struct dot_plot *p, double x, const char *anchor, const char *ink,
		      const char *text)
{
	xml_tag(&p->svg,
		"<text x=\"%.1f\" y=\"%d\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n", x,
		p->y + PLOT_DOT, anchor, ink, text);
}

/* 1, 2 or 5 times a power of ten. */
static double plot_tick_step(double most)
{
	double least = fmax(most / (double)PLOT_TICKS, 1),
	       power = pow(10, floor(log10(least)));

	return power * (least <= power       ? 1
			: least <= 2 * power ? 2
			: least <= 5 * power ? 5
					     : 10);
}

static double plot_x(double value, double end)
{
	return (double)PLOT_LEFT + value / end * (PLOT_WIDTH - PLOT_LEFT - PLOT_RIGHT);
}

/* The dots of a variant are staggered, so that equal ones stay apart. */
static void plot_variant(struct dot_plot *p, const struct pooled_value *of,
			 size_t variant, double end)
{
	const char *ink = plot_inks[variant % ARRAY_LEN(plot_inks)];

	plot_text(p, PLOT_LEFT - 4 * PLOT_DOT, "end", ink,
		  (char[]){p->s->variants[variant].letter, 0});
	for (size_t i = 0; i < of->n; i++)
		xml_tag(&p->svg,
			"<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%d\" fill=\"%s\" fill-opacity=\"0.6\" stroke=\"%s\"/>\n",
			plot_x(of->of[i].at, end),
			p->y + (((double)i + 0.5) / (double)of->n - 0.5) *
					(PLOT_LINE - 2 * PLOT_DOT),
			PLOT_DOT, of->of[i].is_unended ? "none" : ink, ink);
	p->y += PLOT_LINE;
}

static void plot_panel(struct dot_plot *p, const struct series_row *row)
{
	double step = plot_tick_step(chart_row_most(p->s, row));
	int ticks = (int)ceil(chart_row_most(p->s, row) / step),
	    height = PLOT_LINE * (int)p->s->n_variants;

	plot_text(p, PLOT_LEFT, "start", "#24292f", message_in(&row->what, p->lang));
	p->y += PLOT_LINE;
	for (int i = 0; i <= ticks; i++)
		xml_tag(&p->svg, "<path d=\"M%.1f %dv%d\" stroke=\"#d9dde3\"/>\n",
			plot_x(i, ticks), p->y - PLOT_LINE / 2, height);
	for (size_t i = 0; i < p->s->n_variants; i++)
		plot_variant(p, &row->of[i], i, step * ticks);
	for (int i = 0; i <= ticks; i++) {
		struct message value = series_number(row->unit, step * i);

		plot_text(p, plot_x(i, ticks), "middle", "#767676",
			  message_in(&value, p->lang));
	}
	p->y += PLOT_LINE * 3 / 2;
}

bool run_series_draw(const struct run_series *s, enum lang lang, struct strbuf *out)
{
	struct dot_plot p = {s, lang, STRBUF_INIT, PLOT_LINE};
	size_t panels = 0;

	for (size_t i = 0; i < s->n_variants; i++) {
		plot_text(&p, PLOT_LEFT, "start", plot_inks[i % ARRAY_LEN(plot_inks)],
			  message_textf("%.*s",
					(int)utf8_skip(s->variants[i].label,
						       strlen(s->variants[i].label),
						       PLOT_LETTERS),
					s->variants[i].label)
				  .en);
		p.y += PLOT_LINE * 3 / 4;
	}
	p.y += PLOT_LINE / 2;
	for (size_t i = 0; i < s->rows.len && panels < PLOT_PANELS_MOST; i++)
		if (chart_row_most(s, &s->rows.at[i]) > 0) {
			plot_panel(&p, &s->rows.at[i]);
			panels++;
		}
	if (panels) {
		xml_tag(out,
			"<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" font-family=\"DejaVu Sans, Arial, sans-serif\" font-size=\"12\">\n<rect width=\"%d\" height=\"%d\" fill=\"#fff\"/>\n",
			PLOT_WIDTH, p.y, PLOT_WIDTH, p.y, PLOT_WIDTH, p.y);
		strbuf_addf(out, "%s</svg>\n", strbuf_text(&p.svg));
	}
	strbuf_release(&p.svg);
	return panels > 0;
}
