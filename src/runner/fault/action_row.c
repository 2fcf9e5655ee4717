/* action_row.c - finds the rows of the actions, and has the tables that several of them share. */
#include "runner/fault/job.h"

const struct bound action_bounds[] = {ACTION_BOUNDS};

const struct field action_node_fields[] = {ACTION_NODE, ACTION_LAST_KEYS};
const struct field action_fault_fields[] = {ACTION_NODE, ACTION_FAULT_KEYS};

/* Each registered type is the first member of a row. */
const struct action_row *action_row_at(size_t i)
{
	return (const struct action_row *)action_type_at(i);
}

const struct action_row *action_find(const char *name)
{
	return (const struct action_row *)action_type_find(name);
}

bool action_always(UNUSED const struct action_plan *a)
{
	return true;
}
