/*
 * review.h - finds the mistakes and risks of the Kafka nodes in a Compose file, without Docker.
 *
 * What the files do not show is no finding. docs/internals/tested-rules.md names the test that shows each rule's harm.
 * Owner: the caller; review_release(). Threads: one. Fails: never.
 */
#ifndef REVIEW_REVIEW_H
#define REVIEW_REVIEW_H

#include "compose/compose.h"
#include "model/cluster/review.h"
#include "model/plan/plan.h"

/* `c`: as `docker compose up` would start it, so without other ports, hosts or images. Findings that `plan` does not accept
 * also go to `d`. */
[[nodiscard]] struct review review_cluster(struct compose *c, const struct plan *plan,
					   struct diags *d);

/* The line that an error of a node is about. Without a file: it names no node. The caller calls file_line_release(). */
[[nodiscard]] struct file_line review_blame(const struct review *review,
					    const struct compose *c, const char *error);

#endif
