/* summary_section.c - above the timeline: verdict and expectations; below it: figures and story. */
#include "report/html/html.h"
#include "report/sections/arrival_story.h"
#include "report/sections/sentences.h"
#include "report/sections/story.h"
#include "report/sections/whole_cluster.h"
#include "report/sections/workload_story.h"

#include "base/clock.h"
#include "base/format.h"

/* More would push the timeline off the first screen. */
enum { NOT_HOLDING_SHOWN = 3 };

enum msg_id page_verdict_text(enum verdict v)
{
	return v == VERDICT_PASS   ? MSG_PAGE_PASS
	       : v == VERDICT_FAIL ? MSG_PAGE_FAIL
				   : MSG_PAGE_INCONCLUSIVE;
}

const char *page_verdict_class(enum verdict v)
{
	return v == VERDICT_PASS ? "pass" : v == VERDICT_FAIL ? "fail" : "open";
}

static bool any_windows_possible(const struct page *p)
{
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		if (workload_is_scheduled(&p->f->workloads[i]))
			return true;
	return false;
}

static void summary_write_figure(const struct page *p, const char *what,
				 const char *value, const char *note)
{
	html_write(p, "<div><dt>%s</dt><dd><strong>%s</strong>", what, value);
	if (note)
		element(p, "small", NULL, note);
	html_write(p, "</dd></div>\n");
}

static void summary_write_outage(const struct page *p)
{
	struct subject s;
	struct subject_outage o = findings_longest_outage(p->f, &s);
	struct message length, note;

	if (!o.ns) {
		if (any_windows_possible(p))
			summary_write_figure(p, W(p, LONGEST_OUT), W(p, NONE), NULL);
		return;
	}
	length = sentence_length(o.ns, o.bar_ns);
	note = subject_name(p->f, &s);
	if (o.window)
		message_append(
			&note, ", ",
			operation_targets(o.window->operation) == TARGETS_NODES
				? MESSAGE_PLAIN(ALL_BROKERS)
				: findings_target(p->f, s.workload, o.window->partition));
	message_append(&note, ", ", message_at(o.from_ns - p->f->begin_ns));
	if (o.window)
		message_append(&note, ": ", sentence_reason(o.window->why.reason));
	summary_write_figure(p, W(p, LONGEST_OUT), page_message(p, &length),
			     page_message(p, &note));
	message_release(&length);
	message_release(&note);
}

/* "fire-hose (acks=1) 2 of 6248": those that lost some, or else the first ones. */
static struct message summary_losses_by_subject(const struct page *p, bool any_lost)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (struct subject s = {0}; subject_next(p->f, &s);) {
		struct message name;

		if (!s.tally.acked || (any_lost && !s.tally.lost) || n++ >= NAMES_SHOWN)
			continue;
		name = subject_name(p->f, &s);
		if (s.ledger && s.tally.lost)
			message_append(
				&name, " ",
				message_textf(
					"(acks=%s)",
					acks_name(p->plan->workloads[s.workload].acks)));
		message_append(&all, ", ",
			       MESSAGE(PAGE_LOST_OF, name, message_number(s.tally.lost),
				       message_number(s.tally.acked)));
	}
	return n > NAMES_SHOWN ? MESSAGE(STORY_MORE, all, message_number(n - NAMES_SHOWN))
			       : all;
}

static void summary_write_lost(const struct page *p)
{
	uint64_t lost = findings_total(p->f, DAMAGE_LOST, NULL);
	uint64_t duplicated = findings_total(p->f, DAMAGE_DUPLICATED, NULL);
	struct doubt doubt = findings_total_doubt(p->f, DAMAGE_LOST);
	struct message note = summary_losses_by_subject(p, lost > 0);

	if (duplicated)
		message_append(&note, " · ",
			       MESSAGE(ARRIVAL_DUPLICATED, message_number(duplicated)));
	if (lost || !doubt.code)
		summary_write_figure(p, W(p, LOST), COUNT_TEXT(lost),
				     page_message(p, &note));
	else
		summary_write_figure(p, W(p, LOST), "?", page_message(p, &doubt.text));
	message_release(&note);
	message_release(&doubt.text);
}

static void summary_write_load_tests(const struct page *p)
{
	for (size_t i = 0; i < p->plan->n_workloads; i++) {
		struct message rate = sentence_load_rate(p->f, i), latency;

		if (!rate.en)
			continue;
		latency = MESSAGE(STORY_WHY, message_text(p->plan->workloads[i].name),
				  sentence_load_latency(p->f, i));
		summary_write_figure(p, W(p, THROUGHPUT), page_message(p, &rate),
				     page_message(p, &latency));
		message_release(&rate);
		message_release(&latency);
	}
}

static void summary_write_all_figures(const struct page *p)
{
	char wall[40], when[40];

	(void)clock_format_wall(wall, sizeof(wall), p->f->run->header.wall_start_ns);
	(void)snprintf(when, sizeof(when), "%.10s %.8s UTC", wall, wall + 11);
	html_write(p, "<dl class=\"figures\">\n");
	summary_write_outage(p);
	summary_write_load_tests(p);
	if (findings_have_records(p->f))
		summary_write_lost(p);
	if (p->f->observed)
		summary_write_figure(p, W(p, ELECTIONS),
				     COUNT_TEXT(p->f->controller_changes), NULL);
	else
		summary_write_figure(p, W(p, ELECTIONS), "?",
				     page_phrase(p, MSG_STATE_NOT_OBSERVED));
	summary_write_figure(p, W(p, LASTED),
			     FIGURE(p, "%s", LENGTH_TEXT(p->f->end_ns - p->f->begin_ns)),
			     when);
	html_write(p, "</dl>\n");
}

/* ---- expectations ---- */

static void summary_write_expectation(const struct page *p, const struct expect_result *j)
{
	const char *class = page_verdict_class(j->verdict);

	html_write(p,
		   "<tr class=\"%s\"><th scope=\"row\"><span class=\"badge %s\">"
		   "<span aria-hidden=\"true\">%s</span> %s</span></th>",
		   class, class, verdict_mark(j->verdict),
		   page_phrase(p, page_verdict_text(j->verdict)));
	html_write(
		p, "<td>%s</td><td>%s</td><td>%s",
		j->expect->phase < 0
			? W(p, WHOLE_RUN)
			: phase_name_in(&p->plan->phases[j->expect->phase], p->t->lang),
		page_message(p, &j->expected), page_message(p, &j->observed));
	if (j->close)
		html_write(p, " <span class=\"close\">%s</span>", W(p, CLOSE));
	if (j->why.en)
		html_write(p, "<br><em>%s [%s]</em>", page_message(p, &j->why),
			   code_text(j->code));
	if (j->output)
		html_write(p, "<pre>%s</pre>", j->output);
	html_write(p, "</td></tr>\n");
}

/* The results from `first` to before `last`, in the order failed, inconclusive, passed. */
static void summary_write_expectations(const struct page *p, size_t first, size_t last,
				       const char *label)
{
	static const enum verdict order[] = {VERDICT_FAIL, VERDICT_INCONCLUSIVE,
					     VERDICT_PASS};
	const struct verdicts *v = &p->r->v;

	html_write(
		p,
		"<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"%s\">"
		"<table class=\"expect\"><thead><tr><th scope=\"col\">%s</th><th scope=\"col\">%s</th>"
		"<th scope=\"col\">%s</th><th scope=\"col\">%s</th></tr></thead><tbody>\n",
		label, W(p, VERDICT), W(p, PHASE), W(p, EXPECTED), W(p, OBSERVED));
	for (size_t o = 0, n = 0; o < ARRAY_LEN(order); o++)
		for (size_t i = 0; i < v->len && n < last; i++)
			if (v->expect_result[i].verdict == order[o] && n++ >= first)
				summary_write_expectation(p, &v->expect_result[i]);
	html_write(p, "</tbody></table></div>\n");
}

/* `title` is about their number. Nothing if there are none. */
static void summary_fold_expectations(const struct page *p, size_t first, size_t last,
				      enum msg_id title)
{
	struct message m;

	if (first == last)
		return;
	m = message_make(title,
			 (struct message[]){message_number(last - first), MESSAGE_NONE});
	html_write(p, "<details class=\"rows\"><summary>%s</summary>\n",
		   page_message(p, &m));
	summary_write_expectations(p, first, last, page_message(p, &m));
	html_write(p, "</details>\n");
	message_release(&m);
}

/* What did not hold is the reader's next question; the rest is folded. */
static void summary_write_all_expectations(const struct page *p)
{
	const struct verdicts *v = &p->r->v;
	size_t n_bad = 0, n_shown;

	for (size_t i = 0; i < v->len; i++)
		n_bad += v->expect_result[i].verdict != VERDICT_PASS;
	n_shown = n_bad < NOT_HOLDING_SHOWN ? n_bad : NOT_HOLDING_SHOWN;
	html_write(p, "<div id=\"r%zu-expect\">\n", p->number);
	if (v->len == 0)
		html_write(p, "<p><b>%s.</b> %s</p>\n", W(p, EXPECTATIONS),
			   W(p, NO_EXPECTATIONS));
	if (n_shown)
		summary_write_expectations(p, 0, n_shown, W(p, EXPECTATIONS));
	summary_fold_expectations(p, n_shown, n_bad, MSG_PAGE_MORE_NOT_HOLDING);
	summary_fold_expectations(p, n_bad, v->len, MSG_PAGE_HOLDING);
	html_write(p, "</div>\n");
}

/* ---- all of it ---- */

/* What happened, in order of time: the same lines as on the terminal. */
static void summary_write_story(const struct page *p)
{
	struct story s;

	story_make(&s, p->f);
	if (s.len)
		html_write(p, "<ol class=\"story\">\n");
	for (size_t i = 0; i < s.len; i++) {
		const struct story_line *line = &s.lines[i];

		html_write(p, "<li><b>%s</b> <span>%s", WHEN(p, line->at_ns),
			   page_message(p, &line->what));
		if (line->why.en)
			element(p, "small", NULL, page_message(p, &line->why));
		html_write(p, "</span></li>\n");
	}
	if (s.len)
		html_write(p, "</ol>\n");
	story_release(&s);
}

static void summary_write_remarks(const struct page *p)
{
	struct message *remarks;
	size_t len = story_remarks(p->f, &p->r->v, &remarks);

	for (size_t i = 0; i < len; i++) {
		element(p, "p", "warn", page_message(p, &remarks[i]));
		message_release(&remarks[i]);
	}
	free(remarks);
}

static void summary_write_next_steps(const struct page *p)
{
	struct tree steps = page_section(p, SECTION_NEXT_STEPS, DETAIL_FULL);

	for (size_t i = 0; i < steps.len; i++)
		html_write(p, "<p class=\"question\"><b>%s.</b> %s</p>\n",
			   page_phrase(p, MSG_NEXT_STEP), steps.at[i].text);
	tree_release(&steps);
}

/* Takes it. */
static void summary_write_caveat(const struct page *p, struct message m)
{
	if (m.en)
		element(p, "p", "caveat", page_message(p, &m));
	message_release(&m);
}

/* What a reader of the verdict alone would miss: losses, faults of the design, what was not checked. */
static void summary_write_caveats(const struct page *p)
{
	struct message unchecked = sentences_join(story_not_checked(p->f));

	for (size_t i = 0; i < p->f->n_reconciliations; i++)
		summary_write_caveat(
			p, story_loss_remark(p->f, &p->r->v, &p->f->reconciliations[i]));
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		struct tree section;

		/* These follow at once. */
		if (id == SECTION_REPLACED || id == SECTION_APPLICATION ||
		    id == SECTION_NEXT_STEPS)
			continue;
		section = page_section(p, id, DETAIL_SCREEN);
		for (size_t i = 0; i < section.len; i++)
			if (section.at[i].mood)
				element(p, "p", "caveat", section.at[i].text);
		tree_release(&section);
	}
	summary_write_caveat(p, arrival_unchecked_remark(p->f));
	if (unchecked.en)
		summary_write_caveat(p, MESSAGE(NOT_CHECKED, unchecked));
}

static void summary_write_banner(const struct page *p)
{
	enum verdict v = p->r->v.overall;

	html_write(
		p,
		"<div class=\"banner %s\"><p class=\"verdict\"><span aria-hidden=\"true\">%s</span> %s</p>\n"
		"<div><p class=\"sentence\">%s</p>\n",
		page_verdict_class(v), verdict_mark(v),
		page_phrase(p, page_verdict_text(v)), page_message(p, &p->r->v.sentence));
	if (*plan_about_in(p->plan, p->t->lang))
		element(p, "p", "about", plan_about_in(p->plan, p->t->lang));
	summary_write_caveats(p);
	html_write(p, "</div></div>\n");
}

static void summary_write_section(const struct page *p, enum section_id id)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	sections_add_titled(&r, 4, ~SECTION_BIT(id));
	if (!tree.len) {
		tree_release(&tree);
		return;
	}
	html_write(p, "<div class=\"whole\">");
	html_write_tree(p, &tree);
	html_write(p, "</div>\n");
}

void section_verdict(const struct page *p)
{
	struct tree replaced = page_section(p, SECTION_REPLACED, DETAIL_FULL);

	summary_write_banner(p);
	html_write_tree(p, &replaced);
	if (!p->f->run->ended)
		element(p, "p", "warn", W(p, RUN_CUT_OFF));
	if (!p->f->observed)
		element(p, "p", "warn", W(p, NOT_OBSERVED_LONG));
	if (findings_lack_read_back(p->f))
		element(p, "p", "warn", W(p, READ_BACK_MISSING));
	summary_write_section(p, SECTION_APPLICATION);
	summary_write_all_expectations(p);
	summary_write_next_steps(p);
}

void section_summary(const struct page *p)
{
	section_begin(p, "story", W(p, HAPPENED));
	if (*plan_question_in(p->plan, p->t->lang))
		html_write(p, "<p class=\"question\"><b>%s.</b> %s</p>\n", W(p, QUESTION),
			   plan_question_in(p->plan, p->t->lang));
	summary_write_all_figures(p);
	summary_write_story(p);
	summary_write_remarks(p);
	summary_write_section(p, SECTION_CLUSTER);
	section_end(p);
}
