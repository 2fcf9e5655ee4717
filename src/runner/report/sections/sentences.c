#include "runner/report/sections/sentences.h"
#include "runner/report/sections/whole_cluster.h"

#include "base/field.h"
#include "base/format.h"
#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "model/messages/labels.h"
#include "model/messages/styled.h"
#include "model/plan/expectation.h"
#include "runner/advice/advice.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/section_list.h"

#include <inttypes.h>

void sentences_add(struct sentences *all, unsigned flags, struct message text)
{
	if (text.en)
		*GROW(all->at, all->len) = (struct sentence){.text = text,
							     .flags = flags};
}

struct sentences sentences_of(struct message text)
{
	struct sentences all = {0};

	sentences_add(&all, 0, text);
	return all;
}

void sentences_release(struct sentences *all)
{
	free(all->at);
	*all = (struct sentences){0};
}

void sentences_append_lines(struct sentences all, struct strbuf *out)
{
	for (size_t i = 0; i < all.len; i++)
		strbuf_addf(out, "%s%s\n", all.at[i].flags & SENTENCE_DETAIL ? "  " : "",
			    all.at[i].text.en);
	sentences_release(&all);
}

const char *plan_scope_name(const struct plan *p, int phase)
{
	return phase < 0 ? "whole run" : p->phases[phase].name;
}

const char *verdict_mark(enum verdict v)
{
	return v == VERDICT_PASS ? "✓" : v == VERDICT_FAIL ? "✗" : "?";
}

struct message sentence_verdict(enum verdict v)
{
	return message_make(v == VERDICT_PASS   ? MSG_PASS
			    : v == VERDICT_FAIL ? MSG_FAIL
						: MSG_INCONCLUSIVE,
			    NULL);
}

struct message sentence_observed(const struct verdicts *v, const struct expect_result *j,
				 bool has_causes)
{
	const struct cause *c = summary_cause_of(&v->summary, j);
	struct message m = j->observed;

	/* With few records the error bar is wide, but 80 % is not close to 99 %. */
	if (j->close && (j->is_upper_limit || j->value >= 0.9 * j->limit))
		m = MESSAGE(CLOSE_CALL, m);
	if (c && (c->first != j ||
		  (has_causes ? summary_states : sentence_states)(v, j->why.en)))
		return MESSAGE(BUT_AS_TOLD, m, code_text(j->code));
	return j->why.en ? MESSAGE(BUT, m, j->why, code_text(j->code)) : m;
}

struct message sentence_action(const struct findings *f, const struct action_finding *a)
{
	struct message m = message_text(a->kind);

	for (size_t i = 0; i < a->nodes.len; i++)
		message_append(&m, i ? ", " : " ", sentence_node(f, a->nodes.id[i]));
	return m;
}

struct message sentence_action_at(const struct findings *f,
				  const struct action_finding *a)
{
	return MESSAGE(FAULT_AT, sentence_action(f, a),
		       message_at(a->requested_ns - f->begin_ns));
}

struct message sentence_action_effect(const struct findings *f,
				      const struct action_finding *a)
{
	struct message what = sentence_action(f, a);

	if (a->failed)
		return MESSAGE(ACTION_FAILED, what);
	if (a->effective_ns == NEVER)
		return MESSAGE(ACTION_UNSEEN, what);
	return MESSAGE(ACTION_EFFECTIVE, what, message_at(a->effective_ns - f->begin_ns));
}

struct message sentence_cause(const struct findings *f, const struct window *w)
{
	const struct attribution *s = &w->attribution;
	struct message m = w->outage.action < 0
				   ? MESSAGE_PLAIN(PAGE_UNEXPLAINED)
				   : sentence_action(f, &f->actions[w->outage.action]);

	/* A graceful shutdown hands its partitions over before it is complete. */
	if (w->outage.action >= 0 && s->fault_ns != NEVER &&
	    s->fault_ns < outage_end_ns(&w->outage))
		m = MESSAGE(WHY_ACTION, m, message_at(s->fault_ns - f->begin_ns));
	if (w->outage.action >= 0 && w->outage.action != w->why.first_action &&
	    window_earlier_cause(f, w))
		m = MESSAGE(STORY_BEGAN_WITH,
			    sentence_action_at(f, window_earlier_cause(f, w)), m);
	return m;
}

static void table_add_instant(struct table *t, const struct findings *f, int64_t at_ns,
			      const char *never)
{
	table_add(t, "%s", at_ns == NEVER ? never : ELAPSED_TEXT(at_ns, f->begin_ns));
}

bool actions_share_error(const struct action_finding *a, const struct action_finding *b)
{
	return a->failed && b->failed && a->proof && b->proof &&
	       strcmp(a->proof, b->proof) == 0;
}

/* `before`: the last failed action in the table, or NULL. */
static void table_add_action(struct table *t, const struct findings *f,
			     const struct action_finding *before,
			     const struct action_finding *a, enum lang lang)
{
	struct message what = a->failed ? sentence_action_effect(f, a)
					: sentence_action(f, a);
	SCOPED(text_free)
	char *proof = before && actions_share_error(before, a)
			      ? xstrdup(phrase_template(MSG_SAME_ERROR, lang))
			      : action_outcome_text(a);

	table_add(t, a->failed ? "%s" BAD_TEXT("%s") : "%s%s", a->is_inner ? "– " : "",
		  message_in(&what, lang));
	table_add_instant(t, f, a->requested_ns, "-");
	table_add_instant(t, f, a->effective_ns,
			  phrase_template(MSG_PAGE_NO_EFFECT, lang));
	table_add_instant(t, f, a->done_ns, "-");
	table_add_instant(t, f, a->undone_ns, "-");
	table_add(t, "%s", *proof ? proof : "-");
}

struct table actions_table(const struct findings *f, int phase, size_t most,
			   enum lang lang)
{
	static const enum msg_id titles[] = {MSG_T_ACTION,    MSG_T_REQUESTED,
					     MSG_T_EFFECTIVE, MSG_T_OVER,
					     MSG_PAGE_UNDONE, MSG_T_PROOF};
	struct table t = {.align = "lrrrrq"};
	const struct action_finding *failed = NULL;

	for (size_t i = 0; i < ARRAY_LEN(titles); i++)
		TABLE_ADD(&t, phrase_template(titles[i], lang));
	for (size_t i = 0, n = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if ((phase >= 0 && a->phase != phase) || n++ >= most)
			continue;
		table_add_action(&t, f, failed, a, lang);
		failed = a->failed ? a : failed;
	}
	return t;
}

static void table_add_change(struct table *t, struct message from, struct message to,
			     enum lang lang)
{
	bool same = strcmp(from.en, to.en) == 0;

	table_add(t, "%s%s%s", same ? "" : message_in(&from, lang), same ? "" : " -> ",
		  message_in(&to, lang));
}

static const char *phase_end_label(const struct phase_finding *p, enum lang lang)
{
	if (!p->ended)
		return phrase_template(MSG_PAGE_CUT_OFF, lang);
	if (p->ended_by == PHASE_END_LEFT_OUT)
		return label_in("left out", lang);
	return p->why ? label_in(p->why, lang) : "?";
}

void phase_cells_add(struct table *t, const struct findings *f, size_t phase,
		     enum lang lang)
{
	const struct phase_finding *p = &f->phases[phase];
	size_t from = p->isr_begin.in_sync - p->isr_begin.down;
	size_t to = p->isr_end.in_sync - p->isr_end.down;

	if (!p->begun) {
		TABLE_ADD(t, "-", "-", phrase_template(MSG_PAGE_DID_NOT_BEGIN, lang), "",
			  "");
		return;
	}
	TABLE_ADD(t, ELAPSED_TEXT(p->begin_ns, f->begin_ns),
		  ELAPSED_TEXT(p->end_ns, f->begin_ns), phase_end_label(p, lang));
	if (f->observed)
		table_add_change(t, sentence_node(f, p->controller_begin),
				 sentence_node(f, p->controller_end), lang);
	else
		TABLE_ADD(t, phrase_template(MSG_STATE_NOT_OBSERVED, lang));
	if (f->observed && p->isr_end.replicas)
		table_add(t, "%s%s%zu %s %zu", from == to ? "" : COUNT_TEXT(from),
			  from == to ? "" : " -> ", to, phrase_template(MSG_OUT_OF, lang),
			  p->isr_end.replicas);
	else
		TABLE_ADD(t, "?");
}

const char *sentence_stop(const struct message *m)
{
	return *m->en && m->en[strlen(m->en) - 1] == '.' ? "" : ".";
}

struct message sentence_node(const struct findings *f, int32_t id)
{
	const char *name = topology_name(&f->run->header.topology, id);

	return name ? message_text(name) : MESSAGE_PLAIN(NOBODY);
}

struct message sentence_controller(const struct findings *f,
				   const struct controller_span *c)
{
	return MESSAGE(CONTROLLER_SPAN, sentence_node(f, c->node),
		       message_textf("%d", c->epoch));
}

const struct controller_span *controller_span_at(const struct findings *f, int64_t at_ns)
{
	for (size_t i = 0; i < f->n_controllers; i++)
		if (f->controllers[i].from_ns <= at_ns && f->controllers[i].to_ns > at_ns)
			return &f->controllers[i];
	return NULL;
}

bool phase_ends_without_controller(const struct findings *f,
				   const struct phase_finding *p)
{
	const struct controller_span *c = controller_span_at(f, p->end_ns - 1);

	return p->controller_end < 0 && !(c && c->is_unknown);
}

enum verdict subject_verdict(const struct findings *f, const struct subject *s,
			     bool is_strict)
{
	const struct tally *t = &s->tally;
	const struct transactions_finding *x =
		s->ledger ? findings_transactions(f, s->workload) : NULL;

	if (t->lost || (x && (x->torn || x->aborted_visible || x->not_copied)) ||
	    (is_strict && (t->duplicated > (s->ids ? s->ids->redelivered : 0) ||
			   t->reordered || (x && x->copied_again))))
		return VERDICT_FAIL;
	if (subject_doubt_code(f, s, DAMAGE_LOST) ||
	    (is_strict && subject_doubt_code(f, s, DAMAGE_DUPLICATED)) ||
	    t->unaccounted || (s->ledger && t->rejected_found))
		return VERDICT_INCONCLUSIVE;
	return VERDICT_PASS;
}

bool has_expected_outages(const struct findings *f, size_t workload)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (f->workloads[workload].phases[i].expected)
			return true;
	return false;
}

const char *format_latency(char *buf, size_t cap, const struct hist *h,
			   unsigned permyriad)
{
	if (!h || h->count == 0)
		return "-";
	(void)format_duration(buf, cap, hist_percentile(h, permyriad));
	return buf;
}

double hist_percentile_ms(const struct hist *h, unsigned permyriad)
{
	return (double)hist_percentile(h, permyriad) / (double)NS_PER_MS;
}

struct table load_table(enum msg_id first, bool is_narrow, bool has_expected,
			enum lang lang)
{
	/* wide, narrow; MSG_COUNT: no such column */
	const enum msg_id titles[][2] = {{first, first},
					 {MSG_T_DUE, MSG_T_DUE_NARROW},
					 {MSG_T_SERVED, MSG_T_SERVED_NARROW},
					 {MSG_T_LATE, MSG_T_LATE},
					 {MSG_T_REJECTED, MSG_PAGE_FAILED},
					 {MSG_T_UNKNOWN, MSG_COUNT},
					 {MSG_T_LONGEST, MSG_T_LONGEST_NARROW},
					 {MSG_T_PREDICTED, MSG_T_PREDICTED},
					 {MSG_T_ANY, MSG_T_ANY_NARROW},
					 {MSG_T_ALL, MSG_T_ALL_NARROW},
					 {MSG_T_P50, MSG_T_P50},
					 {MSG_T_P99, MSG_T_P99},
					 {MSG_T_MAX, MSG_T_MAX}};
	static const char *const aligns[] = {"lrrrrrrrrrr", "lrrrrrrrrrrr",
					     "lrrrrrrrrrrrr"};
	struct table t = {.align = aligns[has_expected + !is_narrow]};

	for (size_t i = 0; i < ARRAY_LEN(titles); i++) {
		enum msg_id id = titles[i][is_narrow];

		if (id != MSG_COUNT && (has_expected || id != MSG_T_PREDICTED))
			TABLE_ADD(&t, phrase_template(id, lang));
	}
	return t;
}

void load_add_row(struct table *t, const char *what, const struct scheduled_load *d,
		  bool narrow, const char *expected)
{
	const char *longest = OUTAGE_TEXT(d->longest_ns, d->longest_bar_ns,
					  narrow ? OUTAGE_IN_COLUMN : OUTAGE_WITH_BAR);

	TABLE_ADD(t, what, COUNT_TEXT(d->due), SHARE_TEXT(d->served, d->due),
		  COUNT_TEXT(d->late),
		  COUNT_TEXT(d->rejected + (narrow ? d->unknown : 0)),
		  narrow ? NULL : COUNT_TEXT(d->unknown),
		  d->longest_ns > 0 ? longest : "-", expected, LENGTH_TEXT(d->any_ns),
		  LENGTH_TEXT(d->all_ns), LATENCY_TEXT(d->latency, 5000),
		  LATENCY_TEXT(d->latency, 9900), LATENCY_TEXT(d->latency, 10000));
}

void load_rows_add(struct table *t, const struct findings *f, size_t workload,
		   bool narrow, enum lang lang)
{
	const struct workload_finding *w = &f->workloads[workload];
	const struct plan *plan = &f->run->header.plan;
	const char *none = has_expected_outages(f, workload) ? "" : NULL;

	for (size_t i = 0; i < plan->n_phases; i++) {
		const struct expected_finding *x = w->phases[i].expected;

		load_add_row(t, phase_name_in(&plan->phases[i], lang), &w->phases[i],
			     narrow, x ? message_in(&x->outage, lang) : none);
	}
	load_add_row(t, phrase_template(MSG_WHOLE_RUN, lang), &w->run, narrow, none);
}

struct message sentence_with_user_wait(const struct findings *f, struct span s,
				       struct message length)
{
	int64_t ns = findings_user_wait_ns(f, s);

	return ns ? MESSAGE(WITH_USER_WAIT, length, message_duration(ns)) : length;
}

struct message sentence_lost_record(const struct findings *f, const struct lost_record *r)
{
	struct message m = MESSAGE(LOST_RECORD, r->seq,
				   message_textf("%d", r->partition));

	/* Not recorded for a workload without a schedule. */
	if (r->done_ns == NEVER)
		return m;
	return MESSAGE(LOST_ACKED, m, message_at(r->done_ns - f->begin_ns),
		       message_textf("%" PRId64, r->offset));
}

char *format_window_length(char *buf, size_t cap, const struct findings *f,
			   const struct window *w)
{
	struct longest l = window_length(f, w);

	return format_outage(buf, cap, l.ns, l.bar_ns, OUTAGE_WITH_BAR);
}

struct message sentence_errors(const struct error_share errors[WINDOW_ERRORS],
			       uint64_t others)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < WINDOW_ERRORS && errors[i].count; i++)
		message_append(&all, ", ",
			       message_textf("%s x%" PRIu64,
					     kafka_error_name(errors[i].code),
					     errors[i].count));
	if (others)
		message_append(&all, ", ", MESSAGE(PAGE_OTHER_ERRORS, others));
	return all;
}

/* ---- evidence for a verdict ---- */

enum { WINDOWS_LISTED = 3, LOST_LISTED = 3 };

struct verdict_evidence {
	const struct loaded_run *t;
	const struct expect_plan *x;
	const struct plan *plan;
	int64_t from_ns, to_ns; /* the phase, or the measurement */
	struct strbuf *out;
};

static const char *close_words(const struct expect_result *j)
{
	return j->close ? " (within its error bar of the limit)" : "";
}

void verdict_append_line(const struct expect_result *j, struct strbuf *out)
{
	strbuf_addf(out, "observed %s%s, expected %s", j->observed.en, close_words(j),
		    j->expected.en);
	if (j->why.en)
		strbuf_addf(out, "; inconclusive: %s [%s]", j->why.en,
			    code_text(j->code));
}

static void verdict_end_with_errors(const struct verdict_evidence *p,
				    struct message errors)
{
	if (errors.en)
		strbuf_addf(p->out, "; errors: %s", errors.en);
	strbuf_addch(p->out, '\n');
}

/* ---- windows ---- */

struct chosen {
	const struct window *window[WINDOWS_LISTED];
	size_t n_kept, n_found;
};

/* Keeps the longest ones, of equal ones the first. */
static void verdict_keep_longest(struct chosen *c, const struct window *w)
{
	size_t at = c->n_kept < WINDOWS_LISTED ? c->n_kept++ : WINDOWS_LISTED;

	c->n_found++;
	for (; at > 0 && outage_length_ns(&c->window[at - 1]->outage) <
				 outage_length_ns(&w->outage);
	     at--)
		if (at < WINDOWS_LISTED)
			c->window[at] = c->window[at - 1];
	if (at < WINDOWS_LISTED)
		c->window[at] = w;
}

static void verdict_print_window(const struct verdict_evidence *p, const struct window *w)
{
	char *part = findings_target_name(&p->t->f, w->workload, w->partition);
	int64_t begin_ns = p->t->f.begin_ns;

	strbuf_addf(p->out, "outage: %s, %s, from %s to %s: %s, %s",
		    p->plan->workloads[w->workload].name, part,
		    w->unstarted ? "before the measurement"
				 : ELAPSED_TEXT(w->outage.from_ns, begin_ns),
		    w->outage.open ? "the end" : ELAPSED_TEXT(w->outage.to_ns, begin_ns),
		    WINDOW_LENGTH_TEXT(&p->t->f, w), reason_name(w->why.reason));
	free(part);
	if (w->why.n_evidence)
		strbuf_addf(p->out, "; %s", w->why.evidence[0].en);
	verdict_end_with_errors(p, sentence_errors(w->errors, w->other_errors));
}

static void verdict_print_windows(const struct verdict_evidence *p)
{
	int32_t target = expectation_target(&p->t->f, p->x);
	struct chosen c = {.n_kept = 0};

	/* A phase that did not begin has none. */
	for (size_t i = 0; p->from_ns < p->to_ns && i < p->plan->n_workloads; i++) {
		const struct workload_finding *w = &p->t->f.workloads[i];
		size_t n = expectation_is_about(&p->t->f, p->x, i) ? w->n_windows : 0;

		for (const struct window *x = w->windows; n > 0; x++, n--)
			if ((target == ANY_PARTITION || x->partition == target) &&
			    x->outage.from_ns < p->to_ns && x->outage.to_ns > p->from_ns)
				verdict_keep_longest(&c, x);
	}
	for (size_t i = 0; i < c.n_kept; i++)
		verdict_print_window(p, c.window[i]);
	if (c.n_found > c.n_kept)
		strbuf_addf(p->out, "... and %zu outage%s not longer than these\n",
			    c.n_found - c.n_kept, c.n_found - c.n_kept == 1 ? "" : "s");
}

/* ---- what else it rests on ---- */

static void verdict_print_load(const struct verdict_evidence *p, size_t workload)
{
	const struct workload_finding *w = &p->t->f.workloads[workload];
	const struct scheduled_load *d = p->x->phase < 0 ? &w->run
							 : &w->phases[p->x->phase];

	if (d->due == 0)
		return;
	strbuf_addf(p->out,
		    "demand: %s, %" PRIu64 " due = %" PRIu64
		    " succeeded in time + %" PRIu64 " late + %" PRIu64
		    " rejected + %" PRIu64 " unknown",
		    p->plan->workloads[workload].name, d->due, d->served, d->late,
		    d->rejected, d->unknown);
	verdict_end_with_errors(p, sentence_errors(d->errors, 0));
}

static void verdict_print_lost(const struct verdict_evidence *p, const struct subject *s)
{
	const struct findings *f = &p->t->f;
	const struct loss *l = NULL;
	size_t n = s->ledger->n_first_lost < LOST_LISTED ? s->ledger->n_first_lost
							 : LOST_LISTED;

	if (!subject_is_named(f, s, params_text(&p->x->params, "workload", NULL)))
		return;
	for (size_t i = 0; i < LOST_LISTED && (l = subject_next_loss(f, s, l)); i++) {
		struct message what = sentence_loss(f, l),
			       why = sentence_loss_cause(f, l);

		strbuf_addf(p->out, "loss: %s; %s\n", what.en, why.en);
	}
	for (size_t i = 0; i < n; i++) {
		struct message m = sentence_lost_record(f, &s->ledger->first_lost[i]);

		strbuf_addf(p->out, "lost: %s, %s\n",
			    p->plan->workloads[s->workload].name, m.en);
	}
	if (s->tally.lost > n)
		strbuf_addf(p->out, "... and %" PRIu64 " more lost\n", s->tally.lost - n);
}

static void verdict_print_failed_actions(const struct verdict_evidence *p)
{
	for (size_t i = 0; i < p->t->f.n_actions; i++) {
		const struct action_finding *a = &p->t->f.actions[i];
		SCOPED(text_free) char *why = nullptr;

		if (!a->failed || (p->x->phase >= 0 && a->phase != p->x->phase))
			continue;
		why = action_outcome_text(a);
		strbuf_addf(p->out, "action: %s failed: %s\n", a->kind, why);
	}
}

static void verdict_print_next_steps(const struct verdict_evidence *p,
				     const struct expect_result *j)
{
	SCOPED(next_steps_release) struct next_steps steps = next_steps_of(&p->t->f, j);

	for (size_t i = 0; i < steps.len; i++) {
		struct message m = next_step_labelled(&steps.at[i]);

		strbuf_addf(p->out, "%s\n", m.en);
	}
}

void verdict_append_evidence(const struct loaded_run *t, const struct expect_result *j,
			     struct strbuf *out)
{
	const struct expect_plan *x = j->expect;
	const struct expect_row *row = expect_row_find(x->kind);
	const struct phase_finding *phase = x->phase < 0 ? NULL : &t->f.phases[x->phase];
	struct verdict_evidence p = {.t = t,
				     .x = x,
				     .plan = &t->run.header.plan,
				     .from_ns = phase ? phase->begin_ns : t->f.begin_ns,
				     .to_ns = phase ? phase->end_ns : t->f.end_ns,
				     .out = out};

	if (j->verdict == VERDICT_PASS)
		return;
	if (row && field_find(row->fields, "operation")) {
		for (size_t i = 0; i < p.plan->n_workloads; i++)
			if (expectation_is_about(&t->f, x, i))
				verdict_print_load(&p, i);
		verdict_print_windows(&p);
	}
	if (expect_is(x, EXPECT_OF_DESIGN | EXPECT_OF_ALL_PARTITIONS | EXPECT_OF_HEALTH))
		sentences_append_lines(story_whole_cluster(&t->f), out);
	if (expect_counts(x) == ANOMALY_LOST)
		for (struct subject s = {0}; subject_next_of(&t->f, SOURCE_LEDGER, &s);)
			verdict_print_lost(&p, &s);
	if (expect_is(x, EXPECT_OF_USERS_RECORDS)) {
		sentences_append_lines(
			section_tell(SECTION_IDS, &t->f, &t->v, nullptr, true), out);
		sentences_append_lines(
			section_tell(SECTION_CAPTURE, &t->f, &t->v, nullptr, true), out);
	}
	verdict_print_failed_actions(&p);
	verdict_print_next_steps(&p, j);
}

void verdict_append_lines(const struct loaded_run *t, const struct expect_result *j,
			  struct strbuf *out)
{
	strbuf_addf(out, "expected %s\nobserved %s%s\n", j->expected.en, j->observed.en,
		    close_words(j));
	if (j->why.en)
		strbuf_addf(out, "inconclusive: %s [%s]\n", j->why.en,
			    code_text(j->code));
	if (j->output)
		strbuf_addf(out, "%s\n", j->output);
	verdict_append_evidence(t, j, out);
}
