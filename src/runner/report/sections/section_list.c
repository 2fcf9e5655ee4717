#include "runner/report/sections/section_list.h"

#include "base/mem.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/coverage_story.h"
#include "runner/report/sections/exit_story.h"
#include "runner/report/sections/replacement_story.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/sections/whole_cluster.h"

char *tree_text_of(const struct tree *t, const struct message *m, enum lang lang)
{
	return t->styles_messages ? xstrdup(message_styled(m, lang))
				  : styled_of_plain(message_in(m, lang));
}

void tree_add_sentences(struct tree *t, struct sentences all, enum lang lang,
			enum style bad)
{
	for (size_t i = 0; i < all.len; i++) {
		SCOPED(text_free) char *text = tree_text_of(t, &all.at[i].text, lang);
		bool follows_item = t->len && block_is_item(&t->at[t->len - 1]) &&
				    t->at[t->len - 1].depth >= t->depth;
		struct block *b = tree_add(t, BLOCK_SENTENCE, "%s", text);

		b->depth += follows_item && all.at[i].flags & SENTENCE_DETAIL;
		b->mood = all.at[i].flags & SENTENCE_BAD ? bad : STYLE_NONE;
	}
	sentences_release(&all);
}

void report_add(const struct report *r, struct sentences all, enum style bad)
{
	tree_add_sentences(r->tree, all, r->lang, bad);
}

void report_add_phrase(const struct report *r, enum msg_id id)
{
	report_add_paragraph(r, message_make(id, NULL), STYLE_NONE);
}

void report_add_paragraph(const struct report *r, struct message m, enum style mood)
{
	SCOPED(text_free) char *text = m.en ? tree_text_of(r->tree, &m, r->lang) : NULL;

	if (text)
		tree_add(r->tree, BLOCK_PARAGRAPH, "%s", text)->mood = mood;
}

void report_add_entry(const struct report *r, const char *label, struct message m)
{
	SCOPED(text_free) char *text = m.en ? styled_of_plain(m.en) : nullptr;

	if (text)
		(void)tree_add_entry(r->tree, label, ENTRY_COLUMN, text);
}

void report_add_titles(const struct report *r, struct table *t, const enum msg_id *ids,
		       size_t n)
{
	for (size_t i = 0; i < n; i++)
		TABLE_ADD(t, phrase_template(ids[i], r->lang));
}

void report_add_cell(const struct report *r, struct table *t, struct message m)
{
	*GROW(t->cells, t->len) = tree_text_of(r->tree, &m, r->lang);
}

void report_add_table(const struct report *r, struct table *t, const char *name,
		      bool is_caption)
{
	size_t n = strlen(t->align);
	struct block *b;

	for (size_t i = n; r->lang != LANG_EN && i < t->len; i++)
		if (t->align[i % n] == 'r') {
			struct message figure = message_units("%s", t->cells[i]);

			free(t->cells[i]);
			t->cells[i] = xstrdup(message_in(&figure, r->lang));
		}
	b = tree_add_table(r->tree, t);
	b->note = styled_of_plain(name);
	b->number = is_caption;
}

size_t report_most_rows(const struct report *r)
{
	return r->is_narrow ? ROWS_MOST_NARROW : ROWS_MOST;
}

void report_add_left_out(const struct report *r, size_t all, size_t shown)
{
	if (all > shown)
		(void)tree_add(r->tree, BLOCK_PARAGRAPH, "+ %zu %s", all - shown,
			       phrase_template(MSG_PAGE_MORE_LEFT_OUT, r->lang));
}

/* ---- sections that are lists of sentences ---- */

bool report_is_check_screen(const struct report *r)
{
	return r->detail == DETAIL_SCREEN && report_is_about_application(r);
}

static void section_replaced(const struct report *r)
{
	struct sentences all = story_replacement_of(r->f, r->detail == DETAIL_SCREEN);
	const struct run_header *h = &r->f->run->header;

	if (report_is_check_screen(r) && h->replacement.nodes > 0) {
		/* The sentence of a PASS says it. */
		if (r->v->overall == VERDICT_PASS)
			memmove(all.at, all.at + 1, --all.len * sizeof(*all.at));
		else
			all.at->text = MESSAGE(REPLACED_VERDICT, h->replacement.nodes);
	}
	report_add(r, all, STYLE_WARNING);
}

static void section_yours(const struct report *r)
{
	report_add(r,
		   section_tell(SECTION_YOURS, r->f, r->v, nullptr,
				r->detail == DETAIL_FULL),
		   STYLE_WARNING);
	if (report_is_check_screen(r) && r->v->overall == VERDICT_FAIL)
		return;
	report_add(r,
		   r->detail == DETAIL_SCREEN
			   ? story_watch_troubles(r->f, true)
			   : story_watches(r->f, r->detail == DETAIL_FULL),
		   STYLE_WARNING);
	if (r->detail == DETAIL_FULL)
		section_topic_growth(r);
}

static void section_exits(const struct report *r)
{
	report_add(r, story_exits(r->f), STYLE_BAD);
	for (const struct exit_finding *x = NULL;
	     r->detail == DETAIL_FULL && (x = exit_next_first(r->f, x));) {
		struct message title = MESSAGE(EXIT_LAST_LINES, exit_subject(r->f, x));
		SCOPED(text_free) char *log = exit_log_text(x, "");

		if (*log) {
			(void)tree_add(r->tree, BLOCK_FOLD, "%s",
				       message_in(&title, r->lang));
			tree_open(r->tree);
			(void)tree_add(r->tree, BLOCK_CODE, "%s", log);
			tree_close(r->tree);
		}
	}
}

static void section_measurement(const struct report *r)
{
	struct sentences all = story_measurement(r->f);

	for (size_t i = 0; i < r->f->n_notes; i++)
		sentences_add(&all, 0, r->f->notes[i]);
	report_add(r, all, STYLE_BAD);
}

static void section_whole_cluster(const struct report *r)
{
	if (r->detail == DETAIL_SCREEN)
		report_add(
			r,
			story_whole_cluster_short(r->f, r->v, !report_is_check_screen(r)),
			STYLE_WARNING);
	else
		report_add(r, story_whole_cluster(r->f), STYLE_BAD);
}

/* The verdict of a pass names all, so the screen adds how to include the first. In `check`, producers have lines of their own. */
static void section_coverage(const struct report *r)
{
	const struct coverage_item *first = coverage_next(r->f, COVERAGE_NOT_CHECKED,
							  NULL);

	if (r->detail != DETAIL_SCREEN)
		report_add(r, story_coverage(r->f, r->v, r->detail == DETAIL_FULL),
			   STYLE_WARNING);
	else if (r->v->overall == VERDICT_PASS ||
		 (r->v->len && r->v->expect_result[0].code == CODE_INCOMPLETE))
		report_add(r, story_not_checked(r->f, r->v, report_is_check_screen(r)),
			   STYLE_WARNING);
	else if (first && (first->kind != COVERED_PRODUCER || !report_is_check_screen(r)))
		report_add_paragraph(r, MESSAGE(NOT_CHECKED, coverage_unchecked(r->f, 2)),
				     STYLE_NONE);
}

/* ---- the list ---- */

static const struct {
	section_fn *add;
	const char *anchor, *label;
	enum detail least;
	enum msg_id title;
} section_rows[SECTION_COUNT] = {
#define SECTION_ROW(id, function, detail, anchor, label, title) \
	{function, anchor, label, DETAIL_##detail, MSG_##title},
	SECTIONS(SECTION_ROW)
#undef SECTION_ROW
};

struct section_part section_parts[SECTION_COUNT];

void section_add(const struct report *r, enum section_id id)
{
	section_fn *add = section_rows[id].add ? section_rows[id].add
					       : section_parts[id].add;

	if (add && r->detail >= section_rows[id].least)
		add(r);
}

struct sentences section_tell(enum section_id id, const struct findings *f,
			      const struct verdicts *v, const struct subject *of,
			      bool is_full)
{
	if (!section_parts[id].tell)
		return (struct sentences){};
	return section_parts[id].tell(f, v, of, is_full);
}

void sections_add_titled(const struct report *r, size_t rank, unsigned except)
{
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		if (except & SECTION_BIT(id))
			continue;
		tree_add_heading(r->tree, rank, section_title(id, r->lang), NULL);
		tree_open(r->tree);
		section_add(r, id);
		tree_close(r->tree);
	}
}

const char *section_anchor(enum section_id id)
{
	return section_rows[id].anchor;
}

const char *section_label(enum section_id id)
{
	return section_rows[id].label;
}

const char *section_title(enum section_id id, enum lang lang)
{
	return phrase_template(section_rows[id].title, lang);
}
