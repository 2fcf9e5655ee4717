/*
 * client_switch.h - changes the state of a running client from another thread. Private to load/.
 *
 * client_switch_set() asks for a state. The client's own thread finds it with client_switch_wanted() when it next
 * looks, makes the change, and confirms it; client_switch_await() returns then.
 * Owner: the client. Threads: `set` and `await` one at a time (clients.c has a lock); `wanted` and `confirm` the
 * client's thread; `state` any.
 */
#ifndef LOAD_CLIENT_SWITCH_H
#define LOAD_CLIENT_SWITCH_H

#include "base/clock.h"
#include "base/err.h"
#include "model/plan/client_change.h"

#include <stdatomic.h>

struct client_switch {
	atomic_int wanted, state; /* enum client_state */
	atomic_bool is_refused;   /* the change failed: `why` */
	int64_t at_ns;            /* when the last change took effect */
	char text[200];           /* what it did: "had payments/0,1" */
	struct err why;
};

void client_switch_set(struct client_switch *s, enum client_state want);
enum client_state client_switch_wanted(const struct client_switch *s);
enum client_state client_switch_state(const struct client_switch *s);

/* The client is in this state since `at_ns`; `text` says more, or is "". */
void client_switch_confirm(struct client_switch *s, enum client_state state,
			   int64_t at_ns, const char *text);
/* It cannot be reached: the client stays as it is. */
void client_switch_refuse(struct client_switch *s, const struct err *why);

/* Waits for either. -1: refused, or not until `until_ns`. */
int client_switch_await(struct client_switch *s, const struct clock *clock,
			int64_t until_ns, struct err *e);

#endif
