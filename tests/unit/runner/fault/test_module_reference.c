/* What the reference and the analysis need of each action. */
#include "model/plan/action.h"
#include "runner/fault/action.h"
#include "unit.h"

TEST(each_action_tells_how_its_effect_is_proven)
{
	for (size_t i = 0; i < action_count(); i++)
		ck_assert_msg(action_row_at(i)->proven && action_row_at(i)->help,
			      "'%s' tells nothing", action_row_at(i)->type.name);
}

/* Else the analysis would look for other reasons of what they cause. */
TEST(the_analysis_knows_what_takes_nodes_down)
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
