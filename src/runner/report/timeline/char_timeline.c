#include "runner/report/timeline/char_timeline.h"

#include "base/layout.h"
#include "base/mem.h"
#include "runner/report/render/phase_title.h"

#define HOUR (3600 * NS_PER_S)

static size_t cells_of(int64_t length, int64_t cell)
{
	return length > 0 ? (size_t)((length - 1) / cell + 1) : 0;
}

struct char_timeline char_timeline_fit(const struct findings *f, size_t columns)
{
	static const int64_t round_ms[] = {
		50,   100,   200,   250,   500,   1000,  1500,   2000,   3000,  4000,
		5000, 10000, 15000, 20000, 30000, 60000, 120000, 300000, 600000};
	int64_t length = f->end_ns - f->begin_ns;
	int64_t hours = length / ((int64_t)columns * HOUR) + 1;
	int64_t cell = hours * HOUR;

	for (size_t i = ARRAY_LEN(round_ms); i-- > 0;)
		if (cells_of(length, round_ms[i] * NS_PER_MS) <= columns)
			cell = round_ms[i] * NS_PER_MS;
	return (struct char_timeline){.f = f,
				      .from_ns = f->begin_ns,
				      .cell_ns = cell,
				      .cells = cells_of(length, cell)};
}

void char_timeline_axis(const struct char_timeline *s, struct strbuf *out)
{
	size_t next = 0;

	for (size_t i = 0; i < s->cells; i++) {
		char mark[24];
		int n;

		if (i < next)
			continue;
		if (i % 10 != 0) {
			strbuf_addch(out, ' ');
			continue;
		}
		n = snprintf(mark, sizeof(mark), "%g", ns_to_s((int64_t)i * s->cell_ns));
		if (i + (size_t)n > s->cells)
			break;
		strbuf_addstr(out, mark);
		next = i + (size_t)n;
	}
}

/* ---- a row ---- */

static const char *const workload_signs[LOOK_COUNT] = {
	[LOOK_IDLE] = "·",     [LOOK_FINE] = "█",    [LOOK_NAMED] = "█",
	[LOOK_DEGRADED] = "▓", [LOOK_SILENT] = "▄",  [LOOK_PARTLY] = "▒",
	[LOOK_DOWN] = "░",     [LOOK_UNKNOWN] = "?", [LOOK_HIT] = "x",
	[LOOK_PAUSED] = "=",   [LOOK_STOPPED] = "_", [LOOK_RUNNING] = "─",
	[LOOK_ERRORS] = "!",
};

/* The bars from `first` on are those that have not ended before the cell. */
static char char_of_phases(const struct timeline_row *r, size_t first, struct span cell)
{
	char mark = ' ';

	for (size_t i = first; i < r->len && r->bars[i].from_ns < cell.to_ns; i++)
		if (r->bars[i].from_ns >= cell.from_ns)
			mark = (char)(r->bars[i].value <= 9 && mark == ' '
					      ? '0' + r->bars[i].value
					      : '+');
	return mark;
}

/* NULL: no bar reaches into the cell. */
static const struct row_bar *worst_bar_in(const struct timeline_row *r, size_t first,
					  struct span cell)
{
	const struct row_bar *b = NULL;

	for (size_t i = first; i < r->len && r->bars[i].from_ns < cell.to_ns; i++)
		if (r->bars[i].to_ns > cell.from_ns && (!b || r->bars[i].rank >= b->rank))
			b = &r->bars[i];
	return b;
}

const struct row_bar *char_timeline_bar(const struct char_timeline *s,
					const struct timeline_row *r, size_t cell)
{
	int64_t from_ns = s->from_ns + (int64_t)cell * s->cell_ns;

	return worst_bar_in(r, 0, (struct span){from_ns, from_ns + s->cell_ns});
}

static void char_add_worst(const struct timeline_row *r, size_t first, struct span cell,
			   struct strbuf *out)
{
	const struct row_bar *b = worst_bar_in(r, first, cell);

	if (b && (r->kind == ROW_WORKLOAD || r->kind == ROW_YOURS))
		strbuf_addstr(out, workload_signs[b->look]);
	else if (!b || b->value < 0)
		strbuf_addch(out, b && b->look == LOOK_DOWN ? '-' : ' ');
	else if (b->look == LOOK_UNKNOWN)
		strbuf_addch(out, '?');
	else
		strbuf_addf(out, "%d",
			    r->kind == ROW_CONTROLLER ? b->value % 10
			    : b->value > 9            ? 9
						      : b->value);
}

/* The scenario's own numbers, each where it first begins, or as soon after as there is room. */
static void char_add_own_numbers(const struct char_timeline *s,
				 const struct timeline_row *r, struct strbuf *out)
{
	char *last = xstrdup("");
	size_t used = 0;

	for (size_t i = 0; i < r->len; i++) {
		char *number = phase_number_text(&s->f->run->header.plan,
						 (size_t)r->bars[i].value - 1, LANG_EN);
		size_t at = (size_t)((r->bars[i].from_ns - s->from_ns) / s->cell_ns);

		at = used && at <= used ? used + 1 : at;
		if (strcmp(number, last) != 0 && at + layout_width(number) <= s->cells) {
			strbuf_addf(out, "%*s%s", (int)(at - used), "", number);
			used = at + layout_width(number);
		}
		free(last);
		last = number;
	}
	free(last);
	strbuf_addf(out, "%*s", (int)(s->cells - used), "");
}

static void char_add_cells(const struct char_timeline *s, const struct timeline_row *r,
			   struct strbuf *out)
{
	size_t first = 0;

	if (r->kind == ROW_PHASES &&
	    phases_have_own_numbers(&s->f->run->header.plan, LANG_EN)) {
		char_add_own_numbers(s, r, out);
		return;
	}
	for (size_t i = 0; i < s->cells; i++) {
		int64_t from_ns = s->from_ns + (int64_t)i * s->cell_ns;
		struct span cell = {from_ns, from_ns + s->cell_ns};

		while (first < r->len && r->bars[first].to_ns < from_ns)
			first++;
		if (r->kind == ROW_PHASES)
			strbuf_addch(out, char_of_phases(r, first, cell));
		else
			char_add_worst(r, first, cell, out);
	}
}

void char_timeline_row(const struct char_timeline *s, enum row_kind kind, size_t index,
		       struct strbuf *out)
{
	struct timeline_row r = timeline_row_make(s->f, kind, index);

	char_add_cells(s, &r, out);
	timeline_row_release(&r);
}

char *char_timeline_legend(const struct legend *l, enum lang lang)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < l->len; i++)
		strbuf_addf(&text, "%s%s %s", i ? "  " : "",
			    workload_signs[l->key[i].look],
			    phrase_template(l->key[i].state, lang));
	return strbuf_detach(&text);
}

/* ---- all rows ---- */

enum {
	LABEL_MAX = 30,
	ROWS_APART = 12, /* of a kind: if there are more, identical ones share a line */
	MORE_WIDTH = 5   /* " +999" */
};

struct char_line {
	struct timeline_row row;
	char *label;
	struct strbuf cells;
	bool is_crowded;
	/* By an earlier one that looks the same. */
	bool is_shown;
};

static bool char_lines_are_akin(const struct char_line *a, const struct char_line *b)
{
	return strcmp(a->row.what.en, b->row.what.en) == 0;
}

static size_t char_lines_make(const struct findings *f, enum lang lang,
			      struct char_line **out)
{
	static const enum row_kind kinds[] = {ROW_PHASES, ROW_WORKLOAD,
					      ROW_YOURS,  ROW_CONTROLLER,
					      ROW_ISR,    ROW_NODES_RUNNING};
	size_t len = 0;

	*out = NULL;
	for (size_t k = 0; k < ARRAY_LEN(kinds); k++)
		for (size_t i = 0; i < timeline_rows_count(f, kinds[k]); i++) {
			struct char_line *l;

			if (kinds[k] == ROW_WORKLOAD && f->workloads[i].perf)
				continue; /* nothing was due at a time */
			l = GROW(*out, len);
			l->row = timeline_row_make(f, kinds[k], i);
			l->label = kinds[k] == ROW_PHASES
					   ? xstrdup(phrase_template(MSG_ROW_PHASE_START,
								     lang))
					   : timeline_row_label(&l->row, lang);
		}
	for (size_t i = 0; i < len; i++) {
		size_t n_akin = 0;

		for (size_t k = 0; k < len; k++)
			n_akin += char_lines_are_akin(&(*out)[i], &(*out)[k]);
		(*out)[i].is_crowded = n_akin > ROWS_APART;
	}
	return len;
}

/* Appends the first of `n` lines, for the others that look the same as well. */
static void char_line_write(struct char_line *l, size_t n, size_t indent, size_t width,
			    struct strbuf *out)
{
	char more[24] = "";
	size_t n_same = 0;

	for (size_t i = 1; l->is_crowded && i < n; i++)
		if (char_lines_are_akin(l, &l[i]) &&
		    strcmp(strbuf_text(&l->cells), strbuf_text(&l[i].cells)) == 0) {
			l[i].is_shown = true;
			(void)snprintf(more, sizeof(more), " +%zu", ++n_same);
		}
	strbuf_addf(out, "%*s", (int)indent, "");
	layout_pad(out, l->label, width - strlen(more));
	strbuf_addf(out, "%s  %s", more, strbuf_text(&l->cells));
	layout_end_line(out);
}

/* "^ kafka1 killed" with the mark in column `at`; where the line ends too soon, "kafka1 killed ^". False: no room. */
static bool char_action_add(struct strbuf *line, size_t columns, size_t at,
			    const char *text)
{
	size_t used = layout_width(strbuf_text(line)), len = layout_width(text) + 2;
	bool is_left = at + len > columns && at + 1 >= len;
	size_t from = is_left ? at + 1 - len : at;

	if (used && from < used + 2)
		return false;
	strbuf_addf(line, "%*s%s", (int)(from - used), "", is_left ? "" : "^ ");
	layout_pad(line, text,
		   from + len > columns && columns > from + 2 ? columns - from - 2
							      : len - 2);
	strbuf_addstr(line, is_left ? " ^" : "");
	return true;
}

static void char_actions_write(const struct char_timeline *s, size_t indent,
			       size_t margin, size_t width, enum lang lang,
			       struct strbuf *out)
{
	enum { LINES = 8 };
	struct timeline_row r = timeline_row_make(s->f, ROW_ACTIONS, 0);
	struct strbuf lines[LINES + 1] = {0};
	size_t left_out = 0;

	for (size_t i = 0; i < r.len; i++) {
		size_t at = (size_t)((r.bars[i].from_ns - s->from_ns) / s->cell_ns),
		       k = 0;

		while (k < LINES &&
		       !char_action_add(&lines[k], width - indent - margin, at,
					message_in(&r.bars[i].text, lang)))
			k++;
		left_out += k == LINES;
	}
	if (left_out)
		strbuf_addf(&lines[LINES], "+ %zu %s", left_out,
			    phrase_template(MSG_PAGE_MORE_LEFT_OUT, lang));
	for (size_t k = 0; k <= LINES && lines[k].len; k++) {
		strbuf_addf(out, "%*s", (int)indent, "");
		layout_pad(out, k ? "" : phrase_template(MSG_ROW_ACTIONS, lang), margin);
		strbuf_addstr(out, strbuf_text(&lines[k]));
		layout_end_line(out);
		strbuf_release(&lines[k]);
	}
	timeline_row_release(&r);
}

struct char_chart char_chart_make(const struct findings *f, size_t indent, size_t width,
				  enum lang lang)
{
	struct char_line *lines;
	size_t len = char_lines_make(f, lang, &lines), label = 0;
	struct strbuf text = STRBUF_INIT;
	struct legend legend = {0};
	struct char_timeline s;
	bool is_crowded = false;
	char *keys;

	for (size_t i = 0; i < len; i++) {
		label = layout_width(lines[i].label) > label
				? layout_width(lines[i].label)
				: label;
		is_crowded |= lines[i].is_crowded;
	}
	label = (label < LABEL_MAX ? label : LABEL_MAX) + (is_crowded ? MORE_WIDTH : 0);
	s = char_timeline_fit(f, width - indent - label - 2);
	strbuf_addf(&text, "%*s", (int)indent, "");
	layout_pad(&text, phrase_template(MSG_ROW_SECONDS, lang), label + 2);
	char_timeline_axis(&s, &text);
	layout_end_line(&text);
	for (size_t i = 0; i < len; i++)
		char_add_cells(&s, &lines[i].row, &lines[i].cells);
	for (size_t i = 0; i < len; i++) {
		if (!lines[i].is_shown)
			char_line_write(&lines[i], len - i, indent, label, &text);
		timeline_row_release(&lines[i].row);
		strbuf_release(&lines[i].cells);
		free(lines[i].label);
	}
	free(lines);
	char_actions_write(&s, indent, label + 2, width, lang, &text);
	legend_add(&legend, f, ROW_WORKLOAD);
	legend_add(&legend, f, ROW_YOURS);
	keys = char_timeline_legend(&legend, lang);
	if (is_crowded) {
		char *both = xasprintf("%s;  %s", keys,
				       phrase_template(MSG_ROWS_MERGED, lang));

		free(keys);
		keys = both;
	}
	return (struct char_chart){s.cells, s.cell_ns, strbuf_detach(&text), keys};
}
