#include "runner/report/sections/coverage_story.h"

/* results.json has all. */
enum { COVERAGE_SHOWN = 30 };

/* Appends its reason to `m`, unless the verdict has it as a cause. */
static void coverage_append_why(struct message *m, const struct verdicts *v,
				const struct coverage_item *x)
{
	if (x->why.en && !summary_states(v, x->why.en))
		message_append(m, "", MESSAGE(ABOUT, x->why));
}

struct sentences story_not_checked(const struct findings *f, const struct verdicts *v,
				   size_t most)
{
	struct sentences all = {0};

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(f, COVERAGE_NOT_CHECKED, x)) && all.len < most;) {
		struct message m = coverage_what(f, x);

		if (!m.en)
			continue;
		coverage_append_why(&m, v, x);
		if (x->how.en)
			message_append(&m, "; ", MESSAGE(COVERAGE_HOW, x->how));
		sentences_add(&all, 0, MESSAGE(NOT_CHECKED, m));
	}
	return all;
}

struct message sentence_of_covered(const struct findings *f, const struct verdicts *v,
				   enum covered_kind kind, enum coverage_state state)
{
	struct message_list all = {0};

	for (const struct coverage_item *x = NULL; (x = coverage_next(f, state, x));)
		if (x->kind == kind &&
		    (kind == COVERED_BUG || !summary_states(v, x->what.en))) {
			struct message m = x->what;

			if (kind != COVERED_BUG)
				coverage_append_why(&m, v, x);
			message_list_add(&all, m);
		}
	return all.len ? message_list_join(&all, kind == COVERED_BUG ? ", " : "; ")
		       : MESSAGE_NONE;
}

static void story_add_checked(const struct findings *f, struct sentences *all)
{
	struct message m = MESSAGE_NONE;
	size_t n = 0;

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(f, COVERAGE_CHECKED, x));) {
		struct message what = x->kind == COVERED_BUG ? MESSAGE_NONE
							     : coverage_what(f, x);

		if (what.en && n++ < COVERAGE_SHOWN)
			message_append(&m, "; ", what);
	}
	if (n > COVERAGE_SHOWN)
		m = MESSAGE(COVERAGE_MORE, m, n - COVERAGE_SHOWN);
	if (n)
		sentences_add(all, 0, MESSAGE(COVERAGE_CHECKED, m));
}

/* The bugs that were not tried for the reason of this one. None if it is not the first of them. */
static struct message bugs_untried_like(const struct findings *f,
					const struct coverage_item *bug)
{
	struct message names = MESSAGE_NONE;

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(f, COVERAGE_NOT_TRIED, x));) {
		if (x->kind != COVERED_BUG || x->why.id != bug->why.id)
			continue;
		if (x < bug)
			break;
		message_append(&names, ", ", x->what);
	}
	return names;
}

static void story_add_untried(const struct findings *f, struct sentences *all)
{
	size_t from = all->len;

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(f, COVERAGE_NOT_TRIED, x));) {
		struct message names = x->kind == COVERED_BUG ? bugs_untried_like(f, x)
							      : MESSAGE_NONE;

		if (!names.en)
			continue;
		if (all->len == from)
			sentences_add(all, 0, MESSAGE_PLAIN(BUGS_NOT_TRIED));
		sentences_add(all, SENTENCE_DETAIL, MESSAGE(APP_CLIENT, names, x->why));
	}
}

struct sentences story_coverage(const struct findings *f, const struct verdicts *v,
				bool is_full)
{
	struct message faults = sentence_of_covered(f, v, COVERED_FAULT,
						    COVERAGE_NOT_TRIED);
	struct message unseen = sentence_of_covered(f, v, COVERED_APPLICATION,
						    COVERAGE_NOT_SEEN);
	struct sentences all = {0}, unchecked = story_not_checked(f, v, COVERAGE_SHOWN);

	if (is_full)
		story_add_checked(f, &all);
	for (size_t i = 0; i < unchecked.len; i++)
		sentences_add(&all, 0, unchecked.at[i].text);
	sentences_release(&unchecked);
	story_add_untried(f, &all);
	if (faults.en)
		sentences_add(&all, 0, MESSAGE(SCREEN_NOT_TRIED, faults));
	if (unseen.en)
		sentences_add(&all, 0, MESSAGE(APP_NOT_SEEN, unseen));
	return all;
}
