/*
 * file_review.h - reviews the Compose file of a scenario as `docker compose up` would start it.
 *
 * Threads: main. Fails: never; a file that cannot be read like that is not reviewed.
 */
#ifndef CLI_OPEN_FILE_REVIEW_H
#define CLI_OPEN_FILE_REVIEW_H

#include "cli/open/open.h"
#include "compose/compose.h"

/* `opts`: those of the plan. If the nodes cannot work together, all findings are added to `d`, with their errors. */
void opened_review(struct opened *o, const struct plan *plan, struct compose_opts opts,
		   struct diags *d);

#endif
