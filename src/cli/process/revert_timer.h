/*
 * revert_timer.h - what the watchdog of `kchaos do` does after that command has ended: it reverts each fault of the
 * project whose duration is over, and ends when none is left to wait for.
 *
 * It has the undo journal only while it reverts. Threads: the only one of the watchdog.
 * Fails: silently. It tries again as long as Docker has the cluster; the next `kchaos do` tries, too, and warns.
 */
#ifndef CLI_PROCESS_REVERT_TIMER_H
#define CLI_PROCESS_REVERT_TIMER_H

#include "cli/arguments/command.h"
#include "runner/run/watchdog.h"

/* To be called before any thread is created. `cli` has the hosts and the credentials of the cluster. */
struct watchdog *revert_timer_start(const struct cli *cli, struct err *e);

#endif
