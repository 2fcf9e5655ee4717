/* chart.c - the timeline and the chart of a load test as SVG: their frame and their style. */
#include "runner/report/document/canvas.h"
#include "runner/report/document/sections.h"
#include "runner/report/timeline/look_inks.h"

/* Appends the picture around all that has been drawn on `c`. */
static void chart_finish(const struct canvas *c, const char *title, struct strbuf *out)
{
	SCOPED(strbuf_release) struct strbuf style = {};

	strbuf_addstr(
		&style, SVG_STYLE
		".kp-band{fill:#f1f3f7}.kp-phase{fill:#e4e7ed;stroke:#fff}.kp-second{fill:#7cc4ee}"
		".kp-unknown{stroke:#566070;stroke-dasharray:3 2}"
		".kp-axis{stroke:#566070}.kp-grid{stroke:#d0d6de;stroke-width:.6}"
		".kp-action{stroke:#566070;stroke-width:.8;stroke-dasharray:3 2}"
		".kp-curve{fill:none;stroke-linejoin:round}.kp-due{fill:none;stroke-dasharray:1.5 2.5}");
	for (enum bar_look look = 0; look < LOOK_COUNT; look++)
		strbuf_addf(&style, ".kp-%s{fill:%s}", look_inks[look].name,
			    look_inks[look].colour);
	svg_begin(out, c->top, title, strbuf_text(&style));
	strbuf_addf(out, "%s\n</svg>\n", strbuf_text(c->out));
}

static void chart_draw_title(struct canvas *c)
{
	const char *title = plan_title_in(c->w->plan, c->w->lang);

	if (c->w->n_runs > 1)
		title = message_textf("%s — %s", title, loaded_run_name(c->w->loaded)).en;
	(void)draw_text(c->out,
			(struct text_place){CANVAS_MARGIN, c->top + CANVAS_BASELINE,
					    CANVAS_RIGHT - CANVAS_MARGIN, FONT_LARGE,
					    nullptr},
			title);
	c->top += CANVAS_LINE + CANVAS_MARGIN;
}

static void chart_draw_run(struct canvas *c)
{
	SCOPED(ids_release) struct ids workloads = {};

	c->time = (struct span){c->w->f->begin_ns, c->w->f->end_ns};
	if (c->w->is_verbose)
		chart_draw_title(c);
	canvas_draw_lanes(c);
	for (size_t i = 0; c->w->is_verbose && i < c->w->plan->n_workloads; i++)
		ids_add_once(&workloads, (int32_t)i);
	canvas_draw_curves(c, &workloads, false);
}

void chart_of_runs(const struct report_request *t, struct strbuf *out)
{
	SCOPED(strbuf_release) struct strbuf body = {};
	struct canvas c = {.out = &body, .top = CANVAS_MARGIN, .has_backdrop = true};
	struct message_list names = {};

	for (const struct loaded_run *run = t->runs; run < t->runs + t->len; run++) {
		const struct writer w = {.loaded = run,
					 .f = &run->f,
					 .plan = &run->f.run->header.plan,
					 .lang = t->lang,
					 .is_verbose = t->is_verbose,
					 .n_runs = t->len};

		c.w = &w;
		chart_draw_run(&c);
		c.w = nullptr;
		message_list_add(&names, message_text(w.plan->name));
	}
	chart_finish(&c, message_list_join(&names, ", ").en, out);
}

bool chart_of_load_tests(const struct writer *w, size_t first_phase, size_t last_phase,
			 struct strbuf *out)
{
	constexpr int numbers_width = 54;
	SCOPED(strbuf_release) struct strbuf body = {};
	SCOPED(ids_release) struct ids tests = {};
	struct canvas c = {.w = w,
			   .out = &body,
			   .time = {INT64_MAX, INT64_MIN},
			   .left = numbers_width};

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct perf_finding *p = w->f->workloads[i].perf;
		int phase = w->plan->workloads[i].begin_phase;

		if (!p || p->from_ns == NEVER || p->to_ns <= p->from_ns ||
		    phase < (int)first_phase || phase > (int)last_phase)
			continue;
		ids_add_once(&tests, (int32_t)i);
		c.time = (struct span){ns_min(c.time.from_ns, p->from_ns),
				       ns_max(c.time.to_ns, p->to_ns)};
	}
	canvas_draw_curves(&c, &tests, true);
	if (body.len)
		chart_finish(&c, canvas_words(&c, MSG_LOAD_CHART_ALT), out);
	return body.len > 0;
}
