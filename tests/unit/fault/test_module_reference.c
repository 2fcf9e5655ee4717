/* docs/explanation/faults.md has every action, docs/reference/scenario.md the selectors as their table says. */
#include "base/file.h"
#include "base/mem.h"
#include "fault/action.h"
#include "model/plan/action.h"
#include "reference_kit.h"
#include "selector/selector.h"
#include "unit.h"

enum { FILE_MAX = 256 * 1024 };

/* What an action does is told there in words of its own; its keys are in docs/reference/commands.md. */
START_TEST(the_page_of_faults_has_every_action)
{
	struct strbuf page = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(file_read("docs/explanation/faults.md", FILE_MAX, &page, &e), 0);
	ck_assert_int_eq(file_read("docs/explanation/faults.md", FILE_MAX, &page, &e), 0);
	for (size_t i = 0; i < action_count(); i++) {
		const struct action_row *row = action_row_at(i);
		char *link = xasprintf("[`%s`](reference.md#%s)", row->type.name,
				       row->type.name);

		ck_assert_msg(strstr(strbuf_text(&page), link) != NULL,
			      "not in docs/explanation/faults.md: %s", link);
		free(link);
	}
	strbuf_release(&page);
}
END_TEST

START_TEST(each_action_tells_how_its_effect_is_proven)
{
	for (size_t i = 0; i < action_count(); i++)
		ck_assert_msg(action_row_at(i)->proven && action_row_at(i)->help,
			      "'%s' tells nothing", action_row_at(i)->type.name);
}
END_TEST

/* Else the analysis would look for other reasons of what they cause. */
START_TEST(the_analysis_knows_what_takes_nodes_down)
{
	for (size_t i = 0; i < action_count(); i++) {
		const struct action_row *row = action_row_at(i);
		bool takes_down = row->undo == UNDO_START || row->undo == UNDO_UNPAUSE ||
				  row->undo == UNDO_RECONNECT;

		if (takes_down)
			ck_assert_msg(action_effect(row->type.name) == ACTION_TAKES_DOWN,
				      "'%s' has the wrong effect", row->type.name);
		if (row->goal == PROCESS_RUNNING)
			ck_assert_msg(action_effect(row->type.name) == ACTION_BRINGS_BACK,
				      "'%s' has the wrong effect", row->type.name);
	}
}
END_TEST

START_TEST(the_selectors_are_what_the_table_says)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, "| selector | picks |\n| --- | --- |\n");
	for (const struct selector_row *w = selector_rows; w->name; w++)
		strbuf_addf(&text, "| `%s` | %s |\n", w->usage, w->help);
	reference_block("docs/reference/scenario.md", "selectors", strbuf_text(&text));
	strbuf_release(&text);
}
END_TEST

static Suite *faults_reference_suite(void)
{
	Suite *s = suite_create("fault/module_reference");
	TCase *tc = tcase_create("docs");

	tcase_add_test(tc, the_page_of_faults_has_every_action);
	tcase_add_test(tc, each_action_tells_how_its_effect_is_proven);
	tcase_add_test(tc, the_analysis_knows_what_takes_nodes_down);
	tcase_add_test(tc, the_selectors_are_what_the_table_says);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(faults_reference_suite)
