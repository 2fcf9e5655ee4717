/*
 * group_eviction.h - removes dead members from groups of any protocol, so that these do not wait for their sessions.
 *
 * Owner and thread: the caller's. Fails: never; what was not possible in time is left undone.
 */
#ifndef ADMIN_GROUP_EVICTION_H
#define ADMIN_GROUP_EVICTION_H

#include "base/lists.h"
#include "runner/cluster/cluster.h"

struct group_eviction {
	const char *group;
	/* Members with these client ids are removed. */
	struct text_list client_ids;
	/* out */
	size_t removed;
	/* out: the coordinator has none of them any more */
	bool is_done;
	/* out: a member has a group.instance.id */
	bool has_static_member;
};

/* Only `brokers` are asked, so that no time is spent on those that are down. */
void admin_evict_members(struct cluster *c, const struct ids *brokers,
			 struct group_eviction *groups, size_t n, int64_t timeout_ns);

/* Has a member a group.instance.id? True also without an answer. */
bool admin_group_may_be_static(struct cluster *c, const struct ids *brokers,
			       const char *group);

#endif
