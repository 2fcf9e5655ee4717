/*
 * hunted_scenario.h - the user's scenario with a schedule instead of its own faults.
 *
 * `root` is the valid file as it was written, so variables stay variables. It has the secrets that stand in that file.
 * Pure. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef HUNT_HUNTED_SCENARIO_H
#define HUNT_HUNTED_SCENARIO_H

#include "base/strbuf.h"
#include "base/yaml/tree.h"
#include "hunt/schedule.h"

/* The phases end with two for each episode, and a last one. */
enum { PHASES_PER_EPISODE = 2 };

/* Workloads for what Kafka promises. Its Compose file is relative to the shipped scenarios. */
extern const char hunt_default_scenario[];

/* Caller frees. */
char *hunted_scenario_text(const struct ynode *root, const struct hunt_space *space,
			   const struct hunt_schedule *s, uint64_t seed);

/* Names the expectations about safety that no schedule gets. `out` is empty before. */
void hunted_list_left_out(const struct ynode *root, struct strbuf *out);

/* `workload` may be NULL. */
struct hunt_failure hunt_failure_named(const char *kind, const char *workload);
/* 0: it has none. */
uint64_t hunted_workload_bit(const struct ynode *root, const char *name);
/* "kill" of the list item `kill: controller`, and "heal" of `heal`. */
const char *hunted_item_name(const struct ynode *item);

#endif
