/*
 * overrides.h - `--set` while a scenario is built; private to scenario/.
 *
 * Values of topics and clients are put into the tree before it is read, so defaults and checks follow as if the file had
 * them. plan.overrides gets each value with its place. Threads: one. Fails: errors go to the diags.
 */
#ifndef SCENARIO_OVERRIDES_H
#define SCENARIO_OVERRIDES_H

#include "runner/scenario/build.h"

struct overriding {
	struct scenario *scenario;
	struct build *build;
	/* The caller releases them. */
	struct overrides given;
	/* where the present one is shown in diagnostics */
	struct ynode at;
};

void overriding_begin(struct overriding *x, struct scenario *s, struct build *b);
/* A yaml_lookup_fn; `arg` is the overriding. */
const char *overriding_lookup(void *arg, const char *name);
void overriding_edit_tree(struct overriding *x);

#endif
