/*
 * setup_values.h - the values that set-up commands print as NAME=value, and that requests use as {{NAME}}.
 *
 * Owner: the caller. Threads: any.
 */
#ifndef MODEL_PLAN_SETUP_VALUES_H
#define MODEL_PLAN_SETUP_VALUES_H

#include "base/err.h"
#include "model/plan/plan.h"

/* Adds those of a command's output, and makes them secrets. */
void setup_values_read(struct pair_list *values, const char *output);
/* Other names stay as they are. Caller frees. NULL for NULL. */
char *setup_values_fill(const struct pair_list *values, const char *text);
/* Fails if its requests use a name that has no value. */
int setup_values_check(const struct pair_list *values, const struct workload_plan *w,
		       struct err *e);
/* Is the text one {{NAME}} and nothing else? */
bool text_is_setup_name(const char *text);

#endif
