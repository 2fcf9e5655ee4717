/*
 * override_layer.h - overlapping changes of one setting, such as a topic's configuration. Private to fault/.
 *
 * A journal entry has the name of the setting, its original value before the first of the changes, and the value of this
 * change. When a change is reverted, the value of the newest remaining one is set, and after the last one the original
 * value. So changes can end in any order. The caller holds a node_lock() until the setting is changed.
 * Owner: the caller of what is returned. Threads: any.
 */
#ifndef FAULT_OVERRIDE_LAYER_H
#define FAULT_OVERRIDE_LAYER_H

#include "runner/fault/action.h"
#include "runner/fault/undo.h"

struct override_layer {
	char *thing;  /* "payments/min.insync.replicas": one line */
	char *before; /* NULL: it was not set */
	char *mine;
};
void override_layer_release(struct override_layer *o);

/* Writes it as the detail of a journal entry, and reads it; false: invalid text (a damaged journal). */
char *override_layer_detail(const struct override_layer *o); /* caller frees */
bool override_layer_parse(const char *detail, struct override_layer *out);

/* The original value of `thing`, before the first of its pending changes; false: no change is pending. */
bool override_layer_find_before(struct journal *j, enum undo undo, const char *thing,
				char **out_before /* NULL: not set */);

/* Writes the journal entry for a change from `now` to `value` (NULL: not set). To be called before the change. */
int override_layer_add_undo(struct action_result *r, struct journal *j, enum undo undo,
			    const char *thing, const char *now, const char *value,
			    struct err *e);

/* The value to set when `o`, the change of entry `number`, is reverted. NULL: not set. Caller frees. */
char *override_layer_without(struct journal *j, enum undo undo, int64_t number,
			     const struct override_layer *o);

/* For an undo function: reads its journal entry and the value to set. Returns 1, or 0 if the cluster was removed. The
 * caller then releases `out` and frees *out_value. */
int override_layer_open(const struct undo_job *job, struct override_layer *out,
			char **out_value, struct err *e);

#endif
