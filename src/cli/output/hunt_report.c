#include "cli/output/hunt_report.h"

#include "analyse/history/examples.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "hunt/hunted_scenario.h"
#include "hunt/outcome.h"
#include "report/sections/history_section.h"

enum { HUNT_COLUMN = 11 };

/* Releases the text; an empty one adds nothing. */
static void hunt_add_entry(struct tree *out, const char *label, struct strbuf *text)
{
	if (text->len)
		(void)tree_add_entry(out, label, HUNT_COLUMN, strbuf_text(text));
	strbuf_release(text);
}

/* "controller: killed, paused; brokers: killed" */
static void hunt_report_untried(struct tree *out, const struct hunt_space *space,
				const struct hunt_coverage *c)
{
	struct strbuf text = STRBUF_INIT;
	const char *target = "";

	for (size_t i = 0; i < space->len; i++) {
		const struct hunt_aim *a = &space->aims[i];

		if (c->aims[i].times)
			continue;
		if (strcmp(target, a->target) == 0)
			strbuf_addf(&text, ", %s", a->what);
		else
			strbuf_addf(&text, "%s%s: %s", text.len ? "; " : "", a->target,
				    a->what);
		target = a->target;
	}
	hunt_add_entry(out, "not tried", &text);
}

void hunt_report_coverage(struct tree *out, const struct hunt_space *space,
			  const struct hunt_coverage *c)
{
	struct table t = {.align = "llrr"};
	struct strbuf text = STRBUF_INIT;

	tree_add_heading(out, 1, "What the search covered", NULL);
	if (c->episodes)
		TABLE_ADD(&t, "target", "fault", "times", "for");
	for (size_t i = 0; i < space->len; i++) {
		const struct aim_coverage *a = &c->aims[i];

		if (!a->times)
			continue;
		TABLE_ADD(&t, space->aims[i].target, space->aims[i].what,
			  COUNT_TEXT(a->times));
		if (!space->aims[i].keys)
			table_add(&t, "-");
		else if (a->shortest_ns == a->longest_ns)
			table_add(&t, "%g s", ns_to_s(a->longest_ns));
		else
			table_add(&t, "%g to %g s", ns_to_s(a->shortest_ns),
				  ns_to_s(a->longest_ns));
	}
	if (t.len)
		(void)tree_add_table(out, &t);
	strbuf_addf(&text, "%zu, of which %zu had overlapping faults", c->episodes,
		    c->overlapping);
	if (c->left_out)
		strbuf_addf(&text, "; %zu more had a fault that is not possible here",
			    c->left_out);
	if (c->undecided)
		strbuf_addf(&text, "; %zu more gave no answer, and do not count",
			    c->undecided);
	hunt_add_entry(out, "episodes", &text);
	hunt_report_untried(out, space, c);
}

void hunt_report_list(struct tree *out, const char *label, const struct text_list *list)
{
	for (size_t i = 0; i < list->len; i++)
		(void)tree_add_entry(out, label, HUNT_COLUMN, list->items[i]);
}

void hunt_report_nothing(struct tree *out, const struct hunt_coverage *c,
			 const struct ynode *scenario, const struct text_list *expected,
			 const struct text_list *held, bool is_refused)
{
	struct strbuf good = STRBUF_INIT, open = STRBUF_INIT, left_out = STRBUF_INIT;

	for (size_t i = 0; i < expected->len; i++) {
		struct strbuf *to = text_list_has(held, expected->items[i]) ? &good
									    : &open;

		strbuf_addf(to, "%s%s", to->len ? "; " : "", expected->items[i]);
	}
	hunt_add_entry(out, "held", &good);
	hunt_add_entry(out, "unknown", &open);
	hunted_list_left_out(scenario, &left_out);
	hunt_add_entry(out, "left out", &left_out);
	(void)tree_add(out, BLOCK_RAW, "\n");
	if (is_refused)
		(void)tree_add(
			out, BLOCK_PARAGRAPH,
			BOLD_TEXT(
				"INCONCLUSIVE") " Nothing was found, but not everything was checked [%s].",
			code_text(CODE_INCOMPLETE));
	else if (c->episodes)
		(void)tree_add(
			out, BLOCK_PARAGRAPH,
			BOLD_TEXT(
				"NOTHING FOUND") " in %zu episode%s%s. This is no proof of safety: another seed or more time tries other schedules.",
			c->episodes, c->episodes == 1 ? "" : "s",
			c->left_out ? "; some faults are not possible here" : "");
	else
		(void)tree_add(
			out, BLOCK_PARAGRAPH, BOLD_TEXT("INCONCLUSIVE") " %s",
			c->undecided || c->left_out
				? "No episode gave an answer; `kchaos report` of each run says why."
				: "No episode fitted into the time; raise '--for'.");
}

char *hunt_example_rate(const struct hunt_example *x)
{
	struct strbuf text = STRBUF_INIT;

	if (!x->repeats)
		return xstrdup("failed once, and was not run again");
	if (x->failures)
		strbuf_addf(&text, "failed %zu of %zu times", x->failures, x->repeats);
	else
		strbuf_addf(&text, "failed once, and did not repeat in %zu more run%s",
			    x->repeats, x->repeats == 1 ? "" : "s");
	if (x->undecided)
		strbuf_addf(&text, " (%zu inconclusive)", x->undecided);
	return strbuf_detach(&text);
}

static void hunt_report_history(struct tree *out, const struct findings *f,
				const struct expect_plan *x)
{
	struct record_ref example = expectation_example(f, x);
	struct history h;

	if (!example.kind)
		return;
	h = history_make(f, example);
	if (h.len) {
		tree_add_heading(out, 1, h.title.en, NULL);
		section_history(
			&(struct report){f, NULL, LANG_EN, DETAIL_FULL, out, true}, &h);
	}
	history_release(&h);
}

static void hunt_report_episode(struct tree *out, const struct hunt_space *space,
				const struct hunt_episode *e)
{
	struct strbuf text = STRBUF_INIT;

	for (const struct hunt_fault *f = e->faults; f < e->faults + e->len; f++) {
		const struct hunt_aim *a = &space->aims[f->aim];
		/* Shrinking may have dropped the fault that left it alone. */
		int len = (int)strcspn(a->target, a->after >= 0 ? "," : "");

		if (text.len)
			strbuf_addf(&text, "; %g s later, ", ns_to_s(f->wait_ns));
		strbuf_addf(&text, "%.*s: %s", len, a->target, a->what);
		if (a->keys)
			strbuf_addf(&text, " for %g s", ns_to_s(f->for_ns));
	}
	hunt_add_entry(out, "episode", &text);
}

void hunt_report_example(struct tree *out, const struct hunt_space *space,
			 const struct hunt_example *x, const struct loaded_run *run,
			 const char *file)
{
	const struct expect_result *j = hunt_failed_result(&run->f, &run->v,
							   &x->outcome.failure);
	struct message what = hunt_failure_sentence(space, &run->f, &run->v,
						    &x->outcome.failure);
	const char *options = run->run.header.plan.options;
	size_t faults = schedule_count_faults(&x->schedule);
	struct strbuf text = STRBUF_INIT;
	char *rate = hunt_example_rate(x);

	if (j)
		hunt_report_history(out, &run->f, j->expect);
	tree_add_heading(out, 1,
			 x->is_unfinished
				 ? "The smallest scenario that was found in the time"
				 : "The smallest scenario",
			 NULL);
	for (size_t i = 0; i < x->schedule.len; i++)
		hunt_report_episode(out, space, &x->schedule.episodes[i]);
	strbuf_addstr(&text, "kchaos run ");
	shell_append_quoted(&text, file);
	strbuf_addstr(&text, options ? options : "");
	hunt_add_entry(out, "repeat", &text);
	strbuf_addstr(&text, "kchaos report ");
	shell_append_quoted(&text, run->dir);
	hunt_add_entry(out, "details", &text);
	(void)tree_add(out, BLOCK_RAW, "\n");
	tree_add(out, BLOCK_PARAGRAPH, BOLD_TEXT("FOUND") " %s. With %zu fault%s, %s %s.",
		 what.en, faults, faults == 1 ? "" : "s", file, rate)
		->mood = STYLE_BAD;
	free(rate);
}
