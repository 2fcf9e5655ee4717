/*
 * fence.h - keeps the containers of a project from servers outside it, once test traffic flows.
 *
 * The fence is put up open before the services start, and closed before the first test request. From then on it holds
 * each connection that leaves the project, and its thread decides (fence_case.h). Once closed, it stands until
 * the project is removed; that of an adopted project ends with the run.
 * Owner: the run; fence_free(). Threads: one, beside its own. All functions but the first take NULL.
 */
#ifndef CLUSTER_FENCE_H
#define CLUSTER_FENCE_H

#include "runner/cluster/cluster.h"

struct fence;

/* Before cluster_up(). Borrows both. NULL: the run has no application in containers. Creates nothing. */
struct fence *fence_new(struct cluster *c, const struct plan *plan);

/* As soon as the networks exist. It tries once, and fence_close() once more. */
void fence_open(struct fence *f);

/* Has a container used a server outside the project so far? Is one receiving much from there now? */
bool fence_saw_outside(struct fence *f);
bool fence_sees_download(struct fence *f);

/* Fails if a client that cannot be blocked names an outside server. Where there can be no fence, that is each client. */
int fence_close(struct fence *f, struct err *e);

/* The sessions of the run's programs on this machine, whose ports the containers may use. */
void fence_set_programs(struct fence *f, const struct ids *sessions);

/* -1: a service needs an address that is blocked, or the fence has fallen. */
int fence_check(struct fence *f, struct err *e);
/* Waits until what it holds is decided. */
void fence_settle(struct fence *f);

void fence_free(struct fence *f);

#endif
