/* text.c - a comparison as text. */
#include "runner/report/text/text.h"
#include "base/layout.h"
#include "base/mem.h"
#include "model/plan/client_kind.h"
#include "runner/report/compare/parts.h"
#include "runner/report/timeline/char_timeline.h"

struct compare_output {
	const struct comparison *c;
	struct tree *tree;
};

static const char *const words[] = {
	[DIFFERENCE_NONE] = "-",         [DIFFERENCE_CAVEAT] = "not judged",
	[DIFFERENCE_SAME] = "equal",     [DIFFERENCE_WITHIN] = "within error bars",
	[DIFFERENCE_CHANCE] = "unclear", [DIFFERENCE_OTHER] = "differs",
	[DIFFERENCE_BETTER] = "better",  [DIFFERENCE_WORSE] = "WORSE",
};

static const char *const meanings[] = {
	[DIFFERENCE_NONE] = "one of the runs has no such value",
	[DIFFERENCE_CAVEAT] =
		"one of the values is not reliable, for the reason beside it",
	[DIFFERENCE_SAME] = "the values are equal",
	[DIFFERENCE_WITHIN] = "the difference is not larger than the error bars",
	[DIFFERENCE_CHANCE] =
		"repeated runs can differ by this much, so it may be chance",
	[DIFFERENCE_OTHER] =
		"the difference is larger than the error bars, but neither value is better",
	[DIFFERENCE_BETTER] = "better than in A beyond the error bars and the tolerance",
	[DIFFERENCE_WORSE] = "worse than in A beyond the error bars and the tolerance",
};

static void compare_print_runs(const struct compare_output *p)
{
	struct table table = {.align = "llll"};

	for (size_t i = 0; i < p->c->len; i++) {
		const struct loaded_run *run = &p->c->runs[i];

		TABLE_ADD(&table, LETTER(i), run->dir, run->run.header.plan.name);
		table_add(&table, "%s: %s", verdict_name(run->v.overall),
			  run->v.sentence.en);
	}
	(void)tree_add_table(p->tree, &table);
}

/* What and a column per run, or per run after the first a second one. Caller frees. */
static char *compare_column_alignment(const struct compare_output *p, bool differences)
{
	struct strbuf align = STRBUF_INIT;

	strbuf_addch(&align, 'l');
	for (size_t i = 0; i < p->c->len; i++)
		strbuf_addstr(&align, differences && i ? "rf" : differences ? "r" : "f");
	return strbuf_detach(&align);
}

static void compare_print_settings(const struct compare_output *p)
{
	SCOPED(text_free) char *align = compare_column_alignment(p, false);
	struct table table = {.align = align};

	if (p->c->n_settings) {
		TABLE_ADD(&table, "");
		for (size_t i = 0; i < p->c->len; i++)
			TABLE_ADD(&table, LETTER(i));
	}
	for (size_t i = 0; i < p->c->n_settings; i++) {
		const struct compared_setting *s = &p->c->settings[i];

		TABLE_ADD(&table, s->what);
		for (size_t r = 0; r < p->c->len; r++)
			TABLE_ADD(&table, s->of[r] ? s->of[r] : "-");
	}
	tree_add_heading(p->tree, 1, "different settings", NULL);
	tree_open(p->tree);
	if (table.len)
		(void)tree_add_table(p->tree, &table);
	tree_close(p->tree);
}

static void compare_print_unshared(const struct compare_output *p)
{
	tree_add_heading(p->tree, 1, "not compared", NULL);
	tree_open(p->tree);
	for (size_t i = 0; i < p->c->n_unshared; i++)
		(void)tree_add(p->tree, BLOCK_ITEM, "%s", p->c->unshared[i]);
	tree_close(p->tree);
}

static void compare_print_row(const struct compare_output *p, struct table *table,
			      const struct compared *c)
{
	TABLE_ADD(table, c->what);
	for (size_t i = 0; i < p->c->len; i++) {
		enum difference d = compared_difference(c, i);
		const struct value *v = &c->of[i];
		const char *colour = style_mark(d == DIFFERENCE_WORSE    ? STYLE_BAD
						: d == DIFFERENCE_BETTER ? STYLE_GOOD
									 : STYLE_NONE);

		if (v->there && v->caveat)
			table_add(table, "%s (%s)", v->text, v->caveat);
		else
			TABLE_ADD(table, v->there ? v->text : "-");
		if (i)
			table_add(table, "%s%s%s", colour, words[d], colour);
	}
}

/* One table for all parts, so that columns stand below each other: titles are rows of their own. */
static void title_row(const struct compare_output *p, struct table *table,
		      const char *title)
{
	table_add(table, BOLD_TEXT("%s"), title);
	for (size_t i = 0; i < p->c->len; i++)
		TABLE_ADD(table, LETTER(i),
			  i == 0   ? NULL
			  : i == 1 ? "compared with A"
				   : "");
}

static void compare_print_part(const struct compare_output *p,
			       const struct compared_part *x)
{
	SCOPED(text_free) char *align = compare_column_alignment(p, true);
	struct table table = {.align = align};

	(void)tree_add(p->tree, BLOCK_RAW, "\n");
	title_row(p, &table, x->title);
	for (size_t r = 0; r < x->len; r++)
		compare_print_row(p, &table, &x->rows[r]);
	(void)tree_add_table(p->tree, &table);
}

/* ---- the runs' timelines, one above the other, aligned at each first fault, or at the start ---- */

enum { LEAST_COLUMNS = 20, NAME_MOST = 24 /* longest name in a label */ };

struct run_timeline {

	size_t lead; /* columns before the first fault */
	struct char_timeline char_timeline;
};

struct lanes {
	const struct comparison *c;
	struct run_timeline *lane;
	size_t lead; /* the longest */
	size_t label;
	struct strbuf *out;
};

static int64_t lane_origin_ns(const struct findings *f)
{
	return findings_have_fault(f) ? ns_max(f->first_fault_ns, f->begin_ns)
				      : f->begin_ns;
}

/* A column more than the run's own, for what the alignment adds. */
static int64_t widest_cell(const struct comparison *c, size_t columns)
{
	int64_t cell = 0, before = 0, after = 0;
	struct findings all = {.begin_ns = 0};

	for (size_t i = 0; i < c->len; i++) {
		const struct findings *f = &c->runs[i].f;
		int64_t at = lane_origin_ns(f);

		before = at - f->begin_ns > before ? at - f->begin_ns : before;
		after = f->end_ns - at > after ? f->end_ns - at : after;
	}
	all.end_ns = before + after;
	cell = char_timeline_fit(&all, columns - 1).cell_ns;
	return cell;
}

static void begin_lane(struct run_timeline *l, const struct findings *f, int64_t cell)
{
	int64_t action = lane_origin_ns(f);

	l->lead = (size_t)((action - f->begin_ns + cell - 1) / cell);

	l->char_timeline = (struct char_timeline){
		.f = f,
		.from_ns = action - (int64_t)l->lead * cell,
		.cell_ns = cell,
		.cells = l->lead + (size_t)((f->end_ns - action + cell - 1) / cell)};
}

static void blanks(struct strbuf *out, size_t n)
{
	while (n-- > 0)
		strbuf_addch(out, ' ');
}

static void begin_row(const struct lanes *l, const char *label)
{
	blanks(l->out, INDENT);
	layout_pad(l->out, label, l->label);
	blanks(l->out, 2);
}

/* Seconds since the first fault, at every tenth column from it. */
static void compare_draw_axis(const struct lanes *l, size_t columns, int64_t cell)
{
	size_t at = 0;

	begin_row(l, "seconds");
	for (size_t i = l->lead % 10; i < columns; i += 10) {
		char mark[32];
		int n = snprintf(mark, sizeof(mark), "%g",
				 ns_to_s(((int64_t)i - (int64_t)l->lead) * cell));

		if (i < at)
			continue;
		blanks(l->out, i - at);
		strbuf_addstr(l->out, mark);
		at = i + (size_t)n;
	}
	layout_end_line(l->out);
}

/* `index`: of the run's workload or topic; NOT_THERE: it has no such row. */
static void compare_draw_run_row(const struct lanes *l, size_t run, const char *what,
				 enum row_kind kind, int index)
{
	SCOPED(text_free) char *label = xasprintf("%s %s", LETTER(run), what);

	if (index != NOT_THERE) {
		begin_row(l, label);
		blanks(l->out, l->lead - l->lane[run].lead);
		char_timeline_row(&l->lane[run].char_timeline, kind, (size_t)index,
				  l->out);
		layout_end_line(l->out);
	}
}

static void compare_draw_rows(const struct lanes *l, const char *what, enum row_kind kind)
{
	for (size_t i = 0; i < l->c->len; i++)
		compare_draw_run_row(l, i, what, kind, 0);
}

static void compare_draw_workload(const struct lanes *l, const struct workload_plan *w)
{
	SCOPED(text_free)
	char *what = xasprintf("%s %s", operation_name(workload_operation(w)), w->name);

	for (size_t i = 0; i < l->c->len && workload_has_due_times(w); i++)
		compare_draw_run_row(
			l, i, what, ROW_WORKLOAD,
			compare_find_workload(&l->c->runs[i].run.header.plan, w));
}

/* Caller frees. */
static char *your_row_label(const struct findings *f, size_t index)
{
	SCOPED(timeline_row_release)
	struct timeline_row r = timeline_row_make(f, ROW_YOURS, index);

	return timeline_row_label(&r, LANG_EN);
}

static void compare_draw_yours(const struct lanes *l, size_t index)
{
	SCOPED(text_free) char *what = your_row_label(&l->c->runs[0].f, index);

	for (size_t i = 0; i < l->c->len; i++)
		for (size_t k = 0; k < timeline_rows_count(&l->c->runs[i].f, ROW_YOURS);
		     k++) {
			SCOPED(text_free)
			char *other = your_row_label(&l->c->runs[i].f, k);

			if (strcmp(what, other) == 0)
				compare_draw_run_row(l, i, what, ROW_YOURS, (int)k);
		}
}

static void compare_draw_topic(const struct lanes *l, const char *topic)
{
	SCOPED(text_free) char *what = xasprintf("smallest ISR %s", topic);

	for (size_t i = 0; i < l->c->len; i++) {
		const struct plan *plan = &l->c->runs[i].run.header.plan;
		size_t index = plan_topic_index(plan, topic);

		compare_draw_run_row(l, i, what, ROW_ISR,
				     index < plan->n_topics ? (int)index : NOT_THERE);
	}
}

static void compare_draw_timelines(const struct lanes *l, size_t columns, int64_t cell)
{
	const struct plan *plan = &l->c->runs[0].run.header.plan;

	compare_draw_axis(l, columns, cell);
	compare_draw_rows(l, "phase start", ROW_PHASES);
	for (size_t i = 0; i < plan->n_workloads; i++)
		compare_draw_workload(l, &plan->workloads[i]);
	for (size_t i = 0; i < timeline_rows_count(&l->c->runs[0].f, ROW_YOURS); i++)
		compare_draw_yours(l, i);
	compare_draw_rows(l, "active controller", ROW_CONTROLLER);
	for (size_t i = 0; i < plan->n_topics; i++)
		compare_draw_topic(l, plan->topics[i].name);
	compare_draw_rows(l, "nodes running", ROW_NODES_RUNNING);
}

static void compare_timelines(const struct comparison *c, size_t width,
			      struct strbuf *out)
{
	struct lanes l = {.c = c,
			  .lane = xcalloc(c->len, sizeof(*l.lane)),
			  .label = NAME_MOST,
			  .out = out};
	struct legend legend = {0};
	char *keys;
	size_t room = width > INDENT + l.label + 2 + LEAST_COLUMNS
			      ? width - INDENT - l.label - 2
			      : LEAST_COLUMNS;
	int64_t cell = widest_cell(c, room);
	size_t columns = 0;

	for (size_t i = 0; i < c->len; i++) {
		legend_add(&legend, &c->runs[i].f, ROW_WORKLOAD);
		legend_add(&legend, &c->runs[i].f, ROW_YOURS);
		begin_lane(&l.lane[i], &c->runs[i].f, cell);
		l.lead = l.lane[i].lead > l.lead ? l.lane[i].lead : l.lead;
	}
	for (size_t i = 0; i < c->len; i++) {
		size_t wide = l.lead - l.lane[i].lead + l.lane[i].char_timeline.cells;

		columns = wide > columns ? wide : columns;
	}
	keys = char_timeline_legend(&legend, LANG_EN);
	strbuf_addf(
		out,
		"\ntimelines  (one column is %g s, 0 is the first fault of each run;  %s)\n",
		ns_to_s(cell), keys);
	free(keys);
	if (columns)
		compare_draw_timelines(&l, columns, cell);
	free(l.lane);
}

/* ---- conclusion ---- */

/* What the words mean that were used. */
static void compare_print_legend(const struct compare_output *p)
{
	struct table table = {.align = "ll"};

	for (size_t d = 0; d < ARRAY_LEN(words); d++) {
		size_t used = 0;

		for (size_t i = 1; i < p->c->len; i++)
			used += compare_count_differences(p->c, (enum difference)d, i);
		if (used)
			TABLE_ADD(&table, words[d], meanings[d]);
	}
	(void)tree_add(p->tree, BLOCK_RAW, "\n");
	tree_open(p->tree);
	(void)tree_add_table(p->tree, &table);
	tree_close(p->tree);
}

#define BUSIER 0.15 /* of the time */

/* A machine that had other things to do makes everything late. */
static void compare_print_cpu_pressure(const struct compare_output *p, size_t run)
{
	double was = p->c->runs[0].f.instrument.contended;
	double is = p->c->runs[run].f.instrument.contended;

	if (was < 0 || is < 0 || (is - was < BUSIER && was - is < BUSIER))
		return;
	(void)tree_add(
		p->tree, BLOCK_PARAGRAPH,
		"The machine was busier in %s: programs waited for a CPU %.0f %% of the time, in %s %.0f %%. This may cause differences in times and shares.",
		LETTER(is > was ? run : 0), 100 * (is > was ? is : was),
		LETTER(is > was ? 0 : run), 100 * (is > was ? was : is));
}

static void conclusion(const struct compare_output *p)
{
	for (size_t i = 1; i < p->c->len; i++)
		(void)tree_add(
			p->tree, BLOCK_RAW,
			"%s%s compared with A: %zu worse, %zu better beyond the error bars; %zu within them, %zu unclear\n",
			i == 1 ? "\n" : "", LETTER(i),
			compare_count_differences(p->c, DIFFERENCE_WORSE, i),
			compare_count_differences(p->c, DIFFERENCE_BETTER, i),
			compare_count_differences(p->c, DIFFERENCE_WITHIN, i),
			compare_count_differences(p->c, DIFFERENCE_CHANCE, i));
	for (size_t i = 1; i < p->c->len; i++)
		compare_print_cpu_pressure(p, i);
	(void)tree_add(
		p->tree, BLOCK_PARAGRAPH,
		"Error bars show the measurement error of each run. Repeated runs differ by more, so a difference counts from %.0f %% on; `--vary` can prove a smaller one.",
		100 * p->c->tolerance);
}

void compare_text(const struct comparison *c, int columns, bool colour,
		  struct strbuf *out)
{
	SCOPED(tree_release) struct tree tree = {0};
	struct compare_output p = {c, &tree};
	SCOPED(strbuf_release) struct strbuf timelines = STRBUF_INIT;

	compare_print_runs(&p);
	compare_print_settings(&p);
	compare_print_unshared(&p);
	compare_timelines(c, layout_columns(columns), &timelines);
	(void)tree_add(&tree, BLOCK_RAW, "%s", strbuf_text(&timelines));
	for (size_t i = 0; i < c->n_parts; i++)
		compare_print_part(&p, &c->parts[i]);
	compare_print_legend(&p);
	conclusion(&p);
	tree_to_terminal(&tree, layout_columns(columns), colour, out);
}
