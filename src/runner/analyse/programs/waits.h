/*
 * waits.h - replays the offsets of the user's groups and topics, and finds their waits. Private to analyse/.
 *
 * Owner: the findings. Threads: one. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_WAITS_H
#define ANALYSE_PROGRAMS_WAITS_H

#include "runner/analyse/programs/stalls.h"

/*
 * Adds a finding for each group and topic, with everything but `stalls`, `longest` and `comeback`. `drained` says only
 * whether the lag is zero. A group's unseen times include those of its topics.
 */
void find_waits(struct findings *f);

#endif
