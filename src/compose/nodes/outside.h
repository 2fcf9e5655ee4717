/*
 * outside.h - the servers outside its project that the settings of an application name.
 *
 * No name is looked up and nothing is connected to. The hosts that are found are no secrets from then on.
 * Owner: the caller; outside_list_release(). Threads: any. Fails: never.
 */
#ifndef NODES_OUTSIDE_H
#define NODES_OUTSIDE_H

#include "compose/compose.h"
#include "model/plan/plan.h"

/* What the files do not tell. */
struct outside_machine {
	char *const *environment; /* that programs inherit; or NULL */
	bool has_9092_taken;
	bool has_project_up; /* so it may have taken its default ports itself */
};

enum outside_reach {
	/* A client that kchaos cannot block names it. */
	OUTSIDE_OPEN,
	/* The fence around the project's containers blocks it. */
	OUTSIDE_FENCED,
	/* A program might use this port of the machine, although nothing says so. */
	OUTSIDE_POSSIBLE,
};

struct outside_address {
	char *host;
	int port;      /* 0: unknown */
	char *service; /* that names it; NULL: a program */
	char *sentence;
	enum outside_reach reach;
};

struct outside_list {
	struct outside_address *items;
	size_t len;
};
void outside_list_release(struct outside_list *l);

/* Adds all but those that the plan allows. */
void outside_find(const struct compose *c, const struct plan *plan,
		  const struct outside_machine *machine, struct outside_list *out);

/* "HOST:PORT", or "HOST" with port 0. Caller frees. */
char *outside_address_text(const char *host, int port);

/* The host of such a text, and its port. Caller frees. */
char *outside_address_split(const char *text, int *out_port);

/* Refuses the addresses from OUTSIDE_OPEN to `widest`; 0: there is none. */
int outside_refuse(const struct outside_list *l, enum outside_reach widest,
		   struct err *e);

#endif
