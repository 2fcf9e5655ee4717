#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/sections/application_story.h"
#include "report/sections/capture_story.h"
#include "report/sections/cluster_story.h"
#include "report/sections/exit_story.h"
#include "report/sections/replacement_story.h"
#include "report/sections/watch_story.h"
#include "report/sections/whole_cluster.h"
#include "report/timeline/char_timeline.h"

#include <inttypes.h>

const char *text_paint(const struct text *t, const char *colour)
{
	return t->style->colour ? colour : "";
}

void text_heading(const struct text *t, const char *title, const char *explained)
{
	strbuf_addf(t->out, "\n%s%s%s", text_paint(t, BOLD), title, text_paint(t, PLAIN));
	strbuf_addf(t->out, "%s%s%s\n", explained ? "  (" : "",
		    explained ? explained : "", explained ? ")" : "");
}

void text_table(const struct text *t, struct table *table, size_t indent)
{
	table_print(table, indent, t->width, t->out);
}

void text_paragraph(const struct text *t, size_t indent, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	layout_vparagraph(t->out, indent, t->width, fmt, ap);
	va_end(ap);
}

void text_sentences(const struct text *t, size_t indent, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++) {
		bool is_bad = all.at[i].flags & SENTENCE_BAD;

		text_paragraph(t, indent + (all.at[i].flags & SENTENCE_DETAIL ? 2 : 0),
			       "%s%s%s", text_paint(t, is_bad ? RED : ""),
			       all.at[i].text.en, text_paint(t, is_bad ? PLAIN : ""));
	}
	sentences_release(&all);
}

const char *text_node(const struct text *t, int32_t id)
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
		text_paragraph(
			t, 0,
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
	text_table(t, &table, INDENT);
}

static void text_print_actions(const struct text *t)
{
	struct table table = {.align = "rlll"};

	if (t->f->n_actions)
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
		table_add(&table, "%s%s%s%s%s%s", text_paint(t, a->failed ? RED : ""),
			  a->failed ? "FAILED: " : "", words,
			  text_paint(t, a->failed ? PLAIN : ""),
			  a->undone_ns == NEVER ? "" : "; reverted ",
			  a->undone_ns == NEVER ? "" : WHEN(t, a->undone_ns));
		message_release(&what);
		free(words);
	}
	text_table(t, &table, INDENT);
}

static void text_timeline(const struct text *t)
{
	struct char_chart c = char_chart_make(t->f, INDENT, t->width, LANG_EN);
	char *explained = xasprintf("one column is %g s;  %s", ns_to_s(c.cell_ns),
				    c.legend);

	if (c.cells) {
		text_heading(t, "timeline", explained);
		strbuf_addstr(t->out, c.lines);
	}
	free(explained);
	free(c.lines);
	free(c.legend);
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
	text_table(t, &table, INDENT);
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
	text_paragraph(t, INDENT, "leader changes of %s (partitions)", name);
	text_table(t, &table, INDENT + 2);
	if (n > LEADER_CHANGES_SHOWN)
		text_paragraph(t, INDENT + 2, "... and %zu more (see results.json)",
			       n - LEADER_CHANGES_SHOWN);
}

static void text_print_leaders(const struct text *t)
{
	for (size_t i = 0; i < t->plan->n_topics; i++)
		if (t->f->topics[i].n_leaders)
			topic_leaders(t, &t->f->topics[i], t->plan->topics[i].name);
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
	text_paragraph(t, INDENT, "%s", t->plan->phases[phase].name);
	text_table(t, &table, INDENT + 2);
	if (rows > LOG_PATTERNS_SHOWN)
		text_paragraph(t, INDENT + 2, "... and %zu more (see results.json)",
			       rows - LOG_PATTERNS_SHOWN);
}

static void text_print_log_patterns(const struct text *t)
{
	if (!t->f->n_log_patterns)
		return;
	text_heading(t, "logs of the nodes", NULL);
	for (size_t i = 0; i < t->plan->n_phases; i++)
		text_print_phase_logs(t, i);
}

static void text_print_yours(const struct text *t)
{
	struct sentences all = story_watches(t->f, true);

	if (all.len)
		text_heading(t, "your programs, groups and topics", NULL);
	text_sentences(t, INDENT, all);
}

static void text_print_exits(const struct text *t)
{
	if (t->f->n_exits)
		text_heading(t, "exits", NULL);
	for (const struct exit_finding *x = NULL; (x = exit_next_first(t->f, x));) {
		struct sentences all = {0};

		sentences_add(&all, SENTENCE_BAD, sentence_exit(t->f, x, true));
		sentences_add(&all, SENTENCE_DETAIL, sentence_exit_cause(x));
		text_sentences(t, INDENT, all);
		for (size_t i = 0; i < x->log.len; i++)
			text_paragraph(t, INDENT + 2, "| %s", x->log.items[i]);
	}
}

static void text_print_captured(const struct text *t)
{
	if (t->f->capture)
		text_heading(t, "captured clients", NULL);
	text_sentences(t, INDENT, story_captured_clients(t->f));
}

/* ---- measurement and expectations ---- */

static void measurement(const struct text *t)
{
	text_heading(t, "measurement", NULL);
	text_sentences(t, INDENT, story_measurement(t->f));
	for (size_t i = 0; i < t->f->n_notes; i++)
		text_paragraph(t, INDENT, "note: %s", t->f->notes[i].en);
}

const char *text_verdict_colour(enum verdict v)
{
	return v == VERDICT_PASS ? GREEN : v == VERDICT_FAIL ? RED : YELLOW;
}

static void text_print_expectations(const struct text *t, const struct verdicts *v)
{
	struct table table = {.align = "lll"};

	text_heading(t, "expectations", NULL);
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];
		struct strbuf text = STRBUF_INIT;

		strbuf_addf(&text, "expected %s\nobserved %s%s", j->expected.en,
			    j->observed.en, j->close ? " (close)" : "");
		if (j->why.en)
			strbuf_addf(&text, "\ninconclusive: %s [%s]", j->why.en,
				    code_text(j->code));
		if (j->output)
			strbuf_addf(&text, "\n%s", j->output);
		table_add(&table, "%s%s%s",
			  text_paint(t, text_verdict_colour(j->verdict)),
			  verdict_mark(j->verdict), text_paint(t, PLAIN));
		TABLE_ADD(&table, plan_scope_name(t->plan, j->expect->phase),
			  strbuf_text(&text));
		strbuf_release(&text);
	}
	text_table(t, &table, INDENT);
	if (v->len == 0)
		strbuf_addstr(t->out, "  the scenario has none\n");
}

static void text_print_application(const struct text *t)
{
	struct sentences all = story_application(t->f);

	if (all.len)
		text_heading(t, "the application", NULL);
	text_sentences(t, INDENT, all);
}

static void text_print_next_steps(const struct text *t, const struct verdicts *v)
{
	struct sentences steps = story_next_steps(t->f, v);

	if (steps.len)
		text_heading(t, "next steps", NULL);
	text_sentences(t, INDENT, steps);
}

void text_verdict(const struct text *t, const struct verdicts *v)
{
	static const char *const words[] = {[VERDICT_PASS] = "PASS",
					    [VERDICT_FAIL] = "FAIL",
					    [VERDICT_INCONCLUSIVE] = "INCONCLUSIVE"};

	text_paragraph(t, 0, "%s%s%s  %s: %s",
		       text_paint(t, text_verdict_colour(v->overall)), words[v->overall],
		       text_paint(t, PLAIN), t->plan->name, v->sentence.en);
}

struct text text_begin(const struct findings *f, const struct text_style *style,
		       struct strbuf *out)
{
	return (struct text){f, &f->run->header.plan, style, layout_columns(style->width),
			     out};
}

static void text_print_replacement(const struct text *t)
{
	struct sentences all = story_replacement_of(t->f, false);

	if (all.len)
		text_heading(t, "replaced", NULL);
	text_sentences(t, INDENT, all);
}

void report_text(const struct findings *f, const struct verdicts *v,
		 const struct text_style *style, struct strbuf *out)
{
	struct text t = text_begin(f, style, out);
	size_t begin = out->len;

	text_print_adopted(&t);
	text_print_replacement(&t);
	text_print_phases(&t);
	text_print_actions(&t);
	text_timeline(&t);
	text_windows(&t);
	text_availability(&t);
	text_perf(&t);
	text_print_yours(&t);
	text_print_controllers(&t);
	text_sentences(&t, INDENT, story_stale_controllers(f));
	text_print_leaders(&t);
	text_print_log_patterns(&t);
	text_print_exits(&t);
	text_reconciliation(&t);
	text_print_captured(&t);
	measurement(&t);
	text_heading(&t, "the whole cluster", NULL);
	text_sentences(&t, INDENT, story_whole_cluster(f));
	text_print_application(&t);
	text_print_expectations(&t, v);
	text_print_next_steps(&t, v);
	strbuf_addch(out, '\n');
	text_verdict(&t, v);
	layout_clean(out, begin);
}
