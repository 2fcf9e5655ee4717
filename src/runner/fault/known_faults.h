/*
 * known_faults.h - what the faults of a run add to what the nodes report, and what follows from one that has failed.
 *
 * Threads: any. Fails: see each function.
 */
#ifndef FAULT_KNOWN_FAULTS_H
#define FAULT_KNOWN_FAULTS_H

#include "runner/fault/action.h"

/* Marks the nodes of a live view that are down for certain, although their queries may only time out. */
void view_add_known_faults(struct view *v, struct journal *j /* or NULL */);

/* The current view, with them. The caller releases it. */
void action_view(const struct action_ctx *ctx, struct view *out);

/* Has a node failed by itself, and nothing will start it again? Then `why` gets its name and the cause in its log. */
[[nodiscard]] bool view_has_ended_node(const struct view *v, struct cluster *c,
				       struct journal *j /* or NULL */,
				       struct strbuf *why);

/* Does this event make the earlier answers of the nodes too old? */
bool event_outdates_answers(const struct event *ev, bool *out_may_cut);

/* How far a run has left its scenario; the values of action_ctx.deviation. */
enum deviation {
	DEVIATION_NONE,
	/* A fault, its reverting or a wait has failed. Faults are withheld until the cluster is whole again. */
	DEVIATION_DAMAGE,
	/* A change has failed that later faults may rely on, such as a reassignment. All of them are withheld. */
	DEVIATION_PREPARATION,
};

/* `action`: the one that has failed; "wait" for the `until` of a phase. */
void deviation_note(atomic_int *deviation, const char *action);

/* Fails with CODE_WITHHELD. */
int deviation_check(const struct action_ctx *ctx, const struct action_row *row,
		    struct err *e);

#endif
