/*
 * crash_recovery.h - what the watchdog does after kchaos was killed or has crashed.
 *
 *  - A cluster that is to be removed: reverts what commands changed on this machine, and removes the cluster.
 *  - A cluster that is to be kept: reverts all faults.
 *  - An adopted cluster: reverts all faults and restores the original state.
 *
 * It holds the lock of the undo journal, so that no other run can use the project. If a Docker daemon does not
 * respond, or another process holds the journal, it retries for minutes, and then prints how to continue by hand.
 * Threads: the only one of the watchdog. Fails: with a text on standard error and in the log.
 */
#ifndef CLI_PROCESS_CRASH_RECOVERY_H
#define CLI_PROCESS_CRASH_RECOVERY_H

#include "runner/run/watchdog.h"

void crash_recovery_run(const struct watched_run *w);

#endif
