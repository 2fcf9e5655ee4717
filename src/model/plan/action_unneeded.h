/*
 * action_unneeded.h - an action that finds its goal already reached. It succeeds, and is no fault.
 * Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_ACTION_UNNEEDED_H
#define MODEL_PLAN_ACTION_UNNEEDED_H

#include "base/ids.h"

/* `changed`: the nodes of an action that has succeeded. */
static inline bool action_was_unneeded(const char *kind, const struct ids *changed)
{
	return kind && strcmp(kind, "move") == 0 && changed->len == 0;
}

#endif
