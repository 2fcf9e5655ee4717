/*
 * steps.h - the steps of findings_make() in this folder. Each may use the results of those before it.
 */
#ifndef ANALYSE_COMMON_STEPS_H
#define ANALYSE_COMMON_STEPS_H

#include "runner/analyse/findings/findings.h"

/* Phases, the measurement's begin and end, actions (phases.c). */
void find_phases(struct findings *f);
void find_actions(struct findings *f);

/* Effects show within this time after an action took effect. */
#define SHOWS_WITHIN_NS NS_PER_S

#endif
