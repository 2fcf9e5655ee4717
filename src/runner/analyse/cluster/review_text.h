/*
 * review_text.h - the findings of the review of the Compose file as messages.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_REVIEW_TEXT_H
#define ANALYSE_CLUSTER_REVIEW_TEXT_H

#include "model/cluster/review.h"
#include "model/messages/message.h"

/* The first of the highest level among those that are not accepted; or nullptr. */
[[nodiscard]] const struct review_finding *review_worst(const struct review *r);

/* "compose.yaml:24: min.insync.replicas is 1, so ... (min-isr-too-low)" */
[[nodiscard]] struct message review_finding_text(const struct review_finding *x);
[[nodiscard]] struct message review_fix_text(const struct review_finding *x);

/* "2 risks: min-isr-too-low, unclean-election; accepted: memory-limit". None without findings. */
[[nodiscard]] struct message review_rules_text(const struct review *r);

#endif
