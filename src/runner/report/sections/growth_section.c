/* growth_section.c - the records that the topics of the user's programs got in each phase. */
#include "runner/analyse/subjects/subject.h"
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/section_list.h"

enum { GROWTH_TOPICS = 4 };

struct growth_columns {
	const struct watch_finding *topic[GROWTH_TOPICS];
	/* What no row has so far; -1: unknown. */
	int64_t rest[GROWTH_TOPICS];
	size_t len;
};

static void growth_add_count(const struct report *r, struct table *t, int64_t records)
{
	report_add_cell(r, t,
			records < 0 ? message_text("?")
				    : message_number((uint64_t)records));
}

static void growth_add_phase(const struct report *r, struct table *t,
			     struct growth_columns *c, size_t phase)
{
	const struct phase_finding *p = &r->f->phases[phase];
	char *title = phase_title_text(&r->f->run->header.plan, phase, r->lang);

	report_add_cell(r, t, message_pair(title, title));
	free(title);
	for (size_t i = 0; i < c->len; i++) {
		int64_t records = topic_growth_within(
			r->f, c->topic[i], (struct span){p->begin_ns, p->end_ns});

		growth_add_count(r, t, records);
		c->rest[i] = records < 0 ? -1 : c->rest[i] - records;
	}
}

void section_topic_growth(const struct report *r)
{
	static const char *const aligns[GROWTH_TOPICS] = {"lr", "lrr", "lrrr", "lrrrr"};
	const struct plan *plan = &r->f->run->header.plan;
	struct growth_columns c = {0};
	struct table t = {0};
	size_t n = 0;

	for (struct subject s = {0}; plan->n_programs && subject_next_written(r->f, &s);)
		if (n++ < GROWTH_TOPICS) {
			c.rest[c.len] = topic_growth(s.watch);
			c.topic[c.len++] = s.watch;
		}
	if (!c.len)
		return;
	t.align = aligns[c.len - 1];
	TABLE_TITLES(r, &t, MSG_T_PHASE);
	for (size_t i = 0; i < c.len; i++)
		report_add_cell(r, &t, watch_name(c.topic[i]));
	for (size_t i = 0; i < plan->n_phases; i++)
		if (r->f->phases[i].begun)
			growth_add_phase(r, &t, &c, i);
	report_add_cell(r, &t, MESSAGE_PLAIN(TOTALS_OUTSIDE));
	for (size_t i = 0; i < c.len; i++)
		growth_add_count(r, &t, c.rest[i]);
	report_add_cell(r, &t, MESSAGE_PLAIN(WHOLE_RUN));
	for (size_t i = 0; i < c.len; i++)
		growth_add_count(r, &t, topic_growth(c.topic[i]));
	report_add_table(r, &t, phrase_template(MSG_TOTALS_TITLE, r->lang), true);
	report_add_left_out(r, n, c.len);
}
