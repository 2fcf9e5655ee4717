#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/sections/cluster_story.h"
#include "report/timeline/char_timeline.h"

#include <inttypes.h>

void text_heading(const struct text *t, const char *title, const char *explained)
{
	tree_add_heading(t->tree, 1, title, explained);
	tree_open(t->tree);
}

void text_sentences(const struct text *t, struct sentences all)
{
	tree_add_sentences(t->tree, all, LANG_EN, STYLE_BAD);
}

void text_table_of(const struct text *t, struct table *table, size_t shown, size_t all)
{
	tree_open(t->tree);
	tree_add_table(t->tree, table);
	if (all > shown)
		TEXT_PARAGRAPH(t, "... and %zu more (see results.json)", all - shown);
	tree_close(t->tree);
}

static const char *text_node(const struct text *t, int32_t id)
{
	const char *name = topology_name(&t->f->run->header.topology, id);

	return name ? name : "nobody";
}

/* What the other columns of `phases` need at most, so that they stay on the line. */
enum { BESIDE_PHASE_NAME = 74, PHASE_NAME_LEAST = 26 };

/* A long name is cut here; expectations and windows show it whole. */
static void text_add_phase_name(const struct text *t, struct table *table,
				const char *name)
{
	size_t room = t->width > BESIDE_PHASE_NAME + PHASE_NAME_LEAST
			      ? t->width - BESIDE_PHASE_NAME
			      : PHASE_NAME_LEAST;
	struct strbuf cut = STRBUF_INIT;

	if (layout_width(name) > room)
		layout_pad(&cut, name, room);
	table_add(table, "%s", cut.len ? strbuf_text(&cut) : name);
	strbuf_release(&cut);
}

/* A cluster that others started, and may have other uses. */
static void text_print_adopted(const struct text *t)
{
	const struct params *env = &t->f->run->header.environment;
	const char *project = params_text(env, "adopted", NULL);
	const char *beside = params_text(env, "companions", NULL);

	if (project)
		TEXT_PARAGRAPH(
			t,
			"on the existing project '%s' (--adopt); the scenario's Compose file was not used%s%s",
			project,
			beside ? "; other services, unchanged unless an action names them: "
			       : "",
			beside ? beside : "");
}

static void text_print_phases(const struct text *t)
{
	struct table table = {.align = "rlrrlll"};

	text_heading(t, "phases", NULL);
	TABLE_ADD(&table, "", "phase", "from", "to", "ended by", "controller", "in sync");
	for (size_t i = 0; i < t->plan->n_phases; i++) {
		table_add(&table, "%zu", i + 1);
		text_add_phase_name(t, &table, t->plan->phases[i].name);
		phase_cells_add(&table, t->f, i, LANG_EN);
	}
	tree_add_table(t->tree, &table);
	tree_close(t->tree);
}

static void text_print_actions(const struct text *t)
{
	struct table table = {.align = "rlll"};

	if (!t->f->n_actions)
		return;
	text_heading(t, "actions", NULL);
	for (size_t i = 0; i < t->f->n_actions; i++) {
		const struct action_finding *a = &t->f->actions[i];
		struct message what = sentence_action(t->f, a);
		char *words = action_outcome_text(a);

		TABLE_ADD(&table, WHEN(t, a->requested_ns));
		table_add(&table, "%s%s", a->is_inner ? "- " : "", what.en);
		if (a->effective_ns == NEVER)
			table_add(&table, "no confirmed effect");
		else
			table_add(&table, "effective %s", WHEN(t, a->effective_ns));
		table_add(&table, a->failed ? BAD_TEXT("FAILED: %s") "%s%s" : "%s%s%s",
			  words, a->undone_ns == NEVER ? "" : "; reverted ",
			  a->undone_ns == NEVER ? "" : WHEN(t, a->undone_ns));
		message_release(&what);
		free(words);
	}
	tree_add_table(t->tree, &table);
	tree_close(t->tree);
}

static void text_timeline(const struct text *t)
{
	struct char_chart c = char_chart_make(t->f, INDENT, t->width, LANG_EN);
	char *explained = xasprintf("one column is %g s;  %s", ns_to_s(c.cell_ns),
				    c.legend);

	if (c.cells) {
		text_heading(t, "timeline", explained);
		(void)tree_add(t->tree, BLOCK_RAW, "%s", c.lines);
		tree_close(t->tree);
	}
	free(explained);
	free(c.lines);
	free(c.legend);
}

/* ---- leader changes: time, partitions, former and new leader ---- */

enum { LEADER_CHANGES_SHOWN = 16, LOG_PATTERNS_SHOWN = 12 };

static void topic_leaders(const struct text *t, const struct topic_finding *topic,
			  const char *name)
{
	struct leader_move moves[LEADER_CHANGES_SHOWN];
	size_t n = leader_moves_find(topic, (struct span){t->f->begin_ns, INT64_MAX},
				     true, moves, LEADER_CHANGES_SHOWN);
	struct table table = {.align = "rll"};

	for (size_t i = 0; i < n && i < LEADER_CHANGES_SHOWN; i++) {
		const struct leader_step *s = moves[i].step;

		TABLE_ADD(&table, WHEN(t, s->at_ns));
		table_add(&table, "%s -> %s", text_node(t, s->from),
			  text_node(t, s->node));
		table_add(&table, "%s%s", strbuf_text(&moves[i].partitions),
			  s->preferred ? " (preferred)" : "");
		strbuf_release(&moves[i].partitions);
	}
	if (n == 0)
		return;
	TEXT_PARAGRAPH(t, "leader changes of %s (partitions)", name);
	text_table_of(t, &table, LEADER_CHANGES_SHOWN, n);
}

static void text_print_controllers(const struct text *t)
{
	struct table table = {.align = "rlrll"};

	text_heading(t, "active controller", NULL);
	for (size_t i = 0; i < t->f->n_controllers; i++) {
		const struct controller_span *c = &t->f->controllers[i];

		TABLE_ADD(&table, WHEN(t, c->from_ns), "..", WHEN(t, c->to_ns),
			  text_node(t, c->node));
		if (c->node >= 0)
			table_add(&table, "node %d, epoch %d", c->node, c->epoch);
		else
			table_add(&table, "for %s", DURATION_TEXT(c->to_ns - c->from_ns));
	}
	tree_add_table(t->tree, &table);
	text_sentences(t, story_stale_controllers(t->f));
	for (size_t i = 0; i < t->plan->n_topics; i++)
		if (t->f->topics[i].n_leaders)
			topic_leaders(t, &t->f->topics[i], t->plan->topics[i].name);
	tree_close(t->tree);
}

/* ---- logs of the nodes, by phase ---- */

static void text_add_log_row(const struct text *t, struct table *table,
			     const struct log_pattern_row *row)
{
	if (row->count == 1) {
		TABLE_ADD(table, WHEN(t, row->first_ns), "", text_node(t, row->node),
			  row->words.en);
		return;
	}
	TABLE_ADD(table, WHEN(t, row->first_ns));
	table_add(table, ".. %s", WHEN(t, row->last_ns));
	TABLE_ADD(table, text_node(t, row->node));
	table_add(table, "%s, %" PRIu64 " lines", row->words.en, row->count);
}

static void text_print_phase_logs(const struct text *t, size_t phase)
{
	struct table table = {.align = "rlll"};
	size_t rows = 0;

	for (size_t i = 0; i < t->f->n_log_patterns; i++)
		if (t->f->log_patterns[i].phase == (int)phase &&
		    rows++ < LOG_PATTERNS_SHOWN)
			text_add_log_row(t, &table, &t->f->log_patterns[i]);
	if (!rows)
		return;
	TEXT_PARAGRAPH(t, "%s", t->plan->phases[phase].name);
	text_table_of(t, &table, LOG_PATTERNS_SHOWN, rows);
}

static void text_print_log_patterns(const struct text *t)
{
	if (!t->f->n_log_patterns)
		return;
	text_heading(t, "logs of the nodes", NULL);
	for (size_t i = 0; i < t->plan->n_phases; i++)
		text_print_phase_logs(t, i);
	tree_close(t->tree);
}

/* ---- expectations ---- */

enum style verdict_style(enum verdict v)
{
	return v == VERDICT_PASS   ? STYLE_GOOD
	       : v == VERDICT_FAIL ? STYLE_BAD
				   : STYLE_WARNING;
}

static void text_print_expectations(const struct text *t)
{
	const struct verdicts *v = t->v;
	struct table table = {.align = "lll"};

	text_heading(t, "expectations", NULL);
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];
		const char *mark = style_mark(verdict_style(j->verdict));
		struct strbuf text = STRBUF_INIT;

		strbuf_addf(&text, "expected %s\nobserved %s%s", j->expected.en,
			    j->observed.en, j->close ? " (close)" : "");
		if (j->why.en)
			strbuf_addf(&text, "\ninconclusive: %s [%s]", j->why.en,
				    code_text(j->code));
		if (j->output)
			strbuf_addf(&text, "\n%s", j->output);
		table_add(&table, "%s%s%s", mark, verdict_mark(j->verdict), mark);
		TABLE_ADD(&table, plan_scope_name(t->plan, j->expect->phase),
			  strbuf_text(&text));
		strbuf_release(&text);
	}
	tree_add_table(t->tree, &table);
	if (v->len == 0)
		TEXT_PARAGRAPH(t, "the scenario has none");
	tree_close(t->tree);
}

void text_verdict(const struct text *t)
{
	static const char *const words[] = {[VERDICT_PASS] = "PASS",
					    [VERDICT_FAIL] = "FAIL",
					    [VERDICT_INCONCLUSIVE] = "INCONCLUSIVE"};
	const char *mark = style_mark(verdict_style(t->v->overall));

	(void)tree_add(t->tree, BLOCK_RAW, "\n");
	TEXT_PARAGRAPH(t, "%s%s%s  %s: %s", mark, words[t->v->overall], mark,
		       t->plan->name, t->v->sentence.en);
}

void report_text(const struct findings *f, const struct verdicts *v,
		 const struct text_style *style, struct strbuf *out)
{
	const unsigned first = SECTION_BIT(SECTION_REPLACED),
		       last = SECTION_BIT(SECTION_NEXT_STEPS);
	struct tree tree = {0};
	const struct text t = {f, v, &f->run->header.plan, layout_columns(style->width),
			       &tree};
	const struct report r = {f, v, LANG_EN, DETAIL_FULL, &tree};

	text_print_adopted(&t);
	sections_add_titled(&r, 1, ~first);
	text_print_phases(&t);
	text_print_actions(&t);
	text_timeline(&t);
	text_windows(&t);
	text_availability(&t);
	text_perf(&t);
	text_print_controllers(&t);
	text_print_log_patterns(&t);
	text_reconciliation(&t);
	sections_add_titled(&r, 1, first | last);
	text_print_expectations(&t);
	sections_add_titled(&r, 1, ~last);
	text_verdict(&t);
	tree_to_terminal(&tree, t.width, style->colour, out);
	tree_release(&tree);
}
