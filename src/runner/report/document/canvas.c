#include "runner/report/document/canvas.h"

#include <math.h>

int canvas_x(const struct canvas *c, int64_t at_ns)
{
	int64_t whole_ns = ns_max(span_ns(c->time), 1);
	int64_t part_ns = ns_min(ns_max(at_ns, c->time.from_ns) - c->time.from_ns,
				 whole_ns);

	return c->left +
	       (int)lround((double)part_ns / (double)whole_ns * (CANVAS_RIGHT - c->left));
}

const char *canvas_words(const struct canvas *c, enum msg_id id)
{
	return phrase_template(id, c->w->lang);
}

double canvas_round_step(double least)
{
	double step = pow(10, floor(log10(least)));

	if (least <= step)
		return step;
	if (least <= 2 * step)
		return 2 * step;
	return step * (least <= 5 * step ? 5 : 10);
}

const char *canvas_number(const struct canvas *c, double value)
{
	int digits = 0;

	while (digits < 3 && fabs(remainder(value * pow(10, digits), 1)) > 1e-6)
		digits++;
	return w_plain(c->w, message_decimal(value, digits));
}

bool canvas_label(const struct canvas *c, struct picture_box in, const char *text,
		  const char *look)
{
	if (!text || !*text || picture_text_width(text, FONT_PLAIN) + 2 > in.width)
		return false;
	(void)draw_text(c->out,
			(struct text_place){in.x + in.width / 2, in.y + in.height / 2 + 4,
					    in.width, FONT_PLAIN, look ? look : "kp-m"},
			text);
	return true;
}

int canvas_flow(struct canvas *c, int *x, int lead, const char *text)
{
	constexpr int gap = 10;
	int start = *x;

	if (start > c->left &&
	    start + lead + picture_text_width(text, FONT_PLAIN) > CANVAS_RIGHT) {
		start = c->left;
		c->top += CANVAS_LINE;
	}
	*x = start + lead + gap +
	     draw_text(c->out,
		       (struct text_place){start + lead, c->top + CANVAS_BASELINE,
					   CANVAS_RIGHT - start - lead, FONT_PLAIN,
					   nullptr},
		       text);
	return start;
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

void canvas_action_line(const struct canvas *c, int x, int from_y, int to_y)
{
	strbuf_addf(c->out, "<path class=\"kp-action\" d=\"M%d %dV%d\"/>", x, from_y,
		    to_y);
}

void canvas_backdrop(const struct canvas *c, int height)
{
	const struct phase_finding *p = c->w->f->phases;

	if (!c->has_backdrop)
		return;
	for (size_t i = 0, n = 0; i < c->w->plan->n_phases && p[i].begun; i++) {
		int x = canvas_x(c, p[i].begin_ns);

		i = canvas_last_of_number(c, i);
		if (n++ % 2)
			draw_rect(c->out, "band",
				  (struct picture_box){x, c->top,
						       canvas_x(c, p[i].end_ns) - x,
						       height},
				  0);
	}

	SCOPED(timeline_row_release)
	struct timeline_row actions = timeline_row_make(c->w->f, ROW_ACTIONS, 0);
	int last_x = -1;

	for (size_t i = 0; i < actions.len; i++) {
		int x = canvas_x(c, actions.bars[i].from_ns);

		if (x != last_x)
			canvas_action_line(c, x, c->top, c->top + height);
		last_x = x;
	}
}

void canvas_axis(struct canvas *c, enum msg_id title)
{
	constexpr int ticks_most = 10;
	constexpr int tick = 3;
	constexpr int room = 60;
	double whole = ns_to_s(span_ns(c->time));
	double step = canvas_round_step(fmax(whole / ticks_most, 0.001));

	strbuf_addf(c->out, "\n<path class=\"kp-axis\" d=\"M%d %dH%d\"/>", c->left,
		    c->top, CANVAS_RIGHT);
	for (int i = 0; i * step <= whole; i++) {
		int x = canvas_x(c,
				 c->time.from_ns + llround(i * step * (double)NS_PER_S));

		strbuf_addf(c->out, "<path class=\"kp-axis\" d=\"M%d %dv%d\"/>", x,
			    c->top, tick);
		(void)canvas_label(
			c,
			(struct picture_box){x - room / 2, c->top + 2, room, CANVAS_LINE},
			canvas_number(c, i * step), "kp-m kp-dim");
	}
	c->top += CANVAS_LINE;
	(void)canvas_label(c,
			   (struct picture_box){c->left, c->top, CANVAS_RIGHT - c->left,
						CANVAS_LINE},
			   canvas_words(c, title), "kp-m kp-dim");
	c->top += CANVAS_LINE + CANVAS_MARGIN;
}
