/*
 * assigned.h - which member of a consumer group had which partitions, as reported by the clients.
 *
 * Computed from the events of consuming workloads ("assigned payments/0,2", "revoked payments/0,2").
 * Owner: find_cluster(). Threads: one. Fails: never; unknown texts are ignored.
 */
#ifndef ANALYSE_CLUSTER_ASSIGNED_H
#define ANALYSE_CLUSTER_ASSIGNED_H

#include "runner/analyse/findings/findings.h"

struct holding {
	size_t workload;
	int member;
	struct ids partitions; /* of the workload's topic */
};

struct assigned {
	struct holding *at;
	size_t len;
};

void assigned_release(struct assigned *a);
void assigned_apply(struct assigned *a, const struct plan *plan, const struct event *ev);

/* MEMBER_UNKNOWN: no member has reported an assignment. */
enum { MEMBER_NONE = -1, MEMBER_UNKNOWN = -2 };

struct assignee {
	size_t workload;
	int member;
};

/* Who has the partition now, in the group of `workload`. Without a member, it names that workload. */
struct assignee assigned_member(const struct assigned *a, const struct plan *plan,
				size_t workload, int32_t partition);

#endif
