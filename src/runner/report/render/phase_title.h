/*
 * phase_title.h - the number of a phase: its position, unless the scenario numbers its phases itself.
 *
 * Pure. Owner: the caller frees the texts. Threads: any. Fails: never.
 */
#ifndef REPORT_RENDER_PHASE_TITLE_H
#define REPORT_RENDER_PHASE_TITLE_H

#include "model/plan/plan.h"

/* Does a name begin like "5a: controller stopped" or "2. load"? */
bool phases_have_own_numbers(const struct plan *plan, enum lang lang);
/* "2" or "5a"; "" for a phase without a number among those that have their own. */
char *phase_number_text(const struct plan *plan, size_t phase, enum lang lang);
/* "2 steady" or "5a: controller stopped" */
char *phase_title_text(const struct plan *plan, size_t phase, enum lang lang);

#endif
