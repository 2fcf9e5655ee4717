/* hang_kill.h - `restart-application` with `hang`. Private to fault/. */
#ifndef FAULT_HANG_KILL_H
#define FAULT_HANG_KILL_H

#include "application/fault/application_parts.h"

/* Kills these parts while the brokers are paused, and resumes the brokers. */
[[nodiscard]] int application_kill_in_hang(struct chain *s, const struct action_plan *a,
					   const struct application_parts *p,
					   struct err *e);

#endif
