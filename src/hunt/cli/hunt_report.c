#include "hunt/cli/hunt_report.h"

#include "base/mem.h"
#include "base/shell_word.h"
#include "hunt/hunted_scenario.h"
#include "hunt/outcome.h"
#include "runner/analyse/history/examples.h"
#include "runner/report/sections/history_section.h"

#include <inttypes.h>

enum { HUNT_COLUMN = 11 };

static const char hunt_unfinished_words[] =
	"The hunt is unfinished, and has found nothing.";

/* Releases the text; an empty one adds nothing. */
static void hunt_add_entry(struct tree *out, const char *label, struct strbuf *text)
{
	if (text->len)
		(void)tree_add_entry(out, label, HUNT_COLUMN, strbuf_text(text));
	strbuf_release(text);
}

/* "controller: killed, paused; brokers: killed" */
static void hunt_report_untried(struct tree *out, const struct hunt_summary *s)
{
	struct strbuf text = STRBUF_INIT;
	const char *target = "";

	for (size_t i = 0; i < s->n_faults; i++) {
		const struct tried_fault *f = &s->faults[i];

		if (f->times)
			continue;
		if (strcmp(target, f->target) == 0)
			strbuf_addf(&text, ", %s", f->fault);
		else
			strbuf_addf(&text, "%s%s: %s", text.len ? "; " : "", f->target,
				    f->fault);
		target = f->target;
	}
	hunt_add_entry(out, "not tried", &text);
}

void hunt_report_coverage(struct tree *out, const struct hunt_summary *s)
{
	struct table t = {.align = "llrr"};
	struct strbuf text = STRBUF_INIT;

	tree_add_heading(out, 1, "What the search covered", NULL);
	if (s->episodes)
		TABLE_ADD(&t, "target", "fault", "times", "for");
	for (size_t i = 0; s->episodes && i < s->n_faults; i++) {
		const struct tried_fault *f = &s->faults[i];

		if (!f->times)
			continue;
		TABLE_ADD(&t, f->target, f->fault, COUNT_TEXT((uint64_t)f->times));
		if (!f->has_length)
			table_add(&t, "-");
		else if (f->shortest_ns == f->longest_ns)
			table_add(&t, "%g s", ns_to_s(f->longest_ns));
		else
			table_add(&t, "%g to %g s", ns_to_s(f->shortest_ns),
				  ns_to_s(f->longest_ns));
	}
	if (t.len)
		(void)tree_add_table(out, &t);
	strbuf_addf(&text, "%" PRId64 ", of which %" PRId64 " had overlapping faults",
		    s->episodes, s->overlapping);
	if (s->left_out)
		strbuf_addf(&text,
			    "; %" PRId64 " more had a fault that is not possible here",
			    s->left_out);
	if (s->undecided)
		strbuf_addf(&text, "; %" PRId64 " more gave no answer, and do not count",
			    s->undecided);
	hunt_add_entry(out, "episodes", &text);
	hunt_report_untried(out, s);
}

static void hunt_report_no_failure(struct tree *out, int64_t episodes, bool has_obstacles)
{
	(void)tree_add(
		out, BLOCK_PARAGRAPH,
		BOLD_TEXT(
			"NOTHING FOUND") " in %" PRId64
					 " episode%s%s. This is no proof of safety: another seed or more time tries other schedules.",
		episodes, episodes == 1 ? "" : "s",
		has_obstacles ? "; some faults are not possible here" : "");
}

/* The folders without an answer, and the shards that are not here. */
static void hunts_list_open(const struct hunt_summary *parts, const char *const *dirs,
			    size_t len, struct text_list *out)
{
	struct shard *present = xcalloc(len, sizeof(*present));

	for (size_t i = 0; i < len; i++) {
		present[i] = (struct shard){(size_t)parts[i].shard,
					    (size_t)parts[i].shards};
		if (!parts[i].is_conclusive)
			text_list_add(out, dirs[i]);
	}
	shards_list_missing(present, len, out);
	free(present);
}

struct hunts_answer hunts_answer_of(const struct hunt_summary *parts,
				    const char *const *dirs, size_t len)
{
	struct hunts_answer a = {VERDICT_PASS, true, "Nothing was found."};
	struct text_list open = {0};

	hunts_list_open(parts, dirs, len, &open);
	if (open.len)
		a = (struct hunts_answer){
			VERDICT_INCONCLUSIVE, true,
			"Nothing was found, but a part of the hunt is missing or has no answer."};
	text_list_release(&open);
	for (size_t i = 0; i < len; i++)
		if (parts[i].is_unfinished)
			a = (struct hunts_answer){VERDICT_INCONCLUSIVE, false,
						  hunt_unfinished_words};
	for (size_t i = 0; i < len; i++)
		if (parts[i].found)
			return (struct hunts_answer){VERDICT_FAIL, a.is_finished,
						     parts[i].found};
	return a;
}

void hunt_report_joined(struct tree *out, const struct hunt_summary *parts,
			const char *const *dirs, size_t len)
{
	struct hunts_answer answer = hunts_answer_of(parts, dirs, len);
	struct hunt_summary all = {0};
	struct text_list open = {0};

	for (size_t i = 0; i < len; i++)
		hunt_summary_add(&all, &parts[i]);
	hunt_report_coverage(out, &all);
	hunts_list_open(parts, dirs, len, &open);
	hunt_report_list(out, "no answer", &open);
	for (size_t i = 0; i < len; i++)
		if (parts[i].is_unfinished)
			(void)tree_add_entry(out, "unfinished", HUNT_COLUMN, dirs[i]);
	(void)tree_add(out, BLOCK_RAW, "\n");
	for (size_t i = 0; i < len; i++)
		if (parts[i].found)
			tree_add(out, BLOCK_PARAGRAPH, BOLD_TEXT("FOUND") " in %s: %s",
				 dirs[i], parts[i].found)
				->mood = STYLE_BAD;
	if (answer.verdict == VERDICT_INCONCLUSIVE)
		(void)tree_add(out, BLOCK_PARAGRAPH, BOLD_TEXT("INCONCLUSIVE") " %s",
			       answer.sentence);
	else if (answer.verdict == VERDICT_PASS)
		hunt_report_no_failure(out, all.episodes, all.left_out > 0);
	text_list_release(&open);
	hunt_summary_release(&all);
}

void hunt_report_list(struct tree *out, const char *label, const struct text_list *list)
{
	for (size_t i = 0; i < list->len; i++)
		(void)tree_add_entry(out, label, HUNT_COLUMN, list->items[i]);
}

void hunt_report_nothing(struct tree *out, const struct hunt_coverage *c,
			 const struct ynode *scenario, const struct text_list *expected,
			 const struct text_list *held, enum hunt_ending ending)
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
	if (ending == HUNT_IS_UNFINISHED)
		(void)tree_add(out, BLOCK_PARAGRAPH, BOLD_TEXT("INCONCLUSIVE") " %s",
			       hunt_unfinished_words);
	else if (ending == HUNT_IS_REFUSED)
		(void)tree_add(
			out, BLOCK_PARAGRAPH,
			BOLD_TEXT(
				"INCONCLUSIVE") " Nothing was found, but not everything was checked [%s].",
			code_text(CODE_INCOMPLETE));
	else if (c->episodes)
		hunt_report_no_failure(out, (int64_t)c->episodes, c->left_out > 0);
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

char *hunt_report_example(struct tree *out, const struct hunt_space *space,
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
	char *rate = hunt_example_rate(x), *found;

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
	found = xasprintf("%s. With %zu fault%s, %s %s.", what.en, faults,
			  faults == 1 ? "" : "s", file, rate);
	tree_add(out, BLOCK_PARAGRAPH, BOLD_TEXT("FOUND") " %s", found)->mood = STYLE_BAD;
	free(rate);
	return found;
}
