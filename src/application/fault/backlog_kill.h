/* backlog_kill.h - `restart-application` with `backlog`. Private to fault/. */
#ifndef FAULT_BACKLOG_KILL_H
#define FAULT_BACKLOG_KILL_H

#include "runner/fault/chain.h"

/* Kills each reader right after its first commit within a backlog, and starts them again. Ends the chain. */
int kill_readers_in_backlog(struct chain *s, const struct action_plan *a,
			    struct strbuf *text, struct err *e);

#endif
