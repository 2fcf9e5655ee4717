/*
 * lapsed_fault.h - a fault that ended before its time: Docker or a command has started its node again, and only a start
 * by kchaos restores the rules of a node's network and disk.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_LAPSED_FAULT_H
#define ANALYSE_CLUSTER_LAPSED_FAULT_H

#include "runner/analyse/findings/findings.h"

/* A step of findings_make(), after the actions were found. Sets f->lapse and f->lapsed_fault. */
void find_lapsed_fault(struct findings *f);

/* For findings that have one. */
struct message lapsed_fault_message(const struct findings *f);

#endif
