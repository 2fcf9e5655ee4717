/* What the reference and the analysis need of each action. */
#include "fault/action.h"
#include "model/plan/action.h"
#include "unit.h"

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

static Suite *faults_reference_suite(void)
{
	Suite *s = suite_create("fault/module_reference");
	TCase *tc = tcase_create("docs");

	tcase_add_test(tc, each_action_tells_how_its_effect_is_proven);
	tcase_add_test(tc, the_analysis_knows_what_takes_nodes_down);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(faults_reference_suite)
