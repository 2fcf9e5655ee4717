/*
 * aims.h - the faults that fit a cluster and its clients, with lengths around their timeouts.
 *
 * Pure. Owner: the caller; hunt_space_release(). Threads: any. Fails: never.
 */
#ifndef HUNT_AIMS_H
#define HUNT_AIMS_H

#include "base/yaml/tree.h"
#include "hunt/schedule.h"
#include "runner/analyse/findings/findings.h"

/* `root`: as in hunted_scenario.h. `f`: a run of it, which has the settings that are in effect. */
void hunt_space_find(struct hunt_space *out, const struct ynode *root,
		     const struct findings *f);

#endif
