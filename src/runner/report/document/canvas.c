#include "runner/report/document/canvas.h"

#include "base/layout.h"
#include "base/utf8.h"
#include "runner/report/render/escape.h"

double canvas_seconds(const struct canvas *c, int64_t at_ns)
{
	return ns_to_s(at_ns - c->w->f->begin_ns);
}

double canvas_span(const struct canvas *c)
{
	double s = canvas_seconds(c, c->w->f->end_ns);

	return s > 0 ? s : 1;
}

size_t canvas_text_width(const char *text)
{
	size_t wide = 0;

	for (const char *p = text; *p; p++)
		wide += (unsigned char)*p >= 0xD0 && (unsigned char)*p <= 0xD3;
	return layout_width(text) + (wide + 5) / 6;
}

const char *canvas_shortened(const char *text, int px)
{
	const char *shown = text;

	for (size_t n = (size_t)(px / LETTER);
	     n && (int)canvas_text_width(shown) * LETTER > px; n--)
		shown = message_textf("%.*s…", (int)utf8_skip(text, strlen(text), n),
				      text)
				.en;
	return shown;
}

/* Is there room for a text between two instants? */
static bool canvas_fits(const struct canvas *c, double from_s, double to_s,
			const char *text)
{
	double px = (to_s - from_s) / canvas_span(c) *
		    (CHART_WIDTH - c->left - CHART_RIGHT);

	return (double)(canvas_text_width(text) * LETTER) <= px;
}

size_t canvas_last_of_number(const struct canvas *c, size_t phase)
{
	const char *number = w_phase_number(c->w, phase);

	while (*number && phase + 1 < c->w->plan->n_phases &&
	       c->w->f->phases[phase + 1].begun &&
	       strcmp(number, w_phase_number(c->w, phase + 1)) == 0)
		phase++;
	return phase;
}

bool canvas_phase_fits(const struct canvas *c, size_t phase)
{
	const struct phase_finding *p = &c->w->f->phases[phase];

	return canvas_fits(c, canvas_seconds(c, p->begin_ns),
			   canvas_seconds(c, p->end_ns), w_phase_title(c->w, phase));
}

static void canvas_add_quoted(struct strbuf *out, const char *text)
{
	SCOPED(text_free) char *plain = plain_text(text);

	strbuf_addch(out, '\'');
	for (const char *p = plain; *p; p++) {
		if (*p == '\'')
			strbuf_addch(out, '\'');
		strbuf_addch(out, (char)((unsigned char)*p < ' ' ? ' ' : *p));
	}
	strbuf_addch(out, '\'');
}

void canvas_write(const struct canvas *c, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	escape_vaddf(c->script, canvas_add_quoted, fmt, ap);
	va_end(ap);
}

double canvas_screen_y(const struct canvas *c, int px)
{
	return (double)(c->height - px) / c->height;
}

void canvas_panel(struct canvas *c, int height, bool numbered)
{
	canvas_write(c,
		     "set lmargin at screen %.6f\nset rmargin at screen %.6f\n"
		     "set tmargin at screen %.6f\nset bmargin at screen %.6f\n"
		     "set xrange [0:%.6f]\nset xtics nomirror out scale 0.5 format %s\n"
		     "set border 3 lc rgb '#8c959f'\n",
		     (double)c->left / (double)CHART_WIDTH,
		     (double)(CHART_WIDTH - CHART_RIGHT) / (double)CHART_WIDTH,
		     canvas_screen_y(c, c->top), canvas_screen_y(c, c->top + height),
		     canvas_span(c), numbered ? "%g" : "");
}

void canvas_end(struct canvas *c, int height)
{
	strbuf_addstr(c->script, "unset object\nunset label\nunset arrow\nunset key\n"
				 "unset logscale y\nunset ylabel\nunset xlabel\n");
	c->top += height + GAP;
}

static double canvas_clamp(const struct canvas *c, double s)
{
	return s < 0 ? 0 : s > canvas_span(c) ? canvas_span(c) : s;
}

void canvas_box(const struct canvas *c, double from_s, double to_s, double low,
		double high, const char *ink)
{
	from_s = canvas_clamp(c, from_s);
	to_s = canvas_clamp(c, to_s);
	if (to_s > from_s)
		canvas_write(
			c,
			"set object rect from first %.6f, first %.6f to first %.6f, first "
			"%.6f front fc rgb %s fs solid 1 noborder\n",
			from_s, low, to_s, high, ink);
}

bool canvas_label(const struct canvas *c, double from_s, double to_s, double y,
		  const char *text, const char *ink)
{
	from_s = canvas_clamp(c, from_s);
	to_s = canvas_clamp(c, to_s);
	if (!text || !canvas_fits(c, from_s, to_s, text))
		return false;

	canvas_write(
		c,
		"set label %s at first %.6f, first %.6f center front noenhanced textcolor rgb "
		"%s font ',10'\n",
		text, (from_s + to_s) / 2, y, ink);
	return true;
}

bool canvas_shows_action(const struct findings *f, const struct action_finding *a)
{
	return !a->failed && timeline_shows_action(f, (size_t)(a - f->actions));
}

void canvas_backdrop(const struct canvas *c)
{
	const struct findings *f = c->w->f;

	for (size_t i = 0, n = 0; i < c->w->plan->n_phases; i++) {
		double from_s = canvas_seconds(c, f->phases[i].begin_ns);

		i = canvas_last_of_number(c, i);
		if (f->phases[i].begun && n++ % 2 == 0)
			canvas_write(
				c,
				"set object rect from first %.6f, graph 0 to first %.6f, graph 1 "
				"behind fc rgb '" INK_PALE "' fs solid 1 noborder\n",
				canvas_clamp(c, from_s),
				canvas_clamp(c, canvas_seconds(c, f->phases[i].end_ns)));
	}
	for (size_t i = 0; i < f->n_actions; i++) {
		double s = canvas_seconds(c, ns_max(f->actions[i].requested_ns, 0));

		if (canvas_shows_action(f, &f->actions[i]))
			canvas_write(
				c,
				"set arrow from first %.6f, graph 0 to first %.6f, graph 1 nohead "
				"front lc rgb '" INK_TEXT "' lw 1 dt 3\n",
				s, s);
	}
}
