/* short_timeline.c - the timeline of the last screen: a line for each workload, program, group and topic. */
#include "runner/report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/story.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/sections/workload_story.h"
#include "runner/report/timeline/char_timeline.h"

enum {
	LABEL_LEAST = 16, /* "in-sync replicas" */

	LABEL_MOST = 22,
	AFTER_ROW = 16, /* "  longest outage" */
};

/* "checkout writes". A long name stands alone. Caller frees. */
static char *short_label(const struct text *t, size_t i)
{
	static const char *const does[OPERATION_COUNT] = {
		[OPERATION_PRODUCE] = "writes",
		[OPERATION_CONSUME] = "reads",
		[OPERATION_METADATA] = "lists topics",
		[OPERATION_DESCRIBE] = "asks quorum",
		[OPERATION_ADMIN] = "configures",
		[OPERATION_NEW_CLIENT] = "connects",
		[OPERATION_GROUP] = "joins groups",
		[OPERATION_HTTP] = "requests",
		[OPERATION_COMMAND] = "requests",
		[OPERATION_RECORD] = "writes"};
	const char *name = t->plan->workloads[i].name;
	char *label = xasprintf("%s %s", name, does[t->f->workloads[i].operation]);

	if (layout_width(label) > LABEL_MOST)
		label[strlen(name)] = '\0';
	return label;
}

static size_t short_label_width(const struct text *t)
{
	size_t widest = LABEL_LEAST;

	for (size_t i = 0; i < t->plan->n_workloads; i++) {
		char *label = short_label(t, i);
		size_t width = layout_width(label);

		widest = width > widest ? width : widest;
		free(label);
	}
	for (size_t i = 0; i < watch_rows_count(t->f) && i < SCREEN_WORKLOADS; i++) {
		struct timeline_row r = timeline_row_make(t->f, ROW_YOURS, i);
		size_t width = layout_width(r.what.en) +
			       (r.name ? 1 + layout_width(r.name) : 0);

		widest = width > widest ? width : widest;
		timeline_row_release(&r);
	}
	return widest < LABEL_MOST ? widest : LABEL_MOST;
}

/* Cuts the middle, because names such as those of retry topics differ at their end. */
static void short_pad_name(struct strbuf *out, const char *label, size_t width)
{
	size_t all = layout_width(label);
	const char *end = all > width ? label + utf8_skip(label, strlen(label),
							  all - width / 3)
				      : "";

	layout_pad(out, label, width - layout_width(end));
	strbuf_addstr(out, end);
}

/* A name that has no room gives way to a number of the scenario's own, or else is cut. */
static void short_print_phase(const struct text *t, size_t phase, size_t room,
			      struct strbuf *out)
{
	enum { LETTERS_LEAST = 4 };
	const char *shown = t->plan->phases[phase].name;
	SCOPED(text_free) char *number = phase_number_text(t->plan, phase, LANG_EN);

	if (layout_width(shown) > room && phases_have_own_numbers(t->plan, LANG_EN))
		shown = layout_width(number) <= room ? number : "";
	else if (layout_width(shown) > room && room < LETTERS_LEAST)
		shown = "";
	strbuf_addch(out, '|');
	layout_pad(out, shown, room);
}

/* "|steady |one node down": each phase from the column that it begins in. */
static void short_print_phases(const struct text *t, const struct char_timeline *s,
			       size_t width, struct strbuf *out)
{
	size_t at = 0;

	layout_pad(out, "phase", width + 2);
	for (size_t i = 0; i < t->plan->n_phases && t->f->phases[i].begun; i++) {
		const struct phase_finding *p = &t->f->phases[i];
		size_t from = (size_t)((p->begin_ns - t->f->begin_ns) / s->cell_ns);
		size_t to = i + 1 < t->plan->n_phases && p[1].begun
				    ? (size_t)((p[1].begin_ns - t->f->begin_ns) /
					       s->cell_ns)
				    : s->cells + AFTER_ROW;

		if (from < at || to <= from)
			continue;
		strbuf_addf(out, "%*s", (int)(from - at), "");
		short_print_phase(t, i, to - from - 1, out);
		at = to;
	}
	layout_end_line(out);
}

/* "seconds  0    10    20": the clock of the lines above. */
static void short_print_axis(const struct text *t, const struct char_timeline *s,
			     size_t width, struct strbuf *out)
{
	struct strbuf axis = STRBUF_INIT;

	char_timeline_axis(s, &axis);
	layout_pad(out, "seconds", width + 2);
	layout_pad(out, strbuf_text(&axis), s->cells + 2);
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (setbacks_of_run(t->f, i).outage.ns) {
			strbuf_addstr(out, "longest outage");
			break;
		}
	layout_end_line(out);
	strbuf_release(&axis);
}

static void short_print_row(const struct text *t, const struct char_timeline *s, size_t i,
			    size_t width, struct strbuf *out)
{
	struct longest l = setbacks_of_run(t->f, i).outage;
	char *label = short_label(t, i);

	layout_pad(out, label, width);
	strbuf_addstr(out, "  ");
	char_timeline_row(s, ROW_WORKLOAD, i, out);
	if (l.ns > 0)
		strbuf_addf(out, "  " BAD_TEXT("%s"),
			    message_outage_briefly(l.ns, l.bar_ns, OUTAGE_IN_COLUMN).en);
	strbuf_addch(out, '\n');
	free(label);
}

static void short_print_your_row(const struct text *t, const struct char_timeline *s,
				 size_t i, size_t width, struct strbuf *out)
{
	struct subject of;
	const struct subject_outage longest = watch_of_row(t->f, i, &of)
						      ? subject_longest_outage(t->f, &of)
						      : (struct subject_outage){};
	struct timeline_row r = timeline_row_make(t->f, ROW_YOURS, i);
	char *label = timeline_row_label(&r, LANG_EN);

	short_pad_name(out, label, width);
	strbuf_addstr(out, "  ");
	char_timeline_row(s, ROW_YOURS, i, out);
	if (longest.ns) {
		struct message m = message_outage_briefly(longest.ns, 0,
							  OUTAGE_IN_COLUMN);

		if (longest.is_partly_seen)
			m = MESSAGE(PICTURE_AT_LEAST, m);
		strbuf_addf(out, "  " BAD_TEXT("%s"), m.en);
	}
	layout_end_line(out);
	timeline_row_release(&r);
	free(label);
}

static void short_mark_looks(const struct char_timeline *s, enum row_kind kind,
			     bool is_drawn[LOOK_COUNT])
{
	for (size_t i = 0, shown = 0;
	     i < timeline_rows_count(s->f, kind) && shown < SCREEN_WORKLOADS; i++) {
		struct timeline_row r;

		if (kind == ROW_WORKLOAD && s->f->workloads[i].perf)
			continue;
		r = timeline_row_make(s->f, kind, i);
		for (size_t k = 0; k < s->cells; k++) {
			const struct row_bar *b = char_timeline_bar(s, &r, k);

			if (b)
				is_drawn[b->look] = true;
		}
		timeline_row_release(&r);
		shown++;
	}
}

/* Without the states that a worse one hides in every column. */
static struct legend short_legend(const struct char_timeline *s)
{
	struct legend all = {0}, drawn = {0};
	bool is_drawn[LOOK_COUNT] = {false};

	legend_add(&all, s->f, ROW_WORKLOAD);
	legend_add(&all, s->f, ROW_YOURS);
	short_mark_looks(s, ROW_WORKLOAD, is_drawn);
	short_mark_looks(s, ROW_YOURS, is_drawn);
	for (size_t i = 0; i < all.len; i++)
		if (is_drawn[all.key[i].look])
			drawn.key[drawn.len++] = all.key[i];
	return drawn;
}

/* Below the rows, or farther left if one line is enough then. A key is never broken. */
static void short_print_legend(const struct text *t, const struct char_timeline *s,
			       size_t indent, struct strbuf *out)
{
	struct legend all = short_legend(s);
	char *keys, *scale = xasprintf("%g s a column", ns_to_s(s->cell_ns));
	size_t width, at;

	keys = char_timeline_legend(&all, LANG_EN);
	width = strlen(scale) + 2 + layout_width(keys);
	if (indent + width > t->width && width <= t->width)
		indent = t->width - width;
	strbuf_addf(out, "%*s%s", (int)indent, "", scale);
	at = indent + strlen(scale);
	for (size_t i = 0; i < all.len; i++) {
		free(keys);
		keys = char_timeline_legend(&(struct legend){{all.key[i]}, 1}, LANG_EN);
		at += 2 + layout_width(keys);
		if (at > t->width) {
			strbuf_addf(out, "\n%*s", (int)indent - 2, "");
			at = indent + layout_width(keys);
		}
		strbuf_addf(out, "  %s", keys);
	}
	strbuf_addch(out, '\n');
	free(scale);
	free(keys);
}

static bool text_any_has_due_times(const struct text *t)
{
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf)
			return true;
	return false;
}

void short_print_timeline(const struct text *t, size_t cluster_rows)
{
	size_t width = short_label_width(t), shown = 0, yours = watch_rows_count(t->f);
	SCOPED(strbuf_release) struct strbuf lines = STRBUF_INIT;
	struct char_timeline s;

	if ((!text_any_has_due_times(t) && !yours) || t->f->end_ns <= t->f->begin_ns)
		return;
	s = char_timeline_fit(t->f, t->width - width - 2 - AFTER_ROW);
	if (s.cells == 0)
		return;
	short_print_axis(t, &s, width, &lines);
	short_print_phases(t, &s, width, &lines);
	short_print_cluster(&s, width, cluster_rows, &lines);
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf && shown++ < SCREEN_WORKLOADS)
			short_print_row(t, &s, i, width, &lines);
	if (shown > SCREEN_WORKLOADS)
		strbuf_addf(&lines, "and %zu more workloads\n", shown - SCREEN_WORKLOADS);
	for (size_t i = 0; i < yours && i < SCREEN_WORKLOADS; i++)
		short_print_your_row(t, &s, i, width, &lines);
	if (yours > SCREEN_WORKLOADS)
		strbuf_addf(&lines, "and %zu more of yours\n", yours - SCREEN_WORKLOADS);
	short_print_legend(t, &s, width + 2, &lines);
	(void)tree_add(t->tree, BLOCK_RAW, "%s\n", strbuf_text(&lines));
}
