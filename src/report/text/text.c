#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/sentences.h"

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

static void text_add_phase_row(const struct text *t, struct table *table, size_t i)
{
	const struct phase_finding *p = &t->f->phases[i];

	table_add(table, "%zu", i + 1);
	text_add_phase_name(t, table, t->plan->phases[i].name);
	if (!p->begun) {
		TABLE_ADD(table, "-", "-", "did not start", "", "");
		return;
	}
	TABLE_ADD(table, WHEN(t, p->begin_ns), WHEN(t, p->end_ns),
		  !p->ended ? "cut off"
		  : p->why  ? p->why
			    : "?");
	table_add_change(table, text_node(t, p->controller_begin), " -> ",
			 text_node(t, p->controller_end));
	table_add_in_sync(table, p, " -> ", " of ");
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
	for (size_t i = 0; i < t->plan->n_phases; i++)
		text_add_phase_row(t, &table, i);
	text_table(t, &table, INDENT);
}

static void text_print_actions(const struct text *t)
{
	struct table table = {.align = "rlll"};

	if (t->f->n_actions)
		text_heading(t, "actions", NULL);
	for (size_t i = 0; i < t->f->n_actions; i++) {
		const struct action_finding *a = &t->f->actions[i];
		struct strbuf what = STRBUF_INIT;
		char *words = action_outcome_text(a);

		strbuf_addstr(&what, a->is_inner ? "- " : "");
		action_append(t->f, a, "nobody", &what);
		TABLE_ADD(&table, WHEN(t, a->requested_ns), strbuf_text(&what));
		if (a->effective_ns == NEVER)
			table_add(&table, "no confirmed effect");
		else
			table_add(&table, "effective %s", WHEN(t, a->effective_ns));
		table_add(&table, "%s%s%s%s%s%s", text_paint(t, a->failed ? RED : ""),
			  a->failed ? "FAILED: " : "", words,
			  text_paint(t, a->failed ? PLAIN : ""),
			  a->undone_ns == NEVER ? "" : "; reverted ",
			  a->undone_ns == NEVER ? "" : WHEN(t, a->undone_ns));
		strbuf_release(&what);
		free(words);
	}
	text_table(t, &table, INDENT);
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

static void stale_controllers(const struct text *t)
{
	for (size_t i = 0; i < t->f->n_stale_controllers; i++) {
		const struct stale_controller *s = &t->f->stale_controllers[i];

		text_paragraph(
			t, INDENT,
			"stale controller: %s considered itself active in epoch %d from %s to %s (%s), while %s was the controller in epoch %d; %s",
			text_node(t, s->node), s->epoch, WHEN(t, s->from_ns),
			WHEN(t, s->to_ns), DURATION_TEXT(s->to_ns - s->from_ns),
			text_node(t, s->by), s->by_epoch,
			s->said_so ? "reported by the node itself"
				   : "the node did not respond during this time");
	}
}

/* ---- leader changes: time, partitions, former and new leader ---- */

enum { LEADER_CHANGES_SHOWN = 16, LOG_PATTERNS_SHOWN = 12 };

/* The steps of one instant: [from, to). */
struct instant_steps {
	const struct leader_step *from, *to;
};

static bool is_change(const struct leader_step *s)
{
	return !s->first && s->from != s->node;
}

static bool leader_changes_match(const struct leader_step *a, const struct leader_step *b)
{
	return is_change(b) && a->node == b->node && a->from == b->from &&
	       a->preferred == b->preferred;
}

/* Is it part of an earlier row? */
static bool leader_change_is_listed(const struct instant_steps *at,
				    const struct leader_step *s)
{
	for (const struct leader_step *k = at->from; k < s; k++)
		if (leader_changes_match(s, k))
			return true;
	return false;
}

static void text_add_leader_row(const struct text *t, struct table *table,
				const struct instant_steps *at,
				const struct leader_step *s)
{
	struct strbuf partitions = STRBUF_INIT;

	for (const struct leader_step *k = s; k < at->to; k++)
		if (leader_changes_match(s, k))
			strbuf_addf(&partitions, "%s%d", k == s ? "" : ", ",
				    k->partition);
	TABLE_ADD(table, WHEN(t, s->at_ns));
	table_add(table, "%s -> %s", text_node(t, s->from), text_node(t, s->node));
	table_add(table, "%s%s", strbuf_text(&partitions),
		  s->preferred ? " (preferred)" : "");
	strbuf_release(&partitions);
}

static size_t instant_rows(const struct text *t, struct table *table,
			   const struct instant_steps *at, size_t n)
{
	for (const struct leader_step *s = at->from; s < at->to; s++)
		if (is_change(s) && s->at_ns >= t->f->begin_ns &&
		    !leader_change_is_listed(at, s) && n++ < LEADER_CHANGES_SHOWN)
			text_add_leader_row(t, table, at, s);
	return n;
}

static void topic_leaders(const struct text *t, const struct topic_finding *topic,
			  const char *name)
{
	const struct leader_step *end = topic->leaders + topic->n_leaders;
	struct instant_steps at = {.to = topic->leaders};
	struct table table = {.align = "rll"};
	size_t n = 0;

	while (at.to < end) {
		at.from = at.to;
		while (at.to < end && at.to->at_ns == at.from->at_ns)
			at.to++;
		n = instant_rows(t, &table, &at, n);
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

/* ---- measurement and expectations ---- */

/* What other programs, and the nodes among themselves, took from each other. */
static void text_print_cpu_pressure(const struct text *t)
{
	double worst = -1;
	size_t in = 0;

	if (t->f->instrument.contended < 0)
		return;
	for (size_t i = 0; i < t->plan->n_phases; i++)
		if (t->f->phases[i].contended > worst) {
			worst = t->f->phases[i].contended;
			in = i;
		}
	if (worst < 0)
		return;
	text_paragraph(
		t, INDENT,
		"programs of this machine waited for a CPU %.0f %% of the time (%s: %.0f %%)",
		100.0 * t->f->instrument.contended, t->plan->phases[in].name,
		100.0 * worst);
}

static void measurement(const struct text *t)
{
	const struct instrument_finding *m = &t->f->instrument;

	text_heading(t, "measurement", NULL);
	text_paragraph(
		t, INDENT,
		"kchaos used %.1f %% of a CPU core and %.1f MiB of memory; its longest delay was %s, its longest gap in monitoring %s",
		100.0 * m->cpu_share, (double)m->peak_rss_kib / 1024.0,
		DURATION_TEXT(m->worst_late_ns), DURATION_TEXT(m->observer_gap_ns));
	text_print_cpu_pressure(t);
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

void report_text(const struct findings *f, const struct verdicts *v,
		 const struct text_style *style, struct strbuf *out)
{
	struct text t = text_begin(f, style, out);
	size_t begin = out->len;

	text_print_adopted(&t);
	text_print_phases(&t);
	text_print_actions(&t);
	text_timeline(&t);
	text_windows(&t);
	text_availability(&t);
	text_perf(&t);
	text_print_controllers(&t);
	stale_controllers(&t);
	text_print_leaders(&t);
	text_print_log_patterns(&t);
	text_reconciliation(&t);
	measurement(&t);
	text_print_expectations(&t, v);
	strbuf_addch(out, '\n');
	text_verdict(&t, v);
	layout_clean(out, begin);
}
