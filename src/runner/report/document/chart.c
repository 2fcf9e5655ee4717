#include "runner/report/document/sections.h"

#include "base/layout.h"
#include "runner/report/document/canvas.h"
#include "runner/report/render/escape.h"
#include "runner/report/timeline/char_timeline.h"

#include "base/child.h"

#include <errno.h>

enum {
	LEGEND_LEFT = 90,
	TITLE = 34,
	LEGEND_LINE = 22,
	FOOT = 8,
	NOTE = 18,
	XLABEL = 22,
	NOTE_LETTERS = 135
};

/* Phases whose names had no room, as lines: "5b: the next one stopped; ...". Without details, the headings of the steps have them.
 * Returns how many lines. */
static int phase_notes(const struct canvas *c, struct strbuf *out)
{
	size_t at = 0;
	int lines = 0;

	for (size_t i = 0; i < c->w->plan->n_phases; i++) {
		const char *text;

		if (!c->w->f->phases[i].begun || canvas_phase_fits(c, i) ||
		    !c->w->is_verbose)
			continue;
		text = message_textf("%s; ", w_phase_title(c->w, i)).en;
		if (lines == 0 || at + canvas_text_width(text) > NOTE_LETTERS) {
			strbuf_addstr(out, lines++ ? "\n" : "");
			at = 0;
		}
		strbuf_addstr(out, text);
		at += canvas_text_width(text);
	}
	if (lines)
		out->buf[out->len -= strlen("; ")] = '\0';
	return lines;
}

static int notes_height(const struct canvas *c)
{
	struct strbuf notes = STRBUF_INIT;
	int lines = phase_notes(c, &notes);

	strbuf_release(&notes);
	return lines * NOTE;
}

static void chart_draw_title(struct canvas *c)
{
	const char *title = plan_title_in(c->w->plan, c->w->lang);

	if (!c->w->is_verbose) {
		c->top += FOOT;
		return;
	}

	canvas_write(
		c,
		"set label %s at screen %.6f, screen %.6f left noenhanced font ',13'\n",
		c->w->n_runs > 1
			? message_textf("%s — %s", title, loaded_run_name(c->w->loaded))
				  .en
			: title,
		16.0 / (double)CHART_WIDTH, canvas_screen_y(c, c->top + 16));
	c->top += TITLE;
}

/* Returns where the next one begins. One that has no room begins a new line. */
static int legend_item(struct canvas *c, int x, const char *ink, const char *text)
{
	int width = 18 + (int)canvas_text_width(text) * LETTER;

	if (x > LEGEND_LEFT && x + width > CHART_WIDTH - CHART_RIGHT) {
		x = LEGEND_LEFT;
		c->top += LEGEND_LINE;
	}
	canvas_write(
		c,
		"set object rect from screen %.6f, screen %.6f to screen %.6f, screen %.6f "
		"front fc rgb %s fs solid 1 noborder\n",
		(double)x / (double)CHART_WIDTH, canvas_screen_y(c, c->top + 4),
		(double)(x + 12) / (double)CHART_WIDTH, canvas_screen_y(c, c->top + 14),
		ink);
	canvas_write(
		c,
		"set label %s at screen %.6f, screen %.6f left front noenhanced font "
		"',10'\n",
		text, (double)(x + 18) / (double)CHART_WIDTH,
		canvas_screen_y(c, c->top + 9));
	return x + width + 2 * LETTER;
}

/* A line of the legend, behind the name of its rows. */
static void chart_draw_keys(struct canvas *c, enum msg_id rows, const struct legend *l)
{
	int x = LEGEND_LEFT;

	canvas_write(
		c,
		"set label %s at screen %.6f, screen %.6f left noenhanced font ',10'\n",
		phrase_template(rows, c->w->lang), 16.0 / (double)CHART_WIDTH,
		canvas_screen_y(c, c->top + 9));
	for (size_t i = 0; i < l->len; i++) {
		const char *ink = lane_ink(l->key[i].look);
		struct message_list states = {0};
		size_t last = i;

		/* Some looks share a colour. */
		for (size_t k = 0; k < l->len; k++)
			if (strcmp(lane_ink(l->key[k].look), ink) == 0) {
				message_list_add(&states,
						 message_make(l->key[k].state, NULL));
				last = k;
			}
		if (last == i)
			x = legend_item(c, x, ink,
					w_plain(c->w, message_list_join(&states, ", ")));
	}
	c->top += LEGEND_LINE;
}

static void chart_draw_legend(struct canvas *c)
{
	struct legend nodes = {0}, clients = clients_legend(c->w),
		      isr = isr_legend(c->w->f);

	legend_add(&nodes, c->w->f, ROW_NODE);
	if (nodes.len)
		chart_draw_keys(c, MSG_G_NODES, &nodes);
	if (clients.len)
		chart_draw_keys(c, MSG_G_CLIENTS, &clients);
	if (isr.len && c->w->is_verbose)
		chart_draw_keys(c, MSG_G_ISR, &isr);
}

static int run_height(struct writer *w)
{
	struct strbuf unused = STRBUF_INIT;
	struct canvas c = {.w = w, .script = &unused, .left = lanes_left(w), .height = 1};
	int curves = curves_height(w);

	chart_draw_title(&c);
	chart_draw_legend(&c);
	strbuf_release(&unused);
	return c.top + lanes_height(w) + GAP + (curves ? curves + GAP : 0) + XLABEL +
	       notes_height(&c) + FOOT;
}

/* Beneath the panels, a line each. */
static void chart_draw_notes(struct canvas *c)
{
	struct strbuf all = STRBUF_INIT;
	char *rest = NULL;

	(void)phase_notes(c, &all);
	for (char *line = all.buf ? strtok_r(all.buf, "\n", &rest) : NULL; line;
	     line = strtok_r(NULL, "\n", &rest)) {
		canvas_write(
			c,
			"set label %s at screen %.6f, screen %.6f left noenhanced font ',10'\n",
			line, 16.0 / (double)CHART_WIDTH,
			canvas_screen_y(c, c->top + NOTE / 2));
		c->top += NOTE;
	}
	strbuf_release(&all);
}

/* Labels come with the plot that follows them, so the text below the panels is sent first. */
static void draw_run(struct canvas *c)
{
	int end = c->top + run_height(c->w), panels;

	c->left = lanes_left(c->w);
	chart_draw_title(c);
	chart_draw_legend(c);
	panels = c->top;
	c->top = end - FOOT - notes_height(c);
	chart_draw_notes(c);
	c->top = panels;
	draw_lanes(c);
	draw_curves(c);
	c->top = end;
}

static void chart_write_preamble(const struct canvas *c, enum picture kind)
{
	strbuf_addstr(c->script, "set encoding utf8\n");
	strbuf_addf(c->script,
		    kind == PICTURE_SVG
			    ? "set terminal svg size %d,%d fixed font 'DejaVu "
			      "Sans,10' fontscale 1.3 background '#ffffff' noenhanced\n"
			    : "set terminal pngcairo size %d,%d font 'DejaVu Sans,9' "
			      "background '#ffffff' noenhanced\n",
		    CHART_WIDTH, c->height);
	strbuf_addstr(c->script, "set datafile missing NaN\nset multiplot\nunset key\n"
				 "set tics font ',10' textcolor rgb '" INK_TEXT "'\n");
}

static struct writer chart_writer(const struct report_request *t, size_t run,
				  bool is_verbose)
{
	return (struct writer){.loaded = &t->runs[run],
			       .f = &t->runs[run].f,
			       .plan = &t->runs[run].f.run->header.plan,
			       .lang = t->lang,
			       .is_verbose = is_verbose,
			       .n_runs = t->len};
}

static void chart_write_script(const struct report_request *t, enum picture kind,
			       bool is_verbose, struct strbuf *out)
{
	struct canvas c = {.script = out};
	struct writer w;

	for (size_t i = 0; i < t->len; i++) {
		w = chart_writer(t, i, is_verbose);
		c.height += run_height(&w);
		writer_end(&w);
	}
	chart_write_preamble(&c, kind);
	c.w = &w;
	for (size_t i = 0; i < t->len; i++) {
		w = chart_writer(t, i, is_verbose);
		draw_run(&c);
		writer_end(&w);
	}
	strbuf_addstr(out, "unset multiplot\n");
}

/* gnuplot names itself and its version: another one would make other bytes of the same run. */
static void chart_set_svg_title(const struct report_request *t, struct strbuf *svg,
				size_t from)
{
	struct strbuf rest = STRBUF_INIT;
	char *at = svg->buf ? strstr(svg->buf + from, "<title>") : NULL;
	char *end = at ? strstr(at, "</desc>") : NULL;

	if (!end)
		return;
	strbuf_addstr(&rest, end + strlen("</desc>"));
	svg->len = (size_t)(at - svg->buf);
	strbuf_addstr(svg, "<title>");
	for (size_t i = 0; i < t->len; i++) {
		strbuf_addstr(svg, i ? ", " : "");
		xml_text(svg, t->runs[i].f.run->header.plan.name);
	}
	strbuf_addf(svg, "</title>%s", strbuf_text(&rest));
	strbuf_release(&rest);
}

/* gnuplot leaves '>' in a text as it is, but XML forbids "]]>" there. Its picture has no CDATA. */
static void chart_escape_svg(struct strbuf *svg, size_t from)
{
	char *text = plain_text(strbuf_text(svg) + from);
	const char *rest = text;

	svg->len = from;
	for (const char *end; (end = strstr(rest, "]]>")); rest = end + strlen("]]>"))
		strbuf_addf(svg, "%.*s]]&gt;", (int)(end - rest), rest);
	strbuf_addstr(svg, rest);
	free(text);
}

/* ---- gnuplot ---- */

enum { GNUPLOT_SECONDS = 30, COMPLAINT_BYTES = 4096, COMPLAINT_SHOWN = 200 };

static int gnuplot_set_error(struct child_result r, const char *said, struct err *e)
{
	said += strspn(said, "\n ");
	errno = r.error;
	if (r.error == ENOENT)
		return err_set(
			e, CODE_CHART,
			"there is no gnuplot to draw with: install gnuplot-nox and "
			"fonts-dejavu-core");
	if (r.ending == CHILD_NOT_STARTED)
		return err_set_errno(e, CODE_CHART, "cannot start gnuplot");
	if (r.ending == CHILD_EXITED && r.exit_code <= SIGNAL_EXIT_CODES)
		return err_set(e, CODE_CHART, "gnuplot failed: %.*s",
			       (int)strnlen(said, COMPLAINT_SHOWN), said);
	return err_set(e, CODE_CHART,
		       "gnuplot did not end within 30 s, or was ended: try again "
		       "when the machine is less busy");
}

/* Appends what gnuplot writes. */
static int gnuplot_run(const struct strbuf *script, struct strbuf *out, struct err *e)
{
	char *argv[] = {(char[]){"gnuplot"}, (char[]){"-d"}, (char[]){"-"}, NULL};
	struct strbuf picture = STRBUF_INIT, said = STRBUF_INIT;
	struct child_result r = child_run(
		&(struct child_job){.argv = argv,
				    .input = script,
				    .out = {.text = &picture, .most = SIZE_MAX},
				    .err = {.text = &said, .most = COMPLAINT_BYTES},
				    .timeout_ns = GNUPLOT_SECONDS * NS_PER_S});
	int rc = r.ending == CHILD_EXITED && r.exit_code == 0 && picture.len
			 ? 0
			 : gnuplot_set_error(r, strbuf_text(&said), e);

	if (rc == 0)
		strbuf_add(out, strbuf_text(&picture), picture.len);
	strbuf_release(&picture);
	strbuf_release(&said);
	return rc;
}

int chart_draw(const struct report_request *t, enum picture kind, bool is_verbose,
	       struct strbuf *out, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	size_t before = out->len;
	int rc;

	chart_write_script(t, kind, is_verbose, &text);
	rc = gnuplot_run(&text, out, e);
	if (rc == 0 && kind == PICTURE_SVG) {
		chart_set_svg_title(t, out, before);
		chart_escape_svg(out, before);
	}
	strbuf_release(&text);
	return rc;
}

/* ---- the timeline as text ---- */

enum { COLUMNS = 130 };

void write_char_timeline(struct writer *w, struct message why)
{
	struct char_chart c = char_chart_make(w->f, 0, COLUMNS, w->lang);

	if (c.cells) {
		w_paragraph(w, MESSAGE(CHART_STRIP, why, message_duration(c.cell_ns),
				       c.legend));
		w_fence(w, c.lines);
	}
	free(c.lines);
	free(c.legend);
}
